package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.bytes.OneWayRelay;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Relays the frames of one WebSocket unchanged in both directions, and closes it between two frames.
///
/// When the gateway closes it, the client's side ends first, so that the client can reconnect. The Director's side
/// stays open until the Director has answered the close frame: if it wrote to a closed connection, the reset would
/// discard what it has not read yet. *Confined to one event loop.*
final class WebSocketRelay {

    /// How long a client may take to answer a close frame.
    private static final long ANSWER_NANOS = Duration.ofMillis(600).toNanos();

    /// How long the client of a draining WebSocket may be silent instead.
    private static final long SILENCE_NANOS = Duration.ofSeconds(2).toNanos();

    private static final byte CLOSE_FRAME = (byte) 0x88;
    private static final byte MASKED = (byte) 0x80;
    private static final byte[] NOTHING = {};

    private static final short GOING_AWAY = 1001;
    private static final short POLICY_VIOLATION = 1008;
    private static final short INTERNAL_ERROR = 1011;
    private static final short SERVICE_RESTART = 1012;
    private static final short TRY_AGAIN_LATER = 1013;

    private final WebSocketFrameTracker clientFrames = new WebSocketFrameTracker();
    private final WebSocketFrameTracker directorFrames = new WebSocketFrameTracker();
    private final OneWayRelay toClient;
    private final OneWayRelay toDirector;
    private final HttpExchange exchange;
    private final DirectorStream director;
    private final ClientConnectionContext context;
    private boolean directorEnded;

    /// Why the gateway closes it; null while it does not.
    private @Nullable RejectionCause closeCause;

    private boolean draining;
    private long clientDeadlineNanos;
    private long deadlineNanos;

    /// Null while the client's connection has the exchange.
    private HttpEventLoopState.@Nullable Registration withoutClient;

    WebSocketRelay(HttpExchange exchange, DirectorStream director, ClientConnectionContext context) {
        this.exchange = exchange;
        this.director = director;
        this.context = context;
        this.toClient = new OneWayRelay(exchange.client(), directorFrames);
        this.toDirector = new OneWayRelay(director, clientFrames);
    }

    long bytesFromClient() {
        return toDirector.bytes();
    }

    long bytesFromDirector() {
        return toClient.bytes();
    }

    /// Whether the client was asked to reconnect, and may go on sending until it answers.
    boolean draining() {
        return draining;
    }

    void onClientBytes(ByteBuf in) {
        toDirector.relay(in);
        if (draining) {
            clientDeadlineNanos = context.loop().lastNanos() + SILENCE_NANOS;
        }
        endFinishedSides();
    }

    void onDirectorBytes(ByteBuf in) {
        toClient.relay(in);
        endFinishedSides();
    }

    void onClientHalfClose() {
        toDirector.onEnd();
        endFinishedSides();
    }

    void onDirectorHalfClose() {
        if (!toClient.ended() && !toDirector.ended() && !closeFrameSeen()) {
            exchange.onResponseFailure(
                    ResponseFailure.DIRECTOR_FAILED, "closed the WebSocket's connection without a close frame");
            return;
        }
        directorEnded = true;
        toClient.onEnd();
        endFinishedSides();
    }

    void onClientDisconnect() {
        if (closeCause == null) {
            if (!closeFrameSeen()) {
                exchange.summary().detail = "client disconnected";
            }
            finish();
        } else if (withoutClient == null) {
            continueWithoutClient();
        }
    }

    /// Called before [#close] when the Director's connection is gone.
    void onDirectorLost() {
        directorEnded = true;
        toDirector.onTargetLost();
    }

    /// Asks the client to reconnect. What it sends until it answers reaches the Director.
    void drain(RejectionCause cause) {
        draining = true;
        clientDeadlineNanos = context.loop().readClock() + SILENCE_NANOS;
        startClosing(cause);
        endFinishedSides();
    }

    /// Closes the WebSocket, also one that is draining: the client has [#ANSWER_NANOS] left.
    void close(RejectionCause cause) {
        if (draining || closeCause == null) {
            draining = false;
            clientDeadlineNanos = context.loop().readClock() + ANSWER_NANOS;
        }
        if (closeCause == null) {
            startClosing(cause);
        }
        if (closeCode(cause) != SERVICE_RESTART) {
            sendCloseFrameToDirector();
        }
        if (leavesNoTimeForDirector(cause)) {
            deadlineNanos =
                    withoutClient == null ? clientDeadlineNanos : context.loop().lastNanos();
        }
        if (directorEnded && !toClient.ended()) {
            finish();
            exchange.client().abort(cause);
        } else {
            endFinishedSides();
        }
    }

    /// The deadline of a drain or shutdown has passed, or the memory is needed.
    private static boolean leavesNoTimeForDirector(RejectionCause cause) {
        return cause == RejectionCause.DIRECTOR_DRAINED
                || cause == RejectionCause.SHUTTING_DOWN
                || cause == RejectionCause.OVERLOADED;
    }

