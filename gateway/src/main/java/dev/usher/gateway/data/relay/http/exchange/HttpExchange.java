package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.exchange.WholeExportCounts;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.PeerComparison;
import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.ErrorResponse;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.PathRewrite;
import dev.usher.gateway.data.relay.http.message.ProxyStatusField;
import dev.usher.gateway.data.relay.http.message.RefusalStyle;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One request and its response, from the parsed request head to the access log or to an open WebSocket.
///
/// A request is retried on another Director only while none of it was sent, or when it is idempotent or unprocessed
/// and still in memory; never after a byte of the response was sent to the client, and not on a third Director after
/// two failed with it. *Confined to one event loop.*
public final class HttpExchange extends RelayedExchange {

    /// The phases of an exchange. It passes through them in order, but may end at any time.
    private enum State {
        /// The request is being authorised, which takes time only while a new JWT is checked. The body
        /// is held meanwhile.
        AUTHORISING,
        /// The request waits for a connection to a Director, and its body is held. A retry returns to
        /// this state.
        CONNECTING,
        /// The request was sent. It stays in this state during the pause before one of its [FurtherOffers].
        AWAITING_RESPONSE,
        /// The client has got the head of the Director's response, so the request cannot be retried.
        RESPONDING,
        /// The exchange has ended and was logged, or it continues as an [UpgradedExchange].
        ENDED
    }

    public final boolean headRequest;

    /// Null unless the request is a light tenant's, and began while the Directors refused a heavy one.
    public @Nullable FurtherOffers furtherOffers;

    private final TriedDirectors triedDirectors = new TriedDirectors();
    private final DirectorWait wait = new DirectorWait();
    private State state = State.AUTHORISING;
    private int bodyBytesHere;
    private @Nullable SlowClientDetector slowClient;

    private @Nullable OutcomeReporter outcome;

    /// Null unless the request is a trial of a service that has failed.
    private @Nullable TrialAnswer trialAnswer;

    private @Nullable AnswerSample sample;
    private @Nullable ExportAnswerSample exportAnswer;
    private @Nullable PeerComparison peers;
    private long bindingKey;

    /// Creates the exchange for the request head that was parsed last on this event loop, and takes that head
    /// over.
    public HttpExchange(
            ClientStream client, ClientConnectionContext context, long startedNanos, long headCompleteNanos) {
        super(client, context, startedNanos, headCompleteNanos);
        this.headRequest = request.head().methodIs("HEAD");
        if (stages().recorder().recordsRequests()) {
            summary.keepRequestLine(
                    request.head(), context.tokenHeader(), stages().recorder().isTapped());
        }
    }

    @Override
    public boolean hasEnded() {
        return state == State.ENDED;
    }

    @Override
    protected boolean isWebSocket() {
        return false;
    }

    public TriedDirectors triedDirectors() {
        return triedDirectors;
    }

    /// Authorises the request and requests a connection to a Director. The body may follow at once.
    ///
    /// @param bodyBytes how many bytes of the body were received with the head
    public void start(int bodyBytes) {
        bodyBytesHere = bodyBytes;
        authorise();
    }

    private void authorise() {
        if (request.head().contentLength > context.settings().limits().bodyBytes()) {
            // The request gets 413 in any case, and is authorised only to tell a sender from a
            // stranger.
            var result = judge(false);
            summary.admittedButTooLarge = result instanceof StageResult.Passed(var passed) ? passed : null;
            if (!(result instanceof StageResult.Rejected<?> last
                    && stages().authoriser().tryAwaitJwtCheck(last, this::afterJwtCheck))) {
                reject(RejectionCause.BODY_TOO_LARGE);
            }
            return;
        }
        switch (unlessLooping(judge(false))) {
            case StageResult.Rejected<AuthenticatedExchange> rejected -> {
                summary.rejected = rejected;
                if (!stages().authoriser().tryAwaitJwtCheck(rejected, this::afterJwtCheck)) {
                    reject(rejected.cause(), rejected.detail() == null ? summary.detail : rejected.detail());
                }
            }
            case StageResult.Passed<AuthenticatedExchange>(var result) -> onAuthorised(result);
        }
    }

    private void afterJwtCheck() {
        try {
            if (!hasEnded()) {
                authorise();
            }
        } catch (RuntimeException | OutOfMemoryError error) {
            onInternalError(error);
        }
    }

