package dev.usher.gateway.data.delivery.spool;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.publish.SnapshotBuilder;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.server.OtlpLogReceiver;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The messages of a Device wait for the cluster `old`, which is disabled, down or gone. The cluster `team` works.
class WaitingMessagesIT {
    private static final String DEVICE = "127.0.0.2";
    private static final String NEIGHBOUR = "127.0.0.3";
    private static final String TCP = "protocol: tcp, framing: lf";
    private static final String UDP = "protocol: udp";
    private static final String SPOOL = ", spool: {size: 1MiB}";
    private static final String OFF = ", spool: off";
    private static final String DISABLED = "enabled: false, ";
    private static final String TO_OLD = "{target: {cluster: old, service: logs}}";

    @TempDir
    Path dataDir;

    @AutoClose
    private final UdpPeer device = new UdpPeer(DEVICE, 0);

    private final ScaledTicker time = new ScaledTicker(1);
    private String protocol = TCP;
    private int oldPort = 1;
    private int teamPort = 2;

    @ParameterizedTest
    @ValueSource(strings = {TCP + SPOOL, TCP + OFF, UDP + SPOOL, UDP + ", director_protocol: tcp" + SPOOL})
    void messagesForADisabledClusterArriveInOrderOnceItIsEnabled(String listener) throws IOException {
        protocol = listener;
        var routes = toTeam(NEIGHBOUR) + ", " + TO_OLD;
        try (var old = collector();
                var team = collector()) {
            oldPort = old.port;
            teamPort = team.port;
            try (var gateway = start(routes, DISABLED)) {
                gateway.setHealth("a", DirectorHealth.UP);
                send(gateway, DEVICE, 0, 50);
                send(gateway, NEIGHBOUR, 0, 5);
                await("the neighbour's arrive", () -> team.next() == 5);

                var finding = awaitFinding(gateway, "the cluster old is disabled");
                assertThat(finding.subject().code()).isEqualTo("cluster_disabled");
                assertThat(finding.words().nextStep())
                        .contains("If the cluster is in the gateway's file, remove enabled: false")
                        .contains("If it is in the store, run usher enable cluster old");
                assertThat(gateway.explain("/").stages().toString()).contains("until it is enabled");
                assertThat(old.next()).isZero();
                if (listener.endsWith(SPOOL)) {
                    awaitSpooled(gateway, 50);
                    gateway.publish(_ -> snapshot(routes, ""));
                } else {
                    // Only a spool orders two connections of a Device; see "Two paths" in the guarantees.
                    gateway.publish(_ -> snapshot(routes, ""));
                    await("those of the first connection arrive", () -> old.next() == 50);
                }
                send(gateway, DEVICE, 50, 10);

                await("all arrive", () -> old.next() == 60);
            }
        }
    }

    @Test
    void anOpenConnectionOutlastsTheDisablingOfItsCluster() throws IOException {
        protocol = TCP + ", director_protocol: otlp_http" + SPOOL;
        try (var store = new OtlpLogReceiver()) {
            oldPort = store.port();
            try (var gateway = start(TO_OLD, "");
                    var sender = Sockets.connectFrom(DEVICE, gateway.port())) {
                gateway.setHealth("a", DirectorHealth.UP);
                Sockets.write(sender, "before\n");
                await("it is confirmed", () -> gateway.messages(Count.RELAYED) == 1);

                gateway.publish(_ -> snapshot(TO_OLD, DISABLED));
                gateway.awaitReauthorised();
                Sockets.write(sender, "during\n");
                awaitSpooled(gateway, 1);
                gateway.publish(_ -> snapshot(TO_OLD, ""));
                Sockets.write(sender, "after\n");

                await("all arrive", () -> store.texts().size() == 3);
                assertThat(store.texts()).containsExactly("before", "during", "after");
            }
        }
    }

