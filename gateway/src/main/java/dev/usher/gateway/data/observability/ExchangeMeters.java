package dev.usher.gateway.data.observability;

import dev.usher.gateway.core.exchange.SpanCounts;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Counts the exchanges of one listener with one cluster, and their durations in a histogram.
///
/// Micrometer's timers also keep a decaying window, which costs many times what counting does; Prometheus
/// computes quantiles from the buckets and needs no window. *Thread-safe:* adders, read one after the
/// other, so that a count may be ahead of the sum by what is being recorded. Counting allocates nothing.
public final class ExchangeMeters {

    /// Label of each class of status, by its first digit; `none` where no status was sent.
    static final String[] STATUS_CLASSES = {"none", "1xx", "2xx", "3xx", "4xx", "5xx"};

    /// Names of the statuses of gRPC, by their numbers.
    public static final List<String> GRPC_STATUSES = List.of(
            "OK",
            "CANCELLED",
            "UNKNOWN",
            "INVALID_ARGUMENT",
            "DEADLINE_EXCEEDED",
            "NOT_FOUND",
            "ALREADY_EXISTS",
            "PERMISSION_DENIED",
            "RESOURCE_EXHAUSTED",
            "FAILED_PRECONDITION",
            "ABORTED",
            "OUT_OF_RANGE",
            "UNIMPLEMENTED",
            "INTERNAL",
            "UNAVAILABLE",
            "DATA_LOSS",
            "UNAUTHENTICATED");

    private static final int GRPC_UNKNOWN = 2;

    /// Upper bounds of the histogram's buckets; a last bucket without a bound counts all slower exchanges.
    static final long[] BOUNDS_NANOS = LongStream.of(
                    1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 30_000)
            .map(TimeUnit.MILLISECONDS::toNanos)
            .toArray();

    final LongAdder[] requests = adders(STATUS_CLASSES.length);

    final LongAdder[] grpcCalls = adders(GRPC_STATUSES.size());

    /// The count of each bucket alone, not cumulative.
    final LongAdder[] durations = adders(BOUNDS_NANOS.length + 1);

    final LongAdder totalNanos = new LongAdder();
    final LongAdder bytesIn = new LongAdder();
    final LongAdder bytesOut = new LongAdder();
    final LongAdder retries = new LongAdder();

    final LongAdder splitExports = new LongAdder();
    final LongAdder deliveredSpans = new LongAdder();
    final LongAdder rejectedSpans = new LongAdder();
    final LongAdder undeliveredSpans = new LongAdder();
    final LongAdder possiblyDuplicatedSpans = new LongAdder();
    final LongAdder unsplitExports = new LongAdder();

    ExchangeMeters() {}

    private static LongAdder[] adders(int count) {
        return Stream.generate(LongAdder::new).limit(count).toArray(LongAdder[]::new);
    }

    /// Counts a finished exchange.
    ///
    /// @param status the HTTP status that was sent; 0 when none was
    /// @param nanos from the first byte of the request to the last of the response
    /// @param requestBytes bytes of request body relayed
    /// @param responseBytes bytes of response body relayed
    public void finished(int status, long nanos, long requestBytes, long responseBytes) {
        int hundreds = status / 100;
        requests[hundreds < 0 || hundreds >= STATUS_CLASSES.length ? 0 : hundreds].increment();
        int bucket = 0;
        while (bucket < BOUNDS_NANOS.length && nanos > BOUNDS_NANOS[bucket]) {
            bucket++;
        }
        durations[bucket].increment();
        totalNanos.add(nanos);
        if (requestBytes > 0) {
            bytesIn.add(requestBytes);
        }
        if (responseBytes > 0) {
            bytesOut.add(responseBytes);
        }
    }

    /// Counts a gRPC call besides its exchange: most that fail have the HTTP status 200.
    ///
    /// @param status any other than those of gRPC means UNKNOWN
    public void grpcFinished(int status) {
        grpcCalls[status < 0 || status >= grpcCalls.length ? GRPC_UNKNOWN : status].increment();
    }

    /// Counts the spans of a trace export besides its exchange.
    public void exportFinished(SpanCounts spans) {
        splitExports.increment();
        deliveredSpans.add(spans.delivered());
        rejectedSpans.add(spans.rejected());
        undeliveredSpans.add(spans.undelivered());
        possiblyDuplicatedSpans.add(spans.possiblyDuplicated());
        if (spans.takenUnsplit()) {
            unsplitExports.increment();
        }
    }

    /// Counts a retry on another Director.
    public void retried() {
        retries.increment();
    }
}
