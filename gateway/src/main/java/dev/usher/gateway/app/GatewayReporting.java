package dev.usher.gateway.app;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.app.process.ProgramFingerprint;
import dev.usher.gateway.app.reload.AppliedLockouts;
import dev.usher.gateway.app.reload.CertificateMetrics;
import dev.usher.gateway.app.reload.ConfigurationReloader;
import dev.usher.gateway.control.api.GatewayInfo;
import dev.usher.gateway.control.api.ReadinessCondition;
import dev.usher.gateway.control.monitoring.ReadinessMetrics;
import dev.usher.gateway.control.monitoring.VerdictMetrics;
import dev.usher.gateway.control.reconcile.StoreComponents;
import dev.usher.gateway.control.report.DirectorReach;
import dev.usher.gateway.control.report.GatewayReport;
import dev.usher.gateway.control.report.GatewayReportWriter;
import dev.usher.gateway.control.report.IsolationCheck;
import dev.usher.gateway.control.report.LocalGateway;
import dev.usher.gateway.control.report.SharedDeviceAccounts;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.verdict.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reports a gateway's readiness, isolation, traffic and Devices to probes and, through a shared store, to
/// other gateways. *Thread-safe* as its parts are.
final class GatewayReporting {

    final GatewayInfo info;
    final List<ReadinessCondition> readiness;
    final LocalGateway local;

    private final StartupContext context;
    private final DataPlaneBuilder.Components data;
    private final AppliedLockouts lockouts;
    private final List<Timers.ScheduledTask> tasks = new ArrayList<>();

    /// The check of whether this gateway is cut off from Directors that other gateways reach. It is null
    /// without a shared store, as is `writer`.
    private final @Nullable IsolationCheck isolation;

    private final @Nullable GatewayReportWriter writer;

    /// Starts the periodic reports.
    GatewayReporting(
            StartupContext context,
            @Nullable StoreComponents stored,
            DataPlaneBuilder.Components data,
            ControlPlane control,
            ConfigurationReloader reloader,
            AppliedLockouts lockouts) {
        this.lockouts = lockouts;
        this.context = context;
        this.data = data;
        var ticker = context.ticker();
        var dataPlane = data.dataPlane();
        var store = control.sharedStore();
        this.info = new GatewayInfo(
                context.configuration().gateway().name(),
                ProgramFingerprint.version(),
                ticker.epochMillis(),
                () -> reloader.status().withProblems(data.certificates().problems()),
                data.certificates()::validities);
        this.isolation = store == null ? null : startIsolationCheck(store, control.instance());
        this.readiness = Stream.concat(
                        ownReadiness().stream(), Stream.ofNullable(isolation).map(GatewayReporting::notIsolated))
                .toList();
        this.local = new LocalGateway(
                control.instance(),
                store,
                this::report,
                dataPlane.trafficRecorder()::history,
                dataPlane.overview(),
                ticker);
        if (store == null || stored == null) {
            this.writer = null;
        } else {
            this.writer = new GatewayReportWriter(local, store);
            writer.start(context.timers());
            var devices = new SharedDeviceAccounts(store, local.instance(), ticker);
            tasks.add(devices.start(context.timers(), data.deviceAccounts()::read, stored.copyCache()));
        }
        context.metrics().bind(new ReadinessMetrics(readiness, info));
        context.metrics().add(new CertificateMetrics(data.certificates(), reloader));
        context.metrics().add(new VerdictMetrics(dataPlane.overview(), stored == null ? null : stored.copyCache()));
    }

    List<Finding> findings() {
        return Stream.of(
                        isolation == null ? List.<Finding>of() : isolation.findings(),
                        lockouts.findings(),
                        data.dataPlane().fairShareFindings(),
                        data.certificates().findings())
                .flatMap(List::stream)
                .toList();
    }

    /// Cancels the periodic tasks and, if the store is shared, writes a last report to it.
    void stop() {
        cancel();
        if (writer != null) {
            // It measures twice, as drops without a cause show only one measurement later.
            data.dataPlane().overview().measureNow();
            data.dataPlane().overview().measureNow();
            writer.stop();
        }
    }

    void cancel() {
        tasks.forEach(Timers.ScheduledTask::cancel);
    }

    private List<ReadinessCondition> ownReadiness() {
        var shutdown = data.shutdown();
        return List.of(
                new ReadinessCondition(
                        "snapshot_published",
                        () -> context.snapshots().current().version() > 0),
                new ReadinessCondition(
                        "listeners_bound", () -> data.listeners().isListening() || shutdown.isReplaced()),
                new ReadinessCondition("event_loops_running", data.watchdog()::allRunning, true),
                new ReadinessCondition("directors_checked", data.health()::allDirectorsChecked),
                new ReadinessCondition("not_shutting_down", () -> !shutdown.hasBegun()));
    }

    private static ReadinessCondition notIsolated(IsolationCheck check) {
        // The check's own text names gateways, and /readyz needs no login.
        return new ReadinessCondition(
                "not_isolated",
                () -> check.problem().isEmpty(),
                false,
                () -> "failed: this gateway reaches no Director, but another one does");
    }

    private IsolationCheck startIsolationCheck(Store store, GatewayInstance self) {
        var timers = context.timers();
        var others = ownReadiness();
        var check = new IsolationCheck(store, self, context.ticker());
        tasks.add(check.start(
                timers,
                () -> DirectorReach.of(context.snapshots().current(), data.health()::statusOf),
                () -> others.stream().allMatch(each -> each.condition().getAsBoolean())));
        var delay = context.configuration().gateway().notReadyPeriod();
        tasks.add(timers.every(
                IsolationCheck.INTERVAL,
                () -> data.dataPlane().updateIsolation(!check.problem().isEmpty(), delay)));
        return check;
    }

    private GatewayReport report() {
        return new GatewayReport(
                info.version(),
                info.startedEpochMillis(),
                readiness.stream()
                        .filter(check -> !check.condition().getAsBoolean())
                        .map(ReadinessCondition::name)
                        .toList(),
                info.configuration().get().reloadProblem(),
                data.dataPlane().listenerStatuses(),
                data.dataPlane().spoolBacklogs(),
                GatewayReport.Verdict.of(data.dataPlane().overview().findings()));
    }
}
