package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.DirectorOutage;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.http.message.AccessTokenExtractor;
import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.EchoMethods;
import dev.usher.gateway.data.relay.http.message.ForwardedAddressParser;
import dev.usher.gateway.data.relay.http.message.ForwardingHeaders;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.RequestRule;
import java.time.Duration;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The base of a request ([HttpExchange]) and of an open WebSocket: it holds the client's and the Director's
/// side, the authorisation, and the handling of the end. An exchange decides; [ClientStream] and
/// [DirectorStream] speak the protocols.
///
/// An exchange is live from its authorisation to its end, and ends exactly once, whichever side fails. While it
/// is live it can be cut: when its token is revoked, an allow-list forbids it, a drain reaches its deadline, or
/// its Director falls silent. *Confined to one event loop.*
public abstract class RelayedExchange {

    protected final ClientStream client;
    protected final ClientConnectionContext context;
    protected final ExchangeSummary summary;
    final RelayedRequest request;
    protected @Nullable InFlightSlot slot;
    protected @Nullable DirectorStream director;
    boolean fromTrustedProxy;
    boolean routeChanged;

    /// Why the exchange is cut at [#cutNanos]; null if it may take as long as it needs.
    private @Nullable RejectionCause cutCause;

    private long cutNanos;

    /// How many of the client's bytes were counted for its token; negative until the request itself is counted.
    private long countedBytes = -1;

    /// Whether reading from the client is paused because its token is above its limit of bytes.
    private boolean throttled;

    /// Ends the counting of the exchange's place as held; null while it is not counted so.
    private @Nullable Runnable releasePlace;

    RelayedExchange(ClientStream client, ClientConnectionContext context, long startedNanos, long headCompleteNanos) {
        this.client = client;
        this.context = context;
        this.request = new RelayedRequest(context.loop(), client.allocator(), context.tokenHeader());
        this.summary = new ExchangeSummary(
                request.head(), context.peer(), context.settings().tls() != null, startedNanos, headCompleteNanos);
    }

    /// Creates the exchange of an open WebSocket, which takes over the client, the Director, the summary and
    /// any scheduled cut from its `handshake`.
    protected RelayedExchange(RelayedExchange handshake) {
        this.client = handshake.client;
        this.context = handshake.context;
        this.request = handshake.request;
        this.summary = handshake.summary;
        this.slot = handshake.slot;
        this.director = handshake.director;
        this.cutCause = handshake.cutCause;
        this.cutNanos = handshake.cutNanos;
        this.countedBytes = Math.min(0, handshake.countedBytes);
    }

    /// Whether the exchange is an open WebSocket, an open event stream, or an open gRPC stream without a
    /// deadline.
    public abstract boolean isStream();

    /// Whether this stream may be ended now, so that its Agent opens it again at another Director.
    public abstract boolean canMove();

    /// Ends the exchange for `cause`, and tells the client why where that is still possible. A WebSocket first
    /// gets time to close in order. Does nothing if the exchange has ended already.
    public abstract void reject(RejectionCause cause);

    public abstract void onClientDisconnect();

    /// Does the exchange's periodic work, such as counting bytes for its token and carrying out a cut that is
    /// due by `now`. It is called a few times a second.
    public abstract void checkDeadlines(long now);

    protected abstract boolean isWebSocket();

    protected abstract boolean hasEnded();

    /// Retries the request or ends the exchange with `cause`. It is called after the exchange has released a
    /// Director that has failed or whose drain has reached its deadline.
    protected abstract void onDirectorLost(RejectionCause cause, ResponseFailure kind);

    /// Marks the exchange as ended and calls [#recordEnd]. It must not be called twice.
    protected abstract void finish(boolean directorFailed, boolean reusable);

    protected abstract long bytesFromClient();

    protected abstract long bytesFromDirector(DirectorStream stream);

    /// Whether it was authorised and has not ended.
    public boolean isLive() {
        return summary.authenticated != null && !hasEnded();
    }

    public RequestStages stages() {
        return context.stages();
    }

    public ExchangeSummary summary() {
        return summary;
    }

    public HttpHead requestHead() {
        return request.head();
    }

    public ClientStream client() {
        return client;
    }

    /// Where the Director's stream writes the response's body.
    public BodySink responseBody() {
        return client;
    }

    /// Returns the source, target and token with which the exchange was authorised. Throws if it is not
    /// authorised yet.
    public AuthenticatedExchange authenticated() {
        return Objects.requireNonNull(summary.authenticated, "not authorised yet");
    }

