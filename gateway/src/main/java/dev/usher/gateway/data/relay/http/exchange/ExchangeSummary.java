package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.AccessLogEntry.Timings;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.ExchangeOutcome.Fate;
import dev.usher.gateway.core.exchange.ExportCounts;
import dev.usher.gateway.core.exchange.GrpcStatus;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RequestSpan;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.exchange.StrayResources;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.count.ClusterCounts;
import dev.usher.gateway.data.count.CountedRequest;
import dev.usher.gateway.data.count.LatencyHistogram;
import dev.usher.gateway.data.director.DirectorChoice;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.http.grpc.GrpcFields;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.PathRewrite;
import dev.usher.gateway.data.relay.http.message.ProxyStatusField;
import dev.usher.gateway.data.relay.http.message.RpcStatus;
import dev.usher.gateway.data.relay.http.message.TokenMask;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The timings, byte counts and outcome of one HTTP exchange, for metrics and the access log. The exchange
/// fills in the fields as it goes on. *Confined to one event loop.*
public final class ExchangeSummary implements CountedRequest {
    /// The most characters of a request's method that are kept. A method may be as long as the whole head, and
    /// thousands are kept for `explain` and in spans.
    private static final int METHOD_LENGTH_MAX = 32;

    /// The client's address, as reported by trusted proxies.
    IpAddress source;

    private @Nullable String method;
    private @Nullable String path;
    private final String protocol;
    private final long startedNanos;
    private final long headCompleteNanos;
    private final boolean grpc;
    private final boolean announcedBody;
    private final boolean announcesData;
    private final boolean hasAuthorization;

    private @Nullable String requestId;
    private ContentFields content = ContentFields.UNKNOWN;
    private @Nullable DirectorChoice choice;
    private @Nullable RequestSpan span;

    @Nullable
    AuthenticatedExchange authenticated;

    @Nullable
    AuthenticatedExchange admittedButTooLarge;

    StageResult.@Nullable Rejected<?> rejected;

    @Nullable
    RejectionCause cause;

    @Nullable
    String detail;

    @Nullable
    DirectorRuntimeState director;

    /// How the request's path was rewritten for the Director of the last attempt; null if it was not rewritten.
    @Nullable
    PathRewrite rewrite;

    long authorisedNanos = -1;
    long connectedNanos = -1;
    long respondedNanos = -1;
    long endedNanos;
    long bytesIn;
    long bytesOut;
    int status;

    private @Nullable Integer grpcStatus;

    /// Whether the Director's refusal says when to try again, by `Retry-After` or in its gRPC error fields.
    boolean namesTimeToWait;

    /// Whether the Director is a gateway, and has refused the request for one of its limits on senders.
    boolean limitedByNextGateway;

    /// Whether the sender has got 503 or UNAVAILABLE in place of the Director's status; see [TrialAnswer].
    boolean failedTrial;

    long hecChannel;

    /// Whether the Director's response was relayed to its end, or both sides closed the WebSocket in order.
    boolean completed;

    /// Whether the Director has said that it did not process the current attempt.
    boolean unprocessed;

    /// Whether the response has server-sent events.
    boolean eventStream;

    /// How the Director's response failed in the latest attempt that had such a failure; null if none had. A
    /// retry does not clear it.
    @Nullable
    ResponseFailure failure;

    /// Whether the complete answer counts against the Director.
    boolean directorAtFault;

    /// The text of the head or trailer that came with a gRPC status other than OK; null if no such status has
    /// come.
    @Nullable
    String grpcErrorFields;

    /// Whether the sender left before the end of its request, which the Director was reading.
    boolean uploadCut;

    boolean challenged;
    boolean failedHealthCheck;

    private @Nullable String quote;
    private @Nullable ExportCounts exportCounts;
    private @Nullable StrayResources strayResources;
    private Set<String> failedTenants = Set.of();
    private int retries;
    private long takenBytes;
    private boolean upgrade;

    /// The counters of the cluster in which the exchange is counted. Null until [#countStart], which is not
    /// called for a part of an OTLP export or an export of syslog messages.
    private @Nullable ClusterCounts traffic;

    /// The histogram of response times of the endpoint that was tried last; null until a Director is picked.
    private @Nullable LatencyHistogram latency;

    ExchangeSummary(HttpHead request, IpAddress peer, boolean usesTls, long startedNanos, long headCompleteNanos) {
        this.source = peer;
        this.protocol = protocol(request, usesTls);
        this.startedNanos = startedNanos;
        this.headCompleteNanos = headCompleteNanos;
        this.grpc = request.isGrpc;
        this.announcedBody = request.contentLength > 0;
        this.announcesData = announcedBody || request.chunked || request.isGrpc || request.hasWebSocketUpgrade;
        this.hasAuthorization = request.hasAuthorization();
    }

