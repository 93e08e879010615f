package dev.usher.gateway.data.delivery.spool;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.FlowDatagrams.ipfix;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.status.SpoolStatus;
import dev.usher.gateway.data.access.OpenFileBudget;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.FlowDatagrams;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What Directors get from a spool. Each gateway starts in an outage of its Director `a`.
class SpoolRelayIT {
    private static final String TCP = "protocol: tcp, framing: auto, spool: {size: 1MiB}";
    private static final String UDP = "protocol: udp, spool: {size: 1MiB}";

    @TempDir
    Path dataDir;

    @AutoClose
    private final SocketDirector director = new SocketDirector("a");

    @AutoClose
    private final UdpPeer collector = new UdpPeer("127.0.0.1", FreePorts.reserveConsecutive(1));

    @AutoClose
    private final UdpPeer device = new UdpPeer("127.0.0.2", 0);

    private final ScaledTicker time = new ScaledTicker(1);

    @Test
    void connectionsKeepTheirOrderAndProxyHeadersOverARestart() throws IOException {
        var expected = new ArrayList<String>();
        try (var gateway = start(TCP, director.port())) {
            for (var text : List.of("a\n", "3 b\nc", "d\n")) {
                int port = spool(gateway, "127.0.0.2", text).getPort();
                expected.add("PROXY TCP4 127.0.0.2 127.0.0.1 %d %d\r\n%s".formatted(port, gateway.port(), text));
            }
        }
        try (var gateway = start(TCP + ", source_address: proxy_v1", director.port())) {
            time.setSpeed(0);
            gateway.setHealth("a", DirectorHealth.UP);

            for (var connection : expected) {
                assertThat(director.readNextConnection()).isEqualTo(connection);
            }
            awaitEmpty(gateway);
            assertThat(gateway.messages(Count.RELAYED)).isEqualTo(3);
        }
    }

    @Test
    void aLineThatLooksLikeALengthSharesNoConnection() throws IOException {
        try (var gateway = start(TCP, director.port())) {
            spool(gateway, "127.0.0.2", "a\n");
            spool(gateway, "127.0.0.2", "2026-12-27 b\n");
            spool(gateway, "127.0.0.2", "c\n");
            time.setSpeed(0);
            gateway.setHealth("a", DirectorHealth.UP);

            assertThat(director.readNextConnection()).isEqualTo("a\n");
            assertThat(director.readNextConnection()).isEqualTo("2026-12-27 b\n");
            assertThat(director.readNextConnection()).isEqualTo("c\n");
        }
    }

    @Test
    void spooledMessagesKeepTheirOriginAndFollowANewFraming() throws IOException {
        try (var gateway = start(TCP + ", source_address: syslog_header", director.port())) {
            spool(gateway, "127.0.0.2", "21 <13>1 - h a - - - b\nc");
        }
        try (var gateway = start(TCP + ", source_address: syslog_header, director_framing: lf", director.port())) {
            gateway.setHealth("a", DirectorHealth.UP);

            assertThat(director.readNextConnection())
                    .containsOnlyOnce("127.0.0.2")
                    .startsWith("<13>1")
                    .endsWith("b c\n");
            awaitEmpty(gateway);
        }
    }

    @Test
    void aHealthyDirectorCausesNoWritesButAShutdownSpoolsWhatItHasNotConfirmed() throws IOException {
        try (var gateway = start(TCP, director.port());
                var sender = Sockets.connect(gateway.port())) {
            gateway.setHealth("a", DirectorHealth.UP);
            Sockets.write(sender, "a\n");
            Sockets.expect(director.accept(), "a\n");
            assertThat(status(gateway).written() + status(gateway).waiting()).isZero();

            gateway.dataPlane().cutAll().join();
        }
        try (var gateway = start(TCP, director.port())) {
            gateway.setHealth("a", DirectorHealth.UP);
            try (var replay = director.accept()) {
                assertThat(Sockets.readToEnd(replay)).isEqualTo("a\n");
                assertThat(status(gateway).messages()).isOne();
            }
            awaitEmpty(gateway);
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isOne();
        }
    }

    @Test
    void withoutResendADirectorThatNeverClosesGetsTheBacklogToo() throws IOException {
        try (var gateway = start(TCP + ", resend: off, messages: {confirm_timeout: 1d}", director.port())) {
            spool(gateway, "127.0.0.2", "a\n");
            gateway.setHealth("a", DirectorHealth.UP);

            assertThat(Sockets.readToEnd(director.accept())).isEqualTo("a\n");
            awaitEmpty(gateway);
        }
    }

