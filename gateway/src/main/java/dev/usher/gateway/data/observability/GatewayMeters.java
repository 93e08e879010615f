package dev.usher.gateway.data.observability;

import dev.usher.foundation.pem.CertificateUse;
import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.core.status.GaugeWriter;
import dev.usher.gateway.core.status.SpoolStatus;
import dev.usher.gateway.core.tap.Taps;
import dev.usher.gateway.data.count.DeviceAccounts;
import dev.usher.gateway.data.count.ListenerCounts;
import dev.usher.gateway.data.count.ListenerMeters;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.data.director.FallbackSwitch;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// All metrics of a gateway.
///
/// Event loops count in [ListenerMeters] and [ExchangeMeters], which costs them one adder; names, labels
/// and text are made when the metrics are scraped. Values that other classes have already (Director states,
/// dropped log lines) are read then.
/// *Thread-safe.* Bounded by the listeners and clusters that were ever configured.
public final class GatewayMeters {

    /// Those of the current routes, which the event loops maintain.
    public final Map<FallbackSwitch.Services, FallbackSwitch> fallbacks = new ConcurrentHashMap<>();

    public final Taps taps = new Taps();

    final String version;
    final SnapshotHolder snapshots;
    final DirectorStateRegistry directorStates;
    final ConcurrentHashMap<ListenerName, ListenerMeters> listeners = new ConcurrentHashMap<>();
    private final DeviceAccounts deviceAccounts;
    final LongAdder reloadsApplied = new LongAdder();
    final LongAdder reloadsRejected = new LongAdder();
    volatile Map<String, ValidityPeriod> certificates = Map.of();
    volatile List<CertificateUse> refusedRenewals = List.of();
    volatile List<CertificateUse> refusedInConfiguration = List.of();
    volatile Supplier<Map<ClusterName, Map<String, Long>>> rosterRejections = Map::of;
    volatile List<StreamImbalance> streamImbalances = List.of();
    volatile Supplier<List<DirectorStatus>> directorStatuses = List::of;
    volatile Supplier<List<SpoolStatus>> spools = List::of;
    volatile LongSupplier spoolEpochMillis = () -> 0;
    volatile BooleanSupplier sheddingLoad = () -> false;
    volatile Supplier<Map<String, Long>> spanCounts = Map::of;
    volatile LongSupplier accessLogDropped = () -> 0;
    volatile Consumer<GaugeWriter> controlPlaneGauges = _ -> {};
    private @Nullable PrometheusMeterRegistry registry;

    /// @param version this gateway's version, for `usher_build_info`
    public GatewayMeters(
            String version,
            SnapshotHolder snapshots,
            DirectorStateRegistry directorStates,
            DeviceAccounts deviceAccounts) {
        this.deviceAccounts = deviceAccounts;
        this.version = version;
        this.snapshots = snapshots;
        this.directorStates = directorStates;
    }

    public DeviceAccounts deviceAccounts() {
        return deviceAccounts;
    }

    /// The counters of `listener`; the same instance each time.
    public ListenerMeters listener(ListenerName listener) {
        return listeners.computeIfAbsent(listener, _ -> new ListenerMeters(deviceAccounts.table(listener)));
    }

    /// The message counters of all TCP and UDP listeners.
    public Map<ListenerName, ListenerCounts> messageCounters() {
        var all = new HashMap<ListenerName, ListenerCounts>();
        listeners.forEach((name, meters) -> {
            if (meters.servesDevices()) {
                all.put(name, meters.counts);
            }
        });
        return all;
    }

    /// Counts a reload of the configuration that was applied, or rejected.
    public void configReloaded(boolean applied) {
        (applied ? reloadsApplied : reloadsRejected).increment();
    }

    /// Sets when each certificate in use is valid, by a name that operators know.
    public void certificates(Map<String, ValidityPeriod> validities) {
        certificates = Map.copyOf(validities);
    }

    /// What [#certificates(Map)] has set.
    public Map<String, ValidityPeriod> certificates() {
        return certificates;
    }

    /// Sets the certificates in changed files that are not in use because of their dates.
    public void refusedRenewals(List<CertificateUse> refused) {
        refusedRenewals = List.copyOf(refused);
    }

    /// Sets the certificates whose dates keep a changed configuration from being applied.
    public void refusedInConfiguration(List<CertificateUse> refused) {
        refusedInConfiguration = List.copyOf(refused);
    }

    /// Sets the source of the Directors' weights in force.
    public void directorStatuses(Supplier<List<DirectorStatus>> supplier) {
        directorStatuses = supplier;
    }

    public List<DirectorStatus> directorStatuses() {
        return directorStatuses.get();
    }

    /// @param ticker that by which the spools' messages arrive
    public void spools(Supplier<List<SpoolStatus>> supplier, Ticker ticker) {
        spoolEpochMillis = ticker::epochMillis;
        spools = supplier;
    }

    public void sheddingLoad(BooleanSupplier supplier) {
        sheddingLoad = supplier;
    }

    /// Sets the source of how many spans had each outcome.
    public void spanCounts(Supplier<Map<String, Long>> supplier) {
        spanCounts = supplier;
    }

    /// Sets the source of rejected mesh peers and roster entries of each cluster, by reason.
    public void rosterRejections(Supplier<Map<ClusterName, Map<String, Long>>> supplier) {
        rosterRejections = supplier;
    }

    /// The long-lived streams of a service's most loaded Director, divided by the mean.
    public record StreamImbalance(ClusterName cluster, ServiceName service, double ratio) {}

    public void streamImbalances(List<StreamImbalance> imbalances) {
        streamImbalances = List.copyOf(imbalances);
    }

    /// Sets the source of how many lines the access log dropped.
    public void accessLogDropped(LongSupplier supplier) {
        accessLogDropped = supplier;
    }

    /// Sets what adds the control plane's gauges to each scrape.
    public void controlPlaneGauges(Consumer<GaugeWriter> source) {
        controlPlaneGauges = source;
    }

    /// All metrics in Prometheus' text format. Must not run on an event loop of the data plane: the first
    /// call creates the registry, which takes a quarter of a second in a cold process.
    public String scrape() {
        return registry().scrape();
    }

    /// Created at the first scrape, so that it does not slow down the start.
    private synchronized PrometheusMeterRegistry registry() {
        if (registry == null) {
            var prometheus = new PrometheusRegistry();
            prometheus.register((MultiCollector) () -> new PrometheusMetricsCollector(this).collect());
            registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, prometheus, Clock.SYSTEM);
            // Left out: names with a suffix that Prometheus reserves for other kinds, or values in other than
            // base units.
            registry.config()
                    .meterFilter(MeterFilter.denyNameStartsWith("process.cpu.time"))
                    .meterFilter(MeterFilter.denyNameStartsWith("system.cpu.count"))
                    .meterFilter(MeterFilter.denyNameStartsWith("jvm.buffer.count"));
            for (var processMetrics : List.of(
                    new JvmMemoryMetrics(),
                    new JvmThreadMetrics(),
                    new ProcessorMetrics(),
                    new FileDescriptorMetrics(),
                    new UptimeMetrics())) {
                processMetrics.bindTo(registry);
            }
        }
        return registry;
    }
}