    private static String protocol(HttpHead request, boolean usesTls) {
        if (request.isHttp2) {
            return usesTls ? "HTTP/2 TLS" : "HTTP/2";
        }
        if (request.isHttp10) {
            return usesTls ? "HTTP/1.0 TLS" : "HTTP/1.0";
        }
        return usesTls ? "HTTP/1.1 TLS" : "HTTP/1.1";
    }

    /// Keeps the request's method, path and id as strings, with tokens masked. Only requests that are recorded
    /// need them.
    ///
    /// @param tapped whether a tap is running, for which the content type and encoding are kept too
    void keepRequestLine(HttpHead request, @Nullable String tokenHeader, boolean tapped) {
        if (request.methodEnd > 0) {
            method = request.method(METHOD_LENGTH_MAX);
            var mask = new TokenMask(request, tokenHeader);
            path = mask.path();
            requestId = mask.requestId();
            content = tapped ? ContentFields.of(request) : ContentFields.UNKNOWN;
        }
    }

    /// Returns the source, route and token with which the request was authorised; null until it is authorised.
    public @Nullable AuthenticatedExchange authenticatedOrNull() {
        return authenticated;
    }

    /// Returns the request's route and cluster, even if the request was then rejected. Null if it was rejected
    /// before its cluster was known, or for the announced size of its body.
    @Override
    public @Nullable RoutedExchange routed() {
        if (authenticated != null) {
            return authenticated.routed();
        }
        return rejected == null ? null : rejected.routed();
    }

    @Override
    public @Nullable ClusterName unavailableCluster() {
        return rejected == null ? null : rejected.unavailable();
    }

    /// Returns the token with which the request was authorised, or the token that was refused if the cluster
    /// knows it; otherwise null.
    @Override
    public @Nullable Token token() {
        if (authenticated != null) {
            return authenticated.token();
        }
        return rejected == null ? null : rejected.token();
    }

    /// Returns by how many bytes the running `total` has grown since the previous call, so that each byte is
    /// counted once.
    @Override
    public long takeNewBytes(long total) {
        long more = total - takenBytes;
        takenBytes = total;
        return more;
    }

    /// Whether the request's head says that a body or a stream follows.
    @Override
    public boolean announcesData() {
        return announcesData;
    }

    @Override
    public boolean isUploadCut() {
        return uploadCut && status == 0;
    }

    @Override
    public boolean hasAuthorization() {
        return hasAuthorization;
    }

    @Override
    public boolean isChallenged() {
        return challenged && cause == null;
    }

    @Override
    public boolean isFailedHealthCheck() {
        return failedHealthCheck;
    }

    public boolean isGrpc() {
        return grpc;
    }

    @Override
    public boolean isCompleted() {
        return completed;
    }

    public boolean namesTimeToWait() {
        return namesTimeToWait;
    }

    /// Records a Director that could not be connected; another one may be tried.
    public void connectFailed(DirectorRuntimeState newDirector, String reason) {
        director = newDirector;
        detail = reason;
    }

    /// Sets the text that the log shows about the exchange's end, such as the particulars of its cause.
    public void setDetail(String text) {
        detail = text;
    }

    public void setCause(RejectionCause newCause) {
        cause = newCause;
    }

    public void setCompleted(boolean delivered) {
        completed = delivered;
    }

    /// Records the gRPC status of the answer. For a status other than OK, it also keeps the fields, and notes
    /// whether they name a time to wait.
    ///
    /// @param fields the head or the trailer that has the status, in its first `length` bytes
    public void setGrpcStatus(int code, byte[] fields, int length) {
        if (failedTrial) {
            // The client's stream reports the replaced status, but the Director is judged by its own.
            return;
        }
        grpcStatus = code;
        if (GrpcStatus.of(code) != GrpcStatus.OK) {
            grpcErrorFields = new String(fields, 0, length, StandardCharsets.ISO_8859_1);
            namesTimeToWait |= GrpcFields.waitMillis(grpcErrorFields) >= 0;
            limitedByNextGateway |= ProxyStatusField.reportsLimit(grpcErrorFields);
        }
    }

    /// Takes the head of a refusal for the answer until [#clearRefusal], so that [#outcome] describes it.
    void setRefusal(HttpHead response) {
        status = response.status;
        namesTimeToWait = response.hasField("retry-after");
        var code = grpc ? GrpcFields.status(response) : null;
        if (code != null) {
            setGrpcStatus(code, response.bytes, response.length);
        }
    }

    void clearRefusal() {
        status = 0;
        namesTimeToWait = false;
        grpcStatus = null;
        grpcErrorFields = null;
    }