    @Test
    void aDeviceThatReconnectsAtOnceDoesNotOvertakeItself() throws IOException {
        try (var counter = new SequenceCollector(false);
                var gateway = start("protocol: tcp, framing: lf, spool: {}", counter.port)) {
            for (int first = 0; first < 8_000; first += 200) {
                try (var sender = Sockets.connect(gateway.port())) {
                    sender.getOutputStream().write(SequenceCollector.messages(first, 200));
                }
            }
            await("all are spooled", () -> status(gateway).messages() == 8_000);

            counter.listen();
            gateway.setHealth("a", DirectorHealth.UP);

            await("all arrive", () -> counter.next() == 8_000);
        }
    }

    @Test
    void aFullSpoolStopsReadingAndLosesNothing() throws IOException {
        try (var counter = new SequenceCollector(false);
                var gateway = start(TCP + ", messages: {queue_size: 64KiB, queue_timeout: 100ms}", counter.port);
                var sender = Sockets.connect(gateway.port())) {
            var sending = send(sender, 8_000);
            await("the spool is full", () -> status(gateway).bytes() > 1_000_000);
            assertThat(gateway.messages(Count.RECEIVED)).isLessThan(8_000);

            counter.listen();
            gateway.setHealth("a", DirectorHealth.UP);

            await("all arrive", () -> counter.next() == 8_000);
            sending.join();
            assertThat(counter.duplicates()).isZero();
        }
    }

    @Test
    void messagesForADirectorThatDoesNotReadAreSpooledWhenMemoryIsFull() throws IOException {
        try (var gateway = start(
                        TCP + ", messages: {queue_size: 1KiB, resend_window: 1KiB, confirm_timeout: 1d}",
                        director.port());
                var sender = Sockets.connect(gateway.port())) {
            gateway.setHealth("a", DirectorHealth.UP);
            Sockets.write(sender, "a".repeat(2000) + "\n");
            Sockets.readToEnd(director.accept());
            gateway.awaitPeriodicRun();
            time.setSpeed(30);

            Sockets.write(sender, "b".repeat(2000) + "\n");

            await("both are spooled", () -> status(gateway).messages() == 2);
            time.setSpeed(0);
            assertThat(director.readNextConnection() + director.readNextConnection())
                    .matches("a+\nb+\n");
        }
    }

