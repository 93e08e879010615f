package dev.usher.gateway.data.director.health;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.cluster.HealthSettings.CheckKind;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.status.DataPlaneDirectorStatuses;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.data.director.ClusterRotationReader;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.DirectorOutage;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.DirectorRuntimeState.HealthStatus;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.data.director.EndpointFailureListener;
import dev.usher.gateway.data.director.EndpointHealth;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Checks the health of every Director in the current snapshot, also of those that are out of rotation, and
/// provides their status.
///
/// A new snapshot does not interrupt the checks that it leaves unchanged. *Thread-safe:* snapshots are
/// applied one at a time; the map of monitors may be read meanwhile. Bounded by the snapshot: at most one
/// check at a time for each Director and each ejected endpoint.
public final class HealthMonitor implements DataPlaneDirectorStatuses, EndpointFailureListener, AutoCloseable {

    /// Up to this number of Directors, each check opens a new connection, which tells more but costs more than
    /// reusing the last one.
    private static final int FEW_DIRECTORS = 100;

    private final DirectorStateRegistry directorStates;
    private final HealthMonitorDependencies dependencies;
    private final ConcurrentHashMap<DirectorRuntimeState, DirectorHealthMonitor> monitors = new ConcurrentHashMap<>();
    private volatile List<ClusterRotationReader> rotations = List.of();
    private volatile Set<DirectorRuntimeState> leaving = Set.of();
    private volatile boolean wasReady;
    private ConfigurationSnapshot applied = ConfigurationSnapshot.EMPTY;

    /// Creates a monitor that checks over the network, starting with the first call of [#apply].
    ///
    /// @param onChange is called when the health of a Director or of one of its endpoints has changed; it must not
    ///     block
    /// @param timers schedules the next checks; the checks themselves block only threads of their own
    /// @param onDown is called on the check's thread when checks find a Director down; it must be quick
    /// @param clientCertificate what the gateway presents to Directors that ask for a certificate; null for none
    public HealthMonitor(
            DirectorStateRegistry directorStates,
            Runnable onChange,
            Ticker ticker,
            Timers timers,
            BiConsumer<DirectorRuntimeState, DirectorOutage> onDown,
            @Nullable X509ExtendedKeyManager clientCertificate) {
        this(
                directorStates,
                new HealthMonitorDependencies(
                        HealthCheckScheduler.overNetwork(timers, ticker, () -> directorStates.size() > FEW_DIRECTORS),
                        new ServiceTransports(),
                        onChange,
                        ticker,
                        timers,
                        onDown,
                        clientCertificate));
    }

    HealthMonitor(DirectorStateRegistry directorStates, HealthMonitorDependencies dependencies) {
        this.directorStates = directorStates;
        this.dependencies = dependencies;
    }

    /// Marks the Directors of a new or renamed cluster in `next` as up if a Director with the same address and
    /// services is up now. Subscribe it to [dev.usher.gateway.core.snapshot.SnapshotHolder#beforePublished], so
    /// that no request finds them unchecked.
    public synchronized void carryHealthOver(ConfigurationSnapshot next) {
        record Collector(String address, Map<ServiceName, Integer> services) {}
        if (applied.clusters().keySet().containsAll(next.clusters().keySet())) {
            return;
        }
        var healthy = new HashMap<Collector, HealthStatus>();
        for (var director : applied.directors()) {
            var status = directorStates.of(director).healthStatus();
            if (status.health() == DirectorHealth.UP) {
                healthy.put(new Collector(director.address(), director.services()), status);
            }
        }
        for (var director : next.directors()) {
            var known = healthy.get(new Collector(director.address(), director.services()));
            if (known != null && applied.cluster(director.cluster()) == null) {
                directorStates.of(director).updateHealthCheckStatus(known);
            }
        }
    }

    /// Checks the Directors of `snapshot` and no others; forgets the state of removed ones. Subscribe it to
    /// [dev.usher.gateway.core.snapshot.SnapshotHolder#onPublished].
    public synchronized void apply(ConfigurationSnapshot snapshot) {
        var nowLeaving = snapshot.directors().stream()
                .filter(Director::isLeaving)
                .map(directorStates::of)
                .collect(Collectors.toSet());
        // Readers take no lock, so the Directors that were leaving stay hidden until the registry has
        // dropped them.
        leaving = Stream.concat(leaving.stream(), nowLeaving.stream()).collect(Collectors.toSet());
        directorStates.retain(snapshot);
        leaving = nowLeaving;
        long nowNanos = dependencies.ticker().nanos();
        var readers = snapshot.clusters().values().stream()
                .map(cluster -> new ClusterRotationReader(cluster, directorStates, nowNanos))
                .toList();
        // Begins the slow start of newcomers, whose first check may pass before any event loop has seen them.
        readers.forEach(reader -> reader.services().values().forEach(service -> service.updateShares(nowNanos)));
        var present = updateMonitors(snapshot);
        for (var state : monitors.keySet()) {
            if (!present.contains(state)) {
                stopMonitor(state);
            }
        }
        rotations = readers;
        applied = snapshot;
    }

    /// Sets the current listeners, whose protocols decide whether a port is checked by UDP or by TCP. Call it at the
    /// start and at each reload, before the snapshot with their routes is published.
    public synchronized void setListeners(List<ListenerSettings> listeners) {
        dependencies.transports().setListeners(listeners);
        var _ = updateMonitors(applied);
    }

