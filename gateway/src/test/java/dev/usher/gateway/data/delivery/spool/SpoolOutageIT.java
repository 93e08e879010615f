package dev.usher.gateway.data.delivery.spool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A gateway process through long outages, restarts, takeovers and kills, counted by sequence numbers.
@Tag("full")
@Isolated
@Tag("devices")
class SpoolOutageIT {
    private static final int SECONDS = Integer.getInteger("spool.seconds", 60);
    private static final int RATE = Integer.getInteger("spool.rate", 50_000);
    private static final int KILLS = Integer.getInteger("spool.kills", 15);
    private static final Duration LIMIT = Duration.ofMinutes(2).plusSeconds(SECONDS);

    @TempDir
    Path folder;

    private final LocalPorts ports = new LocalPorts();
    private final int port = ports.findFree();
    private final List<GatewayProcess> processes = new ArrayList<>();

    @AutoClose
    private final DatagramChannel datagrams;

    private int sent;

    SpoolOutageIT() throws IOException {
        this.datagrams = DatagramChannel.open();
    }

    @AfterEach
    void stopGateways() {
        processes.forEach(GatewayProcess::close);
    }

    @Test
    @Tag("soak")
    void syslogOutlastsAnOutageWithARestartAndATakeover() throws IOException {
        outlastOutage(false);
    }

    @Test
    @Tag("soak")
    void datagramsOutlastAnOutageWithARestartAndATakeover() throws IOException {
        outlastOutage(true);
    }

    private void outlastOutage(boolean udp) throws IOException {
        try (var collector = new SequenceCollector(udp)) {
            collector.listen();
            var first = start(udp, collector);
            send(udp, RATE / 20, () -> sent >= RATE / 10);
            collector.stop();
            send(udp, RATE, () -> sent >= RATE * SECONDS / 3);

            first.process().terminate();
            assertThat(first.process().exitCode(60)).isZero();
            var second = start(udp, collector);
            send(udp, RATE, () -> sent >= RATE * SECONDS / 2);
            var takeover = CompletableFuture.supplyAsync(second::takeOver, Thread::startVirtualThread);
            send(udp, RATE, () -> takeover.isDone() && sent >= RATE * SECONDS);
            processes.add(takeover.join());

            collector.listen();
            int outage = sent;
            // With a tcp check, replayed datagrams stay in the spool for a minute.
            int graceSeconds = udp ? 20 + 60 : 20;
            send(udp, RATE, () -> sent > 2 * outage + graceSeconds * RATE || sent % RATE == 0 && spooled() == 0);

            System.out.printf(
                    "%d sent in the outage, %d until the spool was empty, %d arrived, %d duplicates%n",
                    outage, sent - outage, collector.seen().cardinality(), collector.duplicates());
            assertThat(spooled()).as("left in the spool while the Device sends").isZero();
            Eventually.holds("all arrive", Duration.ofSeconds(20), () -> collector.next() == sent);
            assertThat(second.process().exitCode(60)).isZero();
            assertThat(
                            second.adminApi()
                                    .metric(
                                            "usher_frames_total{direction=\"in\",listener=\"logs\",outcome=\"possibly_duplicated\"}"))
                    .isGreaterThanOrEqualTo(collector.duplicates());
        }
    }

    @Test
    void aKillLosesNothingThatWasSpooled() throws IOException {
        killWhileSpooling(1);
    }

    @Test
    @Tag("soak")
    void killsLoseNothingThatWasSpooled() throws IOException {
        killWhileSpooling(KILLS);
    }

    private void killWhileSpooling(int kills) throws IOException {
        var random = new Random(1);
        var spooled = new BitSet();
        try (var collector = new SequenceCollector(false)) {
            for (int i = 0; i < kills; i++) {
                var gateway = start(false, collector);
                if (i % 10 == 9) {
                    // Each round reads the whole spool, which must therefore not grow for ever.
                    collector.listen();
                    Eventually.holds("the spool is empty", LIMIT, () -> spooled() == 0);
                    collector.stop();
                }
                int until = sent + random.nextInt(RATE);
                send(false, RATE, () -> sent >= until);
                spool().forEachBatch((_, batch) -> batch.forEachMessage(
                        (start, _) -> spooled.set(SequenceCollector.number(batch.payload(), start))));
                if (random.nextBoolean()) {
                    collector.listen();
                }
                int kill = sent + random.nextInt(RATE / 2);
                send(false, RATE, () -> sent >= kill);
                gateway.process().kill();
                collector.stop();
            }
            start(false, collector);
            collector.listen();
            Eventually.holds("the spool is empty", LIMIT, () -> spooled() == 0);

            assertThat(spooled.cardinality()).isPositive();
            spooled.andNot(collector.seen());
            assertThat(spooled.cardinality()).as("missing").isZero();
        }
    }

    private GatewayProcess start(boolean udp, SequenceCollector collector) {
        var gateway = GatewayProcess.start(folder, ports, "{ready_delay: 0s}", """
                listeners:
                  - {name: logs, address: '127.0.0.1:%d', %s, spool: {size: 10GiB}, target: {cluster: main, service: logs}}
                clusters:
                  - name: main
                    health: {service: logs, check: tcp, interval: 100ms, timeout: 2s}
                    plaintext: accepted
                    directors:
                      - {name: a, address: 127.0.0.1, services: {logs: %3$d}}
                      - {name: b, address: 127.0.0.2, services: {logs: %3$d}}
                      - {name: c, address: 127.0.0.3, services: {logs: %3$d}}
                """.formatted(
                port, udp ? "protocol: udp, receive_buffer: 128MiB" : "protocol: tcp, framing: lf", collector.port));
        processes.add(gateway);
        return gateway.awaitReady();
    }

    /// Like rsyslog, it connects again when the gateway has ended its output.
    private void send(boolean udp, int rate, BooleanSupplier done) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        while (!done.getAsBoolean()) {
            if (udp) {

                sendAtPace(rate, done, bytes -> {
                    for (int start = 0; start < bytes.limit(); start += SequenceCollector.MESSAGE_BYTES) {
                        datagrams.send(bytes.slice(start, SequenceCollector.MESSAGE_BYTES), address);
                    }
                });
                return;
            }
            try (var channel = SocketChannel.open(address)) {
                var ended = new FutureTask<>(() -> channel.read(ByteBuffer.allocate(1)));
                Thread.ofPlatform().daemon().start(ended);
                sendAtPace(rate, () -> ended.isDone() || done.getAsBoolean(), channel::write);
                channel.shutdownOutput();
                Eventually.holds("the gateway has read all", LIMIT, ended::isDone);
            }
        }
    }

    private interface Output {
        void write(ByteBuffer messages) throws IOException;
    }

    private void sendAtPace(int rate, BooleanSupplier done, Output out) throws IOException {
        long dueNanos = Ticker.system().nanos();
        while (!done.getAsBoolean()) {
            out.write(ByteBuffer.wrap(SequenceCollector.messages(sent, 100)));
            sent += 100;
            dueNanos += TimeUnit.SECONDS.toNanos(100) / rate;
            ConnectionFaults.pause(
                    Duration.ofNanos(Math.max(0, dueNanos - Ticker.system().nanos())));
        }
    }

    private SpoolFolder spool() throws IOException {
        return SpoolFolder.findAll(folder.resolve("data")).getFirst();
    }

    private long spooled() {
        try {
            return spool().status(false).messages();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
