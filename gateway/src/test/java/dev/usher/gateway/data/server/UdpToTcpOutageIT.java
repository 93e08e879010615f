package dev.usher.gateway.data.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.SyslogDaemon;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A gateway process sends numbered datagrams on to a real syslog-ng, whose source and destination have their defaults.
///
/// The spool grows by far more than a replay reads ahead before the pause counts as a failure. So the messages that the
/// paused syslog-ng holds may come late ("Late failure" in Guarantees), in their own order. No other message may.
@Tag("soak")
@Isolated
@Tag("devices")
class UdpToTcpOutageIT {
    private static final int RATE = Integer.getInteger("outage.rate", 50_000);
    private static final int PAUSE_SECOND = 10;
    private static final int KILL_SECOND = PAUSE_SECOND + 20;
    private static final int TOTAL = RATE * (KILL_SECOND + 10);
    private static final int SOURCES = 8;
    private static final int BURST = 100;
    private static final String PADDING = " " + "x".repeat(150) + " end";
    private static final Duration LIMIT = Duration.ofMinutes(4);

    @TempDir
    Path folder;

    private final LocalPorts ports = new LocalPorts();
    private final int port = ports.findFree();
    private final int directorPort = ports.findFree();
    private final List<DatagramChannel> devices = new ArrayList<>();
    private final AtomicInteger sent = new AtomicInteger();
    private final BitSet seen = new BitSet();
    private final int[] highest = new int[SOURCES];

    /// For each source, the number that continues what the paused syslog-ng has written.
    private final int[] nextHeld = new int[SOURCES];

    private int duplicates;
    private int held;
    private int late;

    @AfterEach
    void closeDevices() throws IOException {
        for (var device : devices) {
            device.close();
        }
    }

    @Test
    void nothingIsLostToASyslogNgThatIsPausedAndThenKilled() throws Exception {
        try (var first = startSyslogNg("first");
                var gateway = startGateway()) {
            gateway.awaitReady();
            var sending = startSending();
            awaitSecond(PAUSE_SECOND);
            first.signal("STOP");
            awaitSecond(KILL_SECOND);
            first.signal("KILL");
            first.exitCode();
            try (var second = startSyslogNg("second")) {
                var sendingTime = sending.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
                var rest = Eventually.holds("all have left the gateway", LIMIT, () -> hasSettled(gateway));
                System.out.printf("%d sent in %s, and all confirmed %s later%n", TOTAL, sendingTime, rest);
                second.signal("TERM");
                second.exitCode();
            }

            count("first");
            Arrays.setAll(nextHeld, source -> highest[source] + SOURCES);
            count("second");
            assertNothingIsMissing(gateway.adminApi().metrics());
        }
    }

    private void assertNothingIsMissing(Map<String, Double> metrics) {
        long counted = sum(metrics, "usher_frames_total.*possibly_duplicated.*");
        var result = "%d missing (kernel %d, gateway %d), %d late, %d held and %d duplicates of %d counted"
                .formatted(
                        TOTAL - seen.cardinality(),
                        sum(metrics, "usher_udp_drops_total.*"),
                        sum(metrics, "usher_ledger_messages.*dropped.*"),
                        late,
                        held,
                        duplicates,
                        counted);
        System.out.println(result);
        assertThat(seen.nextClearBit(0)).as(result).isEqualTo(TOTAL);
        assertThat(late).as(result).isZero();
        assertThat(counted).as(result).isGreaterThanOrEqualTo(held + duplicates);
    }

    private ExternalProgram startSyslogNg(String name) throws IOException {
        var own = Files.createDirectory(folder.resolve(name));
        var daemon = SyslogDaemon.SYSLOG_NG.start(own, """
                @version: 3.38
                log { source { network(ip("127.0.0.1") port(%d)); }; destination { file("%s"); }; };
                """.formatted(directorPort, own.resolve("messages")));
        daemon.awaitListening(directorPort);
        return daemon;
    }

    /// The receive buffer outlasts the times in which the sender and syslog-ng have all processors.
    private GatewayProcess startGateway() {
        return GatewayProcess.start(folder, ports, "{ready_delay: 0s}", """
                listeners:
                  - name: logs
                    protocol: udp
                    address: 127.0.0.1:%d
                    director_protocol: tcp
                    receive_buffer: %s
                    spool: {size: 1GiB}
                    target: {cluster: main, service: logs}
                clusters:
                  - name: main
                    type: pool
                    health: {check: tcp, service: logs}
                    directors: [{name: a, address: 127.0.0.1, services: {logs: %d}}]
                """.formatted(
                        port, System.getProperty("outage.buffer", "64MiB"), directorPort));
    }

    private FutureTask<Duration> startSending() throws IOException {
        for (int source = 1; source <= SOURCES; source++) {
            devices.add(DatagramChannel.open()
                    .bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.1." + source), 0))
                    .connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        }
        var sending = new FutureTask<>(this::send);
        Thread.ofPlatform().daemon().start(sending);
        return sending;
    }

    private Duration send() throws IOException {
        long startNanos = Ticker.system().nanos();
        for (int number = 0; number < TOTAL; number++) {
            var text = "<13>Oct 11 22:14:15 fw-1 app: #" + number + PADDING;
            devices.get(number % SOURCES).write(ByteBuffer.wrap(text.getBytes(US_ASCII)));
            if (sent.incrementAndGet() % BURST == 0) {
                long dueNanos = startNanos + TimeUnit.SECONDS.toNanos(number) / RATE;
                ConnectionFaults.pause(
                        Duration.ofNanos(Math.max(0, dueNanos - Ticker.system().nanos())));
            }
        }
        return Duration.ofNanos(Ticker.system().nanos() - startNanos);
    }

    private void awaitSecond(int second) {
        Eventually.holds("second " + second + " of the traffic", LIMIT, () -> sent.get() >= second * RATE);
    }

    private static boolean hasSettled(GatewayProcess gateway) {
        return sum(gateway.adminApi().metrics(), "usher_udp_drops_total.*|usher_ledger_messages.*(confirmed|dropped).*")
                >= TOTAL;
    }

    private static long sum(Map<String, Double> metrics, String regex) {
        var names = Pattern.compile(regex).asMatchPredicate();
        return metrics.entrySet().stream()
                .filter(metric -> names.test(metric.getKey()))
                .mapToLong(metric -> metric.getValue().longValue())
                .sum();
    }

    /// A line that the kill has cut short does not count.
    private void count(String name) throws IOException {
        try (var lines = Files.lines(folder.resolve(name).resolve("messages"))) {
            lines.filter(line -> line.endsWith(PADDING)).forEach(line -> {
                int number = Integer.parseInt(line, line.indexOf('#') + 1, line.length() - PADDING.length(), 10);
                onArrival(number, number % SOURCES);
            });
        }
    }

    private void onArrival(int number, int source) {
        if (seen.get(number)) {
            duplicates++;
        } else if (number >= highest[source]) {
            highest[source] = number;
        } else if (number == nextHeld[source]) {
            nextHeld[source] += SOURCES;
            held++;
        } else {
            late++;
        }
        seen.set(number);
    }
}
