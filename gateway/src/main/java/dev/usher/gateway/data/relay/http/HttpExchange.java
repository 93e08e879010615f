package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.InFlightSlot;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One request and its response, from the parsed request head to the access log, or one WebSocket. It decides;
/// [ClientStream] and [DirectorStream] speak the protocols.
///
/// It is live from its authorisation to its end, and ends exactly once, whichever side fails. While it is
/// live it can be cut: when its token is revoked, an allow-list forbids it, a drain reaches its deadline, or
/// its Director goes down. A request is retried on another Director only while none of it was sent, or when
/// it is idempotent or unprocessed and still in memory; never after a byte of the response was sent to the
/// client, and not on a third Director after two failed with it. *Confined to one event loop.*
public final class HttpExchange {

    /// How long a request, and then its response, may still take after the route was changed.
    private static final long ROUTE_CHANGE_NANOS = Duration.ofMillis(300).toNanos();

    private final ClientStream client;
    final ClientConnectionContext context;
    final HttpEventLoopState loop;
    public final HttpRelayCallbacks callbacks;
    final boolean headRequest;
    private final RelayedRequest request;
    private final TriedDirectors triedDirectors = new TriedDirectors();
    private final ExchangeSummary summary;

    private int bodyBytesHere;

    /// Whether the client is a proxy whose forwarding fields are believed.
    boolean fromTrustedProxy;

    private @Nullable AuthenticatedExchange authenticated;
    private @Nullable RoutedExchange rejectedRoute;
    private @Nullable InFlightSlot slot;
    private @Nullable DirectorStream director;
    private @Nullable WebSocketRelay webSocket;
    boolean responseStarted;
    private boolean routeChanged;
    private boolean ended;

    /// Why the response counts as a failure of the Director; null if it does not.
    private @Nullable String failureReason;

    private final ExchangeDeadlines deadlines = new ExchangeDeadlines();

    /// Takes over the head that was parsed last.
    HttpExchange(ClientStream client, ClientConnectionContext context, long startedNanos, long headCompleteNanos) {
        this.client = client;
        this.context = context;
        this.loop = context.loop();
        this.callbacks = context.callbacks();
        this.request = new RelayedRequest(loop, client.allocator());
        this.headRequest = request.head().methodIs("HEAD");
        this.summary = new ExchangeSummary(request.head(), context, startedNanos, headCompleteNanos);
    }

    public ExchangeSummary summary() {
        return summary;
    }

    /// The source, target and token with which it was authorised.
    public AuthenticatedExchange authenticated() {
        return Objects.requireNonNull(authenticated, "not authorised yet");
    }

    /// Null until the request is authorised.
    public @Nullable AuthenticatedExchange authenticatedOrNull() {
        return authenticated;
    }

    /// Whether it was authorised and has not ended.
    public boolean isLive() {
        return authenticated != null && !ended;
    }

    /// The Director that serves it, or null while none does.
    public @Nullable DirectorRuntimeState director() {
        return slot == null ? null : slot.director();
    }

    /// What is known of its route; null when it ended before its cluster was known.
    public @Nullable RoutedExchange routed() {
        return authenticated == null ? rejectedRoute : authenticated.routed();
    }

    ForwardingHeaders forwardingHeaders() {
        return context.forwardingHeaders();
    }

    public TriedDirectors triedDirectors() {
        return triedDirectors;
    }

    /// Where the client's stream writes the request's body.
    BodySink requestBody() {
        return request;
    }

    /// Where the Director's stream writes the response's body.
    ClientStream client() {
        return client;
    }

    /// Authorises the request and requests a connection to a Director. The body may follow at once.
    ///
    /// @param bodyBytes how many bytes of the body were received with the head
    void start(int bodyBytes) {
        bodyBytesHere = bodyBytes;
        switch (judge(false)) {
            case StageResult.Rejected<AuthenticatedExchange>(var cause, var routed) -> {
                rejectedRoute = routed;
                reject(cause);
            }
            case StageResult.Passed<AuthenticatedExchange>(var result) -> {
                authenticated = result;
                summary.authorisedNanos = now();
                if (!context.settings().http().forwardsCredentials()) {
                    loop.credential.hideFromDirector(request.head(), result.token() != null);
                }
                client.onAuthorised();
                callbacks.connectUpstream(this);
            }
        }
    }

