package dev.usher.gateway.control.rollout.plan;

import dev.usher.gateway.core.model.ServiceName;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the soak reports of all gateways together say about one step. *Immutable.*
record SoakFindings(String stepId, List<SoakReport.Received> reports) {

    /// How long a failure must last to count, since a gateway loses and regains its Directors one by one, and a
    /// Director opens its ports one by one.
    static final long LASTING_MILLIS = 10_000;

    /// For how long a report stands for the present, and may be missing before the rollout says so.
    static final long DELAY_MILLIS_MAX = 15_000;

    /// For how long from the start of a drain gateways try the ports of the old version, and are waited for.
    static final long DRAIN_PROBE_MILLIS = 5_000;

    /// Returns the sum of the traffic in all reports on the step, including those of gateways that have stopped
    /// since. Only current reports count for an ejection.
    TrafficSinceReturn traffic() {
        return ofStep(reports.stream())
                .map(SoakReport::traffic)
                .reduce(TrafficSinceReturn.NONE, TrafficSinceReturn::plus)
                .withEjected(
                        ofStep(current()).anyMatch(report -> report.traffic().ejected()));
    }

    /// Whether the Director has been failing for long enough at some gateway. An ejection counts from any gateway,
    /// since only one with traffic can eject. Failing health checks count only if they pass at no gateway.
    boolean keepsFailing() {
        boolean healthySomewhere = ofStep(current()).anyMatch(SoakReport::healthy);
        return ofStep(current())
                .anyMatch(report -> report.failingMillis() >= LASTING_MILLIS
                        && (report.traffic().ejected() || !healthySomewhere));
    }

    /// Returns the services of `required` that accept a connection from no gateway, or were not tried yet. A
    /// service that was removed from the Director's settings is no longer required.
    List<ServiceName> closedServices(List<ServiceName> required) {
        return required.stream()
                .filter(service -> ofStep(current())
                        .map(SoakReport::ports)
                        .noneMatch(ports -> ports.getOrDefault(service, !ports.isEmpty())))
                .toList();
    }

    /// For each service that was tried, whether it has accepted a connection from any gateway.
    Map<ServiceName, Boolean> ports() {
        return ofStep(reports.stream())
                .flatMap(report -> report.ports().entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Boolean::logicalOr));
    }

    /// Whether to wait for more of the `gateways` to report their port probes, because one may still find a port
    /// open that the others have not.
    boolean awaitsPorts(int gateways) {
        long reported = ofStep(current()).count();
        return reported < gateways && (reported == 0 || ports().containsValue(false));
    }

    boolean repeatsSoak() {
        return ofStep(current()).anyMatch(SoakReport::repeatsSoak);
    }

    boolean keepsPortClosed() {
        return ofStep(current()).anyMatch(report -> report.closedMillis() >= LASTING_MILLIS);
    }

    /// The live gateways without a current report on the whole soak, which ended `endedMillis` ago.
    List<String> awaitedGateways(long endedMillis) {
        return reports.stream()
                .filter(SoakReport.Received::live)
                .filter(each -> !coversSoak(each, endedMillis))
                .map(SoakReport.Received::gateway)
                .distinct()
                .sorted()
                .toList();
    }

    private boolean coversSoak(SoakReport.Received received, long endedMillis) {
        var report = received.report();
        return isCurrent(received) && received.ageMillis() <= endedMillis && isOfStep(report) && !report.early();
    }

    private static boolean isCurrent(SoakReport.Received received) {
        return received.live() && received.ageMillis() < DELAY_MILLIS_MAX;
    }

    private boolean isOfStep(SoakReport report) {
        return report.step().equals(stepId);
    }

    private Stream<SoakReport.Received> current() {
        return reports.stream().filter(SoakFindings::isCurrent);
    }

    private Stream<SoakReport> ofStep(Stream<SoakReport.Received> received) {
        return received.map(SoakReport.Received::report).filter(this::isOfStep);
    }
}