    /// Returns the Director that serves the exchange. Null while none does, and for a split export, whose parts
    /// have the Directors.
    public @Nullable DirectorRuntimeState director() {
        return slot == null ? null : slot.director();
    }

    public @Nullable InFlightSlot slot() {
        return slot;
    }

    public boolean isRequestComplete() {
        return request.complete();
    }

    /// Returns the exchanges that the Director `served` serves, among this exchange and, if it is a split
    /// export, its parts.
    public Stream<RelayedExchange> at(DirectorRuntimeState served) {
        return Stream.<RelayedExchange>concat(
                        Stream.of(this), director == null ? Stream.of() : director.parts().stream())
                .filter(each -> served.equals(each.director()));
    }

    /// Whether the client is a proxy whose forwarding fields are believed.
    public boolean isFromTrustedProxy() {
        return fromTrustedProxy;
    }

    public boolean responseStarted() {
        return summary.status != 0;
    }

    public void flushToDirector() {
        if (director != null) {
            director.flush();
            var token = authenticated().token();
            if (token != null && token.hasByteLimit() && !throttled) {
                meterToken();
            }
        }
    }

    /// Resumes or pauses reading from the client when the Director's writability changes. Reading stays paused
    /// while the token's limit of bytes holds the client back.
    public void setClientReading(boolean enabled) {
        client.setReading(enabled && !throttled);
    }

    /// Counts the client's new bytes for its token, and pauses reading a WebSocket or a body of unknown length
    /// while the token is above its limit. A body of known length is not paused, as its Director would wait for
    /// it; later requests are refused in its place. Does nothing while the exchange has no stream to a
    /// Director.
    protected void meterToken() {
        if (director == null) {
            return;
        }
        boolean pause = countForToken()
                && summary.cause == null
                && (isWebSocket() || (!request.complete() && request.head().contentLength <= 0));
        if (pause || throttled) {
            throttled = pause;
            setClientReading(director.isWritable());
        }
    }

    /// Counts the bytes and the waiting time of this open exchange at the end of a measuring step.
    public void tally() {
        stages().recorder()
                .onOpen(summary, bytesFromClient(), request.complete() ? now() - request.completeNanos() : 0);
    }

    /// Adds the request, once, and the client's new bytes to the traffic of the token, and returns whether the
    /// token is above its limit of bytes. An exchange counts only once it has a Director or has reached the
    /// splitter of exports, so that the retries of refused requests use up no allowance.
    private boolean countForToken() {
        boolean split = summary.exportCounts() != null && summary.cause != RejectionCause.OVERLOADED;
        boolean counts = (summary.director != null || split)
                && (authenticated().token() != null || authenticated().tenant() != null);
        long before = countedBytes;
        if (!counts || (before == bytesFromClient() && !throttled)) {
            return false;
        }
        countedBytes = bytesFromClient();
        int requests = before < 0 ? 1 : 0;
        long bytes = countedBytes - Math.max(0, before);
        return summary.strayResources() == null
                ? stages().recorder().countForToken(authenticated(), requests, bytes)
                : stages().recorder().countForRelay(authenticated(), requests, bytes);
    }

    /// Bytes received from the client that the Director has not got yet.
    public long pendingBytes() {
        return request.heldBytes() + (director == null ? 0 : director.pendingBytes());
    }

    /// Resumes or pauses reading from the Director when the client's writability changes.
    public void setDirectorReading(boolean enabled) {
        if (director != null) {
            director.setReading(enabled);
        }
    }

    /// Runs the stages that decide whether the request is allowed, and where it goes.
    ///
    /// @param again whether the request was allowed before
    StageResult<AuthenticatedExchange> judge(boolean again) {
        var authoriser = stages().authoriser();
        var proxies = authoriser.trustedProxies();
        fromTrustedProxy = proxies.contains(context.peer());
        var source = fromTrustedProxy
                ? ForwardedAddressParser.clientAddress(
                        request.head(), context.forwardingHeaders().usesForwardedHeader(), context.peer(), proxies)
                : context.peer();
        if (source == null) {
            summary.detail = RequestRule.FORWARDED_ADDRESS.text;
            return new StageResult.Rejected<>(RejectionCause.BAD_REQUEST);
        }
        summary.source = source;
        var credential = context.loop().credential;
        credential.find(request.head(), context.tokenHeader());
        var result = again
                ? authoriser.authoriseAgain(authenticated(), source, request.head(), credential)
                : authoriser.authorise(source, request.head(), credential);
        if (result instanceof StageResult.Rejected<?>(var cause, var _, var _, var rule, var _)
                && cause == RejectionCause.BAD_REQUEST) {
            // The stages name each other rule with this cause.
            summary.detail = rule == null ? RequestRule.PARENT_SEGMENT.text : rule;
        }
        if (result instanceof StageResult.Passed<AuthenticatedExchange>(var passed) && isAmbiguousAt(passed)) {
            summary.detail = RequestRule.METHOD_OVERRIDE.text;
            return new StageResult.Rejected<>(RejectionCause.BAD_REQUEST, passed.routed());
        }
        return result;
    }

