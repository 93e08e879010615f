package dev.usher.gateway.control.report;

import dev.usher.gateway.control.cluster.DirectorHolds;
import dev.usher.gateway.control.json.RecordDecoder;
import dev.usher.gateway.control.json.RecordEncoder;
import dev.usher.gateway.control.report.DirectorReport.Figures;
import dev.usher.gateway.control.report.DirectorReport.Load;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.DirectorStatus;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Makes this process's [DirectorReport], for the store and for the process that takes over.
///
/// *Thread-safe:* one monitor, so that no snapshot is published after [#stop].
public final class DirectorReporter {

    /// How long after a drain or undrain all Directors of the affected cluster are reported with their figures.
    private static final Duration WATCHED_TIME = Duration.ofHours(1);

    private final DirectorHolds holds;
    private final DataPlaneAccess dataPlane;
    private final @Nullable ReplacedProcess predecessor;
    private long sequence;
    private boolean replaced;
    private boolean stopped;

    /// What the reporter needs of the data plane.
    ///
    /// @param publish publishes a snapshot, and returns when the data plane has the current drains
    public record DataPlaneAccess(
            Runnable publish, SnapshotHolder snapshots, Function<Director, DirectorStatus> status) {}

    private record Question(Map<DirectorName, Long> drains) {}

    public DirectorReporter(DirectorHolds holds, DataPlaneAccess dataPlane, @Nullable ReplacedProcess predecessor) {
        this.holds = holds;
        this.dataPlane = dataPlane;
        this.predecessor = predecessor;
    }

    /// Answers the process that has taken over with this process's report of its exchanges in flight.
    /// `question` holds the successor's drains, which a gateway without a store applies before it counts.
    public synchronized JsonObject answer(JsonObject question) {
        replaced = true;
        var drains = RecordDecoder.decode(question.encode(), Question.class).drains;
        if (!stopped) {
            holds.followSuccessor(drains);
            drains = holds.deadlinesEpochMillis();
        }
        return RecordEncoder.encode(new DirectorReport(0, true, drains, loads(drains), Map.of()));
    }

    /// Notes that the data plane has stopped, so that reports no longer use it. Only the process before this
    /// one can have exchanges then.
    public synchronized void stop() {
        stopped = true;
    }

    synchronized DirectorReport report() {
        var drains = holds.deadlinesEpochMillis();
        var loads = loads(drains);
        var figures = new TreeMap<DirectorName, Figures>();
        var commanded = holds.commandedWithin(WATCHED_TIME);
        dataPlane.snapshots.current().clusters().values().stream()
                .filter(cluster -> cluster.directors().stream().anyMatch(each -> commanded.contains(each.name())))
                .flatMap(cluster -> cluster.directors().stream())
                .filter(director -> !director.isLeaving())
                .forEach(director -> {
                    var status = dataPlane.status.apply(director);
                    figures.put(director.name(), Figures.of(director.eligibility(), status));
                    loads.putIfAbsent(director.name(), new Load(status.inFlight()));
                });
        return new DirectorReport(commanded.isEmpty() ? 0 : ++sequence, replaced, drains, loads, figures);
    }

    /// Returns the exchanges in flight to each Director that is draining or withdrawn, including those of the
    /// replaced process. It has the data plane apply the drains before it counts.
    private Map<DirectorName, Load> loads(Map<DirectorName, Long> drains) {
        askPredecessor(drains);
        var loads = new TreeMap<DirectorName, Load>();
        drains.forEach((director, drain) -> loads.put(director, ofPredecessor(director, drain)));
        if (stopped) {
            return loads;
        }
        if (!drains.isEmpty()) {
            dataPlane.publish.run();
        }
        for (var director : dataPlane.snapshots.current().directors()) {
            var name = director.name();
            if (isDraining(director) || drains.containsKey(name)) {
                var before = loads.computeIfAbsent(name, _ -> ofPredecessor(name, null));
                loads.put(name, before.plus(dataPlane.status.apply(director).inFlight()));
            }
        }
        return loads;
    }

    boolean hasDrainingDirectors() {
        return dataPlane.snapshots.current().directors().stream().anyMatch(DirectorReporter::isDraining);
    }

    private static boolean isDraining(Director director) {
        return director.eligibility() == Eligibility.DRAINING
                || director.eligibility() == Eligibility.WITHDRAWN_BY_SIDECAR;
    }

    void askPredecessor(Map<DirectorName, Long> drains) {
        if (predecessor != null && predecessor.isRunning()) {
            predecessor.askForReport(RecordEncoder.encode(new Question(drains)));
        }
    }

    /// Returns the exchanges in flight to the Director at the process that this one has replaced. Until its
    /// first report that process counts as one exchange.
    ///
    /// @param drain the deadline of the operator's drain in epoch milliseconds; null if no operator drains the
    ///     Director
    Load ofPredecessor(DirectorName director, @Nullable Long drain) {
        if (predecessor == null || !predecessor.isRunning()) {
            return Load.NONE;
        }
        var report = predecessor.report();
        return report == null
                ? new Load(1)
                : RecordDecoder.decode(report, DirectorReport.class).load(director, drain);
    }
}