    private void onAuthorised(AuthenticatedExchange result) {
        summary.rejected = null;
        state = State.CONNECTING;
        summary.authenticated = result;
        summary.authorisedNanos = now();
        summary.hecChannel = HashKeys.channelOf(request.head());
        if (stages().dispatcher().hasFallback(this)) {
            outcome = new OutcomeReporter(
                    summary, (found, reason) -> stages().dispatcher().onOutcome(this, found, reason));
        }
        if (!context.settings().http().forwardsCredentials()) {
            boolean used = result.token() != null || result.routed().tokenWaived();
            var own = stages().authoriser().ownJwts(result.routed());
            context.loop().credential.hideFromDirector(request.head(), used, own);
        }
        client.onAuthorised();
        stages().dispatcher().connectUpstream(this);
    }

    /// Starts a request that the gateway sends by itself, such as a copy or a part of an export. Unlike
    /// [#start], it does not authorise the request, but uses `routed`.
    void startOwn(AuthenticatedExchange routed, boolean trustedProxy, int bodyBytes) {
        state = State.CONNECTING;
        bodyBytesHere = bodyBytes;
        fromTrustedProxy = trustedProxy;
        summary.source = routed.routed().source();
        summary.authenticated = routed;
        stages().dispatcher().connectUpstream(this);
    }

    /// Takes the connected Director's stream and in-flight slot, and sends what was received of the request. If
    /// the exchange has ended meanwhile, it releases both.
    public void onConnected(DirectorStream stream, InFlightSlot taken) {
        if (state == State.ENDED) {
            taken.release(false);
            stream.release(true);
            return;
        }
        slot = taken;
        summary.director = taken.director();
        sendTo(stream);
    }

    /// Sends what was received of the request to `stream`, and whatever follows. It is called directly, without
    /// an in-flight slot, for a stream that splits the request among several Directors.
    public void sendTo(DirectorStream stream) {
        state = State.AWAITING_RESPONSE;
        cancelObsoleteCut();
        director = stream;
        summary.connectedNanos = now();
        wait.onConnected(summary.connectedNanos);
        request.head().identity = context.identities().of(authenticated(), request.head());
        request.head().rewrite = PathRewrite.of(authenticated(), request.head());
        summary.rewrite = request.head().rewrite;
        request.head().loopMark =
                stages().connection().loopMarks().line(authenticated().routed().route());
        stream.startRequest(this, request.head(), request.heldBytes() == 0 ? bodyBytesHere : request.heldBytes());
        request.sendTo(stream, stream.reportsUnprocessed() || (furtherOffers != null && slot != null));
        client.onDirectorConnected(stream.isWritable());
    }

    /// Reroutes a request that waits for a connection to the fallback of its route, and returns true. Returns
    /// false if no fallback can take it.
    public boolean tryFallBack() {
        // A copy has the route of its original, but no outcome and no fallback.
        if (outcome == null || routeChanged) {
            return false;
        }
        var moved = stages().authoriser().authoriseAtFallback(authenticated(), requestHead());
        if (moved == null || !mayGoTo(moved)) {
            return false;
        }
        outcome.onClusterFailed();
        summary.authenticated = moved;
        trialAnswer = null;
        triedDirectors.clearIndexes();
        return true;
    }

    /// Reroutes a request for which no Director was picked yet to the other service of its route, as a trial of
    /// whether that service works again. Does nothing if the request may not go there.
    public void sendAsTrial(AuthenticatedExchange trial) {
        if (mayGoTo(trial)) {
            summary.authenticated = trial;
            furtherOffers = null;
            trialAnswer = new TrialAnswer(summary, client, context.loop().random.nextInt());
        }
    }

    private boolean mayGoTo(AuthenticatedExchange other) {
        return !isAmbiguousAt(other) && other.routed().mayTake(request.head());
    }

    public boolean waitsForConnection() {
        return state == State.CONNECTING || state == State.AUTHORISING;
    }

    /// Whether `response` has no body, whatever its fields say.
    public boolean forbidsBody(HttpHead response) {
        return headRequest || response.status == 204 || response.status == 304;
    }