    /// The exact time where it is used: for the access log, and for exchanges that end otherwise than by a response.
    private long now() {
        return callbacks.accessLogEnabled() || summary.cause != null ? loop.readClock() : loop.lastNanos();
    }

    /// Runs the stages that decide whether the request is allowed, and where it goes.
    ///
    /// @param again whether the request was allowed before
    private StageResult<AuthenticatedExchange> judge(boolean again) {
        var proxies = callbacks.trustedProxies();
        fromTrustedProxy = proxies.contains(context.peer());
        var source = fromTrustedProxy ? context.forwardedAddress(request.head(), proxies) : context.peer();
        if (source == null) {
            summary.detail = RequestRule.FORWARDED_ADDRESS.text;
            return new StageResult.Rejected<>(RejectionCause.BAD_REQUEST);
        }
        summary.source = source;
        loop.credential.find(request.head());
        var result = again
                ? callbacks.authoriseAgain(authenticated(), source, request.head(), loop.credential)
                : callbacks.authorise(source, request.head(), loop.credential);
        if (result instanceof StageResult.Rejected<?>(var cause, var _) && cause == RejectionCause.BAD_REQUEST) {
            // The stages have no other rule with this cause.
            summary.detail = RequestRule.PARENT_SEGMENT.text;
        }
        return result;
    }

    /// Checks whether the exchange is still allowed, and still goes to the same place, after the configuration
    /// has changed; ends it if not.
    public void reauthorise() {
        if (ended || summary.cause != null && !webSocket().draining()) {
            return;
        }
        switch (judge(true)) {
            case StageResult.Rejected<AuthenticatedExchange>(var cause, var _) -> cut(cause);
            case StageResult.Passed<AuthenticatedExchange>(var result) -> onAuthorisedAgain(result);
        }
    }

    private void onAuthorisedAgain(AuthenticatedExchange result) {
        var before = authenticated().routed();
        var route = result.routed();
        routeChanged = !route.service().equals(before.service())
                || !route.cluster().name().equals(before.cluster().name());
        if (!routeChanged) {
            authenticated = result;
        }
        if (routeChanged && summary.cause != null) {
            // The stages have not checked whether the cluster of this draining WebSocket still allows it.
            cut(RejectionCause.ROUTE_CHANGED);
        } else if (routeChanged || slot != null && !slot.endpoint().belongsTo(route.cluster())) {
            cutAfter(webSocket == null ? ROUTE_CHANGE_NANOS : 0, RejectionCause.ROUTE_CHANGED);
        } else {
            deadlines.cancelCut(RejectionCause.ROUTE_CHANGED);
        }
    }

    /// Sends what was received of the request; called when a Director is connected.
    public void onConnected(DirectorStream stream, InFlightSlot taken) {
        if (ended) {
            taken.release(false);
            stream.release(true);
            return;
        }
        if (!routeChanged) {
            // A cut would be for the endpoint that was tried before.
            deadlines.cancelCut(RejectionCause.ROUTE_CHANGED);
        }
        director = stream;
        slot = taken;
        summary.director = taken.director();
        summary.connectedNanos = now();
        request.sendTo(stream, this, bodyBytesHere);
        client.onDirectorConnected(stream.isWritable());
    }

    void flushToDirector() {
        if (director != null) {
            director.flush();
        }
    }

    /// Bytes received from the client that the Director has not got yet.
    long pendingBytes() {
        return request.heldBytes() + (director == null ? 0 : director.pendingBytes());
    }

    boolean waitsForConnection() {
        return authenticated != null && director == null;
    }

    /// Resumes or pauses reading from the Director when the client's writability changes.
    void setDirectorReading(boolean enabled) {
        if (director != null) {
            director.setReading(enabled);
        }
    }