    /// Keeps the text of a Director's error answer, to quote it to operators. An empty text clears the quote.
    ///
    /// @param words the text, already cleaned by [AnswerWords]
    public void setQuote(String words) {
        quote = words.isEmpty() ? null : words;
    }

    /// Returns the text with which a Director refused or rejected the request, or a part of it. Null if no such
    /// text was sampled.
    @Override
    public @Nullable String quote() {
        return quote;
    }

    /// Returns the exchange's outcome by what is known so far. An exchange with neither an answer nor a cause
    /// yet gives `ABANDONED`.
    @Override
    public ExchangeOutcome outcome() {
        if (cause != null) {
            return ExchangeOutcome.ofCause(cause, status, completed);
        }
        var answer = ExchangeOutcome.ofAnswer(status, grpcStatus, namesTimeToWait);
        if (limitedByNextGateway && answer == ExchangeOutcome.BUSY) {
            return ExchangeOutcome.THROTTLED;
        }
        return answer == ExchangeOutcome.ACCEPTED && exportCounts != null && exportCounts.hasRejections()
                ? ExchangeOutcome.PARTLY_REJECTED
                : answer;
    }

    /// Returns what has become of the request's data, which is normally the fate of [#outcome]. But a plain
    /// request without a body, as for a browser's icon, counts as delivered whatever the Director has answered,
    /// and a failed trial or a WebSocket upgrade that the Director rejects counts as refused instead of lost.
    @Override
    public Fate fate() {
        var outcome = outcome();
        if (cause != null || outcome == ExchangeOutcome.ABANDONED || grpc || announcedBody || bytesIn > 0) {
            return failedTrial ? Fate.REFUSED : outcome.fate;
        }
        if (upgrade) {
            return outcome.fate == Fate.LOST ? Fate.REFUSED : outcome.fate;
        }
        return Fate.DELIVERED;
    }

    /// Whether the exchange counts as failed in its cluster's totals. An exchange that its sender has
    /// abandoned, or a stream that was closed in order, does not.
    @Override
    public boolean hasFailed() {
        if (cause != null) {
            return !completed && !failedHealthCheck;
        }
        return switch (outcome().fault) {
            case NONE -> false;
            case UNCLEAR -> !failedHealthCheck && (fate() == Fate.LOST || fate() == Fate.REFUSED);
            case DIRECTOR -> true;
        };
    }

    /// Whether the Director's answer counts among its failed requests. A partial success does not, because a
    /// rollout would wait for ever at a Director whose senders have one outdated record in each export.
    boolean hasFailedAtDirector() {
        return cause == null && !challenged && hasFailed() && outcome() != ExchangeOutcome.PARTLY_REJECTED;
    }

    /// The status of the Director's answer, for people.
    String describeAnswer() {
        return grpcErrorFields == null ? "answered " + status : "answered gRPC status " + grpcStatus;
    }

    public @Nullable ResponseFailure failure() {
        return failure;
    }

    /// Copies the Director and the rewriting of the path from `part`, a part of this split OTLP export that is
    /// being sent.
    public void onPartSent(ExchangeSummary part) {
        director = part.director;
        rewrite = part.rewrite;
    }

    /// Sets which of the Directors of a split request is reported as the request's Director. Null keeps the
    /// present one.
    public void setDirector(@Nullable DirectorRuntimeState one) {
        director = one == null ? director : one;
    }

    public void setExportCounts(ExportCounts counts) {
        exportCounts = counts;
    }

    /// Returns what became of the spans or resources of an OTLP export. Null unless the export went to the
    /// splitter and its delivery has ended, or its Director has rejected records by a partial success.
    @Override
    public @Nullable ExportCounts exportCounts() {
        return exportCounts;
    }

    /// Notes that a part of this export, which belongs to `tenant`, was not delivered in full.
    public void addFailedTenant(String tenant) {
        if (failedTenants.size() < 2 && !failedTenants.contains(tenant)) {
            failedTenants = failedTenants.isEmpty()
                    ? Set.of(tenant)
                    : Set.of(failedTenants.iterator().next(), tenant);
        }
    }

    @Override
    public Set<String> failedTenants() {
        return failedTenants;
    }

    public void setStrayResources(StrayResources strays) {
        strayResources = strays;
    }

    @Override
    public @Nullable StrayResources strayResources() {
        return strayResources;
    }

    /// Gives this part of a split OTLP export the request line of that `export`, so that it can be shown.
    public void copyRequestLine(ExchangeSummary export) {
        method = export.method;
        path = export.path;
        requestId = export.requestId;
    }

    public void setChoice(DirectorChoice latest) {
        choice = latest;
    }

    /// The latest choice of a Director; null before the first.
    public @Nullable DirectorChoice choice() {
        return choice;
    }

