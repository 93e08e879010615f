package dev.usher.gateway.data.delivery.spool;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.core.status.SpoolStatus;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.server.OtlpLogReceiver;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two clusters share a listener. The cluster `down` fills the spool, or a Device that its Director refuses does. The
/// neighbour then has a short outage.
class SpoolNeighboursIT {
    private static final String SMALL_UDP = "protocol: udp, limits: {queue_size: 512KiB}, spool: {size: 10MiB}";
    private static final String NEIGHBOUR = "127.0.0.3";
    private static final String REFUSED = "127.0.0.4";
    private static final String FILLER = "x".repeat(7999) + "\n";
    private static final int ROUND = 100;
    private static final long RESERVE_BYTES = 1 << 20;

    /// What the spool adds to each batch, and so at most to each message.
    private static final int BATCH_OVERHEAD_BYTES = 86;

    /// They take more than memory holds, and less than the reserve of a spool of 10 MiB.
    private static final int MESSAGES = 2400;

    @TempDir
    Path dataDir;

    @AutoClose
    private final UdpPeer device = new UdpPeer(NEIGHBOUR, 0);

    @AutoClose
    private final SequenceCollector downCollector = new SequenceCollector(false);

    private final ScaledTicker time = new ScaledTicker(1);
    private int sent;

    @ParameterizedTest
    @ValueSource(strings = {"session: source", "session: none", "director_protocol: tcp"})
    void theNeighbourLosesNoDatagram(String setting) throws IOException {
        try (var collector = new SequenceCollector(setting.startsWith("session"));
                var gateway = start(SMALL_UDP + ", " + setting, collector.port)) {
            fillWithDatagrams(gateway);

            sendWithoutLoss(gateway, MESSAGES);
            collector.listen();
            gateway.setHealth("b", DirectorHealth.UP);

            await("all arrive", () -> collector.next() == MESSAGES);
        }
    }

    @Test
    void theNeighbourLosesNoDatagramThatGoesByOtlp() throws IOException {
        try (var store = new OtlpLogReceiver();
                var gateway = start(SMALL_UDP + ", director_protocol: otlp_http", store.port())) {
            fillWithDatagrams(gateway);

            sendWithoutLoss(gateway, MESSAGES);
            gateway.setHealth("b", DirectorHealth.UP);

            await("all arrive", () -> store.texts().size() == MESSAGES);
        }
    }

    @Test
    void aRefusedDeviceWhoseMessagesHaveMovedCostsTheOthersOfItsClusterNoDatagram() throws IOException {
        try (var store = new OtlpLogReceiver();
                var gateway = start(SMALL_UDP + ", director_protocol: otlp_http", store.port());
                var refused = new UdpPeer(REFUSED, 0)) {
            refuseUntilItHasAQueue(store, gateway, refused);
            // Messages are on disk twice while they move, so a spool that looked full can have room again.
            do {
                fillWithDatagrams(gateway, refused);
                awaitMove(gateway);
            } while (!isFull(gateway));
            assertThat(bytesOutsideMainQueues()).isGreaterThan(9 << 20);
            gateway.setHealth("b", DirectorHealth.DOWN);

            sendWithoutLoss(gateway, MESSAGES);
            fillWithDatagrams(gateway, refused);
            gateway.setHealth("b", DirectorHealth.UP);

            await("all arrive", () -> {
                time.skip(Duration.ofMillis(50));
                return store.texts().size() == MESSAGES;
            });
            await("the reserve is free again", () -> status(gateway).bytes() < (10 << 20) + (200 << 10));
        }
    }

