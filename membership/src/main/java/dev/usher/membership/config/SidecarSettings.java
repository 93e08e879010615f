package dev.usher.membership.config;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.LoadedConfig;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.membership.channel.ControlChannelClientSettings.GatewayAddress;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A sidecar's whole configuration file. The same file serves all Directors of its cluster;
/// [#resolveOwnDirector] finds the one beside which this process runs. A file without a cluster makes a
/// managed sidecar, which gets its cluster from a gateway. *Immutable.*
///
/// @param director the name in the file, or null
/// @param cluster null for a managed sidecar
/// @param probe null if a gateway sends the health check's settings
/// @param dataDir folder with one folder for each Director, in which its sidecar keeps its persistent state
/// @param drainTimeout how long a shutdown waits for gateways to drain the Director; zero for no drain
/// @param update null if the sidecar cannot update its Director
public record SidecarSettings(
        @Nullable String director,
        @Nullable SidecarClusterSettings cluster,
        @Nullable ProbeSettings probe,
        DirectorVersionSettings directorVersionSource,
        List<GatewayAddress> gateways,
        @Nullable SecretText enrolmentKey,
        Path dataDir,
        Duration drainTimeout,
        @Nullable UpdateDriverSettings update) {

    private static final int GATEWAYS_MAX = 15;

    public SidecarSettings {
        gateways = List.copyOf(gateways);
    }

    public static LoadedConfig<SidecarSettings> read(Path file) {
        return ConfigReader.read(file, SidecarSettings::read);
    }

    static SidecarSettings read(ConfigSection section) {
        section.integer("version", 1, 1);
        var director = section.optional("director", NameSyntax.EXPECTED, NameSyntax::parse);
        var managed = !section.containsKey("cluster");
        var cluster = section.optionalSection("cluster", SidecarClusterSettings::read);
        var probe = section.optionalSection("probe", ProbeSettings::read);
        var version = section.section("version_of_director", DirectorVersionSettings::read);
        var gateways = section.list("gateways", SidecarSettings::readGateway);
        var key = section.oneTimeSecret("enrolment_key");
        var dataDir = section.path("data_dir");
        var drainTimeout = section.section("shutdown", SidecarSettings::readShutdown);
        var update = section.optionalSection("update", UpdateDriverSettings::read);
        section.rejectUnknownKeys();
        checkGateways(section, gateways, managed, key != null);
        if (managed) {
            checkManaged(section, probe);
        } else {
            checkCluster(section, director, cluster, probe);
        }
        checkVersionSource(section, update, version.get());
        return new SidecarSettings(
                director, cluster, probe, version.get(), gateways, key, dataDir.get(), drainTimeout.get(), update);
    }

    public boolean managed() {
        return cluster == null;
    }

    /// The name of the Director beside which this process runs: from the command line, else from the file,
    /// else the only one whose address belongs to this machine.
    ///
    /// @param file for the mistake's text
    /// @param nameOption the name on the command line, or null
    /// @param isLocalAddress whether an address belongs to this machine
    public String resolveOwnDirector(Path file, @Nullable String nameOption, Predicate<String> isLocalAddress) {
        var name = nameOption == null ? director : nameOption;
        if (cluster == null) {
            if (name == null || !NameSyntax.isValid(name)) {
                throw new ConfigException(
                        file.toString(),
                        "director",
                        (name == null ? "missing" : name)
                                + " (expected: the name of the sidecar's Director, here or with --director, as the"
                                + " file has no cluster)");
            }
            return name;
        }
        var candidates = cluster.directors().stream()
                .filter(each -> name == null
                        ? isLocalAddress.test(each.address())
                        : each.name().equals(name))
                .toList();
        if (candidates.size() != 1) {
            throw new ConfigException(file.toString(), "director", ambiguousDirector(cluster, name, candidates));
        }
        var ownDirector = candidates.getFirst().name();
        // With a `ca` each sidecar has its own certificate, and other sidecars reject it under any other name.
        if (cluster.security() instanceof SidecarToSidecarEncryption.MutualTls(var keys)
                && keys.caCertificate() != null) {
            var problem = ReceivedMeshCertificateValidator.findIdentityProblem(
                    keys.chain().getFirst(), cluster.name(), ownDirector);
            if (problem != null) {
                throw new ConfigException(file.toString(), "cluster.tls.certificate", problem);
            }
        }
        return ownDirector;
    }

    private static GatewayAddress readGateway(ConfigSection section) {
        var address = section.value("address", "host:port, as in gateway-1:8482", SidecarSettings::parseAddress);
        var ca = section.file("ca_file");
        section.rejectUnknownKeys();
        return new GatewayAddress(address.get().host(), address.get().port(), ca.get());
    }

    private static HostAndPort parseAddress(String text) {
        var address = TypedText.parseHostAndPort(text);
        if (address.port() == 0) {
            throw new IllegalArgumentException(text);
        }
        return address;
    }

    private static Duration readShutdown(ConfigSection section) {
        var drainTimeout = section.duration("drain_timeout", Duration.ZERO, Duration.ZERO, Duration.ofHours(1));
        section.rejectUnknownKeys();
        return drainTimeout;
    }

    private static void checkGateways(
            ConfigSection section, List<GatewayAddress> gateways, boolean managed, boolean hasKey) {
        if (gateways.size() > GATEWAYS_MAX) {
            section.addMistake("gateways", gateways.size() + " gateways (expected: at most " + GATEWAYS_MAX + ")");
        }
        if (managed && section.count("gateways") == 0) {
            section.addMistake("gateways", "missing (expected: at least one gateway, or a cluster)");
        }
        if (hasKey && section.count("gateways") == 0) {
            section.addMistake(
                    "enrolment_key", "has no effect without gateways (expected: gateways, or no enrolment_key)");
        }
        var addresses = new HashSet<String>();
        gateways.stream()
                .filter(each -> !addresses.add(each.address()))
                .forEach(each ->
                        section.addMistake("gateways", each.address() + " twice (expected: each gateway once)"));
    }

    private static void checkVersionSource(
            ConfigSection section, @Nullable UpdateDriverSettings update, DirectorVersionSettings version) {
        if (update instanceof UpdateDriverSettings.Command && !(version instanceof DirectorVersionSettings.Command)) {
            section.addMistake(
                    "version_of_director", "no command (expected: one, to verify what update.command has installed)");
        }
        if (update instanceof UpdateDriverSettings.ReleaseDirectory
                && !(version instanceof DirectorVersionSettings.Unknown)) {
            section.addWarning(
                    "version_of_director", "has no effect, as the version is the name of the release's folder");
        }
    }

    private static void checkManaged(ConfigSection section, @Nullable ProbeSettings probe) {
        if (probe != null && probe.service() != null) {
            section.addMistake(
                    "probe",
                    "service " + probe.service() + " (expected: port, as the file has no cluster with services)");
        }
    }

    private static void checkCluster(
            ConfigSection section,
            @Nullable String director,
            @Nullable SidecarClusterSettings cluster,
            @Nullable ProbeSettings probe) {
        if (!section.containsKey("probe")) {
            section.addMistake("probe", "missing (expected: the settings of the Director's health check)");
        }
        if (cluster == null) {
            return;
        }
        if (director != null && cluster.director(director).isEmpty()) {
            section.addMistake("director", director + " (expected: one of " + names(cluster.directors()) + ")");
        }
        var service = probe == null ? null : probe.service();
        cluster.directors().stream()
                .filter(each -> service != null && !each.services().containsKey(service))
                .forEach(each -> section.addMistake(
                        "probe",
                        "service " + service + " (expected: a service of every Director; " + each.name()
                                + " does not have it)"));
    }

    private static String ambiguousDirector(
            SidecarClusterSettings cluster, @Nullable String name, List<SidecarConfigDirectorEntry> candidates) {
        var expected = " (expected: one of " + names(cluster.directors()) + ", here or with --director)";
        if (name != null) {
            return name + expected;
        }
        return candidates.isEmpty()
                ? "missing, and no Director's address belongs to this machine" + expected
                : "missing, and the addresses of " + names(candidates) + " all belong to this machine" + expected;
    }

    private static String names(List<SidecarConfigDirectorEntry> directors) {
        return directors.stream().map(SidecarConfigDirectorEntry::name).collect(Collectors.joining(", "));
    }
}