    /// Returns a rejection for a loop if the request has passed its route before, or too many gateways, and
    /// otherwise `result`. A loop takes precedence over other causes, because on its way the request has lost
    /// its token and its source address.
    StageResult<AuthenticatedExchange> unlessLooping(StageResult<AuthenticatedExchange> result) {
        var routed = switch (result) {
            case StageResult.Rejected<AuthenticatedExchange>(var _, var known, var _, var _, var _) -> known;
            case StageResult.Passed<AuthenticatedExchange>(var passed) -> passed.routed();
        };
        return routed != null && stages().connection().loopMarks().hasLooped(request.head(), routed.route())
                ? new StageResult.Rejected<>(RejectionCause.LOOP_DETECTED, routed)
                : result;
    }

    boolean isAmbiguousAt(AuthenticatedExchange service) {
        return EchoMethods.isAmbiguous(request.head(), service.routed().headers());
    }

    /// Checks, after the configuration has changed, whether the exchange is still allowed and still goes to the
    /// same place. If not, cuts the exchange at once or after some time to finish.
    public void reauthorise() {
        if (hasEnded()) {
            return;
        }
        switch (judge(true)) {
            case StageResult.Rejected<AuthenticatedExchange>(var cause, var _, var _, var _, var _) -> onRefused(cause);
            case StageResult.Passed<AuthenticatedExchange>(var result) -> onAuthorisedAgain(result);
        }
    }

    private void onRefused(RejectionCause cause) {
        var admitted = RouteChange.authoriseToFinish(cause, request, summary, isStream(), stages().authoriser());
        if (admitted == null || isWebSocket()) {
            cut(cause);
        } else {
            summary.authenticated = admitted;
            routeChanged = true;
            cutAfter(stages().authoriser().timeToFinish(admitted).toNanos(), RejectionCause.ROUTE_CHANGED);
        }
    }

    private void onAuthorisedAgain(AuthenticatedExchange result) {
        var previous = authenticated();
        var before = previous.routed();
        var route = result.routed();
        routeChanged = !route.service().equals(before.service())
                || !route.cluster().name().equals(before.cluster().name());
        if (!routeChanged) {
            summary.authenticated = result;
        }
        if (routeChanged && summary.cause != null) {
            // The stages have not checked whether the cluster of this draining WebSocket still allows it.
            cut(RejectionCause.ROUTE_CHANGED);
        } else if (routeChanged
                || slot != null
                        && RouteChange.isOutdatedAt(
                                slot.director().name(), request.head(), result, context.identities())) {
            var timeToFinish = stages().authoriser().timeToFinish(previous);
            long nanos = isWebSocket() ? 0 : RouteChange.nanosLeft(request, summary, isStream(), timeToFinish);
            cutAfter(nanos, RejectionCause.ROUTE_CHANGED);
        } else {
            cancelObsoleteCut();
        }
    }

    /// Ends a live exchange early for `cause`. If the cause is a failure or the drain of its Director, a
    /// request that can be repeated may go to another Director instead.
    public void cut(RejectionCause cause) {
        boolean failed = cause.directorFailed();
        if (failed || cause == RejectionCause.DIRECTOR_DRAINED && !isWebSocket()) {
            releaseDirector(DirectorOutage.describeCut(cause), failed);
            onDirectorLost(cause, ResponseFailure.DIRECTOR_FAILED);
        } else {
            reject(cause);
        }
    }

    /// Ends a stream so that its Agent opens it again: a WebSocket with 1012, a gRPC stream with UNAVAILABLE.
    public void move() {
        cutAfter(0, RejectionCause.REBALANCED);
    }

    /// Schedules a cut of the exchange for `cause` in `nanos`, unless an earlier cut is scheduled or the
    /// exchange is already ending for a cause.
    void cutAfter(long nanos, RejectionCause cause) {
        if (summary.cause != null) {
            return;
        }
        long now = context.loop().ticker.nanos();
        scheduleCut(now + nanos, cause);
        checkDeadlines(now);
    }

