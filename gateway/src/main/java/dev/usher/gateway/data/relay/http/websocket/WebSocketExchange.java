package dev.usher.gateway.data.relay.http.websocket;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorOutage;
import dev.usher.gateway.data.relay.http.exchange.ClientConnection;
import dev.usher.gateway.data.relay.http.exchange.ClientConnections;
import dev.usher.gateway.data.relay.http.exchange.DirectorStream;
import dev.usher.gateway.data.relay.http.exchange.RelayedExchange;
import dev.usher.gateway.data.relay.http.exchange.ResponseFailure;
import dev.usher.gateway.data.relay.http.exchange.UpgradedExchange;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.socket.SilentConnectionException;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Relays the frames of one WebSocket unchanged in both directions, and closes it between two frames.
///
/// When the gateway closes it, the client's side ends first, so that the client can reconnect. The Director's side
/// stays open until the Director has answered the close frame: if it wrote to a closed connection, the reset would
/// discard what it has not read yet. *Confined to one event loop.*
public final class WebSocketExchange extends RelayedExchange implements UpgradedExchange {

    /// The stages of a WebSocket, from open to ended. It passes through them in order, and may skip any.
    private enum State {
        OPEN,
        /// The client was asked to reconnect, and may go on sending until it answers.
        DRAINING,
        /// The client has [#ANSWER_NANOS] to answer the close frame.
        CLOSING,
        /// The client's side has ended; the Director has not answered the close frame yet.
        WITHOUT_CLIENT,
        ENDED
    }

    /// How long a client may take to answer a close frame.
    private static final long ANSWER_NANOS = Duration.ofMillis(600).toNanos();

    /// How many nanoseconds a client that was asked to reconnect may send nothing before the gateway stops
    /// waiting for its close frame.
    private static final long SILENCE_NANOS = Duration.ofSeconds(2).toNanos();

    private static final byte[] NOTHING = {};

    private final WebSocketFrameTracker clientFrames = new WebSocketFrameTracker();
    private final WebSocketFrameTracker directorFrames = new WebSocketFrameTracker();
    private final OneWayRelay toClient;
    private final OneWayRelay toDirector;
    private final ClientConnections clients;

    /// The stream to the Director. This reference stays after the exchange has released the stream.
    private final DirectorStream upstream;

    private State state = State.OPEN;
    private boolean directorEnded;

    /// How the Director was found to be silent, for the access log; null if it was not.
    private @Nullable String silence;

    private long clientDeadlineNanos;
    private long deadlineNanos;

    /// The entry that keeps this exchange in the event loop's list of connections after the client's side has
    /// ended; null until then.
    private ClientConnections.@Nullable Registration withoutClient;

    public WebSocketExchange(RelayedExchange handshake, ClientConnections clients) {
        super(handshake);
        this.clients = clients;
        this.upstream = Objects.requireNonNull(director);
        this.toClient = new OneWayRelay(client, directorFrames);
        this.toDirector = new OneWayRelay(upstream, clientFrames);
    }

    @Override
    public void open(HttpHead response) {
        // A drain or shutdown that began during the handshake has closed only the WebSockets that were open then.
        var cause = stages().connection().whyWebSocketCloses(Objects.requireNonNull(director()));
        if (cause != null) {
            scheduleCut(eventNanos(), cause);
        }
        client.openWebSocket(response, requestHead().otherSubprotocolsEnd > 0);
    }

    @Override
    protected boolean hasEnded() {
        return state == State.ENDED;
    }

    @Override
    protected boolean isWebSocket() {
        return true;
    }

    @Override
    public boolean isStream() {
        return state == State.OPEN;
    }

    @Override
    public boolean canMove() {
        return true;
    }

    @Override
    public void reauthorise() {
        if (state == State.OPEN || state == State.DRAINING) {
            super.reauthorise();
        }
    }

    public void onClientBytes(ByteBuf in) {
        toDirector.relay(in);
        if (state == State.DRAINING) {
            clientDeadlineNanos = context.loop().clock.nanos() + SILENCE_NANOS;
        }
        endFinishedSides();
    }

    @Override
    public void onDirectorBytes(ByteBuf in) {
        toClient.relay(in);
        endFinishedSides();
    }

