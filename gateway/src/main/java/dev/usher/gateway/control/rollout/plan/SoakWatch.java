package dev.usher.gateway.control.rollout.plan;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.ClusterUpdateStatus;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Makes one gateway's [SoakReport] from its successive views of a cluster. What the gateway finds of all Directors
/// alike may be due to its own network, and does not count against a version. *Confined to one thread.*
public final class SoakWatch {
    private final RolloutGates gates;

    private String stepId = "";
    private TrafficSinceReturn disregarded = TrafficSinceReturn.NONE;
    private long lastNanos;
    private boolean wasFailing;
    private boolean wasClosed;
    private long failingMillis;
    private long closedMillis;

    public SoakWatch() {
        this(new RolloutGates());
    }

    SoakWatch(RolloutGates gates) {
        this.gates = gates;
    }

    /// Whose ports the planner needs now: just before a step, and towards the end of its soak. They are not tried all
    /// the time, as collectors log such connections.
    public static List<DirectorName> portsToTry(@Nullable Rollout active, ObservedCluster cluster, long now) {
        if (active == null || !active.isUpdating()) {
            return List.of();
        }
        var step = active.openStep();
        if (step == null) {
            return active.state() == ClusterUpdateStatus.State.RUNNING
                    ? cluster.directors().stream()
                            .filter(ObservedDirector::isAvailable)
                            .map(ObservedDirector::name)
                            .filter(active.unfinishedDirectors(cluster)::contains)
                            .toList()
                    : List.of();
        }
        long leftMillis = step.sinceMillis() + active.options().soak().toMillis() - now;
        return step.state() == RolloutStep.State.SOAKING && leftMillis <= SoakFindings.LASTING_MILLIS
                ? List.of(step.director())
                : List.of();
    }

    /// @param nanos by the monotonic clock
    public SoakReport next(@Nullable Rollout active, ObservedCluster cluster, long nanos) {
        var step = active == null ? null : active.openStep();
        var target = step == null ? null : cluster.director(step.director());
        if (active == null || step == null || target == null) {
            return SoakReport.NONE;
        }
        if (!active.stepId(step).equals(stepId)) {
            stepId = active.stepId(step);
            // A gateway that has missed the drain still has the counts of the old version.
            disregarded = target.traffic();
            wasFailing = false;
            wasClosed = false;
            failingMillis = 0;
        }
        if (target.takenOut()) {
            // Its counts begin again.
            disregarded = TrafficSinceReturn.NONE;
        } else if (gates.disregardsTraffic(cluster)) {
            disregarded = target.traffic();
            failingMillis = 0;
        }
        return step.state() == RolloutStep.State.SOAKING ? report(step, cluster, target, nanos) : SoakReport.NONE;
    }

    private SoakReport report(RolloutStep step, ObservedCluster cluster, ObservedDirector target, long nanos) {
        var ports = cluster.ports().getOrDefault(target.name(), Map.of());
        boolean failing = gates.failsAlone(cluster, target);
        // An open port shows that the machine was reachable at that moment, which health checks may learn much later.
        boolean closed = target.passesChecks()
                && ports.containsValue(true)
                && step.checks().services().stream().anyMatch(service -> !ports.getOrDefault(service, true));
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos - lastNanos);
        failingMillis += failing && wasFailing ? millis : 0;
        closedMillis = closed && wasClosed ? closedMillis + millis : 0;
        lastNanos = nanos;
        wasFailing = failing;
        wasClosed = closed;
        var traffic = target.traffic().minus(disregarded);
        return new SoakReport(
                stepId,
                traffic.withEjected(failing && traffic.ejected()),
                target.health() == ObservedDirector.Health.HEALTHY,
                failing ? failingMillis : 0,
                ports,
                closedMillis);
    }
}
