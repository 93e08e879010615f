package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.state.RequestOutcome;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;

/// Reports what a request shows about its service, once for each cluster that it tries. Only a request
/// whose route has a fallback has one. *Confined to one event loop.*
final class OutcomeReporter {

    /// UNKNOWN, DEADLINE_EXCEEDED, INTERNAL, UNAVAILABLE and DATA_LOSS.
    private static final Set<Integer> GRPC_FAILURES = Set.of(2, 4, 13, 14, 15);

    private static final int GRPC_RESOURCE_EXHAUSTED = 8;

    /// A stream that has run for so long is served, however it will end.
    private static final long STREAM_NANOS = Duration.ofSeconds(1).toNanos();

    private final BiConsumer<RequestOutcome, String> receiver;
    private final ExchangeSummary summary;
    private boolean reported;
    private boolean unread;

    OutcomeReporter(ExchangeSummary summary, BiConsumer<RequestOutcome, String> receiver) {
        this.receiver = receiver;
        this.summary = summary;
    }

    /// Called before the request goes on to the fallback.
    void onClusterFailed() {
        report(RequestOutcome.FAILED, Objects.requireNonNullElse(summary.detail, "no Director took the request"));
        reported = false;
        unread = false;
    }

    void onStreamRunning(long nowNanos) {
        if (nowNanos - summary.respondedNanos >= STREAM_NANOS) {
            onAnswered();
        }
    }

    void onAnswered() {
        int status = summary.status;
        int grpcStatus = Objects.requireNonNullElse(summary.grpcStatus(), 0);
        // 501 and 505 find fault with the request.
        boolean serverError = status >= 500 && status != 501 && status != 505;
        if (!serverError && !GRPC_FAILURES.contains(grpcStatus)) {
            boolean busy = status == 429 || grpcStatus == GRPC_RESOURCE_EXHAUSTED;
            report(busy ? RequestOutcome.THROTTLED : RequestOutcome.ANSWERED, "");
        } else if (summary.namesTimeToWait) {
            report(RequestOutcome.THROTTLED, "");
        } else {
            report(RequestOutcome.FAILED, serverError ? "answered " + status : "answered gRPC status " + grpcStatus);
        }
    }

    void onRejected(RejectionCause cause) {
        if (cause.directorFailed() || cause == RejectionCause.DIRECTOR_WITHOUT_HTTP2) {
            report(RequestOutcome.FAILED, Objects.requireNonNullElse(summary.detail, cause.code()));
        }
    }

    void onFailed(String reason) {
        report(RequestOutcome.FAILED, reason);
    }

    /// The Director may only be slow, so a later success is reported too.
    void onUploadUnread() {
        if (!reported && !unread) {
            unread = true;
            receiver.accept(RequestOutcome.FAILED, "stopped reading the request");
        }
    }

    private void report(RequestOutcome outcome, String reason) {
        if (!reported && !(unread && outcome == RequestOutcome.FAILED)) {
            receiver.accept(outcome, reason);
        }
        reported = true;
    }
}