    public void onClientHalfClose() {
        toDirector.onEnd();
        endFinishedSides();
    }

    @Override
    public void onDirectorHalfClose() {
        if (!toClient.ended() && !toDirector.ended() && !closeFrameSeen()) {
            onResponseFailure(
                    ResponseFailure.DIRECTOR_FAILED, "closed the WebSocket's connection without a close frame");
            return;
        }
        directorEnded = true;
        toClient.onEnd();
        endFinishedSides();
    }

    @Override
    public void onDirectorSilent() {
        drainAfterSilence(RejectionCause.DIRECTOR_RESET, SilentConnectionException.REASON);
    }

    /// Drains the WebSocket if its Director is silent or unreachable, because the messages that were accepted can
    /// still arrive when the network recovers. Any other cause ends it.
    @Override
    public void cut(RejectionCause cause) {
        if (cause.directorFailed()) {
            drainAfterSilence(cause, DirectorOutage.describeCut(cause));
        } else {
            super.cut(cause);
        }
    }

    private void drainAfterSilence(RejectionCause cause, String reason) {
        silence = silence == null ? reason : silence;
        releaseSlotAsFailed(ResponseFailure.DIRECTOR_FAILED, reason);
        if (state == State.OPEN) {
            drain(cause);
        }
    }

    @Override
    public void onClientDisconnect() {
        if (state == State.OPEN) {
            if (!closeFrameSeen()) {
                summary.setDetail("client disconnected");
            }
            finish();
        } else if (state == State.DRAINING || state == State.CLOSING) {
            continueWithoutClient();
        }
    }

    @Override
    protected void onDirectorLost(RejectionCause cause, ResponseFailure kind) {
        directorEnded = true;
        toDirector.onTargetLost();
        reject(cause);
    }

    /// Sends the client a close frame that asks it to reconnect. What the client sends until it answers still
    /// reaches the Director.
    private void drain(RejectionCause cause) {
        state = State.DRAINING;
        clientDeadlineNanos = context.loop().clock.exactNanos() + SILENCE_NANOS;
        startClosing(cause);
        endFinishedSides();
    }

    /// Closes the WebSocket for `cause`, even if it is already draining. The client then has only
    /// [#ANSWER_NANOS] left to answer the close frame.
    @Override
    public void reject(RejectionCause cause) {
        if (state == State.ENDED) {
            return;
        }
        boolean wasOpen = state == State.OPEN;
        if (wasOpen || state == State.DRAINING) {
            state = State.CLOSING;
            clientDeadlineNanos = context.loop().clock.exactNanos() + ANSWER_NANOS;
        }
        if (wasOpen) {
            startClosing(cause);
        }
        if (!CloseFrames.asksToReconnect(cause)) {
            sendCloseFrameToDirector();
        }
        if (leavesNoTimeForDirector(cause)) {
            deadlineNanos = state == State.CLOSING
                    ? clientDeadlineNanos
                    : context.loop().clock.nanos();
        }
        if (directorEnded && !toClient.ended()) {
            finish();
            client.abort(cause);
        } else {
            endFinishedSides();
        }
    }

    /// Whether a WebSocket that closes for `cause` gives the Director no further time to answer the close
    /// frame. That is so if the deadline of a drain or shutdown has passed, or if the memory is needed.
    private static boolean leavesNoTimeForDirector(RejectionCause cause) {
        return cause == RejectionCause.DIRECTOR_DRAINED
                || cause == RejectionCause.SHUTTING_DOWN
                || cause == RejectionCause.OVERLOADED;
    }

    private void startClosing(RejectionCause cause) {
        summary.setCause(cause);
        deadlineNanos =
                clientDeadlineNanos + context.settings().timeouts().response().toNanos();
        toClient.endWith(directorFrames.closeFrameSeen() ? NOTHING : CloseFrames.forClient(cause));
    }

    private void sendCloseFrameToDirector() {
        toDirector.endWith(
                clientFrames.closeFrameSeen()
                        ? NOTHING
                        : CloseFrames.forDirector(context.loop().random.nextInt()));
    }

