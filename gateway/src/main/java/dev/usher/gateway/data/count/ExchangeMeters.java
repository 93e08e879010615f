package dev.usher.gateway.data.count;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.GrpcStatus;
import dev.usher.gateway.core.status.MetricWriter;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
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

    /// The metric label of each class of HTTP status, indexed by the status's first digit. Index 0 holds
    /// `none`, for exchanges in which no status was sent.
    public static final List<String> STATUS_CLASSES = List.of("none", "1xx", "2xx", "3xx", "4xx", "5xx");

    /// Upper bounds of the histogram's buckets; a last bucket without a bound counts all slower exchanges.
    private static final long[] BOUNDS_NANOS = LongStream.of(
                    1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 30_000)
            .map(TimeUnit.MILLISECONDS::toNanos)
            .toArray();

    private static final List<Double> BOUNDS_SECONDS = Stream.concat(
                    LongStream.of(BOUNDS_NANOS).mapToObj(nanos -> nanos / 1e9), Stream.of(Double.POSITIVE_INFINITY))
            .toList();

    public final LongAdder[] requests = adders(STATUS_CLASSES.size());

    public final Map<GrpcStatus, LongAdder> grpcCalls = adders(GrpcStatus.class);
    public final Map<ExchangeOutcome.Fate, LongAdder> fates = adders(ExchangeOutcome.Fate.class);

    /// The number of exchanges in each bucket of the histogram of durations. The counts are not cumulative.
    public final LongAdder[] durations = adders(BOUNDS_NANOS.length + 1);

    public final LongAdder totalNanos = new LongAdder();
    public final LongAdder bytesIn = new LongAdder();
    public final LongAdder bytesOut = new LongAdder();
    public final LongAdder retries = new LongAdder();

    final LongAdder channelMoves = new LongAdder();

    private final ExportMeters exports = new ExportMeters();

    ExchangeMeters() {}

    private static LongAdder[] adders(int count) {
        return Stream.generate(LongAdder::new).limit(count).toArray(LongAdder[]::new);
    }

    private static <K extends Enum<K>> Map<K, LongAdder> adders(Class<K> type) {
        var adders = new EnumMap<K, LongAdder>(type);
        Stream.of(type.getEnumConstants()).forEach(key -> adders.put(key, new LongAdder()));
        return adders;
    }

    void add(CountedRequest request) {
        finished(request.status(), request.totalNanos(), request.bytesIn(), request.bytesOut());
        var grpcStatus = request.grpcStatus();
        if (grpcStatus != null) {
            grpcFinished(grpcStatus);
        }
        var export = request.exportCounts();
        if (export != null) {
            exports.add(export);
        }
        var strays = request.strayResources();
        if (strays != null) {
            exports.add(strays);
        }
        for (int i = 0; i < request.retries(); i++) {
            retried();
        }
    }

    /// Counts a finished exchange with its status, duration and bytes.
    ///
    /// @param status the HTTP status that was sent; 0 when none was
    /// @param nanos the time from the first byte of the request to the last byte of the response
    /// @param requestBytes the bytes of the request's body that were received
    /// @param responseBytes the bytes of the response's body
    public void finished(int status, long nanos, long requestBytes, long responseBytes) {
        int hundreds = status / 100;
        requests[hundreds < 0 || hundreds >= STATUS_CLASSES.size() ? 0 : hundreds].increment();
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

    /// Counts a finished gRPC call by its gRPC status. This comes in addition to [#finished], because most
    /// calls that fail have the HTTP status 200.
    ///
    /// @param status the gRPC status code; a number that gRPC does not define counts as `UNKNOWN`
    public void grpcFinished(int status) {
        Objects.requireNonNull(grpcCalls.get(GrpcStatus.of(status))).increment();
    }

    /// Counts a retry on another Director.
    public void retried() {
        retries.increment();
    }

    void writeMetrics(String listener, String cluster, MetricWriter out) {
        var finished = out.counter(
                "usher_requests", "Finished requests, by class of HTTP status; none if no status was sent.");
        for (int i = 0; i < STATUS_CLASSES.size(); i++) {
            finished.add(
                    requests[i].sum(), "listener", listener, "cluster", cluster, "code_class", STATUS_CLASSES.get(i));
        }
        var calls = out.counter(
                "usher_grpc_calls", "Finished gRPC calls by status, including those that the gateway rejected.");
        grpcCalls.forEach((status, count) -> {
            if (count.sum() > 0) {
                calls.add(count.sum(), "listener", listener, "cluster", cluster, "grpc_status", status.name());
            }
        });
        var outcomes = out.counter("usher_request_outcomes", "Finished requests, by what became of their data.");
        fates.forEach((fate, count) -> {
            var outcome = fate.name().toLowerCase(Locale.ROOT);
            outcomes.add(count.sum(), "listener", listener, "cluster", cluster, "outcome", outcome);
        });
        var counts = Stream.of(durations).map(LongAdder::sum).toList();
        out.histogram(
                "usher_request_duration_seconds",
                "Time from the first byte of a request to the last byte of its response.",
                new MetricWriter.Buckets(BOUNDS_SECONDS, counts, totalNanos.sum() / 1e9),
                "listener",
                listener,
                "cluster",
                cluster);
        out.counter("usher_hec_channel_moves", "Moves of Splunk HEC channels to another Director.")
                .add(channelMoves.sum(), "listener", listener, "cluster", cluster);
        exports.writeMetrics(listener, cluster, out);
    }
}