    /// Gives each Director of `snapshot` its check, and returns their states.
    private Set<DirectorRuntimeState> updateMonitors(ConfigurationSnapshot snapshot) {
        var traffic = dependencies.transports().trafficOf(snapshot.clusters().keySet());
        var present = new HashSet<DirectorRuntimeState>();
        for (var cluster : snapshot.clusters().values()) {
            for (var director : cluster.directors()) {
                var state = directorStates.of(director);
                present.add(state);
                updateMonitor(state, cluster, director, traffic);
            }
        }
        return present;
    }

    private void updateMonitor(DirectorRuntimeState state, Cluster cluster, Director director, ServiceTraffic traffic) {
        boolean servicesMoved = state.retainEndpointsOf(director);
        var check = HealthCheckTargetAndSchedule.checkFor(cluster, director, dependencies.clientCertificate());
        if (check == null) {
            stopMonitor(state);
            state.setLastResort(false);
            var reason = "it has no service " + cluster.health().service() + " to check";
            state.updateHealthCheckStatus(new HealthStatus(
                    DirectorHealth.DOWN, reason, dependencies.ticker().nanos()));
            return;
        }
        var monitor = monitors.get(state);
        if (cluster.health().check() == CheckKind.TCP && cluster.health().port() == null) {
            boolean gotDatagrams = monitor != null
                    && monitor.check().hasSameTarget(check)
                    && monitor.check().udpTest() != null;
            check = check.withUdpTest(traffic.udpTest(director, check.target().port(), gotDatagrams));
        }
        if (monitor == null) {
            monitor = DirectorHealthMonitor.start(state, check, dependencies);
        } else if (!monitor.check().equals(check)) {
            monitor = monitor.replaceCheck(check, servicesMoved);
        }
        monitors.put(state, monitor);
        monitor.forgetRemovedEndpoints();
        monitor.setReportedUnhealthy(director.reportedUnhealthy());
    }

    private void stopMonitor(DirectorRuntimeState state) {
        var monitor = monitors.remove(state);
        if (monitor != null) {
            monitor.stop();
        }
    }

    @Override
    public void onFailure(EndpointHealth endpoint) {
        var monitor = monitors.get(endpoint.director());
        if (monitor != null) {
            monitor.requestFailed();
        }
    }

    /// Checks the Director now, and lets the endpoint return when its own port passes checks again.
    @Override
    public void onEjected(EndpointHealth endpoint) {
        var monitor = monitors.get(endpoint.director());
        var ejection = endpoint.ejection();
        if (monitor != null && ejection != null) {
            monitor.endpointEjected(endpoint, ejection);
        }
    }

    /// Whether every Director was found up or down at least once; the gateway is not ready before that.
    /// Those that are added later do not count, or all gateways would stop being ready at the same moment.
    public boolean allDirectorsChecked() {
        if (!wasReady
                && monitors.keySet().stream().noneMatch(state -> state.checkedHealth() == DirectorHealth.UNKNOWN)) {
            wasReady = true;
        }
        return wasReady;
    }

    /// The health and load of one Director of the snapshot, without its weight in force.
    public DirectorStatus statusOf(Director director) {
        var ticker = dependencies.ticker();
        return status(
                directorStates.of(director),
                DirectorRotationStatus.NOT_CHECKED,
                director.eligibility() == Director.Eligibility.DRAINING
                        || director.eligibility() == Director.Eligibility.WITHDRAWN_BY_SIDECAR,
                ticker.epochMillis(),
                ticker.nanos());
    }

    /// Returns the status of every Director, sorted by cluster and name. It leaves out Directors that have left
    /// their cluster, as their names need not be unique.
    @Override
    public List<DirectorStatus> directorStatuses() {
        long nowNanos = dependencies.ticker().nanos();
        long nowMillis = dependencies.ticker().epochMillis();
        var current = new HashMap<DirectorRuntimeState, DirectorRotationStatus>();
        rotations.forEach(cluster -> current.putAll(cluster.read(dependencies.ticker())));
        return directorStates.all().stream()
                .filter(state -> !leaving.contains(state))
                .map(state -> {
                    var rotation = current.getOrDefault(state, DirectorRotationStatus.NOT_CHECKED);
                    return status(
                            state,
                            rotation,
                            rotation.reason() == ExclusionReason.DRAINING
                                    || rotation.reason() == ExclusionReason.WITHDRAWN,
                            nowMillis,
                            nowNanos);
                })
                .sorted(Comparator.comparing(DirectorStatus::cluster).thenComparing(DirectorStatus::director))
                .toList();
    }

    private static DirectorStatus status(
            DirectorRuntimeState state,
            DirectorRotationStatus rotation,
            boolean draining,
            long nowMillis,
            long nowNanos) {
        var health = state.healthStatus();
        long ageMillis = health.equals(HealthStatus.NOT_CHECKED)
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(nowNanos - health.sinceNanos());
        return new DirectorStatus(
                state.cluster(),
                state.name(),
                health.health() == DirectorHealth.UP,
                health.health().label(),
                health.reason(),
                draining ? state.awaitedByDrain(nowNanos) : state.inFlight(),
                state.requests(),
                state.failures(),
                state.faults(),
                nowMillis - ageMillis,
                rotation,
                state.answers(),
                state.checksPassed(),
                state.messages(),
                state.carriers());
    }

    @Override
    public synchronized void close() {
        monitors.values().forEach(DirectorHealthMonitor::stop);
        monitors.clear();
        applied = ConfigurationSnapshot.EMPTY;
    }
}