    /// Forwards the head of the final response.
    ///
    /// @param lengthKnown whether the head says how long the body is, or that there is none
    /// @param responseBytesHere how many bytes of the body were received with it
    public void onResponseHead(HttpHead response, boolean lengthKnown, int responseBytesHere) {
        if (tryDiscard(response)) {
            return;
        }
        state = State.RESPONDING;
        onResponseStart(response.status);
        summary.eventStream = !lengthKnown && request.head().methodIs("GET") && response.isEventStream();
        wait.onResponseHead(request.head(), response, lengthKnown, responseBytesHere);
        if (outcome != null && ProxyStatusField.reportsLoop(response)) {
            outcome.onFailed("the request has gone round in a loop");
        }
        if (summary.outcome() != ExchangeOutcome.ACCEPTED) {
            summary.namesTimeToWait = response.hasField("retry-after");
            summary.limitedByNextGateway = ProxyStatusField.reportsLimit(response);
            summary.challenged = response.challenges(request.head());
            sample = tryQuote() ? new AnswerSample(response, towardsClient()) : null;
            if (request.head().directorHost == null) {
                stages().dispatcher().onRefusalOfSendersHost(this, response.status);
            }
        } else if (slot != null && !client.isOwnRequest()) {
            // A split export has no slot. Its parts and the exports of syslog read their answers themselves.
            exportAnswer = ExportAnswerSample.of(request.head(), summary.rewrite, response, towardsClient());
        }
        request.releaseCopy();
        var forClient = trialAnswer == null ? response : trialAnswer.headFor(response);
        client.writeResponseHead(forClient, lengthKnown, responseBytesHere);
    }

    /// Returns true if `response` is to be discarded because a further offer follows. The balancer, the breaker and
    /// the fallback then learn of the refusal. A split export has no slot, and its parts keep no copy of their
    /// bodies. Whoever sends the parts offers each again by itself, because the others can have arrived.
    private boolean tryDiscard(HttpHead response) {
        if (furtherOffers == null
                || slot == null
                || !request.isWhole()
                || !furtherOffers.tryPlan(request.head(), response, responseTimeout(), passedNanos(), epochMillis())) {
            return false;
        }
        summary.setRefusal(response);
        recordAnswer();
        if (outcome != null) {
            outcome.onAnswered();
        }
        summary.clearRefusal();
        return true;
    }

    /// If a refusal was being discarded, releases its Director, schedules the next offer and returns true.
    private boolean tryOfferAgain(boolean reusable) {
        var pause = furtherOffers == null ? null : furtherOffers.takePause();
        if (pause != null) {
            releaseRefusingDirector(reusable);
            triedDirectors.clearIndexes();
            stages().dispatcher().connectUpstreamAfter(pause, this);
        }
        return pause != null;
    }

    private void onResponseStart(int status) {
        setHoldsPlace(false);
        postponeCut();
        summary.onResponseStart(status, now(), request);
    }

    @Override
    public BodySink responseBody() {
        if (furtherOffers != null && furtherOffers.isPlanned()) {
            return furtherOffers;
        }
        return sample != null ? sample : exportAnswer != null ? exportAnswer : towardsClient();
    }

    private BodySink towardsClient() {
        return trialAnswer == null ? client : trialAnswer;
    }

    /// Sets the comparison with other Directors by which the answer to this request is judged.
    ///
    /// @param key what has bound the request to its Director; 0 if any Director could have got it (see
    ///     [PeerComparison#record])
    public void compareAnswerBy(PeerComparison comparison, long key) {
        peers = comparison;
        bindingKey = key;
    }

    /// Reports the Director's complete answer to the balancer and the circuit breaker, as a success or a
    /// failure. A busy Director has neither failed nor succeeded. A failure that comes as a gRPC status counts
    /// as neither too, because a Collector's memory limiter answers that way.
    private void recordAnswer() {
        var answer = summary.outcome();
        var head = request.head();
        if (slot != null) {
            slot.endpoint().refusals.record(answer, eventNanos());
        }
        if (slot != null && peers != null) {
            long path = HashKeys.of(head.bytes, head.pathStart, head.pathEnd);
            summary.directorAtFault = peers.record(slot.endpoint(), answer, bindingKey, path, eventNanos());
        }
        boolean failed = answer == ExchangeOutcome.FAILED || answer == ExchangeOutcome.UNAVAILABLE;
        var failure =
                client.failureOfDirector(failed && summary.grpcErrorFields == null ? summary.describeAnswer() : null);
        if (failure != null) {
            reportFailure(failure);
        } else if (slot != null
                && !failed
                && answer != ExchangeOutcome.BUSY
                && answer != ExchangeOutcome.FAILED_FOR_NOW) {
            slot.endpoint().recordSuccess();
        }
    }