    /// Schedules the closing of a WebSocket after the delay that `delayNanos` gives. Does nothing, and asks for
    /// no delay, if the WebSocket is already closing or a cut for the same `cause` is scheduled.
    public void closeInTurn(RejectionCause cause, LongSupplier delayNanos) {
        if (summary.cause == null && cutCause != cause) {
            cutAfter(delayNanos.getAsLong(), cause);
        }
    }

    /// Schedules a cut for `cause`, which [#checkDeadlines] carries out from `atNanos` on. A cut that is
    /// scheduled for an earlier time stays in force instead.
    protected void scheduleCut(long atNanos, RejectionCause cause) {
        if (cutCause == null || atNanos - cutNanos < 0) {
            cutCause = cause;
            cutNanos = atNanos;
        }
    }

    /// Cancels a scheduled cut with the cause `ROUTE_CHANGED`, unless the exchange's route still leads
    /// elsewhere. Such a cut is obsolete when the configuration was changed back, or the request goes to a
    /// Director anew.
    void cancelObsoleteCut() {
        if (!routeChanged && cutCause == RejectionCause.ROUTE_CHANGED) {
            cutCause = null;
        }
    }

    /// Postpones a scheduled cut to at least `RouteChange.NANOS_MIN` from now, so that a response which has
    /// just begun has time to finish.
    void postponeCut() {
        long earliest = context.loop().clock.nanos() + RouteChange.NANOS_MIN;
        cutNanos = earliest - cutNanos > 0 ? earliest : cutNanos;
    }

    /// Returns the cause of the scheduled cut and clears the cut, if its time has come; otherwise returns null.
    protected @Nullable RejectionCause takeDueCut(long now) {
        if (cutCause == null || now - cutNanos < 0) {
            return null;
        }
        var due = cutCause;
        cutCause = null;
        return due;
    }

    /// Ends the exchange for `cause`, with a `detail` for the access log.
    public void reject(RejectionCause cause, @Nullable String detail) {
        summary.detail = detail;
        reject(cause);
    }

    /// Ends the exchange because a timeout of the client or the Director expired.
    ///
    /// @param heldBack whether the client is not being read, because the Director does not take the body
    public void onTimeout(RejectionCause cause, boolean heldBack) {
        boolean noResponse = cause == RejectionCause.DIRECTOR_TIMEOUT;
        if (summary.authenticated == null) {
            reject(RejectionCause.JWT_UNCHECKED, "the JWT was not checked in time");
        } else if (throttled && !noResponse) {
            reject(RejectionCause.RATE_LIMITED, "paused too long by bytes_per_second of the token");
        } else if (cause == RejectionCause.OVERLOADED && heldBack && !responseStarted()) {
            reject(cause, "the Director stopped reading the request while memory was short");
        } else if (noResponse || heldBack && !responseStarted()) {
            summary.detail = noResponse ? "no response in time" : "stopped reading the request";
            reportUnanswered(summary.detail);
            reject(RejectionCause.DIRECTOR_TIMEOUT);
        } else {
            reject(
                    cause,
                    cause == RejectionCause.OVERLOADED ? "read nothing while memory was short" : "no data in time");
        }
    }

    /// Ends the exchange as a bad request, without a response. It is called when the client's stream had to be
    /// closed because the client has violated its protocol.
    public void onClientError(String problem) {
        if (!hasEnded()) {
            summary.cause = RejectionCause.BAD_REQUEST;
            summary.detail = problem;
            finish(false, false);
        }
    }

    /// Ends the exchange because of an error in the gateway itself, not in client or Director.
    ///
    /// @return false when the exchange had already ended
    public boolean onInternalError(Throwable error) {
        if (hasEnded()) {
            return false;
        }
        client.closeAfterExchange();
        reject(stages().recorder().onInternalError(error), error.toString());
        return true;
    }

    /// Releases a Director that will not answer, or not completely, and reports the failure if the Director is
    /// at fault. The request is then retried, or the exchange ends.
    public void onResponseFailure(ResponseFailure kind, String reason) {
        releaseSlotAsFailed(kind, reason);
        releaseDirector(reason, false);
        onDirectorLost(RejectionCause.DIRECTOR_RESET, kind);
    }

    /// Records the failure, and reports it if the Director is at fault. The exchange then no longer counts as in
    /// flight at the Director, but keeps its stream.
    protected void releaseSlotAsFailed(ResponseFailure kind, String reason) {
        // A Director may reset a WebSocket that the gateway is closing.
        boolean fault = kind.isDirectorsFault() && summary.cause == null;
        if (fault) {
            reportUnanswered(reason);
        }
        summary.unprocessed = kind.isUnprocessed();
        summary.failure = kind;
        releaseSlot(fault);
    }

