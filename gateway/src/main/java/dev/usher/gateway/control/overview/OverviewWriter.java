package dev.usher.gateway.control.overview;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.report.LocalGateway;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.verdict.HistorySpan;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Stores the parts of this gateway's overview that have changed. An idle gateway writes once a minute.
/// *Thread-safe:* one write runs at a time, and passes on what is stored to the next.
public final class OverviewWriter {
    /// An unchanged part is stored again after this time, so that its age shows whether the gateway still writes.
    static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

    private static final Duration KEPT_TIME = Duration.ofHours(25);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final long LAST_WRITE_SECONDS = 1;

    private final LocalGateway local;
    private final Store store;
    private CompletableFuture<Map<String, Stored>> stored = CompletableFuture.completedFuture(Map.of());
    private long measuredEpochMillis;
    private boolean stopped;

    private record Stored(String content, long nanos) {}

    private record Part(String name, long pauseMillis, Supplier<JsonObject> content) {}

    public OverviewWriter(LocalGateway local, Store store) {
        this.local = local;
        this.store = store;
    }

    public void start(Timers timers) {
        timers.every(CHECK_INTERVAL, this::writeIfMeasured);
    }

    /// Completes when the write has ended, whatever its outcome.
    synchronized CompletableFuture<?> writeIfMeasured() {
        if (!stopped && stored.isDone() && local.overview().measuredEpochMillis() != measuredEpochMillis) {
            measuredEpochMillis = local.overview().measuredEpochMillis();
            stored = write(stored.resultNow(), false);
        }
        return stored;
    }

    /// Tells the other gateways that this one is not stale but gone. Blocks for a moment.
    public synchronized void stop() {
        stopped = true;
        stored.thenCompose(_ -> write(Map.of(), true))
                .completeOnTimeout(Map.of(), LAST_WRITE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private CompletableFuture<Map<String, Stored>> write(Map<String, Stored> before, boolean last) {
        var due = due(before, last);
        if (due.isEmpty()) {
            return CompletableFuture.completedFuture(before);
        }
        return store.writeInternalState(transaction -> {
                    due.forEach((part, next) ->
                            transaction.gatewayReports().putOverview(local.instance(), part, next.content, KEPT_TIME));
                    Map<String, Stored> after = new HashMap<>(before);
                    after.putAll(due);
                    return after;
                })
                .exceptionally(_ -> before);
    }

    private Map<String, Stored> due(Map<String, Stored> before, boolean last) {
        long nowNanos = local.ticker().nanos();
        var due = new LinkedHashMap<String, Stored>();
        for (var part : parts(last)) {
            var earlier = before.get(part.name);
            long ageMillis = earlier == null ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.toMillis(nowNanos - earlier.nanos);
            var content =
                    ageMillis < part.pauseMillis ? null : part.content.get().encode();
            if (content != null
                    && (earlier == null
                            || ageMillis >= REFRESH_INTERVAL.toMillis()
                            || !content.equals(earlier.content))) {
                due.put(part.name, new Stored(content, nowNanos));
            }
        }
        return due;
    }

    private List<Part> parts(boolean last) {
        var overview = local.overview();
        var parts = new ArrayList<Part>();
        parts.add(new Part(OverviewParts.VERDICT, 0, () -> OverviewParts.verdict(overview, last)));
        parts.add(new Part(OverviewParts.SENDERS, 0, () -> OverviewParts.senders(overview)));
        for (var span : HistorySpan.values()) {
            parts.add(new Part(
                    span.code,
                    Math.min(span.stepMillis, REFRESH_INTERVAL.toMillis()),
                    () -> OverviewParts.history(overview, span, last)));
        }
        return parts;
    }
}