    /// Records what a partial success in the complete answer rejects. It is called after [#recordAnswer], as a
    /// Director that rejects some records works, and the balancer must not take its traffic away.
    private void recordRejectedRecords() {
        var rejection = exportAnswer == null ? null : exportAnswer.rejection();
        if (rejection != null && summary.outcome() == ExchangeOutcome.ACCEPTED) {
            summary.setExportCounts(new WholeExportCounts(rejection.rejectedSpans()));
            summary.detail = "answered with partial_success: " + rejection.rejectedSpans() + " records rejected";
            if (tryQuote()) {
                summary.setQuote(clean(rejection.message()));
            }
        }
    }

    public void onResponseEnd() {
        if (tryOfferAgain(true)) {
            return;
        }
        summary.completed = true;
        recordAnswer();
        recordRejectedRecords();
        if (summary.grpcErrorFields != null && tryQuote()) {
            summary.setQuote(clean(AnswerWords.ofGrpc(summary.grpcErrorFields)));
        } else if (sample != null) {
            summary.setQuote(clean(sample.words()));
        }
        if (outcome != null) {
            outcome.onAnswered();
        }
        // Released first, or the client's next request could be refused for this one at another event loop.
        finish(false, request.complete());
        client.flush();
        client.onExchangeEnd();
    }

    /// Hands both sides over to the WebSocket that the Director has agreed to.
    public UpgradedExchange upgrade(HttpHead response) {
        state = State.RESPONDING;
        onResponseStart(response.status);
        Objects.requireNonNull(slot).endpoint().recordSuccess();
        slot.endpoint().refusals.record(ExchangeOutcome.ACCEPTED, eventNanos());
        if (outcome != null) {
            outcome.onAnswered();
        }
        slot.setIdle(true);
        request.compactHead();
        var webSocket = client.upgrade();
        state = State.ENDED;
        slot = null;
        director = null;
        return webSocket;
    }

    @Override
    protected void onDirectorLost(RejectionCause cause, ResponseFailure kind) {
        if (tryOfferAgain(false)) {
            return;
        }
        boolean mayRepeat = triedDirectors.recordFailure(kind) && state != State.RESPONDING && request.mayRepeat(kind);
        if (mayRepeat
                && (triedDirectors.isFreeRepeat(kind) || stages().dispatcher().tryWithdrawRetry(this))) {
            state = State.CONNECTING;
            stages().dispatcher().connectUpstream(this);
        } else {
            reject(cause);
        }
    }

    @Override
    public void checkDeadlines(long now) {
        meterToken();
        boolean onlyWaits = request.complete() && state != State.RESPONDING;
        request.expireCopy(now);
        if (outcome != null && isStream() && slot != null && director != null && director.receivedBytes() > 0) {
            outcome.onStreamRunning(now);
        }
        if (director != null) {
            director.checkDeadlines(now);
            updateWait(director, now);
            if (outcome != null && wait.isUploadUnread(request, now)) {
                outcome.onUploadUnread();
            }
            if (slot != null) {
                slot.setWaiting(wait.isInVain(request, director.receivedBytes(), now));
                slot.recordProgress(
                        client.receivedBytes(), director.receivedBytes(), onlyWaits || director.pendingBytes() > 0);
            }
            slowClient = slowClient == null ? new SlowClientDetector(context.settings(), client, now) : slowClient;
            var problem = slowClient.check(request, director.holdsWholeBody(), director.receivedBytes(), now);
            if (problem != null) {
                reject(RejectionCause.SLOW_CLIENT, problem);
            }
        }
        // If it were cut while it only waits, the client would repeat a request that the Director is processing.
        var due = isLive() && !onlyWaits ? takeDueCut(now) : null;
        if (due != null) {
            cut(due);
        }
    }

    /// Whether the response is an open event stream, or a gRPC stream without a deadline. A gRPC call with a
    /// deadline does not count, because it ends by itself.
    @Override
    public boolean isStream() {
        return state == State.RESPONDING
                && (summary.eventStream
                        || client.isGrpcStream() && !request.head().hasField("grpc-timeout"));
    }

