package dev.usher.gateway.control.monitoring;

import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.certificate.CertificateAuthority;
import dev.usher.gateway.control.condition.InventoryConditions;
import dev.usher.gateway.control.incident.Incident;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.status.GaugeWriter;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Writes the control plane's gauges for each scrape, from what the management API shows. *Thread-safe.*
public final class ControlPlaneMetrics {
    private final AdminApiDependencies api;
    private final Supplier<@Nullable CertificateAuthority> authority;
    private final @Nullable TokenSilenceCache tokenSilence;

    public ControlPlaneMetrics(AdminApiDependencies api, Supplier<@Nullable CertificateAuthority> authority) {
        this.api = api;
        this.authority = authority;
        var stored = api.storeDependencies();
        this.tokenSilence = stored == null ? null : new TokenSilenceCache(stored.store(), api.ticker());
    }

    public void write(GaugeWriter out) {
        writeGateway(out);
        writeUncleanEnd(out);
        FindingGauges.write(api.localGateway().overview().findings(), out);
        AsideGauges.write(api.localGateway().overview(), registeredDevices(), out);
        writeTokens(out);
        for (var sidecars : api.clusterStates().clusterSidecars()) {
            ClusterStateGauges.write(api.clusterStates().view(sidecars), out);
        }
        api.clusterStates().settings().forEach(cluster -> writeDiscovery(cluster, out));
        var conditions = api.events().lastConditions();
        if (conditions != null) {
            ConditionGauges.write(conditions, api.directorStatusProvider().directorStatuses(), out);
            writeCertificates(conditions, out);
        }
        var stored = api.storeDependencies();
        if (stored != null) {
            writeStore(stored.copyCache(), out);
        }
    }

    private void writeGateway(GaugeWriter out) {
        boolean ready = api.readinessChecks().stream()
                .allMatch(check -> check.condition().getAsBoolean());
        out.gauge("usher_ready", "1 if /readyz answers 200, else 0.").add(ready ? 1 : 0);
        out.gauge(
                        "usher_config_last_reload_successful",
                        "0 while the gateway runs without its file's last change, else 1.")
                .add(api.gatewayInfo().configuration().get().reloadProblem() == null ? 1 : 0);
    }

    private void writeUncleanEnd(GaugeWriter out) {
        var end = api.incidents().uncleanEnd();
        out.gauge(
                        "usher_unclean_end_timestamp_seconds",
                        "When the process before this one was last alive, if it ended uncleanly, else 0.")
                .add(end.map(Incident::endedEpochMillis).orElse(0L) / 1000);
        out.gauge(
                        "usher_unclean_end_messages",
                        "About how many messages a process that ended uncleanly had only in memory, else 0.")
                .add(end.map(Incident::amount).orElse(0L));
    }

    private void writeDiscovery(ClusterSettings cluster, GaugeWriter out) {
        var discovery = api.clusterStates().pools().discovery(cluster);
        if (discovery == null) {
            return;
        }
        var name = cluster.name().value();
        out.gauge("usher_discovery_failing", "1 if a pool's last look-up failed or was empty, else 0.")
                .add(discovery.problem() == null ? 0 : 1, "cluster", name);
        out.gauge("usher_discovery_directors", "Directors that a pool has by its last good answer.")
                .add(discovery.addresses().size(), "cluster", name);
        out.gauge("usher_discovery_ignored_addresses", "Addresses of that answer that are not in use.")
                .add(discovery.ignored(), "cluster", name);
    }

    private void writeTokens(GaugeWriter out) {
        var declared = api.declarations().get();
        new TokenGauges(
                        cluster -> declared.cluster(cluster) != null,
                        api.tokenLastUses(),
                        tokenSilence == null ? Map.of() : tokenSilence.current(),
                        api.ticker().epochMillis())
                .write(api.snapshots().current().clusters().values(), out);
    }

    private void writeCertificates(InventoryConditions conditions, GaugeWriter out) {
        var clusters = conditions.inventory().clusters().stream()
                .map(cluster -> cluster.view().settings())
                .toList();
        CertificateGauges.write(clusters, conditions.directors().keySet(), authority.get(), out);
    }

    private void writeStore(StoreCopyCache copies, GaugeWriter out) {
        out.gauge("usher_store_reachable", "1 if the store answers and takes writes, else 0.")
                .add(copies.storeStatus().reachable() ? 1 : 0);
        out.gauge("usher_store_rows_not_understood", "Stored rows with values that this version cannot read.")
                .add(copies.rowProblems().size());
        var confirmed = copies.current();
        if (confirmed != null) {
            out.gauge("usher_store_copy_age_seconds", "Time since the rows in use were known to be those of the store.")
                    .add(copies.age(confirmed).toSeconds());
            DeviceGauges.write(confirmed.copy().devices(), api.devices(), out);
        }
    }

    private List<DeviceRow> registeredDevices() {
        var stored = api.storeDependencies();
        var confirmed = stored == null ? null : stored.copyCache().current();
        return confirmed == null ? List.of() : confirmed.copy().devices();
    }
}