    /// States a known loss. Refused messages leave the main queue only while their cluster is up, and until then they
    /// take room of the reserve from the other Devices. Here the cluster goes down before the last of them arrive,
    /// so that a known amount stays in the main queue.
    @Test
    void refusedMessagesThatHaveNotMovedShortenTheReserveAndTheLossIsCounted() throws IOException {
        try (var store = new OtlpLogReceiver();
                var gateway = start(SMALL_UDP + ", director_protocol: otlp_http", store.port());
                var refused = new UdpPeer(REFUSED, 0)) {
            refuseUntilItHasAQueue(store, gateway, refused);
            // These leave about 700 KiB of the spool free, which the main queue then takes.
            while (accepted(gateway) < 1216) {
                sendFillers(gateway, refused, 16);
                await("the spool has written all", () -> status(gateway).waiting() == 0);
            }
            await("all are in its queue", () -> bytesOutsideMainQueues() >= accepted(gateway) * (FILLER.length() - 1));
            awaitMove(gateway);
            gateway.setHealth("b", DirectorHealth.DOWN);
            fillWithDatagrams(gateway, refused);
            long unmovedBytes = status(gateway).bytes() - bytesOutsideMainQueues();
            // They fit into the whole reserve, but not into the rest of it and the memory.
            int messages = 3600;

            long lost = sendAndCountLost(gateway, messages);

            assertThat(unmovedBytes).isBetween(RESERVE_BYTES / 2, RESERVE_BYTES);
            long fitting = (RESERVE_BYTES - unmovedBytes) / (SequenceCollector.MESSAGE_BYTES + BATCH_OVERHEAD_BYTES);
            assertThat(lost).isPositive().isLessThanOrEqualTo(messages - fitting);
            gateway.setHealth("b", DirectorHealth.UP);
            await("all that were not counted as lost arrive", () -> {
                time.skip(Duration.ofMillis(50));
                return store.texts().size() == messages - lost;
            });
        }
    }

    @Test
    void theNeighboursConnectionIsStillRead() throws IOException {
        try (var collector = new SequenceCollector(false);
                var gateway = start("protocol: tcp, framing: lf, spool: {size: 10MiB}", collector.port);
                var filler = Sockets.connect(gateway.port());
                var sender = Sockets.connectFrom(NEIGHBOUR, gateway.port())) {
            filler.getOutputStream().write(SequenceCollector.messages(0, 42_900));
            await("the spool is full", () -> isFull(gateway));

            sender.getOutputStream().write(SequenceCollector.messages(0, MESSAGES));

            await("all are spooled", () -> storedMessagesOfNeighbour() == MESSAGES);
            collector.listen();
            gateway.setHealth("b", DirectorHealth.UP);
            await("all arrive", () -> collector.next() == MESSAGES);
            downCollector.listen();
            gateway.setHealth("a", DirectorHealth.UP);
            await("those that filled the spool arrive too", () -> downCollector.next() == 42_900);
        }
    }

    @Test
    void theReserveOutlastsARestart() throws IOException {
        try (var collector = new SequenceCollector(true)) {
            try (var gateway = start(SMALL_UDP, collector.port)) {
                fillWithDatagrams(gateway);
                sendWithoutLoss(gateway, MESSAGES / 2);
            }
            try (var gateway = start(SMALL_UDP, collector.port)) {
                sendWithoutLoss(gateway, MESSAGES / 2);
                collector.listen();
                gateway.setHealth("b", DirectorHealth.UP);

                await("all arrive", () -> collector.next() == sent);
            }
        }
    }

    /// The Device sends 3,200 datagrams of 250 bytes a second, also while they are replayed.
    @Test
    @Tag("soak")
    void aSpoolOf400MibKeeps24MbOfANeighbourThatIsAwayFor30Seconds() throws IOException {
        try (var collector = new SequenceCollector(true);
                var gateway = start("protocol: udp, spool: {size: 400MiB}", collector.port)) {
            fillWithDatagrams(gateway);
            long lostByFiller = gateway.messages(Count.DROPPED);

            sendAtPace(gateway, 30);
            collector.listen();
            gateway.setHealth("b", DirectorHealth.UP);
            sendAtPace(gateway, 20);

            assertThat(gateway.messages(Count.DROPPED) - lostByFiller).isZero();
            Eventually.holds("all arrive", Duration.ofMinutes(1), () -> collector.next() == sent);
        }
    }

    private TestGateway start(String listener, int neighbourPort) {
        var gateway = TestGatewayOptions.with()
                .listener(listener + ", routes: [{match: {source: [" + NEIGHBOUR + ", " + REFUSED
                        + "]}, target: {cluster: neighbour, service: logs}}, {target: {cluster: down, service: logs}}]")
                .clusters("""
                        [{name: down, type: pool, health: {service: logs, check: tcp},
                          directors: [{name: a, address: 127.0.0.1, services: {logs: %d}}]},
                         {name: neighbour, type: pool, health: {service: logs, check: tcp},
                          directors: [{name: b, address: 127.0.0.1, services: {logs: %d}}]}]
                        """.formatted(downCollector.port, neighbourPort))
                .dataDir(dataDir)
                .ticker(time)
                .eventLoops(1)
                .healthUnknown()
                .start();
        gateway.setHealth("a", DirectorHealth.DOWN);
        gateway.setHealth("b", DirectorHealth.DOWN);
        return gateway;
    }

