package dev.usher.gateway.data.sampling;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.verdict.ClusterFigures;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.GatewayOverview;
import dev.usher.gateway.core.verdict.HistorySpan;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.core.verdict.ListenerLinks;
import dev.usher.gateway.core.verdict.SenderRate;
import dev.usher.gateway.core.verdict.SilentSender;
import dev.usher.gateway.core.verdict.TenantRate;
import dev.usher.gateway.core.verdict.TrafficVerdict;
import dev.usher.gateway.core.verdict.UnusualClose;
import dev.usher.gateway.data.director.CloseJudge;
import dev.usher.gateway.data.director.ClusterRotationReader;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.FallbackSwitch;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoops;
import dev.usher.gateway.data.loop.ProcessState;
import dev.usher.gateway.data.shared.BufferMemoryMonitor;
import dev.usher.gateway.data.shared.DataPlaneDependencies;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Ends a measuring step of all listeners every two seconds, and publishes their figures and the verdict on the
/// gateway's traffic.
///
/// A listener that was removed is still measured, as its last connections can lose messages. *Thread-safe:* one
/// monitor, which no event loop takes.
public final class OverviewRecorder implements GatewayOverview {
    private static final System.Logger LOG = System.getLogger(OverviewRecorder.class.getName());

    private final DataPlaneDependencies shared;
    private final EventLoops loops;
    private final BufferMemoryMonitor memory;
    private final TenantRecorder tenants;
    private final Map<ListenerName, ListenerContext> listening;
    private final Supplier<List<SpoolBacklog>> spools;
    private final VerdictLog log = new VerdictLog(LOG::log);

    /// The recorder of each listener that was ever configured, sorted by name. Like the meters, recorders are
    /// kept when their listeners are removed.
    private final Map<ListenerName, ListenerRecorder> recorders =
            new TreeMap<>(Comparator.comparing(ListenerName::value));

    private final List<Runnable> observers = new ArrayList<>();
    private volatile Supplier<List<Finding>> upkeep = List::of;
    private long measuredNanos;
    private volatile long measuredEpochMillis;
    private volatile List<ListenerLastMinute> listeners = List.of();
    private volatile List<Finding> findings = List.of(TrafficVerdict.allDelivered(Map.of()));

    private @Nullable Configuration followed;
    private Set<ClusterName> routed = Set.of();
    private @Nullable Calm calm;
    private boolean atRest;

    private record Configuration(long snapshotVersion, List<ListenerSettings> listeners) {}

    /// The inputs that the verdict depends on while no listener has traffic and all Directors serve. While they
    /// stay equal and no finding needs attention, the verdict is not computed again.
    private record Calm(
            Configuration configuration,
            Map<ClusterName, Map<UnusualClose, List<DirectorName>>> unusualCloses,
            List<Finding> upkeep) {}

    public OverviewRecorder(
            DataPlaneDependencies shared,
            EventLoops loops,
            Map<ListenerName, ListenerContext> listening,
            Supplier<List<SpoolBacklog>> spools,
            ProcessState process) {
        this.memory = process.memory;
        this.tenants = new TenantRecorder(process, shared.ticker().nanos());
        this.shared = shared;
        this.loops = loops;
        this.listening = listening;
        this.spools = spools;
        this.measuredNanos = shared.ticker().nanos();
        this.measuredEpochMillis = shared.ticker().epochMillis();
    }

    /// Sets the source of the control plane's findings, which are included in each verdict.
    ///
    /// @param notes is called at each measuring step, and must not block
    public void include(Supplier<List<Finding>> notes) {
        upkeep = notes;
    }

    /// Ends the current measuring step at once, and updates the verdict without logging it. Blocks while the
    /// event loops hand over their tallies.
    public void measureNow() {
        collectTallies().join();
        endStep();
    }

