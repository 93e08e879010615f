package dev.usher.gateway.estate;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.AdminApi;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Polls the metric `usher_director_state` every 50 ms and records each change. *Thread-safe.*
final class DirectorStateRecorder implements AutoCloseable {

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final Pattern STATE =
            Pattern.compile("usher_director_state\\{.*director=\"([^\"]+)\",state=\"(\\w+)\"}");

    private final AdminApi api;
    private final List<Change> changes = new CopyOnWriteArrayList<>();
    private final Thread thread;

    /// A Director's change to another state.
    ///
    /// @param requestMillis time of the request that first showed the new state
    /// @param previousRequestMillis time of the request before, which still showed the old state
    record Change(long requestMillis, long previousRequestMillis, String director, String state) {}

    DirectorStateRecorder(AdminApi api) {
        this.api = api;
        this.thread = Thread.ofVirtual().name("state-recorder").start(this::run);
    }

    private void run() {
        var states = new HashMap<String, String>();
        long previous = Ticker.system().epochMillis();
        while (!Thread.currentThread().isInterrupted()) {
            long requested = Ticker.system().epochMillis();
            try {
                record(api.metrics(), states, requested, previous);
                previous = requested;
            } catch (IllegalStateException unreachable) {
                // The gateway is shutting down.
            }
            LockSupport.parkNanos(INTERVAL_NANOS);
        }
    }

    private void record(Map<String, Double> metrics, Map<String, String> states, long requested, long previous) {
        metrics.forEach((name, value) -> {
            var state = STATE.matcher(name);
            if (value == 1 && state.matches() && !state.group(2).equals(states.put(state.group(1), state.group(2)))) {
                changes.add(new Change(requested, previous, state.group(1), state.group(2)));
            }
        });
    }

    /// The first change of `director` to `healthy`, or away from it, since `fromMillis`; null if none.
    @Nullable
    Change firstChange(String director, boolean healthy, long fromMillis) {
        return changes.stream()
                .filter(change -> change.director.equals(director))
                .filter(change -> change.requestMillis >= fromMillis)
                .filter(change -> change.state.equals("healthy") == healthy)
                .findFirst()
                .orElse(null);
    }

    /// All changes in order.
    List<Change> changes() {
        return List.copyOf(changes);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
