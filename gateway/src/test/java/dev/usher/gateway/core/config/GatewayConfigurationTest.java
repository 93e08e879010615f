package dev.usher.gateway.core.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigMistake;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorHost;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.HeaderSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.PathPrefix;
import dev.usher.gateway.core.config.cluster.RetrySettings;
import dev.usher.gateway.core.config.cluster.ServiceQuery;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.cluster.TraceSettings;
import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings;
import dev.usher.gateway.core.config.listener.RouteMatch;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.process.GatewayProcessSettings;
import dev.usher.gateway.core.config.process.LoadSheddingSettings;
import dev.usher.gateway.core.config.process.LogSettings;
import dev.usher.gateway.core.config.process.LogSettings.AccessLogSettings;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.ServiceName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayConfigurationTest {

    private static final String DIGEST = "sha256:" + "0123456789abcdef".repeat(4);

    /// A valid file. The listener starts in line 3, the cluster in line 9; tests replace or add keys.
    private static final String VALID = """
            version: 1
            listeners:
              - name: agents
                address: 127.0.0.1:8080
                token: as_cluster
                target: {cluster: local, service: http}
            admin: {address: 127.0.0.1:8480}
            clusters:
              - name: local
                port: 8081
                directors:
                  - {name: d1, address: 127.0.0.1, port: 8081, services: {http: 9001}}
                  - {name: d2, address: 127.0.0.1, port: 8083, services: {http: 9002}}
                  - {name: d3, address: 127.0.0.1, port: 8085, services: {http: 9003}}
            """;

    @TempDir
    Path folder = Path.of("");

    @BeforeEach
    void fillCertificates() throws IOException {
        ReferenceConfigFiles.fillCertificates(folder);
    }

    @Test
    void theMinimalReferenceFileIsValid() {
        var loaded = GatewayConfiguration.load(ReferenceConfigFiles.FOLDER.resolve("minimal.yaml"));

        assertThat(loaded.warnings()).isEmpty();
        assertThat(loaded.value().admin().address()).hasToString("127.0.0.1:8480");
        assertThat(loaded.value().clusters().getFirst().directors()).hasSize(3);
    }

    @Test
    void theFileForOpenTelemetryCollectorsIsValid() {
        var loaded = GatewayConfiguration.load(ReferenceConfigFiles.FOLDER.resolve("otel-collector.yaml"));

        assertThat(loaded.warnings()).isEmpty();
        var cluster = loaded.value().clusters().getFirst();
        assertThat(cluster.policies().health().port()).isEqualTo(13133);
    }

    @Test
    void readsEverySettingOfTheFullReferenceFile() throws IOException {
        var text = Files.readString(ReferenceConfigFiles.FOLDER.resolve("gateway.yaml"));

        var loaded = GatewayConfiguration.parse("gateway.yaml", text, folder, name -> null);

        assertThat(loaded.warnings()).map(ConfigMistake::path).containsExactly("clusters[0].plaintext");
        var configuration = loaded.value();
        assertThat(configuration.gateway())
                .isEqualTo(new GatewayProcessSettings(
                        "edge-1",
                        folder.resolve("data"),
                        new GatewayProcessSettings.Shutdown(Duration.ofSeconds(5), Duration.ofSeconds(30)),
                        new CertificateFileSettings(
                                folder.resolve("certs/gateway.crt"), folder.resolve("certs/gateway.key")),
                        10_000,
                        "eu-west-1a",
                        LoadSheddingSettings.DEFAULT,
                        1_000,
                        null,
                        true,
                        true,
                        Duration.ofMinutes(1)));
        assertThat(configuration.metricsAddress()).isEqualTo(new HostAndPort("127.0.0.1", 9464));
        assertThat(configuration.log().format()).isEqualTo(LogSettings.Format.TEXT);
        assertThat(configuration.log().accessLog()).isEqualTo(new AccessLogSettings(LogSettings.Format.JSON, null));
        assertThat(configuration.admin().apiTokens().getFirst().permissions())
                .containsExactlyInAnyOrder(
                        Permission.CLUSTER_READ, Permission.DIRECTOR_READ, Permission.DIRECTOR_UPDATE);
        assertListener(configuration.listeners().getFirst());
        assertCluster(configuration.clusters().getFirst());
    }

    private void assertListener(ListenerSettings listener) {
        var certs = folder.resolve("certs");
        assertThat(listener.tls())
                .isEqualTo(new ListenerTlsSettings(
                        List.of(new CertificateFileSettings(
                                certs.resolve("gateway.crt"), certs.resolve("gateway.key"))),
                        ListenerTlsSettings.MinVersion.TLS_1_2));
        assertThat(listener.tokenRequirement()).isEqualTo(TokenRequirement.REQUIRED);
        var cluster = new ClusterName("eu-west");
        assertThat(listener.routes())
                .containsExactly(
                        new RoutingRule(
                                new RouteMatch(
                                        new RouteMatch.HostPattern("telemetry.example.com", false),
                                        "/v1/",
                                        List.of(IngestProtocol.OTLP_HTTP),
                                        List.of(new RouteMatch.HeaderValue("x-tenant", "acme")),
                                        List.of(),
                                        null,
                                        null),
                                cluster,
                                new ServiceName("otlp_http")),
                        new RoutingRule(
                                new RouteMatch(
                                        null,
                                        null,
                                        List.of(IngestProtocol.OTLP_HTTP, IngestProtocol.REMOTE_WRITE),
                                        List.of(),
                                        List.of(),
                                        null,
                                        null),
                                cluster,
                                new ServiceName("http")));
        assertThat(listener.limits()).isEqualTo(new ListenerLimits(10_000, 1_000, 32 << 10, Long.MAX_VALUE));
    }

    private static void assertCluster(ClusterSettings cluster) {
        assertThat(cluster.directors().getLast().services())
                .isEqualTo(Map.of(
                        new ServiceName("http"), 8080,
                        new ServiceName("otlp_http"), 4318,
                        new ServiceName("otlp_grpc"), 4317));
        assertThat(cluster.directors().getLast().coordinationPort()).isEqualTo(8081);
        assertThat(cluster.access().restriction().sources()).hasSize(4);
        var token = cluster.access().tokens().list().getFirst();
        assertThat(token.expires()).isEqualTo(Instant.parse("2027-02-22T00:00:00Z"));
        assertThat(token.listeners()).containsExactly(new ListenerName("agents"));
        assertThat(cluster.policies().retry()).isEqualTo(new RetrySettings(20, 10));
        assertThat(cluster.policies().services())
                .isEqualTo(Map.of(
                        new ServiceName("otlp_grpc"),
                        new ServiceSettings(
                                ServiceSettings.Protocol.H2,
                                new ServiceSettings.Tls(
                                        ReferenceConfigFiles.COLLECTORS_AUTHORITY, "collectors.internal"),
                                new HeaderSettings(
                                        Map.of("X-Scope-OrgID", new HeaderSource.Attribute("tenant")),
                                        List.of("Cookie"),
                                        false),
                                PathPrefix.parse("/otlp"),
                                ServiceQuery.NONE,
                                new DirectorHost.OfSender(),
                                new TraceSettings(20 << 20, 4 << 20, false),
                                ServiceSettings.Compression.NONE)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    version: 1                | version: 2                     | 1:10: version: 2 (expected: 1)
                    version: 1                | verion: 1                      | 1:1: verion: unknown key (did you mean version?)
                    token: as_cluster         | token: client_certificate      | 5:12: listeners[0].token: client_certificate (expected: together with tls.client_ca_file)
                    token: as_cluster         | protocol: sctp                 | 5:15: listeners[0].protocol: sctp (expected: http, tcp, udp, grpc, syslog, flow)
                    token: as_cluster         | proxy_protocol: {send: v2}     | 5:22: listeners[0].proxy_protocol.send: is not supported yet (expected: absent)
                    token: as_cluster         | tls: {}                        | 5:10: listeners[0].tls.certificates: missing (expected: at least one of {cert_file, key_file})
                    token: as_cluster         | tls: {certificates: [{cert_file: gone.crt, key_file: certs/gateway.key}]} | 5:38: listeners[0].tls.certificates[0].cert_file: gone.crt (expected: a readable file)
                    token: as_cluster         | tls: {client_ca_file: a, certificates: [{cert_file: certs/gateway.crt, key_file: certs/gateway.key}]} | 5:27: listeners[0].tls.client_ca_file: a (expected: a readable file)
                    token: as_cluster         | tls: {crl_file: certs/gateway.crt, certificates: [{cert_file: certs/gateway.crt, key_file: certs/gateway.key}]} | 5:21: listeners[0].tls.crl_file: has no effect (expected: together with client_ca_file)
                    token: as_cluster         | limits: {handshakes_per_second: 5} | 5:13: listeners[0].limits: handshakes_per_second has no effect (expected: together with tls)
                    token: as_cluster         | limits: {connections_per_second: 0} | 5:38: listeners[0].limits.connections_per_second: 0 (expected: 1..10000000, or unlimited)
                    token: as_cluster         | tls: {min_version: 1.1, certificates: [{cert_file: certs/gateway.crt, key_file: certs/gateway.key}]} | 5:24: listeners[0].tls.min_version: 1.1 (expected: "1.2", "1.3")
                    token: as_cluster         | trusted_proxies: [10.0.0.0/33] | 5:23: listeners[0].trusted_proxies[0]: 10.0.0.0/33: prefix length is 33, expected 0..32
                    token: as_cluster         | limits: {connections: 0}       | 5:27: listeners[0].limits.connections: 0 (expected: 1..1000000)
                    token: as_cluster         | timeouts: {idle: 5}            | 5:22: listeners[0].timeouts.idle: 5 (expected: 10ms..1d, with unit ms, s, m, h or d)
                    token: as_cluster         | routes: [{target: {cluster: local, service: http}}] | 6:13: listeners[0].target: routes and target (expected: only one of them)
                    address: 127.0.0.1:8080   | address: 8080                  | 4:14: listeners[0].address: 8080 (expected: host:port, IPv6 as [address]:port)
                    address: 127.0.0.1:8080   | address: 127.0.0.1:8480        | 4:14: listeners[0].address: 127.0.0.1:8480 (expected: a free address; admin has 127.0.0.1:8480)
                    cluster: local, service   | cluster: lokal, service        | 6:23: listeners[0].target.cluster: lokal (expected: the name of a cluster in this file)
                    service: http}            | service: grpc}                 | 6:39: listeners[0].target.service: grpc (expected: a service of every Director of cluster local; d1 does not have it; the services are [http])
                    service: http}            | header: a, service: http}      | 6:30: listeners[0].target.header: unknown key (expected: cluster, cluster_of, service, fallback, copy_to)
                    address: 127.0.0.1:8480   | address: 0.0.0.0:8480          | 7:18: admin.address: 0.0.0.0:8480 (expected: a loopback address, or a tls section)
                    address: 127.0.0.1:8480   | sessions: {idle: 13h}          | 7:26: admin.sessions.idle: 13h (expected: at most absolute, 12h)
                    port: 8081                | port: 70000                    | 10:11: clusters[0].port: 70000 (expected: 1..65534)
                    port: 8081                | tls: {enabled: true}           | 10:10: clusters[0].tls.certificate: missing (expected: ${file:path} or ${env:NAME})
                    port: 8081                | balancing: {hash_load_limit: 50} | 10:34: clusters[0].balancing.hash_load_limit: 50 (expected: 100..1000, or 0 for no limit)
                    port: 8081                | balancing: {hash_on: cookie}   | 10:26: clusters[0].balancing.hash_on: cookie (expected: source, token, header:NAME, trace_id, resource or resource:NAME[,NAME])
                    port: 8081                | balancing: {hash_on: "resource:a,"} | 10:26: clusters[0].balancing.hash_on: "resource:a," (expected: source, token, header:NAME, trace_id, resource or resource:NAME[,NAME])
                    port: 8081                | balancing: {hash_on: "Resource: A.b, c"} | 10:26: clusters[0].balancing.hash_on: resource:A.b,c (expected: together with policy: consistent_hash)
                    port: 8081                | balancing: {panic_threshold: 101} | 10:34: clusters[0].balancing.panic_threshold: 101 (expected: 0..100)
                    port: 8081                | health: {check: tls}           | 10:21: clusters[0].health.check: tls (expected: http, tcp, grpc, none)
                    port: 8081                | health: {service: grpc}        | 10:23: clusters[0].health.service: grpc (expected: a service of every Director of cluster local; d1 does not have it; the services are [http])
                    port: 8081                | access: {tokens: {list: [{name: a, digest: usher_secret, expires: unlimited}]}} | 10:48: clusters[0].access.tokens.list[0].digest: (not shown) (expected: sha256: and 64 lower-case hex digits, as `usher token new` prints them)
                    name: d2                  | name: d1                       | 13:16: clusters[0].directors[1].name: d1 (expected: a unique Director name, whatever its case; clusters[0].directors[0] has it already)
                    name: d2                  | name: D1                       | 13:16: clusters[0].directors[1].name: D1 (expected: a unique Director name, whatever its case; clusters[0].directors[0] has it already)
                    port: 8083                | port: 8081                     | 13:46: clusters[0].directors[1].port: 127.0.0.1:8081 (expected: a unique coordination address, as a sidecar without tls takes its port and the one after it; clusters[0].directors[0] has it already)
                    port: 8083                | port: 8082                     | 13:46: clusters[0].directors[1].port: 127.0.0.1:8082 (expected: a unique coordination address, as a sidecar without tls takes its port and the one after it; clusters[0].directors[0] has it already)
                    port: 8083                | port: 8083, weight: 1001       | 13:60: clusters[0].directors[1].weight: 1001 (expected: 0..1000)
                    d2, address: 127.0.0.1    | d2, address: 10.0.0.1          | 13:29: clusters[0].directors[1].address: 10.0.0.1 (expected: a loopback address, as coordination has no TLS; or tls, or plaintext: accepted in the cluster)
                    d2, address: 127.0.0.1    | d2, address: 10.0.0            | 13:29: clusters[0].directors[1].address: 10.0.0 (expected: an IP address or a host name)
                    """)
    void mistakesNamePositionKeyValueAndExpectation(String valid, String invalid, String mistake) {
        assertThat(mistakes(VALID.replace(valid, invalid.replace("\\n", "\n")))).contains("gateway.yaml:" + mistake);
    }

    @Test
    void clusterNamesAreUniqueIgnoringCase() {
        var second = VALID.lines()
                .dropWhile(line -> !line.startsWith("  - name: local"))
                .map(line -> line.replace("local", "Local").replace("{name: d", "{name: e"))
                .map(line -> line.replace("port: 808", "port: 908"))
                .collect(Collectors.joining("\n"));

        assertThat(mistakes(VALID + second))
                .endsWith("gateway.yaml:15:11: clusters[1].name: Local (expected: a unique cluster name, whatever"
                        + " its case; clusters[0] has it already)");
    }

    @Test
    void requiresAnOddNumberOfDirectors() {
        var two = VALID.lines().filter(line -> !line.contains("d3")).toList();

        assertThat(mistakes(String.join("\n", two)))
                .isEqualTo("1. gateway.yaml:12:7: clusters[0].directors: 2 Directors (expected: an odd number, 3..15)"
                        + "; type: pool takes any number up to 64, without sidecars");
    }

    @Test
    void aMistakeInAClusterIsNotReportedForItsListenersToo() {
        assertThat(mistakes(VALID.replace("port: 8081\n", "port: none\n")))
                .isEqualTo("1. gateway.yaml:10:11: clusters[0].port: none (expected: 1..65534)");
    }

    @Test
    void anEmptyFileReportsTheRequiredKeys() {
        assertThat(mistakes("{}")).isEqualTo("""
                1. gateway.yaml:1:1: version: missing (expected: 1)
                2. gateway.yaml:1:1: listeners: missing (expected: at least one listener)""");
    }

    @Test
    void tokensAreUniqueWithinTheirCluster() {
        var other = DIGEST.replace('0', '1');
        var tokens = "access: {tokens: {enabled: true, list: [{name: a, digest: '" + DIGEST + "', expires: null}, "
                + "{name: a, digest: '" + other + "', expires: unlimited, listeners: [elsewhere]}, "
                + "{name: b, digest: '" + DIGEST + "'}]}}\n";

        assertThat(mistakes(VALID.replace("port: 8081\n", tokens)))
                .contains("list[1].name: a (expected: a unique token name in clusters[0].access.tokens;")
                .contains("list[1].listeners: [elsewhere] (expected: names of listeners in this file)")
                .contains(
                        "list[2].expires: missing (expected: a date and time such as 2027-02-22T00:00:00Z, or unlimited)")
                .contains("list[2].digest: " + DIGEST
                        + " (expected: a unique token digest in clusters[0].access.tokens;");
    }

    @Test
    void directorsMayBeRemoteWithPlaintextAccepted() {
        var text = VALID.replace("port: 8081\n", "plaintext: accepted\n")
                .replace("d2, address: 127.0.0.1", "d2, address: director-2.example.com")
                .replace("d3, address: 127.0.0.1", "d3, address: \"2001:db8::3\"");

        var directors = load(text).clusters().getFirst().directors();

        assertThat(directors)
                .extracting(DirectorSettings::address)
                .containsExactly("127.0.0.1", "director-2.example.com", "2001:db8::3");
    }

    @Test
    void anEnabledRestrictionWithoutSourcesRejectsAllClients() {
        var text = VALID.replace("port: 8081\n", "access: {restriction: {enabled: true}}\n");

        var restriction = load(text).clusters().getFirst().access().restriction();

        assertThat(restriction.enabled()).isTrue();
        assertThat(restriction.sources()).isEmpty();
        assertThat(warnings(text))
                .containsExactly(
                        "clusters[0].access.restriction.enabled: is true, but no sources are listed: all clients are rejected");
    }

    @Test
    void warnsOfDangerousTokenSettings() {
        var withTokens = VALID.replace(
                "port: 8081\n",
                "access: {tokens: {enabled: true, list: [{name: a, digest: '" + DIGEST + "', expires: unlimited}]}}\n");

        assertThat(warnings(withTokens)).isEmpty();
        assertThat(warnings(withTokens.replace("enabled: true, list", "enabled: false, list")))
                .isEmpty();
        assertThat(warnings(withTokens.replace("token: as_cluster", "token: not_required")))
                .containsExactly("listeners[0].token: not_required lets requests without a token use cluster local,"
                        + " which requires one");
        assertThat(warnings(withTokens.replace("127.0.0.1:8080", "0.0.0.0:8080")))
                .containsExactly(
                        "listeners[0].address: without tls, the tokens for cluster local are sent unencrypted");
        assertThat(warnings(VALID.replace("token: as_cluster", "token: required")))
                .containsExactly(
                        "listeners[0].token: required, but cluster local has no token: every request is rejected");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tcp  | {cluster: loki, service: push}                                            | true
            tcp  | {cluster: loki, service: same-port}                                       | true
            tcp  | {cluster: found, service: same-port}                                      | true
            tcp  | {cluster: loki, service: other, fallback: {cluster: found, service: push}} | true
            tcp  | {cluster: loki, service: other}                                           | false
            http | {cluster: loki, service: push}                                            | false
            """)
    void warnsOfATcpListenerWhoseClientsCanNameAnyTenant(String protocol, String target, boolean warns) {
        var found = warnings("""
                version: 1
                listeners: [{name: raw, address: "127.0.0.1:8080", protocol: %s, target: %s}]
                clusters:
                  - name: loki
                    directors: [{name: d, address: 127.0.0.1, services: {push: 1, same-port: 1, other: 2}}]
                    type: pool
                    services:
                      push: {headers: {set: {X-Scope-OrgID: {token_attribute: tenant}}}}
                      other: {headers: {set: {X-Region: eu}}}
                  - name: found
                    discover: {dns: loki.test, services: {push: 1, same-port: 1}}
                    services: {push: {headers: {set: {X-Scope-OrgID: {token_attribute: tenant}}}}}
                """.formatted(protocol, target));

        assertThat(found)
                .hasSize(warns ? 1 : 0)
                .allSatisfy(warning -> assertThat(warning).contains("listener raw", "X-Scope-OrgID", "any tenant"));
    }

    @Test
    void warnsOfRoutesThatAreNeverUsed() {
        var text = VALID.replace("target: {cluster: local, service: http}", """
                routes:
                      - target: {cluster: local, service: http}
                      - match: {host: "*.Example.com"}
                        target: {cluster: local, service: http}""");

        assertThat(load(text).listeners().getFirst().routes().getLast().match().host())
                .isEqualTo(new RouteMatch.HostPattern(".example.com", true));
        assertThat(warnings(text))
                .containsExactly(
                        "listeners[0].routes: the routes after routes[0] are never used, as it matches every request");
    }

    private GatewayConfiguration load(String text) {
        return GatewayConfiguration.parse("gateway.yaml", text, folder, name -> null)
                .value();
    }

    private List<String> warnings(String text) {
        return GatewayConfiguration.parse("gateway.yaml", text, folder, name -> null).warnings().stream()
                .map(GatewayConfigurationTest::describe)
                .toList();
    }

    private static String describe(ConfigMistake mistake) {
        return mistake.path() + ": " + mistake.problem();
    }

    private String mistakes(String text) {
        var thrown = catchThrowableOfType(ConfigException.class, () -> load(text));
        return String.valueOf(thrown.getMessage());
    }
}