    private CompletableFuture<Boolean> collectTallies() {
        return loops.collect(
                        state -> {
                            state.handOverTallies();
                            return true;
                        },
                        Boolean::logicalAnd)
                .orTimeout(TrafficSampler.HANDOVER_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(_ -> false);
    }

    /// Ends the current measuring step, updates the verdict, and passes it to the verdict's log. Call it when
    /// the event loops have handed over their tallies.
    public synchronized void endStepAndLog() {
        endStep();
        if (!atRest) {
            log.onVerdict(findings, measuredNanos);
        }
    }

    private synchronized void endStep() {
        var configuration = currentConfiguration();
        if (!configuration.equals(followed)) {
            routed = followConfiguration();
            followed = configuration;
        }
        var used = new HashMap<ListenerName, SpoolBacklog>();
        var backlogs = spools.get();
        boolean hasOrphans = false;
        for (var spool : backlogs) {
            if (spool.state() == SpoolBacklog.State.ORPHANED) {
                hasOrphans = true;
            } else {
                used.putIfAbsent(spool.listener(), spool);
            }
        }
        boolean idle = endStepOfListeners(used);
        tenants.endStep(measuredNanos, idle);
        var notes = upkeep.get();
        var calmNow = idle && !hasOrphans && areAllDirectorsServing()
                ? new Calm(configuration, unusualCloses(), notes)
                : null;
        atRest = calmNow != null && calmNow.equals(calm) && !findings.getFirst().needsAttention();
        if (!atRest) {
            var others = Stream.concat(
                    notes.stream(),
                    recorders.values().stream().flatMap(each -> each.framingFindings(configuration.listeners)));
            findings = TrafficVerdict.of(listeners, clusters(), backlogs, configuration.listeners, others.toList());
        }
        calm = calmNow;
        observers.forEach(Timers::runAndLogExceptions);
    }

    /// Ends the measuring step of each listener, publishes their figures, and returns whether all listeners are
    /// idle.
    private boolean endStepOfListeners(Map<ListenerName, SpoolBacklog> backlogs) {
        long nowNanos = shared.ticker().nanos();
        long millis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(nowNanos - measuredNanos));
        long epochMillis = shared.ticker().epochMillis();
        // A refusal at the very end of a step is tallied in the next one.
        boolean shortOfMemory = memory.wasShortWithin(ListenerLastMinute.STEP.plusMillis(millis));
        var figures = new ArrayList<ListenerLastMinute>();
        boolean idle = true;
        for (var each : recorders.entrySet()) {
            var next = each.getValue()
                    .endStep(millis, epochMillis, backlogs.get(each.getKey()), shortOfMemory, this::isFull);
            idle &= each.getValue().isIdle();
            if (listening.containsKey(next.name()) || hasTrouble(next)) {
                figures.add(next);
            }
        }
        measuredNanos = nowNanos;
        measuredEpochMillis = epochMillis;
        listeners = List.copyOf(figures);
        return idle;
    }

    /// Whether at least one service of the cluster is full as a whole: none of its serving Directors accepts
    /// all requests, and some accept a part.
    private boolean isFull(ClusterName name) {
        var cluster = shared.snapshots().current().cluster(name);
        long nowNanos = shared.ticker().nanos();
        return cluster != null
                && new ClusterRotationReader(cluster, shared.directorStates(), nowNanos)
                        .services().values().stream()
                                .anyMatch(service -> service.endpoints().isFull(nowNanos));
    }

    private static boolean hasTrouble(ListenerLastMinute listener) {
        return listener.steps().stream()
                .anyMatch(step -> !step.troubles().isEmpty() || !step.held().isEmpty());
    }

    private boolean areAllDirectorsServing() {
        for (var director : shared.directorStates().all()) {
            if (director.healthStatus().health() != DirectorHealth.UP) {
                return false;
            }
        }
        for (var fallback : shared.fallbacks().values()) {
            if (fallback.isActive()) {
                return false;
            }
        }
        return true;
    }

    private Configuration currentConfiguration() {
        var settings = new ArrayList<ListenerSettings>();
        for (var listener : listening.values()) {
            settings.add(listener.settings());
        }
        return new Configuration(shared.snapshots().appliedVersion(), settings);
    }

