package dev.usher.gateway.data.sampling;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.TrafficHistory;
import dev.usher.gateway.core.status.TrafficSeries;
import dev.usher.gateway.data.count.TrafficSample;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;

/// Adds the Directors' counters to each sample of the event loops, and publishes a [TrafficHistory].
///
/// The series of a cluster or Director lasts as long as its name is in the snapshot. One sample is taken at a
/// time; steps that pass meanwhile are not measured, and the next step gets their counts. *Thread-safe:*
/// neither readers nor event loops take the lock.
public final class TrafficHistoryRecorder {
    private static final long STEP_NANOS = TrafficSeries.STEP.toNanos();

    private final SnapshotHolder snapshots;
    private final DirectorStateRegistry directorStates;
    private final Ticker ticker;

    private final Map<DirectorRuntimeState, Totals> counted = new HashMap<>();
    private long endNanos;
    private volatile TrafficHistory history;

    private record Totals(long requests, long failures, long messages, long carriers) {
        static final Totals ZERO = new Totals(0, 0, 0, 0);
    }

    public TrafficHistoryRecorder(SnapshotHolder snapshots, DirectorStateRegistry directorStates, Ticker ticker) {
        this.snapshots = snapshots;
        this.directorStates = directorStates;
        this.ticker = ticker;

        this.history = TrafficHistory.empty(ticker.epochMillis());
    }

    synchronized void start(long nowNanos) {
        endNanos = nowNanos;
        snapshots.onPublished(this::forgetDeleted);
    }

    public TrafficHistory history() {
        return history;
    }

    synchronized void endStep(TrafficSample sample) {
        long elapsedSteps = Math.max(1, (ticker.nanos() - endNanos) / STEP_NANOS);
        endNanos += elapsedSteps * STEP_NANOS;

        var clusters = new HashMap<String, TrafficSeries>();
        var directors = new HashMap<String, TrafficSeries>();
        for (var cluster : snapshots.current().clusters().values()) {
            var total = sample.of(cluster.name());
            for (var director : cluster.directors()) {
                var measured = measure(directorStates.of(director), sample);
                var name = director.name().value();
                directors.put(name, history.director(name).advance(elapsedSteps, measured.toStep()));
                total.takeLoadFrom(measured);
            }
            var name = cluster.name().value();
            clusters.put(name, history.cluster(name).advance(elapsedSteps, total.toStep()));
        }
        counted.keySet().retainAll(new HashSet<>(directorStates.all()));
        long endMillis = ticker.epochMillis() - (ticker.nanos() - endNanos) / 1_000_000;
        history = new TrafficHistory(
                endMillis, clusters, directors, history.days().plus(endMillis, clusters));
    }

    private TrafficSample.Measurements measure(DirectorRuntimeState director, TrafficSample sample) {
        var before = counted.getOrDefault(director, Totals.ZERO);
        // `requests()` can miss an exchange that is just ending, so the total is kept from falling. A
        // carrier is counted before its exchange, so the carriers are read last.
        long exchanges = director.requests();
        long carriers = director.carriers();
        var now = new Totals(
                Math.max(before.requests, exchanges - carriers), director.failures(), director.messages(), carriers);
        counted.put(director, now);
        var measured = sample.of(director);
        measured.requests = now.requests - before.requests;
        measured.failures = now.failures - before.failures;
        measured.messages = now.messages - before.messages;
        measured.carriers = now.carriers - before.carriers;
        measured.inFlight = director.inFlight();
        return measured;
    }

    /// Removes the series of the clusters and Directors that `snapshot` no longer has. It does not wait for the
    /// end of the step, as a new cluster may have the same name by then.
    private synchronized void forgetDeleted(ConfigurationSnapshot snapshot) {
        var clusters = new HashMap<String, TrafficSeries>();
        var directors = new HashMap<String, TrafficSeries>();
        for (var cluster : snapshot.clusters().values()) {
            clusters.computeIfAbsent(cluster.name().value(), history::cluster);
            for (var director : cluster.directors()) {
                directors.computeIfAbsent(director.name().value(), history::director);
            }
        }
        history = new TrafficHistory(
                history.endEpochMillis(), clusters, directors, history.days().retaining(clusters));
    }
}
