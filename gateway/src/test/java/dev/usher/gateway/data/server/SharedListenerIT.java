package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.control.incident.Incident;
import dev.usher.gateway.control.incident.IncidentLog;
import dev.usher.gateway.control.publish.SnapshotBuilder;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two clusters share one listener. The cluster `branch` goes wrong, and `main` must not be blamed for it.
class SharedListenerIT {
    private static final String MAIN_SENDER = "127.0.0.2";
    private static final String BRANCH_SENDER = "127.0.0.3";
    private static final ClusterName BRANCH = new ClusterName("branch");
    private static final String SPOOL = ", spool: {size: 64MiB}";
    private static final String TCP = "protocol: tcp, framing: lf";
    private static final String UDP = "protocol: udp, director_protocol: tcp";

    @AutoClose
    private final LineCollector collector = new LineCollector();

    @AutoClose
    private final StubDirector answering = StubDirector.answering("a");

    private final IncidentLog incidents =
            new IncidentLog(GatewayInstance.parse("edge a"), null, null, Runnable::run, new FakeTicker());

    private final LocalPorts ports = new LocalPorts();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"protocol: http", TCP, UDP})
    void aDisabledClusterIsNamedAndMarkedAlone(String protocol) throws IOException {
        try (var gateway = start(protocol, "", "enabled: false, " + directors("b", "in", protocol))) {
            var finding = awaitFinding(gateway, each -> {
                send(gateway, protocol, MAIN_SENDER, 1);
                send(gateway, protocol, BRANCH_SENDER, 1);
                return "cluster_disabled".equals(each.subject().code());
            });

            assertThat(finding.words().cause()).contains("the cluster branch is disabled");
            assertThat(finding.subject().sender()).isEqualTo(BRANCH_SENDER);
            assertOnlyBranchIsMarked(gateway);
            replaceBranch(gateway, "in", protocol);
            awaitDelivery(gateway);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol: http", TCP, UDP, TCP + SPOOL, UDP + SPOOL})
    void aMissingServiceIsACauseOfItsOwn(String protocol) throws IOException {
        try (var gateway = start(protocol, "", directors("b", "in", protocol))) {
            send(gateway, protocol, BRANCH_SENDER, 1);
            awaitFinding(gateway, each -> each.rate() > 0);
            replaceBranch(gateway, "other", protocol);
            send(gateway, protocol, MAIN_SENDER, 3);
            send(gateway, protocol, BRANCH_SENDER, 3);

            var finding = awaitFinding(gateway, Finding::needsAttention);

            assertThat(finding.words().cause())
                    .isEqualTo("the cluster branch lacks the service in, which agents needs");
            assertThat(finding.subject().sender()).isEqualTo(BRANCH_SENDER);
            assertOnlyBranchIsMarked(gateway);
            replaceBranch(gateway, "in", protocol);
            awaitDelivery(gateway);
        }
    }

    @Test
    void aMissingServiceStaysTheCauseOfItsRefusalsAfterItWasAdded() {
        var http = "protocol: http";
        try (var gateway = start(http, "", directors("b", "in", http))) {
            send(gateway, http, BRANCH_SENDER, 1);
            replaceBranch(gateway, "other", http);
            send(gateway, http, BRANCH_SENDER, 1);
            awaitFinding(gateway, Finding::needsAttention);
            send(gateway, http, BRANCH_SENDER, 1);
            gateway.logEntry(2);

            replaceBranch(gateway, "in", http);

            var finding = awaitFinding(gateway, each -> each.circumstances().ended());
            var cause = "the cluster branch lacked the service in, which agents needed";
            assertThat(finding.words().cause()).isEqualTo(cause);
            assertThat(incidents.read().incidents()).map(Incident::cause).containsExactly(cause);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TCP + SPOOL, UDP + SPOOL})
    void anIncidentNamesOnlyTheSendersWhoseMessagesWereSpooled(String protocol) throws IOException {
        try (var gateway = start(protocol, "", down())) {
            send(gateway, protocol, MAIN_SENDER, 50);
            send(gateway, protocol, BRANCH_SENDER, 20);
            ConnectionFaults.await(
                    "each message is delivered or spooled",
                    () -> gateway.messages(Count.RELAYED) == 50 && gateway.messages(Count.SPOOLED) == 20);

            var finding = awaitFinding(gateway, each -> each.state() == Finding.State.SPOOLING);

            assertThat(finding.text()).contains("agents (cluster branch)", "keeping 20 messages");
            assertThat(incidents.read().incidents()).singleElement().satisfies(each -> {
                assertThat(each.clusters()).containsExactly("branch");
                assertThat(each.amount()).isEqualTo(20);
                assertThat(each.senders()).containsExactly(new Incident.Sender(BRANCH_SENDER, 20));
            });
            assertOnlyBranchIsMarked(gateway);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TCP, UDP})
    void onlyTheMessagesOfTheClusterThatIsDownAreHeld(String protocol) throws IOException {
        try (var gateway = start(protocol + ", spool: off", "", down());
                var device =
                        Sockets.connectFrom(MAIN_SENDER, protocol.equals(TCP) ? gateway.port() : collector.port())) {
            Sockets.write(device, "<13>not confirmed yet\n".repeat(7));
            send(gateway, protocol, BRANCH_SENDER, 20);

            var finding = awaitFinding(gateway, each -> each.state() == Finding.State.HOLDING);

            assertThat(finding.text()).startsWith("no Director left for agents (cluster branch): holding 20 messages");
            assertOnlyBranchIsMarked(gateway);
            replaceBranch(gateway, "in", protocol);
            awaitDelivery(gateway);
        }
    }

    @Test
    void closedConnectionsThatWaitForAClusterLockOutOnlyItsOwnDevices() throws IOException {
        try (var gateway = start(TCP + ", spool: off, limits: {connections: 3}", "", down())) {
            for (int count = 1; count <= 2; count++) {
                sendAndAwaitClose(gateway, BRANCH_SENDER, count);
            }

            sendAndAwaitClose(gateway, MAIN_SENDER, 3);
            ConnectionFaults.await("the neighbour's message is sent", () -> gateway.messages(Count.RELAYED) == 1);

            var finding = awaitFinding(gateway, each -> {
                send(gateway, TCP, BRANCH_SENDER, 1);
                return "connection_limit".equals(each.subject().code());
            });
            assertThat(finding.subject().clusters()).containsExactly(BRANCH);
            assertThat(finding.words().cause()).contains("the cluster branch", "too many places of agents");
            assertThat(gateway.messages(Count.RECEIVED)).isEqualTo(3);
            assertThat(explainedCause(gateway, BRANCH_SENDER)).isEqualTo(RejectionCause.CONNECTION_LIMIT);
            assertThat(explainedCause(gateway, MAIN_SENDER)).isNull();

            replaceBranch(gateway, "in", TCP);
            gateway.awaitIdle();
            sendAndAwaitClose(gateway, BRANCH_SENDER, 4);
            awaitDelivery(gateway);
        }
    }

    /// A Device whose handshake has succeeded would write its message, and take it for delivered.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeviceThatIsRefusedForThoseConnectionsFailsItsHandshake(boolean sendsToken) throws IOException {
        var authority = new TestCertificates();
        var listener = TCP + ", spool: off, limits: {connections: 1}, " + authority.listenerTls(folder)
                + (sendsToken ? ", token: first_line" : "");
        var access = ", access: {tokens: {list: [{name: a, digest: '%s', expires: unlimited}]}}"
                .formatted(TestGatewayOptions.digest("key"));
        try (var gateway = start(listener, "", down() + (sendsToken ? access : ""))) {
            try (var device = withTls(gateway, authority, BRANCH_SENDER)) {
                Sockets.write(device, (sendsToken ? "Bearer key\n" : "") + "<13>text\n");
                device.shutdownOutput();
                awaitClose(gateway, 1);
            }

            try (var refused = withTls(gateway, authority, BRANCH_SENDER)) {
                assertThatIOException().isThrownBy(refused::startHandshake);
            }
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.CONNECTION_LIMIT);

            replaceBranch(gateway, "in", TCP);
            awaitDelivery(gateway);
        }
    }

    private static SSLSocket withTls(TestGateway gateway, TestCertificates authority, String source)
            throws IOException {
        return Sockets.withTls(Sockets.connectFrom(source, gateway.port()), authority.clientContext(), "localhost");
    }

    private static @Nullable RejectionCause explainedCause(TestGateway gateway, String source) {
        var address = IpAddress.of(InetAddress.ofLiteral(source));
        var asked = new HypotheticalExchange(TestGateway.LISTENER, address, "", "/", List.of(), null);
        return gateway.dataPlane().explainer().explain(asked).join().exchange().cause();
    }

    private static void sendAndAwaitClose(TestGateway gateway, String source, int receivedInAll) {
        send(gateway, TCP, source, 1);
        awaitClose(gateway, receivedInAll);
    }

    private static void awaitClose(TestGateway gateway, int receivedInAll) {
        ConnectionFaults.await(
                "the gateway has read and closed the connection",
                () -> gateway.messages(Count.RECEIVED) == receivedInAll
                        && gateway.metrics().contains("usher_listener_connections{listener=\"agents\"} 0.0"));
        gateway.awaitPeriodicRun();
    }

    @Test
    void aFallbackIsChargedOnlyWithWhatItHasTaken() throws IOException {
        var http = "protocol: http";
        try (var gateway = start(http, ", fallback: {cluster: main, service: in}", down())) {
            send(gateway, http, MAIN_SENDER, 9);
            send(gateway, http, BRANCH_SENDER, 4);
            gateway.logEntry(12);

            awaitFinding(gateway, each -> each.state() == Finding.State.ON_FALLBACK);

            assertThat(incidents.read().incidents()).singleElement().satisfies(each -> {
                assertThat(each.effect()).isEqualTo("delivered 4 requests while on the fallback");
                assertThat(each.senders()).containsExactly(new Incident.Sender(BRANCH_SENDER, 4));
            });
        }
    }

    @Test
    void whatIsRefusedBeforeItHasARouteMarksNoCluster() throws IOException {
        var http = "protocol: http";
        try (var gateway = start(http, "", directors("b", "in", http));
                var client = RawClient.connectFrom(MAIN_SENDER, gateway.port())) {
            send(gateway, http, MAIN_SENDER, 1);
            client.send("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: x\r\n\r\n")
                    .reply();

            var finding = awaitFinding(gateway, Finding::needsAttention);

            assertThat(finding.subject().code()).isEqualTo("bad_request");
            assertThat(finding.subject().clusters()).isEmpty();
        }
    }

    private void assertOnlyBranchIsMarked(TestGateway gateway) {
        assertThat(gateway.dataPlane().overview().findings())
                .filteredOn(Finding::needsAttention)
                .allSatisfy(each -> assertThat(each.subject().clusters()).containsExactly(BRANCH));
        assertThat(incidents.read().incidents())
                .allSatisfy(each -> assertThat(each.clusters()).containsExactly("branch"));
    }

    private TestGateway start(String protocol, String ofBranchTarget, String ofBranch) {
        var gateway = TestGatewayOptions.with()
                .dataDir(folder)
                .withHealthChecks()
                .listener("""
                        %s, routes: [{match: {source: [%s]}, target: {cluster: branch, service: in%s}},
                          {target: {cluster: main, service: in}}]""".formatted(protocol, BRANCH_SENDER, ofBranchTarget))
                .clusters("[{name: main, %s}, {name: branch, %s}]".formatted(directors("a", "in", protocol), ofBranch))
                .start();
        gateway.reportDirectors();
        incidents.observe(gateway.dataPlane().overview());
        incidents.start();
        return gateway;
    }

    /// A file cannot route to a service that its cluster lacks, but a cluster in the store can lack one.
    private void replaceBranch(TestGateway gateway, String service, String protocol) {
        var text = "version: 1\nlisteners: [{name: agents, address: ':1', target: {cluster: branch, service: "
                + service + "}}]"
                + "\nclusters: [{name: branch, " + directors("b", service, protocol) + "}]";
        var file = GatewayConfiguration.parse("other.yaml", text, Path.of(""), _ -> null)
                .value();
        var other = new SnapshotBuilder("").build(file.listeners(), file.clusters(), true);
        gateway.publish(before -> {
            var clusters = new HashMap<>(before.clusters());
            clusters.putAll(other.clusters());
            return new ConfigurationSnapshot(before.version(), before.listeners(), clusters);
        });
        gateway.awaitReauthorised();
    }

    private String directors(String name, String service, String protocol) {
        int port = protocol.contains("http") ? answering.port() : collector.port();
        return pool(name, service, port);
    }

    private String down() {
        return pool("b", "in", ports.findFree());
    }

    private static String pool(String name, String service, int port) {
        return "type: pool, directors: [{name: %s, address: 127.0.0.1, services: {%s: %d}}]"
                        .formatted(name, service, port)
                + ", health: {check: tcp, service: " + service + "}";
    }

    private static void send(TestGateway gateway, String protocol, String source, int count) {
        if (protocol.startsWith(UDP)) {
            try (var device = new UdpPeer(source, 0)) {
                for (int i = 0; i < count; i++) {
                    device.send(gateway, "<13>text");
                }
            }
            return;
        }
        try (var client = RawClient.connectFrom(source, gateway.port())) {
            if (protocol.startsWith(TCP)) {
                client.send("<13>text\n".repeat(count));
                return;
            }
            for (int i = 0; i < count; i++) {
                client.send("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\nx")
                        .reply();
            }
        } catch (IOException _) {
            // The gateway resets a connection that it refuses.
        }
    }

    private static void awaitDelivery(TestGateway gateway) {
        ConnectionFaults.await(
                "each message is delivered", () -> gateway.messages(Count.RELAYED) == gateway.messages(Count.RECEIVED));
    }

    /// Ends steps until a finding matches.
    private static Finding awaitFinding(TestGateway gateway, Predicate<Finding> wanted) {
        var overview = gateway.dataPlane().overview();
        var found = new ArrayList<Finding>();
        ConnectionFaults.await("the finding shows", () -> {
            overview.measureNow();
            return found.addAll(overview.findings().stream().filter(wanted).toList());
        });
        return found.getFirst();
    }
}
