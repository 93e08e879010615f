package dev.usher.gateway.data.delivery.spool;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.status.LedgerBalance;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares each term of the ledger with the numbered messages that a Director and the disk really have.
class LedgerIT {

    private static final Pattern TERM = Pattern.compile("usher_ledger_messages\\{.*term=\"(\\w+)\"} (\\S+)");

    @TempDir
    Path dataDir;

    private final ScaledTicker time = new ScaledTicker(1);

    @Test
    void syslogBalancesInEveryScrapeOfAnOutageARestartAndADamagedReplay() throws IOException {
        var listener = "protocol: tcp, framing: lf, spool: {size: 64MiB}";
        try (var collector = new SequenceCollector(false)) {
            collector.listen();
            try (var gateway = start(listener, collector.port)) {
                gateway.setHealth("a", DirectorHealth.UP);
                send(gateway, 0, 2000);
                awaitLedger(gateway, new LedgerBalance(2000, 2000, 0, 0, 0, 0, 0));
                assertThat(collector.next()).isEqualTo(2000);
                gateway.awaitIdle();

                gateway.setHealth("a", DirectorHealth.DOWN);
                send(gateway, 2000, 3000);
                awaitLedger(gateway, new LedgerBalance(5000, 2000, 0, 3000, 0, 0, 0));
                assertThat(onDisk())
                        .isEqualTo(IntStream.range(2000, 5000).boxed().toList());
                assertThat(gateway.metrics()).containsPattern("usher_spool_messages.*} 3000.0");
            }
            var segment = SpoolFiles.segments(
                            SpoolFolder.findAll(dataDir).getFirst().path())
                    .getFirst()
                    .file();
            SpoolFiles.write(
                    segment, Files.size(segment) / 2, ByteBuffer.wrap("damage".getBytes(StandardCharsets.UTF_8)));

            try (var gateway = start(listener, collector.port)) {
                awaitLedger(gateway, new LedgerBalance(3000, 0, 0, 3000, 0, 3000, 0));
                gateway.setHealth("a", DirectorHealth.UP);
                send(gateway, 5000, 1000);
                await("all have left", () -> {
                    var terms = scrape(gateway);
                    return terms.confirmed() + terms.dropped() == 4000;
                });

                int missing = 6000 - collector.seen().cardinality();
                assertThat(missing).isPositive();
                assertThat(gateway.ledger()).isEqualTo(new LedgerBalance(4000, 4000 - missing, 0, 0, missing, 3000, 0));
            }
        }
    }

    @Test
    void aMessageWaitsUntilItIsConfirmedOrGivenUp() throws IOException {
        time.setSpeed(0);
        try (var director = new SocketDirector("a");
                var gateway = start("protocol: tcp, framing: lf, spool: off", director.port());
                var sender = Sockets.connect(gateway.port())) {
            gateway.setHealth("a", DirectorHealth.UP);
            Sockets.write(sender, "1\n");
            Sockets.expect(director.accept(), "1\n");
            assertThat(gateway.ledger()).isEqualTo(new LedgerBalance(1, 0, 1, 0, 0, 0, 0));

            gateway.markDown("a", RejectionCause.DIRECTOR_TIMEOUT);
            Sockets.write(sender, "2\n3\n");
            awaitLedger(gateway, new LedgerBalance(3, 0, 3, 0, 0, 0, 0));
            gateway.dataPlane().cutAll().join();

            assertThat(gateway.ledger()).isEqualTo(new LedgerBalance(3, 0, 0, 0, 3, 0, 1));
        }
    }

    @Test
    void datagramsThatAreSentSeveralTimesCountOnce() throws IOException {
        time.setSpeed(0);
        try (var collector = new UdpPeer("127.0.0.1", FreePorts.reserveConsecutive(1));
                var device = new UdpPeer("127.0.0.2", 0);
                var gateway = start("protocol: udp, spool: {size: 1MiB}", collector.port())) {
            gateway.setHealth("a", DirectorHealth.UP);
            device.send(gateway, SequenceCollector.messages(0, 1));
            awaitLedger(gateway, new LedgerBalance(1, 1, 0, 0, 0, 0, 0));

            gateway.markDown("a", RejectionCause.DIRECTOR_TIMEOUT);
            device.send(gateway, SequenceCollector.messages(1, 1));
            awaitLedger(gateway, new LedgerBalance(2, 0, 0, 2, 0, 0, 0));
            assertThat(onDisk()).containsExactly(0, 1);

            gateway.setHealth("a", DirectorHealth.UP);
            collector.await(1);
            gateway.markDown("a", RejectionCause.DIRECTOR_TIMEOUT);
            gateway.setHealth("a", DirectorHealth.UP);
            time.setSpeed(20);

            awaitLedger(gateway, new LedgerBalance(2, 2, 0, 0, 0, 0, 0));
            await("both have arrived", () -> Set.copyOf(collector.texts()).size() == 2);
        }
    }

    @Test
    void withoutASpoolDatagramsForAClosedPortAreDropped() {
        try (var device = new UdpPeer("127.0.0.2", 0);
                var gateway = start("protocol: udp, spool: off", FreePorts.reserveConsecutive(1))) {
            gateway.setHealth("a", DirectorHealth.UP);
            device.send(gateway, "1");

            awaitLedger(gateway, new LedgerBalance(1, 0, 0, 0, 1, 0, 1));
        }
    }

    private TestGateway start(String listener, int directorPort) {
        var gateway = TestGatewayOptions.with()
                .director("a", directorPort)
                .listener(listener)
                .dataDir(dataDir)
                .ticker(time)
                .healthUnknown()
                .start();
        gateway.setHealth("a", DirectorHealth.DOWN);
        return gateway;
    }

    private static void send(TestGateway gateway, int first, int count) throws IOException {
        try (var sender = Sockets.connect(gateway.port())) {
            for (int next = first; next < first + count; next += 200) {
                sender.getOutputStream().write(SequenceCollector.messages(next, 200));
                scrape(gateway);
            }
        }
    }

    private List<Integer> onDisk() throws IOException {
        var numbers = new ArrayList<Integer>();
        SpoolFolder.findAll(dataDir)
                .getFirst()
                .forEachBatch((_, batch) -> batch.forEachMessage(
                        (start, _) -> numbers.add(SequenceCollector.number(batch.payload(), start))));
        return numbers;
    }

    private static void awaitLedger(TestGateway gateway, LedgerBalance expected) {
        await(expected.toString(), () -> scrape(gateway).equals(expected));
    }

    /// Fails unless the scrape balances.
    private static LedgerBalance scrape(TestGateway gateway) {
        var terms = TERM.matcher(gateway.metrics()).results().collect(Collectors.toMap(term -> term.group(1), term ->
                (long) Double.parseDouble(term.group(2))));
        var values = Stream.of("received", "confirmed", "waiting", "spooled", "dropped")
                .mapToLong(term -> terms.getOrDefault(term, -1L))
                .toArray();
        assertThat(LongStream.of(values)).allMatch(value -> value >= 0);
        assertThat(LongStream.of(values).skip(1).sum()).isEqualTo(values[0]);
        var parts = gateway.ledger();
        return new LedgerBalance(
                values[0], values[1], values[2], values[3], values[4], parts.adopted(), parts.possiblyLost());
    }
}
