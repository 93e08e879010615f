package dev.usher.membership.config;

import dev.usher.foundation.address.HostSyntax;
import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.pem.Pem;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.protocol.DirectorQuorum;
import dev.usher.membership.protocol.proto.ClusterConfiguration;
import dev.usher.membership.protocol.proto.DirectorConfiguration;
import dev.usher.membership.protocol.proto.ProbeConfiguration;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Cluster settings that a gateway sent to a managed sidecar, validated. *Immutable.*
///
/// @param probe the health check's settings, or null if neither the gateway nor the sidecar's file has any
public record ClusterSettingsFromGateway(
        SidecarClusterSettings cluster,
        SidecarConfigDirectorEntry ownDirector,
        @Nullable ProbeSettings probe) {

    private static final int BYTES_MAX = 64 * 1024;
    private static final int MILLIS_MAX = 60_000;

    /// Validates a configuration that a gateway has sent, and converts it to settings.
    ///
    /// @param ownName the Director beside which this sidecar runs
    /// @param ownProbe health check settings of the sidecar's file, or null; those of the gateway take
    /// precedence
    /// @param enrolledKeys the key pair with which the sidecar enrolled, or null before that
    /// @throws IllegalArgumentException with what was found and what was expected
    public static ClusterSettingsFromGateway parse(
            ClusterConfiguration received,
            String ownName,
            @Nullable ProbeSettings ownProbe,
            @Nullable KeyPair enrolledKeys) {
        var size = received.getSerializedSize();
        require(size <= BYTES_MAX, "cluster: " + size + " bytes (expected: at most " + BYTES_MAX + ")");
        text("cluster.name", received.getName(), NameSyntax.EXPECTED, NameSyntax::parse);
        var revision = received.getRevision();
        require(
                revision >= 1 && revision <= Integer.MAX_VALUE,
                "cluster.revision: " + Long.toUnsignedString(revision) + " (expected: 1.." + Integer.MAX_VALUE + ")");
        var security = received.hasMesh()
                ? new SidecarToSidecarEncryption.MutualTls(ReceivedMeshCertificateValidator.read(
                        received.getMesh(), received.getName(), ownName, enrolledKeys))
                : new SidecarToSidecarEncryption.Plaintext();
        var directors = received.getDirectorsList().stream()
                .map(ClusterSettingsFromGateway::director)
                .toList();
        var joining = received.getJoiningList().stream()
                .map(ClusterSettingsFromGateway::director)
                .toList();
        var cluster = new SidecarClusterSettings(received.getName(), revision, security, directors, joining);
        check(cluster, received.getPlaintextAccepted());
        var ownDirector = cluster.director(ownName)
                .orElseThrow(() -> new IllegalArgumentException("cluster.directors: " + ownName
                        + " is missing (expected: the Director beside which this sidecar runs)"));
        var probe = received.hasProbe() ? probe(received.getProbe(), ownDirector) : ownProbe;
        return new ClusterSettingsFromGateway(cluster, ownDirector, probe);
    }

    /// Whether the configuration has a mesh certificate that is unreadable or not for `key`.
    public static boolean isForAnotherKey(ClusterConfiguration configuration, PublicKey key) {
        try {
            return configuration.hasMesh()
                    && !Pem.certificate(configuration.getMesh().getCertificate().toByteArray())
                            .getPublicKey()
                            .equals(key);
        } catch (CertificateException _) {
            return true;
        }
    }

    private static SidecarConfigDirectorEntry director(DirectorConfiguration received) {
        var name = text("cluster.directors.name", received.getName(), NameSyntax.EXPECTED, NameSyntax::parse);
        require(
                received.getServicesCount() <= SidecarConfigDirectorEntry.SERVICES_MAX,
                name + ": " + received.getServicesCount() + " services (expected: at most "
                        + SidecarConfigDirectorEntry.SERVICES_MAX + ")");
        received.getServicesMap().forEach((service, port) -> {
            text(name + ": service", service, NameSyntax.EXPECTED, NameSyntax::parse);
            number(name + ": port of " + service, port, 0, 1, 65_535);
        });
        return new SidecarConfigDirectorEntry(
                name,
                text(name + ": address", received.getAddress(), HostSyntax.EXPECTED, HostSyntax::parse),
                number(name + ": port", received.getPort(), 0, 1, 65_534),
                received.getServicesMap());
    }

    private static void check(SidecarClusterSettings cluster, boolean plaintextAccepted) {
        var directors = cluster.directorsAndJoining();
        var count = cluster.directors().size();
        require(
                DirectorQuorum.isValidSize(count),
                "cluster.directors: " + count + " (expected: " + DirectorQuorum.EXPECTED_SIZE + ")");
        int joining = cluster.joining().size();
        require(
                joining == 0 || DirectorQuorum.isValidGrowth(count, joining),
                "cluster.joining: " + joining + " (expected: " + DirectorQuorum.EXPECTED_GROWTH + ")");
        var names = new HashSet<String>();
        var ownerByAddress = new HashMap<String, String>();
        boolean plaintext = !cluster.usesMesh();
        for (var director : directors) {
            require(names.add(director.name()), director.name() + ": twice (expected: each name once)");
            var lastPort = plaintext ? director.clientPort() : director.port();
            for (int port = director.port(); port <= lastPort; port++) {
                var owner = ownerByAddress.putIfAbsent(director.address() + ":" + port, director.name());
                require(
                        owner == null || owner.equals(director.name()),
                        "port " + port + " of " + director.address() + ": used by " + owner + " and " + director.name()
                                + " (expected: "
                                + (plaintext
                                        ? "without TLS two ports for each, port and port + 1)"
                                        : "a different port for each)"));
            }
        }
        require(
                !plaintext
                        || plaintextAccepted
                        || directors.stream().allMatch(SidecarConfigDirectorEntry::isOnLoopback),
                "cluster.plaintext_accepted: false (expected: true, or TLS, as not all Directors are on loopback)");
    }

    private static ProbeSettings probe(ProbeConfiguration received, SidecarConfigDirectorEntry ownDirector) {
        // Only a stored configuration can have `tls_check`; gateways do not send it.
        boolean replaced = received.getTlsCheck() != ProbeConfiguration.Check.CHECK_UNSPECIFIED;
        var check = switch (replaced ? received.getTlsCheck() : received.getCheck()) {
            case HTTP -> ProbeSettings.Protocol.HTTP;
            case TCP -> ProbeSettings.Protocol.TCP;
            case GRPC -> ProbeSettings.Protocol.GRPC;
            case CHECK_UNSPECIFIED, UNRECOGNIZED ->
                throw new IllegalArgumentException((replaced
                                ? "probe.tls_check: " + received.getTlsCheckValue()
                                : "probe.check: " + received.getCheckValue())
                        + " (expected: HTTP, TCP or GRPC)");
        };
        var service = text("probe.service", received.getService(), NameSyntax.EXPECTED, NameSyntax::parse);
        require(
                ownDirector.services().containsKey(service),
                "probe.service: " + service + " (expected: a service of " + ownDirector.name() + ")");
        return new ProbeSettings(
                check,
                received.getTls(),
                service,
                null,
                text(
                        "probe.path",
                        received.getPath().isEmpty() ? "/health" : received.getPath(),
                        "a path such as /health",
                        ProbeSettings::path),
                Duration.ofMillis(
                        number("probe.interval_millis", received.getIntervalMillis(), 1_000, 100, MILLIS_MAX)),
                Duration.ofMillis(number("probe.timeout_millis", received.getTimeoutMillis(), 1_000, 10, MILLIS_MAX)),
                number("probe.healthy_after", received.getHealthyAfter(), 2, 1, 100),
                number("probe.unhealthy_after", received.getUnhealthyAfter(), 2, 1, 100));
    }

    /// Returns `text` if `parser` accepts it.
    private static String text(String field, String text, String expected, UnaryOperator<String> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException _) {
            var shortened = text.length() <= 64 ? text : text.substring(0, 64) + "…";
            throw new IllegalArgumentException(field + ": " + shortened + " (expected: " + expected + ")");
        }
    }

    /// Returns `value` after checking that it is within `min` and `max`.
    ///
    /// @param fallback the number that stands in for 0, as protobuf cannot distinguish 0 from an absent number
    private static int number(String field, int value, int fallback, int min, int max) {
        var number = value == 0 ? fallback : value;
        require(
                number >= min && number <= max,
                field + ": " + Integer.toUnsignedString(value) + " (expected: " + min + ".." + max + ")");
        return number;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    /// Converts the cluster's name, revision and Directors to protobuf, for code that needs only its members. The
    /// TLS settings are left out.
    public static ClusterConfiguration toProto(SidecarClusterSettings cluster) {
        return ClusterConfiguration.newBuilder()
                .setName(cluster.name())
                .setRevision(cluster.revision())
                .addAllDirectors(cluster.directors().stream()
                        .map(ClusterSettingsFromGateway::toProto)
                        .toList())
                .addAllJoining(cluster.joining().stream()
                        .map(ClusterSettingsFromGateway::toProto)
                        .toList())
                .build();
    }

    private static DirectorConfiguration toProto(SidecarConfigDirectorEntry director) {
        return DirectorConfiguration.newBuilder()
                .setName(director.name())
                .setAddress(director.address())
                .setPort(director.port())
                .putAllServices(director.services())
                .build();
    }
}