    private void startClosing(RejectionCause cause) {
        closeCause = cause;
        exchange.summary().cause = cause;
        deadlineNanos =
                clientDeadlineNanos + context.settings().timeouts().response().toNanos();
        toClient.endWith(directorFrames.closeFrameSeen() ? NOTHING : closeFrame(closeCode(cause), cause.code()));
    }

    private void sendCloseFrameToDirector() {
        toDirector.endWith(
                clientFrames.closeFrameSeen()
                        ? NOTHING
                        : maskedCloseFrame(context.loop().random.nextInt()));
    }

    /// Ends the sides that have not answered a close frame in time.
    void checkDeadlines(long now) {
        var cause = closeCause;
        if (cause == null) {
            return;
        }
        if (draining && !director.isWritable()) {
            // The client is not being read; its answer may be waiting.
            clientDeadlineNanos = now + SILENCE_NANOS;
        }
        boolean expired = now - deadlineNanos >= 0;
        if (withoutClient == null && (expired || now - clientDeadlineNanos >= 0)) {
            exchange.summary().detail = "the close frame was not answered in time";
            continueWithoutClient();
            exchange.client().abort(cause);
        } else if (expired) {
            finish();
        }
    }

    private void endFinishedSides() {
        if (!toClient.ended() || !exchange.isLive()) {
            return;
        }
        if (withoutClient != null) {
            if (directorFinished()) {
                finish();
            }
        } else if (toDirector.ended() || clientFrames.closeFrameSeen()) {
            continueWithoutClient();
            exchange.client().onExchangeEnd();
        }
    }

    /// Ends the exchange now, or when the Director has read everything.
    private void continueWithoutClient() {
        draining = false;
        toClient.onTargetLost();
        if (directorFinished()) {
            exchange.flushToDirector();
            finish();
            return;
        }
        sendCloseFrameToDirector();
        // Half-closes only if the client has left within a frame: some servers drop unread messages then.
        toDirector.onEnd();
        withoutClient = context.loop().add(new DepartedClient(), context.callbacks());
        director.setReading(true);
    }

    private boolean directorFinished() {
        return directorEnded || directorFrames.closeFrameSeen();
    }

    private boolean closeFrameSeen() {
        return clientFrames.closeFrameSeen() || directorFrames.closeFrameSeen();
    }

    private void finish() {
        boolean delivered = directorFrames.closeFrameSeen() && director.pendingBytes() == 0;
        if (closeCause != null && !delivered && exchange.summary().detail == null) {
            exchange.summary().detail = "the Director did not answer the close frame, and may not have read everything";
        }
        if (withoutClient != null) {
            context.loop().remove(withoutClient);
        }
        exchange.summary().completed = delivered
                && clientFrames.closeFrameSeen()
                && (closeCause == null || closeCode(closeCause) == SERVICE_RESTART);
        exchange.finish(false, false);
    }

    static short closeCode(RejectionCause cause) {
        return switch (cause) {
            case TOKEN_MISSING,
                    TOKEN_UNKNOWN,
                    TOKEN_EXPIRED,
                    TOKEN_REVOKED,
                    TOKEN_SCOPE,
                    ACL_DENIED,
                    CLIENT_CERTIFICATE_INVALID -> POLICY_VIOLATION;
            case OVERLOADED, RATE_LIMITED -> TRY_AGAIN_LATER;
            case IDLE_TIMEOUT -> GOING_AWAY;
            case INTERNAL_ERROR -> INTERNAL_ERROR;
            default -> SERVICE_RESTART;
        };
    }

    private static byte[] closeFrame(short code, String reason) {
        var text = reason.getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(4 + text.length)
                .put(CLOSE_FRAME)
                .put((byte) (2 + text.length))
                .putShort(code)
                .put(text)
                .array();
    }

    private static byte[] maskedCloseFrame(int mask) {
        return ByteBuffer.allocate(8)
                .put(CLOSE_FRAME)
                .put((byte) (MASKED | 2))
                .putInt(mask)
                .putShort((short) (GOING_AWAY ^ mask >>> 16))
                .array();
    }

    /// Takes the place of the client's connection on the event loop, so that drains, shutdowns and timeouts still find
    /// the exchange.
    private final class DepartedClient implements ClientConnection {

        @Override
        public void forEachExchange(Consumer<HttpExchange> action) {
            action.accept(exchange);
        }

        @Override
        public long pendingBytes() {
            return exchange.pendingBytes();
        }

        @Override
        public void checkTimeout(long now, boolean memoryShort) {
            if (memoryShort && pendingBytes() > 0) {
                deadlineNanos = now;
            }
            checkDeadlines(now);
        }

        @Override
        public boolean awaitsFirstRequest() {
            return false;
        }

        @Override
        public void closeWhenIdle() {
            // It ends with its exchange.
        }
    }
}
