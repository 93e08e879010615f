package dev.usher.gateway.core.config;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.LoadedConfig;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.process.AdminSettings;
import dev.usher.gateway.core.config.process.ControlChannelSettings;
import dev.usher.gateway.core.config.process.GatewayProcessSettings;
import dev.usher.gateway.core.config.process.LogSettings;
import dev.usher.gateway.core.config.process.StoreSettings;
import dev.usher.gateway.core.config.process.TracingSettings;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.ClusterName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The gateway's whole configuration file, read and validated. `config/gateway.yaml` documents each
/// setting.
///
/// @param metricsAddress a second address that serves `/metrics`; null for the admin address only
/// @param control where sidecars connect to; null when they cannot
/// @param store null when the gateway serves this file only
/// @param tracing null for none
public record GatewayConfiguration(
        GatewayProcessSettings gateway,
        AdminSettings admin,
        @Nullable HostAndPort metricsAddress,
        @Nullable ControlChannelSettings control,
        @Nullable StoreSettings store,
        LogSettings log,
        @Nullable TracingSettings tracing,
        List<ListenerSettings> listeners,
        List<ClusterSettings> clusters) {

    private static final int VERSION = 1;

    public GatewayConfiguration {
        listeners = List.copyOf(listeners);
        clusters = List.copyOf(clusters);
    }

    /// The clusters that a listener's routes lead to and that the file does not declare; they must be
    /// in the store.
    public SortedSet<ClusterName> clustersNotInFile(ListenerSettings listener) {
        var missing = new TreeSet<ClusterName>();
        listener.routes().forEach(route -> missing.add(route.cluster()));
        clusters.forEach(cluster -> missing.remove(cluster.name()));
        return missing;
    }

    /// @throws dev.usher.foundation.configreader.ConfigException with every mistake in it
    public static LoadedConfig<GatewayConfiguration> load(Path file) {
        return ConfigReader.read(file, GatewayConfiguration::read);
    }

    /// @param folder relative paths in `text` are relative to it
    public static LoadedConfig<GatewayConfiguration> parse(
            String name, String text, Path folder, Function<String, @Nullable String> environment) {
        return ConfigReader.parseYaml(name, text, folder, environment, GatewayConfiguration::read);
    }

    private static GatewayConfiguration read(ConfigSection root) {
        boolean hasStore = root.containsKey("store");
        var registry = new ConfigUniquenessChecker();
        var tokenChecks = new ArrayList<ListenerTokenCheck>();
        root.integer("version", VERSION, VERSION);
        var gateway = root.section("gateway", GatewayProcessSettings::read);
        var admin = root.section("admin", section -> AdminSettings.read(section, registry));
        var metrics = root.optionalSection("metrics", section -> metricsAddress(section, registry));
        var control = root.optionalSection("control", section -> ControlChannelSettings.read(section, registry));
        var store = hasStore ? root.section("store", StoreSettings::read).orNull() : null;
        var log = root.section("log", LogSettings::read);
        var tracing = root.optionalSection("tracing", TracingSettings::read);
        var listeners = root.list("listeners", section -> {
            var listener = ListenerSettings.read(section, registry);
            tokenChecks.add(new ListenerTokenCheck(section, listener));
            return listener;
        });
        var clusters = root.list("clusters", section -> ClusterSettings.KEYS.read(section, registry));
        var byName = new HashMap<ClusterName, ClusterSettings>();
        clusters.forEach(cluster -> byName.putIfAbsent(cluster.name(), cluster));
        for (var reference : registry.serviceReferences()) {
            var cluster = byName.get(reference.cluster());
            if (cluster != null) {
                cluster.checkService(reference.section(), "service", reference.service());
            } else if (!hasStore && !registry.isDeclared(reference.cluster())) {
                reference
                        .section()
                        .addMistake("cluster", reference.cluster() + " (expected: the name of a cluster in this file)");
            }
        }
        tokenChecks.forEach(check -> check.report(byName));
        if (!root.hasValue("control")) {
            clusters.stream()
                    .filter(cluster -> cluster.usesIssuedCertificates())
                    .forEach(cluster -> root.addMistake(
                            "control",
                            "missing (expected: control, which issues the certificates of managed cluster "
                                    + cluster.name() + ")"));
            clusters.stream()
                    .filter(cluster -> cluster.policies().update() != null)
                    .forEach(cluster -> root.addMistake(
                            "control",
                            "missing (expected: control and store, for the rolling updates of cluster " + cluster.name()
                                    + ")"));
        }
        warnOfUnusedZonePreference(root, gateway.orNull(), clusters);
        if (root.hasValue("control") && !hasStore) {
            root.addMistake("store", "missing (expected: store, which holds the certificate authority of control)");
        }
        if (root.count("listeners") == 0) {
            root.addMistake("listeners", "missing (expected: at least one listener)");
        }
        root.rejectUnknownKeys();
        return new GatewayConfiguration(
                gateway.get(), admin.get(), metrics, control, store, log.get(), tracing, listeners, clusters);
    }

    private static void warnOfUnusedZonePreference(
            ConfigSection root, @Nullable GatewayProcessSettings gateway, List<ClusterSettings> clusters) {
        var zone = gateway == null ? "" : gateway.zone();
        for (var cluster : clusters) {
            boolean anyLocal = !zone.isEmpty()
                    && cluster.directors().stream().anyMatch(each -> each.zone().equals(zone));
            if (cluster.policies().balancing().prefersLocalZone() && !anyLocal) {
                root.addWarning(
                        "gateway",
                        "prefer_local_zone of cluster " + cluster.name() + " has no effect, as "
                                + (zone.isEmpty() ? "gateway.zone is missing" : "no Director is in zone " + zone));
            }
        }
    }

    private static HostAndPort metricsAddress(ConfigSection section, ConfigUniquenessChecker registry) {
        var address = section.value("address", HostAndPort.EXPECTED, TypedText::parseListenAddress);
        registry.checkAddressFree(section, "address", address.orNull());
        section.rejectUnknownKeys();
        return address.get();
    }
}
