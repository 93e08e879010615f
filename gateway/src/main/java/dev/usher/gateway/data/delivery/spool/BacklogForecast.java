package dev.usher.gateway.data.delivery.spool;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.status.SpoolStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Estimates when each spool will be empty, from how its backlog has shrunk in the last seconds of replay.
/// *Thread-safe:* synchronized; not for event loops.
public final class BacklogForecast {

    public static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

    private static final int SAMPLES_MAX = 15;

    private final Supplier<List<SpoolStatus>> statuses;
    private final Ticker ticker;
    private final ArrayDeque<Sample> samples = new ArrayDeque<>();

    private record Sample(long nanos, Map<String, SpoolStatus> byFolder) {}

    public BacklogForecast(Supplier<List<SpoolStatus>> statuses, Ticker ticker) {
        this.statuses = statuses;
        this.ticker = ticker;
    }

    public synchronized void sample() {
        var present = statuses.get();
        if (present.isEmpty()) {
            samples.clear();
            return;
        }
        if (samples.size() == SAMPLES_MAX) {
            samples.removeFirst();
        }
        samples.add(new Sample(
                ticker.nanos(), present.stream().collect(Collectors.toMap(SpoolStatus::folder, each -> each))));
    }

    public synchronized List<SpoolBacklog> backlogs() {
        return statuses.get().stream()
                .map(now -> SpoolBacklog.of(now, now.sizeBytes(), secondsToEmpty(now)))
                .toList();
    }

    private @Nullable Long secondsToEmpty(SpoolStatus now) {
        SpoolStatus start = null;
        long startNanos = 0;
        for (var sample : samples) {
            var then = sample.byFolder.get(now.folder());
            // The outage before the replay says nothing about its speed.
            if (then != null && (start == null || then.replayed() == start.replayed())) {
                start = then;
                startNanos = sample.nanos;
            }
        }
        if (start == null || now.orphaned() || now.backlog() == 0 || now.backlog() >= start.backlog()) {
            return null;
        }
        double seconds = (ticker.nanos() - startNanos) / 1e9;
        return (long) Math.ceil(seconds * now.backlog() / (start.backlog() - now.backlog()));
    }
}