    /// Forwards the head of the final response.
    ///
    /// @param lengthKnown whether the head says how long the body is, or that there is none
    /// @param responseBytesHere how many bytes of the body were received with it
    void onResponseHead(HttpHead response, boolean lengthKnown, int responseBytesHere) {
        onResponseStart(response.status);
        summary.eventStream = !lengthKnown && LongLivedStreamCloser.isEventStream(request.head(), response);
        request.releaseCopy();
        if (isServerFailure(response.status) && !response.hasField("retry-after")) {
            failureReason = "answered " + response.status;
        }
        client.writeResponseHead(response, lengthKnown, responseBytesHere);
    }

    private void onResponseStart(int status) {
        responseStarted = true;
        deadlines.postponeCutTo(loop.lastNanos() + ROUTE_CHANGE_NANOS);
        summary.onResponseStart(status, now(), request);
    }

    /// 502 to 504 count as failures of the Director; with Retry-After it is only busy, which is neither a
    /// failure nor a success.
    private static boolean isServerFailure(int status) {
        return status >= 502 && status <= 504;
    }

    void onResponseEnd() {
        summary.completed = true;
        if (slot != null) {
            slot.endpoint().recordResponse(summary.isRefusal());
        }
        if (failureReason != null) {
            reportFailure(failureReason);
        } else if (slot != null && !isServerFailure(summary.status) && !summary.grpcUnavailable) {
            slot.endpoint().recordSuccess();
        }
        client.flush();
        finish(false, request.complete());
        client.onExchangeEnd();
    }

    public HttpHead requestHead() {
        return request.head();
    }

    /// Whether the request might break a connection that it shares with others.
    public boolean isUnusual() {
        return loop.unusualRequests.isUnusual(request.head(), summary.source);
    }

    /// Called when the Director agreed to open a WebSocket.
    void onWebSocketOpened(HttpHead response) {
        onResponseStart(response.status);
        Objects.requireNonNull(slot).endpoint().recordSuccess();
        slot.setIdle(true);
        webSocket = new WebSocketRelay(this, Objects.requireNonNull(director), context);
        boolean subprotocolRequired = request.head().otherSubprotocolsEnd > 0;
        request.compactHead();
        client.openWebSocket(response, subprotocolRequired);
    }

    /// Takes what both sides send once the WebSocket is open.
    WebSocketRelay webSocket() {
        return Objects.requireNonNull(webSocket);
    }

    /// Called when the Director will not answer, or not completely.
    void onResponseFailure(ResponseFailure kind, String reason) {
        // A Director may reset a WebSocket that the gateway is closing.
        boolean fault = kind.isDirectorsFault() && summary.cause == null;
        if (fault) {
            reportFailure(reason);
        }
        summary.unprocessed = kind.isUnprocessed();
        releaseDirector(reason, fault);
        repeatOrReject(RejectionCause.DIRECTOR_RESET, kind);
    }

    private void reportFailure(String reason) {
        if (slot != null) {
            callbacks.onDirectorFailure(slot, reason);
        }
    }

    /// Ends the exchange because of an error in the gateway itself, not in client or Director.
    ///
    /// @return false when the exchange had already ended
    public boolean onInternalError(Throwable error) {
        if (ended) {
            return false;
        }
        client.closeAfterExchange();
        summary.detail = error.toString();
        reject(callbacks.onInternalError(error));
        return true;
    }

    private void releaseDirector(String reason, boolean fault) {
        if (slot != null) {
            slot.release(fault);
            slot = null;
        }
        detach(false);
        summary.detail = reason;
    }

    private void repeatOrReject(RejectionCause cause, ResponseFailure kind) {
        boolean mayRepeat = triedDirectors.recordFailure(kind) && !responseStarted && request.mayRepeat(kind);
        if (mayRepeat && (triedDirectors.isFreeRepeat(kind) || callbacks.tryWithdrawRetry(this))) {
            callbacks.connectUpstream(this);
        } else {
            reject(cause);
        }
    }

    /// Ends a live exchange early. If its Director is lost, another one may get the request.
    public void cut(RejectionCause cause) {
        boolean failed = cause.directorFailed();
        if (failed || cause == RejectionCause.DIRECTOR_DRAINED && webSocket == null) {
            releaseDirector(failed ? "marked down by health checks" : "the drain's deadline passed", failed);
            repeatOrReject(cause, ResponseFailure.DIRECTOR_FAILED);
        } else {
            reject(cause);
        }
    }