    @Test
    void aDisabledClusterStillDeniesDevices() {
        protocol = UDP + SPOOL;
        try (var gateway = start(TO_OLD, DISABLED + "access: {deny: [" + DEVICE + "]}, ")) {
            device.send(gateway, "flood");

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.ACL_DENIED);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TCP + SPOOL, UDP + SPOOL})
    void spooledMessagesFollowTheirDeviceIfTheirClusterLacksTheService(String listener) throws IOException {
        protocol = listener;
        try (var team = collector()) {
            teamPort = team.port;
            try (var gateway = start(TO_OLD, "")) {
                send(gateway, DEVICE, 0, 40);
                awaitSpooled(gateway, 40);
            }
            try (var gateway = start(TO_OLD, "")) {
                var other = parse("{target: {cluster: old, service: other}}", pool("old", "", "a", "other", oldPort));
                var next = snapshot(toTeam(DEVICE) + ", " + TO_OLD, "");
                var clusters = new HashMap<>(next.clusters());
                clusters.putAll(other.clusters());

                gateway.publish(_ -> new ConfigurationSnapshot(0, next.listeners(), clusters));

                await("all arrive", () -> team.next() == 40);
            }
        }
    }

    @Test
    void theStatusNamesWhatHoldsUpMessagesWhoseTargetIsGone() throws IOException {
        protocol = TCP + SPOOL;
        try (var team = collector()) {
            teamPort = team.port;
            try (var gateway = start(TO_OLD, "")) {
                send(gateway, DEVICE, 0, 40);
                awaitSpooled(gateway, 40);

                gateway.publish(_ -> snapshot(toTeam(NEIGHBOUR), ""));
                var unrouted = awaitFinding(gateway, "no route of agents takes the spooled messages of " + DEVICE);
                gateway.publish(_ -> parse(toTeam(DEVICE), pool("team", DISABLED, "b", "logs", teamPort)));
                var disabled = awaitFinding(gateway, "wait for the cluster team");
                gateway.publish(_ -> snapshot(toTeam(DEVICE), ""));

                assertThat(unrouted.words().nextStep()).contains("Add a route for " + DEVICE);
                assertThat(disabled.words().nextStep()).contains("usher enable cluster team");
                await("all arrive", () -> team.next() == 40);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {TCP + OFF, UDP + OFF, UDP + ", session: none" + OFF, UDP + ", director_protocol: tcp" + OFF})
    void messagesInMemoryOutlastAnyOutage(String listener) throws IOException {
        protocol = listener;
        try (var old = collector()) {
            oldPort = old.port;
            try (var gateway = start(TO_OLD, "")) {
                send(gateway, DEVICE, 0, 40);

                gateway.awaitPeriodicRun();
                time.skip(Duration.ofMinutes(11));
                gateway.awaitPeriodicRun();
                assertThat(gateway.messages(Count.DROPPED)).isZero();
                gateway.setHealth("a", DirectorHealth.UP);

                await("all arrive", () -> old.next() == 40);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TCP, UDP, UDP + ", director_protocol: tcp"})
    void messagesOutlastAnyOutageBesideASpoolThatCannotBeWritten(String listener) throws IOException {
        Files.createFile(dataDir.resolve("spool"));

        messagesInMemoryOutlastAnyOutage(listener);
    }

    @Test
    void anIdleSessionOfAClusterThatIsDownGivesWayToTheNeighbour() {
        protocol = UDP + ", flow: sflow, source_address: proxy_v2, limits: {sessions: 1}" + OFF;
        var sflow = new byte[] {0, 0, 0, 5, 0, 0, 0, 1, 10, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 0};
        try (var team = new UdpPeer("127.0.0.1", 0);
                var neighbour = new UdpPeer(NEIGHBOUR, 0)) {
            teamPort = team.port();
            try (var gateway = start(toTeam(NEIGHBOUR) + ", " + TO_OLD, "")) {
                for (long sent = 1; sent <= 2; sent++) {
                    long expected = sent;
                    device.send(gateway, sflow);
                    await("it is read", () -> gateway.messages(Count.RECEIVED) == expected);
                    time.skip(Duration.ofSeconds(2));
                }

                time.skip(Duration.ofHours(2));
                await("they are given up", () -> gateway.messages(Count.DROPPED) == 2);
                neighbour.send(gateway, sflow);

                await("the neighbour's is sent", () -> gateway.messages(Count.RELAYED) == 1);
            }
        }
    }

    @Test
    void closedConnectionsGiveWayUntilMemoryHasRoomAgain() throws IOException {
        protocol = TCP + OFF;
        try (var gateway = options(TO_OLD, "").bufferBytes(2 << 20).start()) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            // Together they take a little more than three eighths of the memory.
            for (int i = 0; i < 33; i++) {
                send(gateway, DEVICE, 0, 100);
            }
            gateway.awaitPeriodicRun();
            assertThat(gateway.messages(Count.DROPPED)).isZero();

            time.skip(Duration.ofMinutes(6));

            await("some are given up", () -> gateway.messages(Count.DROPPED) > 0);
            gateway.awaitPeriodicRun();
            assertThat(gateway.messages(Count.DROPPED)).isLessThan(1000);
            gateway.dataPlane().cutAll().join();
        }
    }

    private SequenceCollector collector() throws IOException {
        var collector = new SequenceCollector(protocol.startsWith(UDP) && !protocol.contains("director_protocol"));
        collector.listen();
        return collector;
    }

    private TestGateway start(String routes, String ofOld) {
        var gateway = options(routes, ofOld).start();
        gateway.setHealth("a", DirectorHealth.DOWN);
        gateway.setHealth("b", DirectorHealth.UP);
        return gateway;
    }

    private TestGatewayOptions options(String routes, String ofOld) {
        return TestGatewayOptions.with()
                .listener(protocol + ", routes: [" + routes + "]")
                .clusters("[" + pools(ofOld) + "]")
                .dataDir(dataDir)
                .ticker(time)
                .eventLoops(1)
                .healthUnknown();
    }

    private static String toTeam(String source) {
        return "{match: {source: [" + source + "]}, target: {cluster: team, service: logs}}";
    }

    private String pools(String ofOld) {
        return pool("old", ofOld, "a", "logs", oldPort) + ", " + pool("team", "", "b", "logs", teamPort);
    }

    private static String pool(String name, String keys, String director, String service, int port) {
        return """
                {name: %s, %stype: pool, health: {service: %s, check: tcp},
                 directors: [{name: %s, address: 127.0.0.1, services: {%3$s: %d}}]}""".formatted(name, keys, service, director, port);
    }

    private ConfigurationSnapshot snapshot(String routes, String ofOld) {
        return parse(routes, pools(ofOld));
    }

    private ConfigurationSnapshot parse(String routes, String clusters) {
        var text = "version: 1\nlisteners: [{name: agents, address: ':3', %s, routes: [%s]}]\nclusters: [%s]"
                .formatted(protocol, routes, clusters);
        var file = GatewayConfiguration.parse("next.yaml", text, Path.of(""), _ -> null)
                .value();
        return new SnapshotBuilder("").build(file.listeners(), file.clusters(), true);
    }

    /// Sends numbered messages, by TCP on a connection that is then closed, and waits until the gateway has them.
    private void send(TestGateway gateway, String source, int first, int count) throws IOException {
        long received = gateway.messages(Count.RECEIVED) + count;
        var bytes = SequenceCollector.messages(first, count);
        if (protocol.startsWith(TCP)) {
            try (var sender = Sockets.connectFrom(source, gateway.port())) {
                sender.getOutputStream().write(bytes);
            }
        } else {
            try (var other = new UdpPeer(source, 0)) {
                var sender = source.equals(DEVICE) ? device : other;
                int size = SequenceCollector.MESSAGE_BYTES;
                IntStream.range(0, count)
                        .forEach(i -> sender.send(gateway, Arrays.copyOfRange(bytes, i * size, (i + 1) * size)));
            }
        }
        await("they are read", () -> gateway.messages(Count.RECEIVED) == received);
    }

    private static void awaitSpooled(TestGateway gateway, int messages) {
        await(
                "they are spooled",
                () -> gateway.dataPlane().spools().statuses().getFirst().messages() == messages);
    }

    private static Finding awaitFinding(TestGateway gateway, String cause) {
        var overview = gateway.dataPlane().overview();
        var found = new ArrayList<Finding>();
        await("the status says: " + cause, () -> {
            overview.measureNow();
            return found.addAll(overview.findings().stream()
                    .filter(each -> each.words().cause().contains(cause))
                    .toList());
        });
        return found.getFirst();
    }
}