    /// Gives each current listener a recorder with its present routes, and returns the clusters to which these
    /// routes lead.
    private Set<ClusterName> followConfiguration() {
        var reached = new LinkedHashSet<ClusterName>();
        for (var listener : listening.values()) {
            var policy = listener.policy();
            var routes = policy == null
                    ? listener.settings().withRoutesFor(List.of()).routes()
                    : policy.routes();
            recorders
                    .computeIfAbsent(listener.name, _ -> new ListenerRecorder(listener))
                    .configure(listener, routes, shared.snapshots().current());
            RoutingRule.servicesOf(routes).forEach(service -> reached.add(service.cluster()));
        }
        return reached;
    }

    private List<ClusterFigures> clusters() {
        var snapshot = shared.snapshots().current();
        var directors = shared.directorStatuses().directorStatuses().stream()
                .collect(Collectors.groupingBy(DirectorStatus::cluster));
        var fallbacks = new HashMap<ClusterName, String>();
        shared.fallbacks().values().stream()
                .filter(FallbackSwitch::isActive)
                .map(FallbackSwitch::services)
                .forEach(each ->
                        fallbacks.put(each.first().cluster(), each.fallback().toString()));
        var closes = unusualCloses();
        return routed.stream()
                .flatMap(name -> Stream.ofNullable(snapshot.cluster(name)))
                .filter(Cluster::enabled)
                .map(cluster -> new ClusterFigures(
                        cluster.name(),
                        directors.getOrDefault(cluster.name(), List.of()),
                        fallbacks.get(cluster.name()),
                        cluster.policies().health().check() != HealthSettings.CheckKind.NONE,
                        closes.getOrDefault(cluster.name(), Map.of())))
                .toList();
    }

    private Map<ClusterName, Map<UnusualClose, List<DirectorName>>> unusualCloses() {
        var closes = new HashMap<ClusterName, Map<UnusualClose, List<DirectorName>>>();
        for (var director : shared.directorStates().all()) {
            for (var manner : director.closeManners()) {
                var close = ifUnusual(manner);
                if (close != null) {
                    closes.computeIfAbsent(director.cluster(), _ -> new TreeMap<>())
                            .computeIfAbsent(close, _ -> new ArrayList<>())
                            .add(director.name());
                }
            }
        }
        return closes;
    }

    private static @Nullable UnusualClose ifUnusual(CloseJudge.Manner manner) {
        return switch (manner) {
            case IN_ORDER -> null;
            case NEVER -> UnusualClose.NEVER;
            case LATE -> UnusualClose.LATE;
            case RESET -> UnusualClose.RESET;
            case ONE_AT_A_TIME -> UnusualClose.ONE_AT_A_TIME;
        };
    }

    @Override
    public synchronized void afterEachStep(Runnable observer) {
        observers.add(observer);
    }

    @Override
    public synchronized boolean isAtRest() {
        return atRest;
    }

    @Override
    public List<Finding> findings() {
        return findings;
    }

    @Override
    public List<ListenerLastMinute> listeners() {
        return listeners;
    }

    @Override
    public synchronized Map<ListenerName, ListenerLinks> links() {
        return recorders.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().links()));
    }

    @Override
    public List<DirectorName> downDirectors() {
        if (areAllDirectorsServing()) {
            return List.of();
        }
        return shared.directorStatuses().directorStatuses().stream()
                .filter(each -> each.down() || each.health().equals("ejected"))
                .map(DirectorStatus::director)
                .sorted()
                .toList();
    }

    @Override
    public long measuredEpochMillis() {
        return measuredEpochMillis;
    }

    @Override
    public synchronized History history(HistorySpan span) {
        return new History(
                measuredEpochMillis,
                recorders.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                each -> each.getValue().history(span).steps(measuredEpochMillis))));
    }

    @Override
    public synchronized List<SenderRate> topSenders() {
        return recorders.values().stream().flatMap(ListenerRecorder::topSenders).toList();
    }

    @Override
    public synchronized List<TenantRate> tenants() {
        return tenants.rates();
    }

    @Override
    public synchronized List<SilentSender> silentSenders() {
        return recorders.entrySet().stream()
                .filter(each -> listening.containsKey(each.getKey()))
                .flatMap(each -> each.getValue().silentSenders().stream())
                .toList();
    }
}
