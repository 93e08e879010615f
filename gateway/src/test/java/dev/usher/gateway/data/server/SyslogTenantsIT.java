package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.usher.gateway.core.config.cluster.HeaderSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.listener.CertificateField;
import dev.usher.gateway.core.config.listener.DirectorProtocol;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.SenderAttributes;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sends the syslog of Devices with different tenants by OTLP. A Device is named by the last byte of its address.
@Tag("quick")
@Timeout(60)
class SyslogTenantsIT {

    private static final String TCP = "protocol: tcp, framing: lf";
    private static final String UDP = "protocol: udp";

    @AutoClose
    private final OtlpLogReceiver store;

    @TempDir
    private Path folder = Path.of("");

    SyslogTenantsIT() throws IOException {
        store = new OtlpLogReceiver();
    }

    @ParameterizedTest
    @ValueSource(strings = {TCP, UDP})
    void eachMessageArrivesInTheTenantOfItsDevice(String protocol) throws IOException {
        try (var gateway = start(protocol)) {
            var tenants = Map.of(1, "net", 2, "pay", 3, "net", 4, "shop");
            register(gateway, tenants);
            assertThat(explain(gateway)).contains("tenant net, from the Device");
            var expected = new ArrayList<String>();

            for (int i = 0; i < 40; i++) {
                send(gateway, protocol, 1 + i % 4, "m" + i);
                expected.add(tenants.get(1 + i % 4) + " m" + i);
            }

            awaitStored(40);
            assertThat(store.tenantsAndTexts()).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(gateway.metrics()).containsPattern("usher_tenant_bytes_total.*tenant=\"pay\"} [1-9]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TCP, UDP})
    void aSpooledMessageKeepsItsTenantAcrossARestart(String protocol) throws IOException {
        try (var gateway = start(protocol)) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            register(gateway, Map.of(1, "net", 2, "pay"));
            send(gateway, protocol, 1, "first");
            send(gateway, protocol, 2, "other");
            ConnectionFaults.await("both are spooled", () -> gateway.ledger().spooled() == 2);

            register(gateway, Map.of(1, "shop"));
            send(gateway, protocol, 1, "second");
            ConnectionFaults.await("all are spooled", () -> gateway.ledger().spooled() == 3);
        }

        try (var _ = start(protocol)) {
            awaitStored(3);
        }

        assertThat(store.tenantsAndTexts()).containsExactlyInAnyOrder("net first", "pay other", "shop second");
    }

    @ParameterizedTest
    @ValueSource(strings = {TCP, UDP})
    void aDeviceWithoutATenantWaitsAndHoldsUpNoOther(String protocol) throws IOException {
        try (var gateway = start(protocol)) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            register(gateway, Map.of(2, "pay"));
            send(gateway, protocol, 1, "unknown");
            ConnectionFaults.await("one is spooled", () -> gateway.ledger().spooled() == 1);
            send(gateway, protocol, 2, "known");
            ConnectionFaults.await("both are spooled", () -> gateway.ledger().spooled() == 2);

            gateway.setHealth("a", DirectorHealth.UP);
            ConnectionFaults.await(
                    "one has left the spool", () -> gateway.ledger().confirmed() == 1);
            assertThat(store.tenantsAndTexts()).containsExactly("pay known");

            register(gateway, Map.of(1, "net"));
            awaitStored(2);
            assertThat(store.tenantsAndTexts()).containsExactly("pay known", "net unknown");
        }
    }

    @Test
    void aConnectionIsAskedToCloseWhenItsTenantChanges() throws IOException {
        try (var gateway = start(TCP)) {
            register(gateway, Map.of(1, "net"));
            try (var device = Sockets.connectFrom("127.0.0.1", gateway.port())) {
                Sockets.write(device, "before\n");
                awaitStored(1);

                register(gateway, Map.of(1, "pay"));

                assertThat(Sockets.readToEnd(device)).isEmpty();
            }
            send(gateway, TCP, 1, "after");
            awaitStored(2);
            assertThat(store.tenantsAndTexts()).containsExactly("net before", "pay after");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TCP, UDP})
    void aThrottledTenantHoldsUpNoOther(String protocol) throws IOException {
        try (var gateway = start(protocol)) {
            register(gateway, Map.of(1, "net", 2, "pay"));
            store.status = texts -> texts.contains("flood") ? 429 : 200;
            send(gateway, protocol, 1, "flood");
            ConnectionFaults.await("it is spooled", () -> gateway.ledger().spooled() == 1);

            send(gateway, protocol, 2, "modest");

            awaitStored(1);
            assertThat(store.tenantsAndTexts()).containsExactly("pay modest");
            ConnectionFaults.await("the status names the tenant", () -> {
                // Another tenant must be served in the same measuring step in which an export is refused.
                assertThatCode(() -> send(gateway, protocol, 2, "modest")).doesNotThrowAnyException();
                gateway.dataPlane().overview().measureNow();
                return gateway.dataPlane().overview().findings().toString().contains("only for the tenant net");
            });
            assertThat(gateway.dataPlane().overview().findings().toString()).doesNotContain("is full");
        }
    }

    @Test
    void messagesThatWaitForATenantTakeItFromTheirCertificate() throws IOException {
        var authority = new TestCertificates();
        var own = authority.issue(folder, "gateway", "localhost");
        var tls = ", tls: {certificates: [{cert_file: %s, key_file: %s}], client_ca_file: %s}"
                .formatted(own.certificate(), own.key(), Files.writeString(folder.resolve("ca"), authority.caPem()));
        var sockets =
                authority.serverContext(authority.issue(folder, "fw,OU=net")).getSocketFactory();
        try (var gateway = start(TCP + tls);
                var device = sockets.createSocket("127.0.0.1", gateway.port())) {
            Sockets.write(device, "early\n");
            ConnectionFaults.await("it is spooled", () -> gateway.ledger().spooled() == 1);

            gateway.changeListener(listener -> new ListenerPolicy(
                    listener.name(),
                    listener.table(),
                    null,
                    List.of(),
                    listener.trustedProxies(),
                    listener.tokenRequirement(),
                    Map.of(),
                    DirectorProtocol.OTLP_HTTP,
                    true,
                    new SenderAttributes(Map.of("tenant", CertificateField.OU), Map.of())));

            awaitStored(1);
            assertThat(store.tenantsAndTexts()).containsExactly("net early");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TCP, UDP})
    void aCopyHasTheTenantOfItsDevice(String protocol) throws IOException {
        try (var first = new OtlpLogReceiver();
                var gateway = TestGatewayOptions.with()
                        .listener(protocol + ", director_protocol: otlp_http, spool: off, target: {cluster: eu-west,"
                                + " service: http, copy_to: {cluster: second, service: http}}")
                        .clusters("""
                                [{name: eu-west, type: pool,
                                  directors: [{name: a, address: 127.0.0.1, services: {http: %d}}]},
                                 {name: second, type: pool,
                                  directors: [{name: b, address: 127.0.0.1, services: {http: %d}}]}]
                                """.formatted(first.port(), store.port()).replace("\n", ""))
                        .start()) {
            gateway.publish(snapshot -> withTenantsAt(new ClusterName("second"), snapshot));
            register(gateway, Map.of(1, "net", 2, "pay"));

            send(gateway, protocol, 1, "one");
            send(gateway, protocol, 2, "two");

            awaitStored(2);
            assertThat(store.tenantsAndTexts()).containsExactlyInAnyOrder("net one", "pay two");
        }
    }

    @Test
    void eachMessageArrivesWithTheQueryArgumentOfItsCertificate() throws IOException {
        var authority = new TestCertificates();
        var own = authority.issue(folder, "gateway", "localhost");
        var ca = Files.writeString(folder.resolve("ca"), authority.caPem());
        try (var gateway = TestGatewayOptions.with()
                .listener(TCP + ", director_protocol: otlp_http, spool: {}, target: {cluster: eu-west, service: http},"
                        + " tls: {certificates: [{cert_file: %s, key_file: %s}], client_ca_file: %s,"
                                .formatted(own.certificate(), own.key(), ca)
                        + " client_attributes: {tenant: OU}}")
                .clusters("""
                        [{name: eu-west, type: pool, services: {http: {query: ['extra_fields=team={tenant}']}},
                          directors: [{name: a, address: 127.0.0.1, services: {http: %d}}]}]""".formatted(store.port()))
                .dataDir(folder)
                .start()) {
            assertThat(explain(gateway))
                    .contains("the tenant comes from the client certificate")
                    .doesNotContain("messages wait");
            for (var unit : List.of("net", "pay")) {
                var context = authority.serverContext(authority.issue(folder, "fw,OU=" + unit));
                try (var device = context.getSocketFactory().createSocket("127.0.0.1", gateway.port())) {
                    Sockets.write(device, "of-" + unit + "\n");
                    ConnectionFaults.await("it is stored", () -> store.texts().contains("of-" + unit));
                }
            }

            assertThat(store.tenantsAndTexts())
                    .containsExactly("extra_fields=team%3Dnet of-net", "extra_fields=team%3Dpay of-pay");
        }
    }

    private static String explain(TestGateway gateway) {
        var asked = new HypotheticalExchange(TestGateway.LISTENER, IpAddress.v4(0x7f000001), "", "/", List.of(), null);
        return gateway.dataPlane().explainer().explain(asked).join().toString();
    }

    /// Makes a cluster take its tenants from attributes, which a file without a store does not allow for Devices.
    private static ConfigurationSnapshot withTenantsAt(ClusterName name, ConfigurationSnapshot snapshot) {
        var clusters = new HashMap<>(snapshot.clusters());
        clusters.computeIfPresent(
                name,
                (_, old) -> new Cluster(
                        name,
                        true,
                        old.directors(),
                        null,
                        false,
                        old.tokens(),
                        List.of(),
                        old.policies(),
                        Map.of(SampleClusters.HTTP, serviceWithTenants())));
        return new ConfigurationSnapshot(snapshot.version() + 1, snapshot.listeners(), clusters);
    }

    private static Cluster.Service serviceWithTenants() {
        var headers =
                new HeaderSettings(Map.of("X-Scope-OrgID", new HeaderSource.Attribute("tenant")), List.of(), false);
        return new Cluster.Service(ServiceSettings.Protocol.AUTO, null, ServiceHeaders.of(headers));
    }

    private TestGateway start(String protocol) {
        return TestGatewayOptions.with()
                .director("a", store.port())
                .service(serviceWithTenants())
                .listener(protocol + ", director_protocol: otlp_http, spool: {}")
                .eventLoops(2)
                .dataDir(folder)
                .start();
    }

    private static void register(TestGateway gateway, Map<Integer, String> tenants) {
        var attributes = new HashMap<IpAddress, Map<String, String>>();
        tenants.forEach((device, tenant) ->
                attributes.put(IpAddress.v4(0x7f00_0000 + device), Map.of("tenant", tenant, "rack", "r" + device)));
        gateway.changeListener(listener -> listener.withDevices(Map.of(), attributes));
        gateway.awaitReauthorised();
    }

    private static void send(TestGateway gateway, String protocol, int device, String text) throws IOException {
        if (protocol.equals(UDP)) {
            try (var socket = new UdpPeer("127.0.0." + device, 0)) {
                socket.send(gateway, text);
            }
        } else {
            try (var socket = Sockets.connectFrom("127.0.0." + device, gateway.port())) {
                Sockets.write(socket, text + "\n");
            }
        }
    }

    private void awaitStored(int count) {
        ConnectionFaults.await(count + " are stored", () -> store.stored.size() >= count);
    }
}
