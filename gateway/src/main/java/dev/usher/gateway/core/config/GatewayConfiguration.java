package dev.usher.gateway.core.config;

import static dev.usher.foundation.setting.Keys.integer;
import static dev.usher.foundation.setting.Keys.list;
import static dev.usher.foundation.setting.Keys.optionalSection;
import static dev.usher.foundation.setting.Keys.section;
import static dev.usher.foundation.setting.Keys.text;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.LoadedConfig;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.process.AdminSettings;
import dev.usher.gateway.core.config.process.ControlChannelSettings;
import dev.usher.gateway.core.config.process.GatewayProcessSettings;
import dev.usher.gateway.core.config.process.LogSettings;
import dev.usher.gateway.core.config.process.MetricsSettings;
import dev.usher.gateway.core.config.process.StoreSettings;
import dev.usher.gateway.core.config.process.TracingSettings;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.config.shared.SourceFileReader;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.SourceFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The gateway's whole configuration file, read and validated.
public record GatewayConfiguration(
        GatewayProcessSettings gateway,
        AdminSettings admin,
        @Nullable MetricsSettings metrics,
        @Nullable ControlChannelSettings control,
        @Nullable StoreSettings store,
        LogSettings log,
        @Nullable TracingSettings tracing,
        List<ListenerSettings> listeners,
        List<ClusterSettings> clusters,
        List<ImpliedSwitch> impliedSwitches) {

    private static final int VERSION = 1;
    private static final Duration DNS_WAIT = Duration.ofSeconds(5);

    private static final Key<GatewayProcessSettings> GATEWAY = section("gateway", GatewayProcessSettings.KEYS)
            .needsRestart()
            .doc("Settings of the gateway process itself.");
    private static final Key<List<ClusterSettings>> CLUSTERS = list(
                    "clusters", ClusterSettings.KEYS.check(CrossSectionChecks::addCluster))
            .itemsNamedBy("name")
            .doc("Groups of Directors that get the traffic.");

    /// Every key of the file.
    public static final Section<GatewayConfiguration> KEYS = Section.of(
                    GatewayConfiguration.class,
                    optionalSection("store", StoreSettings.KEYS)
                            .readBy((root, key) -> readStore(root.source(), key))
                            .needsRestart()
                            .doc("Database for what is created through the API (Directors, clusters, tokens), the"
                                    + " activity log, the certificate authorities, and the enrolments and epoch of"
                                    + " sidecars. `store:` with nothing below it is the SQLite file data/usher.db."
                                    + " Without the key there is no database, and the gateway serves only the"
                                    + " clusters of this file."),
                    integer("version", VERSION, VERSION).required().doc("The version of this file format."),
                    GATEWAY,
                    section("admin", AdminSettings.KEYS)
                            .doc("The address that serves the management API, the console, `/livez`, `/readyz` and"
                                    + " `/metrics`, and who may use it."),
                    optionalSection("metrics", MetricsSettings.KEYS)
                            .needsRestart()
                            .doc("A second address for /metrics, for scrapers that must not reach the admin address."),
                    optionalSection("control", ControlChannelSettings.KEYS)
                            .needsRestart()
                            .doc("Where sidecars connect, by gRPC over TLS. Needs a store."),
                    section("log", LogSettings.KEYS).needsRestart().doc("The process log and the access log."),
                    optionalSection("tracing", TracingSettings.KEYS)
                            .needsRestart()
                            .doc("A span for each authorised HTTP request, sent by OTLP over HTTP. Without it,"
                                    + " traceparent is passed on unchanged."),
                    list("listeners", ListenerSettings.KEYS.check(CrossSectionChecks::addListener))
                            .required("at least one listener")
                            .itemsNamedBy("name")
                            .doc("Addresses that accept traffic from Agents and Devices. At least one."),
                    CLUSTERS)
            .derive(
                    "impliedSwitches",
                    root -> root.context(CrossSectionChecks.class).impliedSwitches(root.get(CLUSTERS)))
            .getter("version", _ -> VERSION)
            .checkKeys(root -> root.context(CrossSectionChecks.class).report(root, root.get(CLUSTERS)))
            .check((file, root) ->
                    root.context(CrossSectionChecks.class).warn(file.clusters, file.gateway.zone(), file.admin.oidc()));

    public GatewayConfiguration {
        listeners = List.copyOf(listeners);
        clusters = List.copyOf(clusters);
        impliedSwitches = List.copyOf(impliedSwitches);
    }

    /// Returns the switches that the file leaves out, and whose lists are in force.
    public List<ImpliedSwitch> impliedInForce() {
        return impliedSwitches.stream().filter(ImpliedSwitch::inForce).toList();
    }

    /// Returns a mistake for each list that `running` has in force, and that this configuration has emptied without
    /// writing `enabled`. Removing the last token or source must not admit everybody.
    public List<String> emptiedLists(GatewayConfiguration running) {
        return impliedSwitches.stream()
                .filter(each -> each.opens(running.clusters))
                .map(each -> each.key() + ": missing, and the list has lost its last entry"
                        + " (expected: true to refuse everybody, or false to admit everybody)")
                .toList();
    }

    /// The address that serves only the metrics; null if there is none.
    public @Nullable HostAndPort metricsAddress() {
        return metrics == null ? null : metrics.address();
    }

    /// Returns this configuration with the clusters' files of source addresses read again by `reader`. A
    /// cluster that this does not change stays the same object.
    public GatewayConfiguration withSourceFiles(SourceFileReader reader) {
        var changed = clusters.stream().map(cluster -> {
            var access = cluster.access().withFiles(reader);
            return access.equals(cluster.access()) ? cluster : cluster.withAccess(access);
        });
        return new GatewayConfiguration(
                gateway, admin, metrics, control, store, log, tracing, listeners, changed.toList(), impliedSwitches);
    }

    /// The clusters that a listener's routes lead to and that the file does not declare; they must be
    /// in the store.
    public SortedSet<ClusterName> clustersNotInFile(ListenerSettings listener) {
        var missing = new TreeSet<ClusterName>();
        RoutingRule.servicesOf(listener.routes()).forEach(route -> missing.add(route.cluster()));
        clusters.forEach(cluster -> missing.remove(cluster.name()));
        return missing;
    }

    /// Reads and validates a configuration file, without asking DNS.
    ///
    /// @throws dev.usher.foundation.configreader.ConfigException with every mistake in the file
    public static LoadedConfig<GatewayConfiguration> load(Path file) {
        return ConfigReader.read(file, root -> read(root, Duration.ZERO, IssuerFileCheck.NONE));
    }

    /// Reads and validates the file for a gateway that is to run with it. Unlike [#load], it also asks DNS
    /// whether a Director is one of the gateway's own listeners.
    public static LoadedConfig<GatewayConfiguration> loadToRun(Path file) {
        return loadToRun(file, IssuerFileCheck.NONE);
    }

    /// Reads and validates the file for a gateway that is to run with it, and also warns of the issuers' files
    /// that `issuerFiles` finds unusable. A start does not wait for that check: it reads those files later, and
    /// logs what fails.
    public static LoadedConfig<GatewayConfiguration> loadToRun(Path file, IssuerFileCheck issuerFiles) {
        return loadToRun(file, issuerFiles, SourceFile::read);
    }

    /// Reads and validates the file for a gateway that runs already. The files of source addresses come from
    /// `sourceFiles`, as the gateway has some of them in force.
    public static LoadedConfig<GatewayConfiguration> loadToRun(
            Path file, IssuerFileCheck issuerFiles, SourceFileReader sourceFiles) {
        return ConfigReader.read(
                file,
                root -> KEYS.read(
                        root,
                        new ConfigUniquenessChecker(),
                        new CrossSectionChecks(DNS_WAIT, issuerFiles),
                        sourceFiles.once()));
    }

    /// Reads and validates a configuration from the YAML `text`, without asking DNS.
    ///
    /// @param folder the folder against which relative paths in `text` are resolved
    public static LoadedConfig<GatewayConfiguration> parse(
            String name, String text, Path folder, Function<String, @Nullable String> environment) {
        return ConfigReader.parseYaml(
                name, text, folder, environment, root -> read(root, Duration.ZERO, IssuerFileCheck.NONE));
    }

    private static GatewayConfiguration read(ConfigSection root, Duration dnsWait, IssuerFileCheck issuerFiles) {
        SourceFileReader files = SourceFile::read;
        return KEYS.read(
                root, new ConfigUniquenessChecker(), new CrossSectionChecks(dnsWait, issuerFiles), files.once());
    }

    /// Reads the section `store`; null if the key is missing or the section has mistakes. Unlike other
    /// sections, `store:` without a value counts as present, with its defaults.
    static @Nullable StoreSettings readStore(ConfigSection root, String key) {
        return root.containsKey(key)
                ? root.section(key, StoreSettings.KEYS::read).orNull()
                : null;
    }
}
