package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.channel.CapturedWarnings;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.DirectorTls;
import dev.usher.gateway.core.status.LedgerBalance;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A UDP listener with `director_protocol: tcp`.
class UdpToTcpIT {
    private static final String TO_TCP = "protocol: udp, director_protocol: tcp";
    private static final String QUICK = ", messages: {confirm_interval: 100ms}";
    private static final String SPOOL = ", spool: {size: 64MiB}";
    private static final String WITH_OTHER =
            ", target: {cluster: eu-west, service: http, %s: {cluster: other, service: http}}";

    @TempDir
    Path dataDir;

    @AutoClose
    private final LineCollector a = new LineCollector();

    @AutoClose
    private final LineCollector b = new LineCollector();

    @AutoClose
    private final SocketDirector manual = new SocketDirector("a");

    @AutoClose
    private final UdpPeer device = new UdpPeer("127.0.0.2", 0);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachDatagramBecomesOneLine(boolean spooled) throws IOException {
        var largest = "x".repeat(65_507);

        assertFramed(
                spooled,
                "",
                List.of("<13>plain", "<13>ended\r\n\0", "<13>a\nb\0c", "12 digits", "", "\n", "\u00ff", largest),
                "<13>plain\n<13>ended\n<13>a b c\n<13>12 digits\n \n \n\u00ff\n" + largest + "\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void octetCountingKeepsTheBytesOfADatagram(boolean spooled) throws IOException {
        assertFramed(
                spooled,
                ", director_framing: octet_counted",
                List.of("<13>a\nb\0c", "12 digits", ""),
                "9 <13>a\nb\0c9 12 digits1  ");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSyslogHeaderNamesTheDevice(boolean spooled) throws IOException {
        assertFramed(
                spooled,
                ", source_address: syslog_header",
                List.of("<34>1 - fw-1 su - - - one\ntwo\n", "<189>12: %SYS-5-CONFIG_I: text\r\n"),
                "<34>1 - fw-1 su - - [origin ip=\"127.0.0.2\"] one two\n"
                        + "<189>12: %SYS-5-CONFIG_I: text [origin ip=\"127.0.0.2\"]\n");
    }

    private void assertFramed(boolean spooled, String keys, List<String> datagrams, String expected)
            throws IOException {
        try (var gateway = options(manual.port(), TO_TCP + QUICK + keys + (spooled ? SPOOL : ""))
                .start()) {
            gateway.setHealth("a", spooled ? DirectorHealth.DOWN : DirectorHealth.UP);
            send(gateway, datagrams);
            await("the spool has its part", () -> !spooled || gateway.ledger().spooled() == datagrams.size());
            gateway.setHealth("a", DirectorHealth.UP);

            var stream = new StringBuilder();
            while (stream.length() < expected.length()) {
                assertThat(expected).startsWith(stream.append(manual.readNextConnection()));
            }
            awaitConfirmed(gateway, datagrams.size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", limits: {sessions: 5}"})
    void manySourcesKeepTheirOrderOnAFewConnections(String keys) {
        try (var gateway = options(a.port(), TO_TCP + keys)
                .director("b", b.port())
                .eventLoops(4)
                .start()) {
            for (int source = 1; source <= 60; source++) {
                try (var peer = new UdpPeer("127.0.1." + source, 0)) {
                    numbered(source + ":", 20).forEach(text -> peer.send(gateway, text));
                }
            }
            await("all arrive", () -> a.lines().size() + b.lines().size() == 1200);

            for (int source = 1; source <= 60; source++) {
                var sent = numbered(source + ":", 20);
                var lines = a.lines().contains(sent.getFirst()) ? a.lines() : b.lines();
                assertThat(lines).containsSubsequence(sent);
            }
            // Two event loops, each of which may have asked for a confirmation meanwhile.
            assertThat(a.connectionsWithLines()).isBetween(1, 4);
            assertThat(b.connectionsWithLines()).isBetween(1, 4);
        }
    }

    @Test
    void withoutSessionsAllDirectorsGetMessagesOfOneSource() {
        try (var gateway = options(a.port(), TO_TCP + QUICK + ", session: none")
                .director("b", b.port())
                .start()) {
            numbered("m", 20).forEach(text -> send(gateway, List.of(text)));

            awaitConfirmed(gateway, 20);
            assertThat(a.lines()).isNotEmpty();
            assertThat(b.lines()).isNotEmpty().hasSize(20 - a.lines().size());
        }
    }

    @Test
    void itWorksWithoutEpoll() {
        try (var gateway = options(a.port(), TO_TCP).withoutEpoll().start()) {
            send(gateway, numbered("m", 20));

            assertThat(a.await(20)).isEqualTo(numbered("m", 20));
        }
    }

    @Test
    void aServiceWithTlsGetsTls() throws IOException {
        var authority = new TestCertificates();
        var context = authority.serverContext(authority.issue(dataDir, "a", "a.example"));
        var tls = new DirectorTls(new ServiceSettings.Tls("", "a.example"), authority.trustManager());
        try (var director = new SocketDirector("a", context.getServerSocketFactory());
                var gateway = options(director.port(), TO_TCP + QUICK)
                        .service(ServiceSettings.DEFAULT.protocol(), tls)
                        .start()) {
            device.send(gateway, "secret");

            assertThat(director.readNextConnection()).isEqualTo("secret\n");
            awaitConfirmed(gateway, 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SPOOL})
    void whatAKilledDirectorHadNotReadGoesToAnother(String keys) throws IOException {
        var messages = numbered("m", 20);
        try (var gateway =
                options(manual.port(), TO_TCP + keys).director("b", b.port()).start()) {
            killDirectorWith(gateway, messages.subList(0, 10));
            send(gateway, messages.subList(10, 20));

            assertThat(b.await(20)).isEqualTo(messages);
            gateway.stopListening();
            awaitConfirmed(gateway, 20);
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isBetween(10L, 20L);
        }
    }

    @Test
    void withoutResendingItCountsAsPossiblyLost() throws IOException {
        try (var gateway = options(manual.port(), TO_TCP + ", resend: off")
                .director("b", b.port())
                .start()) {
            killDirectorWith(gateway, numbered("m", 10));

            await("the loss is counted", () -> gateway.messages(Count.POSSIBLY_LOST) == 10);
            device.send(gateway, "later");
            assertThat(b.await(1)).containsExactly("later");
        }
    }

    private void killDirectorWith(TestGateway gateway, List<String> unread) throws IOException {
        gateway.setHealth("b", DirectorHealth.DOWN);
        send(gateway, unread);
        var connection = manual.accept();
        await("all are written", () -> gateway.messages(Count.RELAYED) == unread.size());
        gateway.setHealth("b", DirectorHealth.UP);
        manual.stopListening();
        ConnectionFaults.reset(connection);
    }

    @Test
    void aDrainWaitsForTheConfirmationAndRepeatsNothing() throws IOException {
        try (var gateway =
                options(manual.port(), TO_TCP).director("b", b.port()).start()) {
            gateway.setHealth("b", DirectorHealth.DOWN);
            device.send(gateway, "before");
            try (var connection = manual.accept()) {
                Sockets.expect(connection, "before\n");
                gateway.setHealth("b", DirectorHealth.UP);

                gateway.drain("a", Duration.ofHours(1));
                assertThat(Sockets.readToEnd(connection)).isEmpty();
                send(gateway, List.of("after"));
                assertThat(gateway.endedDrains()).isZero();
            }

            await("the drain ends", () -> gateway.endedDrains() == 1);
            assertThat(b.await(1)).containsExactly("after");
        }
    }

    @Test
    void theFallbackTakesOverByTcp() {
        try (var gateway = options(a.port(), TO_TCP + QUICK + WITH_OTHER.formatted("fallback"))
                .start()) {
            addOtherCluster(gateway);
            device.send(gateway, "before");
            awaitConfirmed(gateway, 1);

            gateway.markDown("a", RejectionCause.DIRECTOR_TIMEOUT);
            send(gateway, numbered("m", 10));

            assertThat(b.await(10)).isEqualTo(numbered("m", 10));
            assertThat(a.lines()).containsExactly("before");
            awaitConfirmed(gateway, 11);
        }
    }

    @Test
    void aCopyGoesByTcpAndIsNotInTheLedger() {
        try (var gateway = options(a.port(), TO_TCP + QUICK + WITH_OTHER.formatted("copy_to"))
                .start()) {
            addOtherCluster(gateway);

            send(gateway, numbered("m", 10));

            assertThat(b.await(10)).isEqualTo(a.await(10)).isEqualTo(numbered("m", 10));
            awaitConfirmed(gateway, 10);
        }
    }

    @Test
    void aStopHasTheCopiesConfirmed() {
        var time = new ScaledTicker(0);
        try (var gateway = options(a.port(), TO_TCP + WITH_OTHER.formatted("copy_to"))
                .ticker(time)
                .start()) {
            addOtherCluster(gateway);
            send(gateway, numbered("m", 10));
            b.await(10);

            gateway.stopListening();
            gateway.awaitIdle();

            assertThat(gateway.metrics()).containsPattern("usher_cop.*possibly_lost.*} 0");
        }
    }

    @Test
    void whatExceedsTheQueueIsDroppedAndCounted() {
        var messages = numbered("x".repeat(8000), 100);
        var keys = ", spool: off, limits: {queue_size: 512KiB}, timeouts: {queue: 1h}";
        try (var warnings = CapturedWarnings.of("dev.usher.gateway.data.pipeline.syslog.TcpUpstream");
                var gateway = options(a.port(), TO_TCP + QUICK + keys).start()) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            send(gateway, messages);
            gateway.awaitPeriodicRun();
            gateway.setHealth("a", DirectorHealth.UP);
            await("nothing waits", () -> gateway.ledger().waiting() == 0);

            int kept = a.lines().size();
            assertThat(kept).isBetween(50, 70);
            assertThat(a.lines()).isEqualTo(messages.subList(0, kept));
            assertThat(gateway.ledger()).isEqualTo(new LedgerBalance(100, kept, 0, 0, 100 - kept, 0, 0));
            assertThat(gateway.messages(Count.DROPPED)).isEqualTo(100 - kept);
            assertThat(warnings.lines()).anyMatch(line -> line.contains("neither limits.queue_size nor a spool"));
        }
    }

    @Test
    void aDirectorAtItsConnectionLimitIsNamedInTheLog() {
        try (var warnings = CapturedWarnings.of("dev.usher.gateway.data.pipeline.syslog.TcpUpstream");
                var crowded = StubDirector.scripted(
                        "crowded", connection -> connection.socket().close());
                var gateway = TestGatewayOptions.with(crowded).listener(TO_TCP).start()) {
            device.send(gateway, "waits");

            await(
                    "the warning",
                    () -> warnings.lines().stream()
                            .anyMatch(line -> line.contains("crowded keeps closing new connections")));
            gateway.dataPlane().cutAll().join();
        }
    }

    @Test
    void whatHasNoDirectorForTooLongIsDroppedAndCounted() {
        try (var gateway = options(a.port(), TO_TCP + ", spool: off, timeouts: {queue: 100ms}")
                .start()) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            send(gateway, numbered("m", 10));

            await("all are dropped", () -> gateway.ledger().equals(new LedgerBalance(10, 0, 0, 0, 10, 0, 0)));
            gateway.setHealth("a", DirectorHealth.UP);
            device.send(gateway, "later");
            assertThat(a.await(1)).containsExactly("later");
        }
    }

    @Test
    void whatAHungDirectorDoesNotTakeIsSpooled() {
        var messages = numbered("x".repeat(8000), 200);
        var keys = ", limits: {queue_size: 512KiB}, messages: {resend_window: 64KiB, confirm_interval: 100ms}";
        try (var gateway = options(manual.port(), TO_TCP + SPOOL + keys)
                .director("b", b.port())
                .start()) {
            gateway.setHealth("b", DirectorHealth.DOWN);
            send(gateway, messages);
            await("the spool is used", () -> gateway.ledger().spooled() > 0);

            manual.kill();
            gateway.setHealth("b", DirectorHealth.UP);

            awaitConfirmed(gateway, 200);
            assertThat(b.lines()).map(messages::indexOf).hasSize(200).isSorted();
        }
    }

    @Test
    void aBurstKeepsItsOrderWhenItsFirstMessagesAreSpooledLast() {
        var messages = numbered("x".repeat(8000), 10);
        try (var gateway = options(manual.port(), TO_TCP + SPOOL + ", messages: {resend_window: 64KiB}")
                .director("b", b.port())
                .start()) {
            gateway.setHealth("b", DirectorHealth.DOWN);
            send(gateway, messages);
            await("the spool is used", () -> gateway.ledger().spooled() > 0);

            manual.kill();
            await("all are spooled", () -> gateway.ledger().spooled() == 10);
            gateway.setHealth("b", DirectorHealth.UP);

            awaitConfirmed(gateway, 10);
            assertThat(b.lines()).map(messages::indexOf).hasSize(10).isSorted();
        }
    }

    @Test
    void aStopWaitsForTheConfirmation() throws IOException {
        try (var gateway = options(manual.port(), TO_TCP).start()) {
            send(gateway, List.of("last"));

            gateway.stopListening();

            try (var connection = manual.accept()) {
                assertThat(Sockets.readToEnd(connection)).isEqualTo("last\n");
                assertThat(gateway.dataPlane().inFlight().join()).isPositive();
            }
            awaitConfirmed(gateway, 1);
        }
    }

    @Test
    void whatIsUnconfirmedAtTheDeadlineOfAStopIsReplayedWithOneOrigin() throws IOException {
        var listener = TO_TCP + SPOOL + ", source_address: syslog_header";
        var line = "<34>1 - fw-1 su - - [origin ip=\"127.0.0.2\"] text";
        try (var gateway = options(manual.port(), listener).start()) {
            device.send(gateway, "<34>1 - fw-1 su - - - text");
            Sockets.expect(manual.accept(), line);
            gateway.stopListening();
            gateway.dataPlane().cutAll().join();
        }

        try (var _ = options(a.port(), listener).start()) {
            assertThat(a.await(1)).containsExactly(line);
        }
    }

    @Test
    void aSpoolThatWasWrittenForUdpIsReplayedByTcp() {
        fillSpool("protocol: udp, target: {cluster: eu-west, service: syslog_udp}", List.of("a\nb\n", "1 c"));

        try (var gateway = options(a.port(), TO_TCP + QUICK + SPOOL).start()) {
            device.send(gateway, "new");

            assertThat(a.await(3)).containsExactly("a b", "<13>1 c", "new");
            await("all are confirmed", () -> gateway.ledger().equals(new LedgerBalance(3, 3, 0, 0, 0, 2, 0)));
        }
    }

    @Test
    void aSpoolThatWasWrittenForTcpIsReplayedByUdp() {
        fillSpool(TO_TCP, List.of("a\nb\n", "1 c"));

        try (var director = new UdpPeer();
                var gateway = options(director.port(), "protocol: udp" + SPOOL).start()) {
            device.send(gateway, "new");

            director.await(2);
            assertThat(director.texts()).containsExactly("a b", "<13>1 c", "new");
        }
    }

    private void fillSpool(String listener, List<String> datagrams) {
        try (var gateway = options(a.port(), listener + SPOOL).start()) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            send(gateway, datagrams);
            await("all are spooled", () -> gateway.ledger().spooled() == datagrams.size());
        }
    }

    private TestGatewayOptions options(int directorPort, String listener) {
        return TestGatewayOptions.with()
                .director("a", directorPort)
                .listener(listener)
                .dataDir(dataDir);
    }

    /// Its one Director is `b`.
    private void addOtherCluster(TestGateway gateway) {
        var name = new ClusterName("other");
        var settings = SampleClusters.director("b", b.port()).settings();
        var directors = List.of(new Director(name, settings, Director.Eligibility.ELIGIBLE, 0, false));
        gateway.publish(before -> {
            var first = before.clusters().values().iterator().next();
            var other = new Cluster(
                    name, true, directors, null, false, first.tokens(), List.of(), first.policies(), first.services());
            return new ConfigurationSnapshot(0, before.listeners(), Map.of(first.name(), first, name, other));
        });
        gateway.setHealth("b", DirectorHealth.UP);
        gateway.awaitReauthorised();
    }

    /// Waits for the gateway after every ten, so that its receive buffer cannot overflow.
    private void send(TestGateway gateway, List<String> datagrams) {
        for (var some : datagrams.stream().gather(Gatherers.windowFixed(10)).toList()) {
            long expected = gateway.ledger().received() + some.size();
            some.forEach(text -> device.send(gateway, text));
            await("the gateway has read " + expected, () -> gateway.ledger().received() == expected);
        }
    }

    private static List<String> numbered(String text, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> "<13>" + text + number)
                .toList();
    }

    private static void awaitConfirmed(TestGateway gateway, int count) {
        await("nothing waits", () -> {
            var ledger = gateway.ledger();
            return ledger.confirmed() + ledger.dropped() >= count;
        });
        assertThat(gateway.ledger()).isEqualTo(new LedgerBalance(count, count, 0, 0, 0, 0, 0));
    }
}