    @Test
    void aDeadTargetHoldsUpNoOtherAndItsBacklogUsesAFallback() throws IOException {
        var routes = TCP + ", routes: [{match: {source: [127.0.0.3]}, target: {cluster: standby, service: http}},"
                + " {target: {cluster: eu-west, service: http%s}}]";
        try (var gateway = withStandby(routes.formatted(""))) {
            spool(gateway, "127.0.0.2", "a\n");
            spool(gateway, "127.0.0.3", "b\n");
            gateway.setHealth("b", DirectorHealth.UP);

            assertThat(director.readNextConnection()).isEqualTo("b\n");
            await("it is confirmed", () -> status(gateway).messages() == 1);
        }
        try (var gateway = withStandby(routes.formatted(", fallback: {cluster: standby, service: http}"))) {
            gateway.setHealth("b", DirectorHealth.UP);

            assertThat(director.readNextConnection()).isEqualTo("a\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"source", "none"})
    void datagramsKeepTheirOrderAndHeaderAndThenBypassTheSpool(String session) {
        try (var gateway = start(UDP + ", source_address: proxy_v2, session: " + session, collector.port())) {
            device.send(gateway, "a");
            device.send(gateway, "");
            await("both are spooled", () -> status(gateway).messages() == 2);

            gateway.setHealth("a", DirectorHealth.UP);
            device.send(gateway, "b");
            collector.await(2);
            awaitEmpty(gateway);
            long written = status(gateway).written();
            device.send(gateway, "c");

            var header = collector.await(3).text().substring(0, 28);
            assertThat(collector.texts()).containsExactly(header + "a", header, header + "b", header + "c");
            assertThat(status(gateway).written()).isEqualTo(written);
        }
    }

    @Test
    void datagramsThatShowedTheOutageAreSpooledToo() {
        time.setSpeed(0);
        try (var gateway = start(UDP, FreePorts.reserveConsecutive(1))) {
            gateway.setHealth("a", DirectorHealth.UP);
            device.send(gateway, "a");
            await("the port is closed", () -> gateway.directorState("a").failures() > 0);

            gateway.markDown("a", RejectionCause.DIRECTOR_RESET);

            await("it is spooled", () -> status(gateway).messages() == 1);
        }
    }

    @Test
    void aListenerWhoseSocketIsClosedLeavesItsBacklogToItsSuccessor() throws IOException {
        time.setSpeed(0);
        try (var gateway = start(UDP, FreePorts.reserveConsecutive(1))) {
            gateway.setHealth("a", DirectorHealth.UNKNOWN);
            device.send(gateway, "a");
            await("it waits", () -> gateway.ledger().waiting() == 1);

            gateway.listener().releaseAddress();
            gateway.setHealth("a", DirectorHealth.DOWN);
            await("it is spooled", () -> status(gateway).messages() == 1);
            gateway.awaitPeriodicRun();

            var settings = TestGatewayOptions.with().listener(UDP).listenerSettings(new ListenerName("agents"));
            var spool = Objects.requireNonNull(gateway.dataPlane().spools().open(settings));
            assertThat(spool.queues()).singleElement().matches(queue -> queue.replayPermit.availablePermits() == 1);
        }
    }

    @Test
    void templatesFromBeforeTheOutageOutlastARestart() {
        var template = FlowDatagrams.set(2, "0100 0001 0008 0004");
        var data = FlowDatagrams.set(256, "0a000001");
        try (var gateway = start(UDP + ", flow: ipfix, source_address: none", collector.port())) {
            gateway.setHealth("a", DirectorHealth.UP);
            device.send(gateway, ipfix(0, 1, template));
            collector.await(0);
            gateway.drain("a", Duration.ZERO);
            device.send(gateway, ipfix(0, 1, data));
            await("it is spooled", () -> status(gateway).messages() == 1);
        }
        try (var gateway = start(UDP + ", flow: ipfix, source_address: none", collector.port())) {
            gateway.setHealth("a", DirectorHealth.UP);
            collector.await(2);
            awaitEmpty(gateway);
            device.send(gateway, ipfix(1, 1, data));
            collector.await(4);

            assertThat(collector.received().subList(1, 5))
                    .map(UdpPeer.Datagram::bytes)
                    .containsExactly(
                            ipfix(0, 1, template), ipfix(0, 1, data), ipfix(1, 1, template), ipfix(1, 1, data));
        }
    }

    @Test
    void replayedDatagramsArePacedAndSentAgainIfTheirDirectorFails() {
        time.setSpeed(0);
        try (var gateway = start("protocol: udp, spool: {replay_rate: 1}", collector.port())) {
            device.send(gateway, "a");
            device.send(gateway, "b");
            await("both are spooled", () -> status(gateway).messages() == 2);
            gateway.setHealth("a", DirectorHealth.UP);
            collector.await(0);
            gateway.markDown("a", RejectionCause.DIRECTOR_TIMEOUT);

            gateway.setHealth("a", DirectorHealth.UP);
            awaitEmpty(gateway);

            collector.await(2);
            assertThat(collector.texts()).containsExactly("a", "a", "b");
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isEqualTo(2);
        }
    }

    @Test
    void datagramsAreNotGivenUpHoweverOftenDirectorsFail() {
        time.setSpeed(0);
        try (var gateway = start(UDP, collector.port())) {
            device.send(gateway, "a");
            await("it is spooled", () -> status(gateway).messages() == 1);
            for (int attempt = 0; attempt < 6; attempt++) {
                gateway.setHealth("a", DirectorHealth.UP);
                collector.await(attempt);
                gateway.publish(same -> same);
                gateway.awaitReauthorised();
                time.skip(Duration.ofSeconds(1));
                gateway.setHealth("a", DirectorHealth.SILENT);
                await("the replay has left it", () -> gateway.directorState("a").inFlight() == 0);
                gateway.awaitReauthorised();
            }

            gateway.setHealth("a", DirectorHealth.UP);
            collector.await(6);
            awaitEmpty(gateway);
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isZero();
            assertThat(gateway.ledger().confirmed()).isOne();
        }
    }

    @Test
    void aMessageThatBreaksDirectorsCostsOtherDevicesNothing() throws IOException {
        try (var gateway = start(TCP, director.port())) {
            spool(gateway, "127.0.0.2", "poison\n");
            spool(gateway, "127.0.0.3", "harmless\n");
            time.setSpeed(10);
            gateway.setHealth("a", DirectorHealth.UP);

            var text = "";
            while (!text.equals("harmless\n")) {
                try (var connection = director.accept()) {
                    text = Sockets.readToEnd(connection);
                    connection.setSoLinger(text.contains("poison"), 0);
                }
            }
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isZero();
            gateway.dataPlane().cutAll().join();
        }
    }

    @Test
    void aReplaySetsFilesAsideAndSharesASocketWhenNoneIsSpare() {
        time.setSpeed(0);
        try (var gateway = start(UDP, collector.port())) {
            for (int i = 2; i <= 4; i++) {
                try (var source = new UdpPeer("127.0.0." + i, 0)) {
                    source.send(gateway, "a");
                }
            }
            await("all are spooled", () -> status(gateway).messages() == 3);
            var files = (OpenFileBudget)
                    assertThat(gateway.dataPlane()).extracting("openFiles").actual();
            IntStream.iterate(1 << 30, count -> count > 0, count -> count / 2).forEach(files::tryTakeFromFirstHalf);
            files.release(1);

            gateway.setHealth("a", DirectorHealth.UP);
            awaitEmpty(gateway);

            collector.await(2);
            assertThat(collector.received().stream()
                            .map(UdpPeer.Datagram::sender)
                            .distinct())
                    .hasSize(2);
            await("the file is returned", () -> files.tryTakeFromFirstHalf(1));
        }
    }

    @Test
    void aFullSpoolDropsAndCountsDatagrams() {
        try (var gateway = start(UDP + ", limits: {queue_size: 512KiB}", collector.port())) {
            for (int i = 1; i <= 24; i++) {
                long sent = i;
                device.send(gateway, "x".repeat(60_000));
                await("it is read", () -> gateway.messages(Count.RECEIVED) == sent);
            }
            gateway.stopListening();

            await(
                    "all are accounted for",
                    () -> status(gateway).messages() + status(gateway).dropped() == 24);
            assertThat(gateway.messages(Count.DROPPED))
                    .isPositive()
                    .isEqualTo(status(gateway).dropped());
        }
    }

    private TestGateway start(String listener, int directorPort) {
        var gateway = TestGatewayOptions.with()
                .director("a", directorPort)
                .listener(listener)
                .dataDir(dataDir)
                .ticker(time)
                .eventLoops(2)
                .healthUnknown()
                .start();
        gateway.setHealth("a", DirectorHealth.DOWN);
        return gateway;
    }

    private TestGateway withStandby(String listener) {
        var gateway = start(listener, ConnectionFaults.closedPort());
        var name = new ClusterName("standby");
        var b = new Director(
                name,
                SampleClusters.director("b", director.port()).settings(),
                Director.Eligibility.ELIGIBLE,
                0,
                false);
        gateway.publish(before -> {
            var first = Objects.requireNonNull(before.cluster(SampleClusters.EU_WEST));
            var standby = new Cluster(
                    name, true, List.of(b), null, false, first.tokens(), List.of(), first.policies(), Map.of());
            return new ConfigurationSnapshot(0, before.listeners(), Map.of(first.name(), first, name, standby));
        });
        gateway.setHealth("b", DirectorHealth.DOWN);
        return gateway;
    }

    /// Sends one message by a connection of its own, and returns its source.
    private static InetSocketAddress spool(TestGateway gateway, String source, String message) throws IOException {
        long before = status(gateway).written();
        try (var sender = Sockets.connectFrom(source, gateway.port())) {
            Sockets.write(sender, message);
            sender.shutdownOutput();
            await("it is spooled", () -> status(gateway).written() > before);
            return (InetSocketAddress) sender.getLocalSocketAddress();
        }
    }

    private static CompletableFuture<Void> send(Socket sender, int count) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        sender.getOutputStream().write(SequenceCollector.messages(0, count));
                    } catch (IOException failure) {
                        throw new UncheckedIOException(failure);
                    }
                },
                Thread::startVirtualThread);
    }

    private void awaitEmpty(TestGateway gateway) {
        await("the spool is empty", () -> {
            time.skip(Duration.ofMillis(200));
            return status(gateway).bytes() == 0 && status(gateway).messages() == 0;
        });
    }

    private static SpoolStatus status(TestGateway gateway) {
        return gateway.dataPlane().spools().statuses().getFirst();
    }

    @Test
    void messagesEndWithNulWhicheverFramingTheyWereSpooledIn() throws IOException {
        try (var gateway = start(TCP, director.port())) {
            spool(gateway, "127.0.0.2", "{1}\0");
        }
        try (var gateway = start(TCP + ", director_framing: nul", director.port())) {
            spool(gateway, "127.0.0.2", "10 <13>a\nb\0c\n");
            time.setSpeed(0);
            gateway.setHealth("a", DirectorHealth.UP);

            assertThat(director.readNextConnection()).isEqualTo("{1}\0");
            assertThat(director.readNextConnection()).isEqualTo("<13>a\nb c\0");
        }
    }
}