    /// Counts the request at its Director's endpoint as refused, and then as failed. If all Directors break off
    /// the requests of one tenant, the circuit breaker thus sees that ejecting one of them would not help.
    private void reportUnanswered(String reason) {
        if (slot != null) {
            slot.endpoint().refusals.recordRefusal(eventNanos());
        }
        reportFailure(reason);
    }

    void reportFailure(String reason) {
        if (slot != null) {
            stages().dispatcher().onDirectorFailure(slot, reason);
        }
    }

    private void releaseSlot(boolean fault) {
        if (slot != null) {
            slot.release(fault);
            slot = null;
        }
    }

    private void releaseDirector(String reason, boolean fault) {
        releaseSlot(fault);
        detach(false);
        summary.detail = reason;
    }

    /// Begins or ends counting the exchange's place at the listener as held by its cluster and tenant.
    void setHoldsPlace(boolean holds) {
        if (holds && releasePlace == null) {
            releasePlace = stages().connection().holdPlace(authenticated());
        } else if (!holds && releasePlace != null) {
            releasePlace.run();
            releasePlace = null;
        }
    }

    public ForwardingHeaders forwardingHeaders() {
        return context.forwardingHeaders();
    }

    /// Returns the sink to which the client's stream writes the request's body.
    public BodySink requestBody() {
        return request;
    }

    public void observeBody(BodyObserver observer) {
        request.observe(observer);
    }

    /// Returns the stream to the Director if nothing else holds or observes the rest of the request's body;
    /// otherwise null.
    public @Nullable DirectorStream onlyReaderOfBody() {
        return request.needsBytes() ? null : director;
    }

    public Duration responseTimeout() {
        return context.settings().timeouts().response();
    }

    /// Returns the text of a Director's answer as one short line that is safe to show, with the credentials of
    /// the request and the service masked.
    public String clean(String words) {
        return AnswerWords.clean(
                words,
                AccessTokenExtractor.allTokens(request.head(), context.tokenHeader()),
                authenticated().routed().headers());
    }

    boolean tryQuote() {
        return slot != null && slot.director().tryQuote(eventNanos());
    }

    /// Whether the request might break a connection that it shares with others.
    public boolean isUnusual() {
        return context.loop().unusualRequests.isUnusual(request.head(), summary.source);
    }

    /// Returns the time since the request began.
    public long passedNanos() {
        return eventNanos() - summary.startedNanos();
    }

    /// Releases a Director whose refusal the client does not get. The attempt counts as a possible duplicate,
    /// because a Collector can have passed a refused request to one of its exporters.
    void releaseRefusingDirector(boolean reusable) {
        detach(reusable);
        if (slot != null) {
            slot.release(true, summary.directorAtFault);
            slot = null;
        }
        summary.directorAtFault = false;
    }

    /// Logs the exchange and releases its Director.
    protected void recordEnd(boolean directorFailed, boolean reusable) {
        setHoldsPlace(false);
        detach(reusable);
        summary.bytesIn = bytesFromClient();
        summary.failedHealthCheck =
                FailedHealthChecks.include(summary, request, fromTrustedProxy ? context.peer() : null);
        countForToken();
        summary.endedNanos = now();
        stages().recorder().onEnded(summary);
        request.release();
        if (slot != null) {
            slot.release(directorFailed || summary.hasFailedAtDirector(), directorFailed || summary.directorAtFault);
        }
    }

    private void detach(boolean reusable) {
        var stream = director;
        if (stream != null) {
            director = null;
            request.onDirectorLost();
            if (responseStarted() && summary.bytesOut == 0) {
                summary.bytesOut = bytesFromDirector(stream);
            }
            stream.release(reusable);
            summary.onAttemptEnd();
        }
    }

    /// The time of the current event on its event loop.
    public long eventNanos() {
        return context.loop().clock.nanos();
    }

    public long epochMillis() {
        return context.loop().ticker.epochMillis();
    }

    /// Returns the monotonic time in nanoseconds. It reads the exact time only if the access log is on or the
    /// exchange has a rejection cause, and otherwise returns the time of the current event.
    long now() {
        var loop = context.loop();
        return stages().recorder().accessLogEnabled() || summary.cause != null
                ? loop.clock.exactNanos()
                : loop.clock.nanos();
    }
}
