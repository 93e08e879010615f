package dev.usher.gateway.deployment;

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
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the listeners of the Debian package's file before a real syslog-ng, which takes TCP and UDP with its defaults.
@Tag("soak")
@Tag("devices")
class DebianGatewayFileIT {
    private static final int RATE = 500;
    private static final int WHILE_PAUSED = 3 * RATE;
    private static final String PADDING = " " + "x".repeat(150) + " end";

    @TempDir
    private Path folder = Path.of("");

    private final LocalPorts ports = new LocalPorts();
    private final int port = ports.findFree();
    private final int directorPort = ports.findFree();

    @Test
    void noDatagramIsLostWhileTheCollectorPausesForThreeSeconds() throws IOException {
        try (var collector = startSyslogNg();
                var gateway = startGateway();
                var device = DatagramChannel.open()) {
            gateway.awaitReady();
            device.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
            sendAndAwait(device, "first");

            collector.signal("STOP");
            try {
                sendForThreeSeconds(device);
            } finally {
                collector.signal("CONT");
            }

            sendAndAwait(device, "last");
            assertThat(countReceived("number")).isEqualTo(WHILE_PAUSED);
        }
    }

    private ExternalProgram startSyslogNg() {
        var daemon = SyslogDaemon.SYSLOG_NG.start(folder, """
                @version: 3.38
                log {
                  source { network(ip("127.0.0.1") port(%1$d)); network(ip("127.0.0.1") port(%1$d) transport(udp)); };
                  destination { file("%2$s"); };
                };
                """.formatted(directorPort, folder.resolve("messages")));
        daemon.awaitListening(directorPort);
        return daemon;
    }

    private GatewayProcess startGateway() throws IOException {
        var packaged = Files.readString(Path.of("../docker/debian/gateway.yaml"));
        var listeners = packaged.substring(packaged.indexOf("\nlisteners:"))
                .replace(":8080", ":" + ports.findFree())
                .replace(":5514", ":" + port);
        return GatewayProcess.start(folder, ports, "{ready_delay: 0s}", listeners + """
                store: {url: "sqlite:usher.db"}
                clusters:
                  - name: main
                    type: pool
                    health: {check: tcp, service: syslog_tcp}
                    directors:
                      - {name: a, address: 127.0.0.1, services: {http: %1$d, syslog_tcp: %1$d, syslog_udp: %1$d}}
                """.formatted(directorPort));
    }

    private static void sendForThreeSeconds(DatagramChannel device) {
        long startNanos = Ticker.system().nanos();
        for (int number = 1; number <= WHILE_PAUSED; number++) {
            send(device, "number " + number);
            long dueNanos = startNanos + TimeUnit.SECONDS.toNanos(number) / RATE;
            ConnectionFaults.pause(
                    Duration.ofNanos(Math.max(0, dueNanos - Ticker.system().nanos())));
        }
    }

    /// Repeats a message until it arrives. A Device's messages keep their order, so no earlier one is then on its way.
    private void sendAndAwait(DatagramChannel device, String word) {
        Eventually.holds("the " + word + " message has arrived", Duration.ofMinutes(1), () -> {
            send(device, word);
            return countReceived(word) > 0;
        });
    }

    private static void send(DatagramChannel device, String text) {
        try {
            device.write(ByteBuffer.wrap(("<13>Oct 11 22:14:15 fw-1 app: " + text + PADDING).getBytes(US_ASCII)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long countReceived(String word) {
        var file = folder.resolve("messages");
        if (!Files.exists(file)) {
            return 0;
        }
        try (var lines = Files.lines(file)) {
            return lines.filter(line -> line.contains("app: " + word) && line.endsWith(PADDING))
                    .distinct()
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