    private void refuseUntilItHasAQueue(OtlpLogReceiver store, TestGateway gateway, UdpPeer refused) {
        store.status = texts -> texts.stream().anyMatch(text -> text.startsWith("xxx")) ? 429 : 200;
        gateway.setHealth("b", DirectorHealth.UP);
        refused.send(gateway, FILLER);
        await("the refused Device has a queue of its own", () -> {
            time.skip(Duration.ofMillis(200));
            return bytesOutsideMainQueues() > 0;
        });
    }

    private void awaitMove(TestGateway gateway) {
        await("the refused messages have moved", () -> status(gateway).bytes() - bytesOutsideMainQueues() < 100 << 10);
    }

    /// Several Devices send, so that their datagrams fill the listener's memory too.
    private static void fillWithDatagrams(TestGateway gateway) {
        for (int i = 1; i <= 6; i++) {
            try (var filler = new UdpPeer("127.0.1." + i, 0)) {
                fillWithDatagrams(gateway, filler);
            }
        }
    }

    private static void fillWithDatagrams(TestGateway gateway, UdpPeer filler) {
        long dropped = gateway.messages(Count.DROPPED);
        while (!isFull(gateway) || gateway.messages(Count.DROPPED) == dropped) {
            sendFillers(
                    gateway,
                    filler,
                    isFull(gateway) ? 8 : (int) (status(gateway).sizeBytes() >> 20) + 8);
        }
        await("the spool has written all", () -> status(gateway).waiting() == 0);
    }

    private static void sendFillers(TestGateway gateway, UdpPeer filler, int count) {
        long received = gateway.messages(Count.RECEIVED) + count;
        for (int i = 0; i < count; i++) {
            filler.send(gateway, FILLER);
        }
        await("they are read", () -> gateway.messages(Count.RECEIVED) == received);
    }

    private void sendWithoutLoss(TestGateway gateway, int messages) {
        assertThat(sendAndCountLost(gateway, messages)).as("lost").isZero();
    }

    private long sendAndCountLost(TestGateway gateway, int messages) {
        long dropped = gateway.messages(Count.DROPPED);
        for (int i = 0; i < messages; i += ROUND) {
            sendRound(gateway);
            await("the spool has written all", () -> status(gateway).waiting() == 0);
        }
        return gateway.messages(Count.DROPPED) - dropped;
    }

    private void sendAtPace(TestGateway gateway, int seconds) {
        long startNanos = time.nanos();
        for (int round = 1; round <= seconds * 32; round++) {
            sendRound(gateway);
            long dueNanos = startNanos + round * Duration.ofSeconds(1).toNanos() / 32;
            await("the next round is due", () -> time.nanos() - dueNanos >= 0);
        }
    }

    private void sendRound(TestGateway gateway) {
        long received = gateway.messages(Count.RECEIVED) + ROUND;
        var bytes = SequenceCollector.messages(sent, ROUND);
        for (int start = 0; start < bytes.length; start += SequenceCollector.MESSAGE_BYTES) {
            device.send(gateway, Arrays.copyOfRange(bytes, start, start + SequenceCollector.MESSAGE_BYTES));
        }
        sent += ROUND;
        await("they are read", () -> gateway.messages(Count.RECEIVED) == received);
    }

    private long storedMessagesOfNeighbour() {
        var messages = new AtomicLong();
        try {
            SpoolFolder.findAll(dataDir)
                    .getFirst()
                    .forEachBatch(
                            queue -> queue.target().equals("neighbour@logs"),
                            (_, batch) -> messages.addAndGet(batch.messages()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return messages.get();
    }

    private long bytesOutsideMainQueues() {
        var bytes = new AtomicLong();
        try {
            SpoolFolder.findAll(dataDir)
                    .getFirst()
                    .forEachBatch(
                            queue -> !queue.isMain(),
                            (_, batch) -> bytes.addAndGet(batch.payload().limit()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return bytes.get();
    }

    private static long accepted(TestGateway gateway) {
        return gateway.messages(Count.RECEIVED) - gateway.messages(Count.DROPPED);
    }

    private static boolean isFull(TestGateway gateway) {
        return status(gateway).bytes() >= status(gateway).sizeBytes();
    }

    private static SpoolStatus status(TestGateway gateway) {
        return gateway.dataPlane().spools().statuses().getFirst();
    }
}
