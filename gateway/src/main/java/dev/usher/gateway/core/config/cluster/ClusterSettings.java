package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Shape;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.membership.protocol.DirectorQuorum;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The specification of one cluster, whether the configuration file declares it or the store holds it.
/// *Immutable.*
///
/// @param revision the revision of its sidecars' configuration; null when the file names none
public record ClusterSettings(
        ClusterName name,
        boolean enabled,
        @Nullable Integer revision,
        Coordination coordination,
        List<DirectorSettings> directors,
        ClusterAccessSettings access,
        ClusterPolicies policies)
        implements ClusterMembers {

    private enum Plaintext {
        ACCEPTED
    }

    public static final Key<ClusterName> NAME = Keys.value("name", NameSyntax.EXPECTED, ClusterName::new)
            .required()
            .doc("The name of the cluster. It must be unique.");

    private static final Key<ManagementMode> TYPE = Keys.choice("type", ManagementMode.SELF_MANAGED)
            .orElse("", values -> PoolKeys.impliedType(values.source()))
            .doc("Who configures its sidecars: managed (the gateway) or self_managed (you). A pool has none; it is"
                    + " the default if a Director is written as `host:port`.");
    private static final Key<Integer> PORT = ClusterKeys.coordinationPort()
            .orElse(SidecarCoordination.DEFAULT_PORT)
            .doc("Coordination port of Directors that name none; without tls the next port is used too.");
    private static final Key<Boolean> PLAINTEXT = Keys.choice("plaintext", Plaintext.class)
            .map(_ -> true, accepted -> accepted ? Plaintext.ACCEPTED : null)
            .orElse(false)
            .removable()
            .doc("Allows sidecars and gateways to coordinate without `tls` on addresses other than loopback.");
    private static final Key<ClusterTls> TLS = Keys.section("tls", ClusterTls.fileKeys(TYPE))
            .doc("Mutual TLS between sidecars and gateways, as in the sidecars' files.");
    private static final Key<ClusterTls> API_TLS =
            Keys.section("tls", ClusterTls.API_KEYS).merged();

    private static final Section<DirectorSettings> DIRECTOR_IN_FILE = DirectorSettings.KEYS
            .with(DirectorSettings.PORT.orElse("the cluster's `port`", values -> values.get(PORT)))
            .fixed("enabled", true)
            .checkKeys(ClusterSettings::checkDirector);

    private static final Key<List<DirectorSettings>> DIRECTORS = Keys.list(
                    "directors", new Shape.Nested(DIRECTOR_IN_FILE), (values, _) -> readDirectors(values))
            .withShortItems()
            .check((_, values) -> checkCount(values))
            .doc("The Directors of the cluster, " + DirectorQuorum.SIZE_IN_WORDS + ". A pool has 1 to "
                    + PoolKeys.SIZE_MAX + ", and with one service each can be written as `host:port` or as a URL."
                    + " Required without `discover`.");
    private static final Key<ClusterPolicies> POLICIES = Keys.flat("policies", ClusterPolicies.KEYS);
    private static final Section<ClusterSettings> UNCHECKED = Section.of(
                    ClusterSettings.class,
                    NAME,
                    TYPE,
                    PORT,
                    Keys.bool("enabled", true).doc("A disabled cluster rejects all requests."),
                    Keys.integer("revision", 1, Integer.MAX_VALUE)
                            .check(ClusterSettings::checkRevision)
                            .doc(
                                    "Revision that the files of self_managed sidecars should have; others are shown as drift."),
                    PLAINTEXT,
                    TLS,
                    DIRECTORS,
                    Keys.section("access", ClusterAccessSettings.KEYS).doc("Who may use this cluster."),
                    POLICIES)
            .getter("type", ClusterSettings::type)
            .getter("port", cluster -> cluster.coordination.asWritten().port())
            .getter("plaintext", cluster -> cluster.coordination.plaintextAccepted())
            .getter("tls", cluster -> cluster.coordination.tls())
            .derive("coordination", values -> coordinationOf(values, tlsOf(values)))
            .check((_, values) -> typeKeys(values).rejectOtherKeys(values.source(), tlsOf(values)));

    /// The keys of a cluster in the configuration file. Reading them needs a [ConfigUniquenessChecker] as
    /// context.
    public static final Section<ClusterSettings> KEYS = UNCHECKED
            .derive("policies", ClusterSettings::policiesOf)
            .checkKeys(ClusterSettings::declare)
            .check(ClusterSettings::checkPolicies);

    /// The keys of a cluster in the API. They are read as changes to an existing cluster or to [#BLANK], and
    /// checked against the store.
    public static final Section<ClusterSettings> API_KEYS = UNCHECKED
            .without("revision")
            .with(
                    API_TLS,
                    Keys.list("directors", DirectorSettings.KEYS),
                    Keys.section("access", ClusterAccessSettings.API_KEYS).merged());

    /// The default settings of a new stored cluster, to which the request that creates it is applied.
    public static final ClusterSettings BLANK =
            UNCHECKED.with(NAME.orElse(new ClusterName("unnamed"))).defaults().withRevision(1);

    public ClusterSettings {
        directors = coordination.members(directors);
    }

    /// The sidecars of those clusters that have some.
    public static List<ClusterSidecars> sidecarsOf(Collection<ClusterSettings> clusters) {
        return clusters.stream().flatMap(cluster -> cluster.sidecars().stream()).toList();
    }

    /// Returns the settings that concern the cluster's sidecars; empty for a pool, which has none.
    public Optional<ClusterSidecars> sidecars() {
        return coordination.sidecarsOf(this, policies);
    }

    public ManagementMode type() {
        return coordination.type();
    }

    private static ClusterTypeKeys typeKeys(Values values) {
        return ClusterTypeKeys.of(values.get(TYPE));
    }

    private static Coordination coordinationOf(Values values, ClusterTls tls) {
        return typeKeys(values).coordination(values.get(PORT), tls, values.get(PLAINTEXT));
    }

    private static ClusterTls tlsOf(Values values) {
        return Objects.requireNonNullElseGet(values.find(API_TLS), () -> values.get(TLS));
    }

    private static List<DirectorSettings> readDirectors(Values values) {
        var name = Objects.requireNonNullElse(values.find(NAME), BLANK.name);
        return typeKeys(values).readDirectors(values, name, entry -> DIRECTOR_IN_FILE.readBelow(values, entry));
    }

    private static ClusterPolicies policiesOf(Values values) {
        var given = values.get(POLICIES);
        return typeKeys(values)
                .completePolicies(values, values.get(NAME), given, serviceNames(given, values.get(DIRECTORS)));
    }

    private static void checkDirector(Values values) {
        var registry = values.context(ConfigUniquenessChecker.class);
        registry.checkUniqueName(values.source(), "Director name", values.find(DirectorSettings.NAME));

        // A `tls` with a mistake counts as enabled, so that it causes no further mistakes.
        var tls = Objects.requireNonNullElse(values.find(TLS), ClusterTls.ISSUED);
        typeKeys(values).checkDirector(values, coordinationOf(values, tls));
    }

    private void checkPolicies(Values values) {
        if (policies.health().port() == null) {
            values.source()
                    .revisit(
                            "health",
                            health -> checkService(
                                    health, "service", policies.health().service()));
        }
        values.source()
                .revisit(
                        "services",
                        services -> unknownServices()
                                .forEach((service, problem) -> services.addMistake(service.value(), problem)));
    }

    private static void declare(Values values) {
        var name = values.find(NAME);
        if (name != null) {
            var registry = values.context(ConfigUniquenessChecker.class);
            registry.checkUniqueName(values.source(), "cluster name", name);
            registry.declare(name);
        }
    }

    private static void checkCount(Values values) {
        var count = values.source().count("directors");
        var problem = typeKeys(values).sizeProblem(count, values.has("discover"));
        if (problem != null) {
            values.mistake("directors", count + " Directors " + problem);
        }
    }

    private static void checkRevision(int revision, Values values) {
        var problem = typeKeys(values).revisionProblem();
        if (problem != null) {
            values.mistake("revision", revision + " " + problem);
        }
    }

    public static List<ClusterName> namesOf(Collection<ClusterSettings> clusters) {
        return clusters.stream().map(ClusterSettings::name).toList();
    }

    /// Adds a mistake when a Director lacks `service`.
    public void checkService(ConfigSection section, String key, ServiceName service) {
        var undiscovered = undiscoveredService(service);
        if (undiscovered != null) {
            section.addMistake(key, undiscovered);
        }
        var lacking = directorsWithout(service);
        if (!lacking.isEmpty()) {
            section.addMistake(
                    key,
                    service + " (expected: a service of every Director of cluster " + name + "; " + lacking.getFirst()
                            + " does not have it; the services are " + serviceNames() + ")");
        }
    }

    /// The services that any of its Directors has, or will have once it is discovered.
    public List<ServiceName> serviceNames() {
        return serviceNames(policies, directors);
    }

    private static List<ServiceName> serviceNames(ClusterPolicies policies, List<DirectorSettings> directors) {
        return policies.discover() == null
                ? PoolKeys.servicesOf(directors)
                : policies.discover().serviceNames();
    }

    /// Returns the text of a mistake if the pool discovers its Directors and they will not have `service`;
    /// otherwise null.
    public @Nullable String undiscoveredService(ServiceName service) {
        return policies.discover() == null
                        || serviceNames().isEmpty()
                        || serviceNames().contains(service)
                ? null
                : service + " (expected: a service in discover of pool " + name + ": " + serviceNames() + ")";
    }

    public List<DirectorName> directorsWithout(ServiceName service) {
        return directors.stream()
                .filter(director -> !director.services().containsKey(service))
                .map(DirectorSettings::name)
                .toList();
    }

    /// The services that have settings although no Director has them, each with what is wrong.
    public Map<ServiceName, String> unknownServices() {
        var existing = serviceNames().stream().map(ServiceName::value).toList();
        var unknown = new TreeMap<ServiceName, String>();
        for (var service : policies.services().keySet()) {
            // Without any service, the Directors themselves had mistakes.
            if (!existing.contains(service.value()) && !existing.isEmpty()) {
                unknown.put(service, "no Director has this service (expected: " + String.join(", ", existing) + ")");
            }
        }
        return unknown;
    }

    @Override
    public int quorum() {
        return coordination.quorum(directors.size());
    }

    /// How many Directors must go on serving when one is drained.
    public int servingMin() {
        return Math.max(1, quorum());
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

    public ClusterSettings withEnabled(boolean value) {
        return new ClusterSettings(name, value, revision, coordination, directors, access, policies);
    }

    public ClusterSettings withRevision(int value) {
        return new ClusterSettings(name, enabled, value, coordination, directors, access, policies);
    }

    public ClusterSettings withDirectors(List<DirectorSettings> value) {
        return new ClusterSettings(name, enabled, revision, coordination, value, access, policies);
    }

    public ClusterSettings withTls(ClusterTls value) {
        return new ClusterSettings(name, enabled, revision, coordination.withTls(value), directors, access, policies);
    }

    public ClusterSettings withPolicies(ClusterPolicies value) {
        return new ClusterSettings(name, enabled, revision, coordination, directors, access, value);
    }

    public ClusterSettings withAccess(ClusterAccessSettings value) {
        return new ClusterSettings(name, enabled, revision, coordination, directors, value, policies);
    }
}
