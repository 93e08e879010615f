package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.cluster.ClusterPolicies.BalancingPolicy;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.ServiceName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The specification of one cluster, whether the configuration file declares it or the store holds it.
/// *Immutable.*
///
/// @param coordinationPort coordination port of those of its Directors that name none
/// @param revision of its sidecars' configuration; null when the file names none
/// @param plaintextAccepted whether unencrypted coordination is allowed off loopback
public record ClusterSettings(
        ClusterName name,
        ManagementMode type,
        int coordinationPort,
        boolean enabled,
        @Nullable Integer revision,
        boolean plaintextAccepted,
        ClusterTls tls,
        List<DirectorSettings> directors,
        ClusterAccessSettings access,
        ClusterPolicies policies) {

    private enum Plaintext {
        ACCEPTED
    }

    public static final int DEFAULT_PORT = 8081;

    public ClusterSettings {
        directors = List.copyOf(directors);
    }

    static ClusterSettings read(ConfigSection section, ConfigUniquenessChecker registry) {
        var name = section.value("name", NameSyntax.EXPECTED, ClusterName::new);
        var type = section.choice("type", ManagementMode.SELF_MANAGED);
        var port = section.integer("port", DEFAULT_PORT, 1, DirectorSettings.PORT_MAX - 1);
        var enabled = section.bool("enabled", true);
        var revision = readRevision(section, type);
        var plaintext = readPlaintext(section);
        var tls = section.section("tls", child -> ClusterTls.read(child, type));
        var validTls = tls.orNull();
        var encrypted = validTls == null || validTls.enabled();
        var defaults = new DirectorSettings.ClusterDefaults(port, encrypted, plaintext || encrypted, registry);
        var directors = section.list("directors", director -> DirectorSettings.read(director, defaults));
        var access = section.section("access", child -> ClusterAccessSettings.read(child, registry));
        var policies = ClusterPolicies.read(section, ClusterPolicies.DEFAULTS, name.orNull(), registry);
        if (policies.balancing().policy() == BalancingPolicy.ROUND_ROBIN && haveDifferentWeights(directors)) {
            section.addWarning("balancing", "round_robin ignores the Directors' weights; policy: weighted uses them");
        }
        declare(section, name.orNull(), registry);
        section.rejectUnknownKeys();
        var cluster = new ClusterSettings(
                name.get(), type, port, enabled, revision, plaintext, tls.get(), directors, access.get(), policies);
        section.section("services", services -> {
            cluster.unknownServices().forEach((service, problem) -> services.addMistake(service.value(), problem));
            return ServiceSettings.readAll(services);
        });
        return cluster;
    }

    private static boolean haveDifferentWeights(List<DirectorSettings> directors) {
        var weights = directors.stream().mapToInt(DirectorSettings::weight).filter(weight -> weight > 0);
        return weights.distinct().count() > 1;
    }

    /// Whether `plaintext: accepted` is given.
    static boolean readPlaintext(ConfigSection section) {
        return section.optionalChoice("plaintext", Plaintext.class) != null;
    }

    private static void declare(ConfigSection section, @Nullable ClusterName name, ConfigUniquenessChecker registry) {
        registry.checkUniqueName(section, "cluster name", name);
        if (name != null) {
            registry.declare(name);
        }
        var count = section.count("directors");
        if (!isValidDirectorCount(count)) {
            section.addMistake("directors", count + " Directors (expected: " + DIRECTOR_COUNT_EXPECTED + ")");
        }
    }

    public static final String DIRECTOR_COUNT_EXPECTED = "an odd number, 3..15";

    /// An odd number always has a majority.
    public static boolean isValidDirectorCount(int count) {
        return count >= 3 && count <= 15 && count % 2 == 1;
    }

    private static @Nullable Integer readRevision(ConfigSection section, ManagementMode type) {
        if (!section.hasValue("revision")) {
            return null;
        }
        var revision = section.integer("revision", 1, Integer.MAX_VALUE).orNull();
        if (type == ManagementMode.MANAGED) {
            section.addMistake(
                    "revision", revision + " (expected: none with type: managed, whose revisions the gateway counts)");
        }
        return revision;
    }

    /// Adds a mistake when a Director lacks `service`.
    void checkService(ConfigSection section, String key, ServiceName service) {
        for (var director : directors) {
            if (!director.services().containsKey(service)) {
                section.addMistake(
                        key,
                        service + " (expected: a service of every Director of cluster " + name + "; " + director.name()
                                + " does not have it)");
                return;
            }
        }
    }

    /// The services that have settings although no Director has them, each with what is wrong.
    public Map<ServiceName, String> unknownServices() {
        var existing = directors.stream()
                .flatMap(director -> director.services().keySet().stream())
                .map(ServiceName::value)
                .distinct()
                .sorted()
                .toList();
        var unknown = new TreeMap<ServiceName, String>();
        for (var service : policies.services().keySet()) {
            // Without any service, the Directors themselves had mistakes.
            if (!existing.contains(service.value()) && !existing.isEmpty()) {
                unknown.put(service, "no Director has this service (expected: " + String.join(", ", existing) + ")");
            }
        }
        return unknown;
    }

    /// The smallest majority of its Directors.
    public int majority() {
        return directors.size() / 2 + 1;
    }

    public Set<DirectorName> directorNames() {
        return directors.stream().map(DirectorSettings::name).collect(Collectors.toUnmodifiableSet());
    }

    /// The Director of that name; null when the cluster has none.
    public @Nullable DirectorSettings director(DirectorName director) {
        return directors.stream()
                .filter(each -> each.name().equals(director))
                .findFirst()
                .orElse(null);
    }

    /// Whether the gateways make the certificates of its sidecars.
    public boolean usesIssuedCertificates() {
        return tls.enabled() && type == ManagementMode.MANAGED;
    }

    public ClusterSettings withEnabled(boolean value) {
        return new ClusterSettings(
                name, type, coordinationPort, value, revision, plaintextAccepted, tls, directors, access, policies);
    }

    public ClusterSettings withRevision(int value) {
        return new ClusterSettings(
                name, type, coordinationPort, enabled, value, plaintextAccepted, tls, directors, access, policies);
    }

    public ClusterSettings withDirectors(List<DirectorSettings> value) {
        return withCoordination(coordinationPort, tls, value);
    }

    /// The same cluster with other addresses and certificates of its sidecars.
    public ClusterSettings withCoordination(int port, ClusterTls newTls, List<DirectorSettings> newDirectors) {
        return new ClusterSettings(
                name, type, port, enabled, revision, plaintextAccepted, newTls, newDirectors, access, policies);
    }

    public ClusterSettings withPolicies(ClusterPolicies value) {
        return new ClusterSettings(
                name, type, coordinationPort, enabled, revision, plaintextAccepted, tls, directors, access, value);
    }

    public ClusterSettings withAccess(ClusterAccessSettings value) {
        return new ClusterSettings(
                name, type, coordinationPort, enabled, revision, plaintextAccepted, tls, directors, value, policies);
    }
}
