package dev.usher.gateway.control.publish;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.core.config.cluster.ClusterPolicies;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings.Protocol;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.DirectorTls;
import dev.usher.gateway.testkit.TestCertificates;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class SnapshotBuilderTest {

    private static final ServiceName HTTP = new ServiceName("http");
    private static final ServiceName GRPC = new ServiceName("grpc");

    private final SnapshotBuilder builder = new SnapshotBuilder("");
    private final String authority = new TestCertificates().caPem();

    @Test
    void servicesWithoutSettingsHaveTheDefaults() {
        var cluster = build(settings(Map.of(HTTP, new ServiceSettings(Protocol.H2C, null))));

        assertThat(cluster.service(HTTP)).isEqualTo(new Cluster.Service(Protocol.H2C, null));
        assertThat(cluster.service(GRPC)).isEqualTo(new Cluster.Service(Protocol.AUTO, null));
    }

    @Test
    void discoveredDirectorsMustHaveTheNameThatWasLookedUp() {
        var policies = SampleSettings.parse("""
                {"discover": {"dns": "collectors.test.", "services": {"http": 443}},
                 "services": {"http": {"protocol": "h2"}}}""");

        var cluster = build(settings(Map.of()).withPolicies(policies));

        assertThat(tls(cluster, HTTP).serverName("10.0.0.1")).isEqualTo("collectors.test");
    }

    @Test
    void trustsTheGivenAuthoritiesOrThoseOfTheSystem() {
        var cluster = build(settings(Map.of(HTTP, tls(authority, "collectors.internal"), GRPC, tls("", ""))));

        var own = tls(cluster, HTTP);
        assertThat(own.trustManager().getAcceptedIssuers()).hasSize(1);
        assertThat(own.serverName("10.0.0.1")).isEqualTo("collectors.internal");
        var system = tls(cluster, GRPC);
        assertThat(system.trustManager().getAcceptedIssuers()).hasSizeGreaterThan(1);
        assertThat(system.serverName("director-1.example.com.")).isEqualTo("director-1.example.com");
    }

    /// A connection pool and a health check stay as they are while the TLS settings are equal.
    @Test
    void anUnrelatedChangeKeepsTheTrustManagers() {
        var services = Map.of(HTTP, tls(authority, ""), GRPC, tls("", ""));
        var before = build(settings(services));

        var after = build(settings(services).withEnabled(false));

        assertThat(after.services()).isEqualTo(before.services());
        for (var service : services.keySet()) {
            assertThat(tls(after, service).trustManager())
                    .isSameAs(tls(before, service).trustManager());
        }
    }

    @Test
    void anotherAuthorityIsAnotherTls() {
        var before = build(settings(Map.of(HTTP, tls(authority, ""))));

        var after = build(settings(Map.of(HTTP, tls(new TestCertificates().caPem(), ""))));

        assertThat(tls(after, HTTP)).isNotEqualTo(tls(before, HTTP));
        assertThat(tls(after, HTTP).trustManager())
                .isNotSameAs(tls(before, HTTP).trustManager());
    }

    private static ServiceSettings tls(String authorities, String serverName) {
        return new ServiceSettings(Protocol.AUTO, new ServiceSettings.Tls(authorities, serverName));
    }

    private static DirectorTls tls(Cluster cluster, ServiceName service) {
        return Objects.requireNonNull(cluster.service(service).tls());
    }

    private Cluster build(ClusterSettings settings) {
        var snapshot = builder.build(List.of(), List.of(settings), true);
        return Objects.requireNonNull(snapshot.cluster(settings.name()));
    }

    private static ClusterSettings settings(Map<ServiceName, ServiceSettings> services) {
        var cluster = ClusterFixtures.cluster(3);
        var defaults = cluster.policies();
        return new ClusterSettings(
                cluster.name(),
                cluster.enabled(),
                cluster.revision(),
                cluster.coordination(),
                cluster.directors(),
                cluster.access(),
                new ClusterPolicies(defaults.balancing(), defaults.health(), defaults.retry(), services, null, null));
    }
}