    @Override
    public void checkDeadlines(long now) {
        if (state != State.WITHOUT_CLIENT) {
            meterToken();
        }
        if (slot != null) {
            slot.recordProgress(toDirector.bytes(), toClient.bytes(), false);
        }
        if (state == State.OPEN) {
            var due = takeDueCut(now);
            if (due != null) {
                drain(due);
            }
        } else if (state != State.ENDED) {
            endLateSides(now);
        }
    }

    /// Ends the sides that have not answered a close frame in time.
    private void endLateSides(long now) {
        var cause = Objects.requireNonNull(summary.cause());
        if (state == State.DRAINING && !upstream.isWritable()) {
            // The client is not being read; its answer may be waiting.
            clientDeadlineNanos = now + SILENCE_NANOS;
        }
        boolean expired = now - deadlineNanos >= 0;
        if (state != State.WITHOUT_CLIENT && (expired || now - clientDeadlineNanos >= 0)) {
            summary.setDetail("the close frame was not answered in time");
            continueWithoutClient();
            client.abort(cause);
        } else if (expired) {
            finish();
        }
    }

    private void endFinishedSides() {
        if (!toClient.ended() || state == State.ENDED) {
            return;
        }
        if (state == State.WITHOUT_CLIENT) {
            if (directorFinished()) {
                finish();
            }
        } else if (toDirector.ended() || clientFrames.closeFrameSeen()) {
            continueWithoutClient();
            client.onExchangeEnd();
        }
    }

    /// Gives up the client's side of the WebSocket. Ends the exchange at once if the Director has finished;
    /// else sends the Director a close frame, and keeps the exchange until the Director answers or its time is
    /// up.
    private void continueWithoutClient() {
        if (state == State.DRAINING) {
            state = State.CLOSING;
        }
        toClient.onTargetLost();
        if (directorFinished()) {
            flushToDirector();
            finish();
            return;
        }
        sendCloseFrameToDirector();
        // Half-closes only if the client has left within a frame: some servers drop unread messages then.
        toDirector.onEnd();
        withoutClient = clients.add(new DepartedClient(), stages().connection());
        state = State.WITHOUT_CLIENT;
        upstream.setReading(true);
    }

    private boolean directorFinished() {
        return directorEnded || directorFrames.closeFrameSeen();
    }

    private boolean closeFrameSeen() {
        return clientFrames.closeFrameSeen() || directorFrames.closeFrameSeen();
    }

    private void finish() {
        var closeCause = summary.cause();
        boolean delivered = silence == null && directorFrames.closeFrameSeen() && upstream.pendingBytes() == 0;
        if (silence != null) {
            summary.setDetail(silence);
        } else if (closeCause != null && !delivered && summary.detail() == null) {
            summary.setDetail("the Director did not answer the close frame, and may not have read everything");
        }
        summary.setCompleted(delivered
                && clientFrames.closeFrameSeen()
                && (closeCause == null || CloseFrames.asksToReconnect(closeCause)));
        finish(false, false);
    }

    @Override
    protected void finish(boolean directorFailed, boolean reusable) {
        state = State.ENDED;
        if (withoutClient != null) {
            clients.remove(withoutClient);
        }
        recordEnd(directorFailed, reusable);
    }

    @Override
    protected long bytesFromClient() {
        return toDirector.bytes();
    }

    @Override
    protected long bytesFromDirector(DirectorStream stream) {
        return toClient.bytes();
    }

    /// Takes the place of the client's connection on the event loop, so that drains, shutdowns and timeouts still find
    /// the exchange.
    private final class DepartedClient implements ClientConnection {

        @Override
        public void forEachExchange(Consumer<RelayedExchange> action) {
            action.accept(WebSocketExchange.this);
        }

        @Override
        public long pendingBytes() {
            return WebSocketExchange.this.pendingBytes();
        }

        @Override
        public void checkTimeout(long now, boolean memoryShort) {
            if (memoryShort && pendingBytes() > 0) {
                deadlineNanos = now;
            }
            endLateSides(now);
        }

        @Override
        public boolean awaitsFirstRequest() {
            return false;
        }

        @Override
        public void closeWhenIdle(RejectionCause cause) {
            // It ends with its exchange.
        }
    }
}