    /// Whether the stream can be ended now to move it: it has lasted for the rebalancing grace time, no bytes
    /// are pending, and no gRPC message is half written. Some gRPC clients report a partial message as
    /// INTERNAL, and do not retry.
    @Override
    public boolean canMove() {
        var grace = authenticated().routed().cluster().rebalance().grace();
        return !client.isWithinGrpcMessage()
                && pendingBytes() == 0
                && context.loop().clock.nanos() - summary.authorisedNanos >= grace.toNanos();
    }

    /// Ends the stream so that its Agent opens it again. An event stream gets a regular end of its response,
    /// and any other stream is cut.
    @Override
    public void move() {
        if (summary.eventStream) {
            summary.cause = RejectionCause.REBALANCED;
            client.end(BodySink.NO_TRAILER);
            onResponseEnd();
        } else {
            super.move();
        }
    }

    @Override
    public void onClientDisconnect() {
        if (state != State.ENDED) {
            summary.detail = "client disconnected";
            summary.uploadCut = !request.complete() && director != null && director.pendingBytes() == 0;
            finish(reportIfClientWaitedInVain(), false);
        }
    }

    /// Handles a client that has closed its sending side, although it may still read the response. If it has
    /// waited in vain, that is reported as a failure for the route's fallback.
    ///
    /// @return whether the client is taken to be gone, because one that still reads does not close in the
    ///     middle of a stalled response
    public boolean onClientHalfClose() {
        if (director != null) {
            director.onSenderLeft();
        }
        return reportIfClientWaitedInVain() && state == State.RESPONDING;
    }

    /// Returns how long the request has waited for a connection, or how long its Director has neither taken more of
    /// it nor begun its response. Returns 0 if the exchange waits for something else.
    long unansweredNanos(long nowNanos) {
        return switch (state) {
            case CONNECTING -> nowNanos - summary.authorisedNanos;
            case AWAITING_RESPONSE -> wait.waitedNanos(request, nowNanos);
            case AUTHORISING, RESPONDING, ENDED -> 0;
        };
    }

    private void updateWait(DirectorStream stream, long nowNanos) {
        long moved = state == State.RESPONDING ? stream.receivedBytes() : client.receivedBytes();
        wait.update(request, moved, !client.isWritable() || !request.complete() && stream.isWritable(), nowNanos);
    }

    private boolean reportIfClientWaitedInVain() {
        if (director == null) {
            return false;
        }
        long nowNanos = context.loop().clock.exactNanos();
        updateWait(director, nowNanos);
        boolean inVain = wait.isInVain(request, director.receivedBytes(), nowNanos);
        if (inVain && outcome != null) {
            outcome.onFailed("no complete response before the client gave up");
        }
        return inVain;
    }

    /// Ends the exchange with `cause`, unless it has ended already. The client gets an error response if no
    /// response was started and the cause has an HTTP status; otherwise its stream is aborted.
    @Override
    public void reject(RejectionCause cause) {
        if (state == State.ENDED) {
            return;
        }
        summary.cause = cause;
        if (outcome != null) {
            outcome.onRejected(cause);
        }
        boolean fault = director != null && cause.directorFailed();
        boolean responseWritten =
                state != State.RESPONDING && ErrorResponse.status(cause) != 0 && writeErrorResponse(cause);
        finish(fault, false);
        if (responseWritten) {
            client.flush();
            client.onExchangeEnd();
        } else {
            client.abort(cause);
        }
    }

    /// Writes the error response for `cause` to the client.
    ///
    /// @return false if there is no memory for the response
    private boolean writeErrorResponse(RejectionCause cause) {
        var usual = RefusalStyle.of(request.head());
        var style = trialAnswer == null ? usual : usual.forTrial();
        try {
            summary.bytesOut =
                    client.writeError(cause, ErrorResponse.detail(cause, summary.detail), style, request.id());
        } catch (OutOfMemoryError error) {
            return false;
        }
        onResponseStart(style.status(cause));
        return true;
    }

    @Override
    protected void finish(boolean directorFailed, boolean reusable) {
        state = State.ENDED;
        if (summary.authenticated != null) {
            stages().dispatcher().onEnded(this);
        }
        recordEnd(directorFailed, reusable);
    }

    @Override
    protected long bytesFromClient() {
        return client.receivedBytes();
    }

    @Override
    protected long bytesFromDirector(DirectorStream stream) {
        return stream.receivedBytes();
    }
}