    boolean isWebSocket() {
        return webSocket != null;
    }

    /// Cuts the exchange after `nanos`, unless it will end earlier.
    void cutAfter(long nanos, RejectionCause cause) {
        long now = loop.ticker.nanos();
        if (summary.cause == null) {
            deadlines.scheduleCut(cause, now + nanos);
            checkCut(now);
        }
    }

    /// Does what is due by `now`; called a few times a second.
    void checkCut(long now) {
        recordProgress();
        request.expireCopy(now);
        deadlines.checkClientSpeed(this, request, director, now);
        deadlines.checkCut(this, request, now);
    }

    private void recordProgress() {
        if (slot != null && webSocket != null) {
            slot.recordProgress(webSocket.bytesFromClient(), webSocket.bytesFromDirector(), false);
        } else if (slot != null && director != null) {
            boolean waits = request.complete() && !responseStarted || director.pendingBytes() > 0;
            slot.recordProgress(client.receivedBytes(), director.receivedBytes(), waits);
        }
    }

    /// Ends the exchange because a timeout of the client or the Director expired.
    ///
    /// @param heldBack whether the client is not being read, because the Director does not take the body
    void onTimeout(RejectionCause cause, boolean heldBack) {
        boolean noResponse = cause == RejectionCause.DIRECTOR_TIMEOUT;
        if (noResponse || heldBack && !responseStarted) {
            summary.detail = noResponse ? "no response in time" : "stopped reading the request";
            reportFailure(summary.detail);
            reject(RejectionCause.DIRECTOR_TIMEOUT);
        } else {
            summary.detail =
                    cause == RejectionCause.OVERLOADED ? "read nothing while memory was short" : "no data in time";
            reject(cause);
        }
    }

    /// Called when the client's stream had to be closed, as the client has violated its protocol.
    void onClientError(String problem) {
        if (!ended) {
            summary.cause = RejectionCause.BAD_REQUEST;
            summary.detail = problem;
            finish(false, false);
        }
    }

    void onClientDisconnect() {
        if (ended) {
            return;
        }
        if (webSocket != null) {
            webSocket.onClientDisconnect();
        } else {
            summary.detail = "client disconnected";
            finish(false, false);
        }
    }

    /// Answers with an error response if none was started, else ends the client's stream. Does nothing when the
    /// exchange has ended already.
    public void reject(RejectionCause cause) {
        if (ended) {
            return;
        }
        if (webSocket != null) {
            if (director == null) {
                webSocket.onDirectorLost();
            }
            webSocket.close(cause);
            return;
        }
        summary.cause = cause;
        boolean fault = director != null && cause.directorFailed();
        boolean responseWritten = !responseStarted && ErrorResponse.status(cause) != 0 && writeErrorResponse(cause);
        finish(fault, false);
        if (responseWritten) {
            client.flush();
            client.onExchangeEnd();
        } else {
            client.abort(cause);
        }
    }

    /// @return false when there is no memory for the response
    private boolean writeErrorResponse(RejectionCause cause) {
        var style = RefusalStyle.of(request.head());
        try {
            summary.bytesOut =
                    client.writeError(cause, ErrorResponse.detail(cause, summary.detail), style, request.id());
        } catch (OutOfMemoryError error) {
            return false;
        }
        onResponseStart(style.status(cause));
        return true;
    }

    /// Logs the exchange and releases its Director; called exactly once.
    void finish(boolean directorFailed, boolean reusable) {
        ended = true;
        detach(reusable);
        summary.bytesIn = webSocket == null ? client.receivedBytes() : webSocket.bytesFromClient();
        summary.onEnd(now());
        callbacks.onEnded(this);
        request.release();
        if (slot != null) {
            slot.release(directorFailed || summary.isRefusal());
        }
    }

    private void detach(boolean reusable) {
        var stream = director;
        if (stream != null) {
            director = null;
            request.onDirectorLost();
            summary.onAttemptEnd();
            if (responseStarted && summary.bytesOut == 0) {
                summary.bytesOut = webSocket == null ? stream.receivedBytes() : webSocket.bytesFromDirector();
            }
            stream.release(reusable);
        }
    }
}