    public void setSpan(RequestSpan started) {
        span = started;
    }

    /// Returns the span with which the gateway traces the request; null if the request is not traced.
    public @Nullable RequestSpan span() {
        return span;
    }

    @Override
    public long startedNanos() {
        return startedNanos;
    }

    public void countRetry() {
        retries++;
        if (traffic != null) {
            traffic.onRetried();
        }
    }

    /// Counts the start of the exchange in its cluster's `counters`, and keeps them to count its retries,
    /// waiting time and end.
    public void countStart(ClusterCounts counters, HttpHead request) {
        traffic = counters;
        upgrade = request.isWebSocketUpgrade();
        counters.onRequestBegun(grpc || upgrade);
    }

    public void recordLatencyIn(LatencyHistogram histogram) {
        latency = histogram;
    }

    void onResponseStart(int newStatus, long now, RelayedRequest request) {
        status = newStatus;
        respondedNanos = now;
        if (request.complete()) {
            if (traffic != null) {
                traffic.onWaited(now - request.completeNanos());
            }
            if (latency != null && cause == null) {
                // Time spent on earlier attempts is not this Director's.
                latency.record(Math.min(now - request.completeNanos(), now - connectedNanos));
            }
        }
    }

    /// Ends an attempt at a Director, and counts it as broken off if the Director may have got data that will
    /// be sent again. It is called when the stream to the Director is released.
    void onAttemptEnd() {
        if (traffic != null && (exportCounts == null ? !completed && !unprocessed : exportCounts.mayHaveDuplicates())) {
            traffic.onAttemptBroken();
        }
        unprocessed = false;
    }

    @Override
    public @Nullable AuthenticatedExchange admission() {
        return authenticated == null ? admittedButTooLarge : authenticated;
    }

    @Override
    public @Nullable ClusterCounts clusterCounts() {
        return traffic;
    }

    /// The client's address, as reported by trusted proxies.
    @Override
    public IpAddress source() {
        return source;
    }

    /// Returns the request's method. Null if requests are not recorded, or the head could not be parsed.
    public @Nullable String method() {
        return method;
    }

    /// The path without its query and tokens; null when [#method()] is.
    public @Nullable String path() {
        return path;
    }

    /// Returns [#path()] as it was rewritten for the last Director. Null if the path was not rewritten, or is
    /// not recorded.
    public @Nullable String directorPath() {
        return path == null || rewrite == null ? null : rewrite.apply(path);
    }

    public ContentFields content() {
        return content;
    }

    public String protocol() {
        return protocol;
    }

    public @Nullable String requestId() {
        return requestId;
    }

    /// Returns why the gateway rejected the exchange or ended it early; null if the gateway did neither.
    @Override
    public @Nullable RejectionCause cause() {
        return cause;
    }

    /// Returns the text for the log that says more about the exchange's end, such as the particulars of its
    /// cause or how an export was split. Null if there is none.
    public @Nullable String detail() {
        return detail;
    }

    /// Returns the Director that was connected last, or to which connecting failed last; null if there is none.
    /// For a split export, it is one of the parts' Directors.
    @Override
    public @Nullable DirectorRuntimeState director() {
        return director;
    }

    /// The response's status; 0 when none was sent.
    @Override
    public int status() {
        return failedTrial && grpcErrorFields == null ? 503 : status;
    }

    @Override
    public String directorStatus() {
        return grpcErrorFields == null || grpcStatus == null
                ? Integer.toString(status)
                : GrpcStatus.of(grpcStatus).name();
    }

    @Override
    public long hecChannel() {
        return hecChannel;
    }

    /// Returns the status of a gRPC call: the gateway's own if the gateway has ended the call, and else the one
    /// in the answer. Null if there is none.
    @Override
    public @Nullable Integer grpcStatus() {
        if (failedTrial && grpcErrorFields != null) {
            return RpcStatus.UNAVAILABLE;
        }
        return grpc && cause != null ? Integer.valueOf(RpcStatus.code(cause)) : grpcStatus;
    }

    @Override
    public long bytesIn() {
        return bytesIn;
    }

    @Override
    public long bytesOut() {
        return bytesOut;
    }

    @Override
    public int retries() {
        return retries;
    }

    @Override
    public long totalNanos() {
        return endedNanos - startedNanos;
    }

    /// Duration of each stage; -1 for stages that were not reached.
    public Timings timings() {
        return new Timings(
                authorisedNanos == -1 ? -1 : authorisedNanos - headCompleteNanos,
                connectedNanos == -1 ? -1 : connectedNanos - authorisedNanos,
                respondedNanos == -1 || connectedNanos == -1 ? -1 : respondedNanos - connectedNanos,
                totalNanos());
    }
}
