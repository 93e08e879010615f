package dev.usher.gateway.app;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A gateway with `ulimit -n 1024`, and more senders than fit.
@Tag("full")
class OpenFilesIT {
    private static final int DEVICES = 1100;
    private static final String SYSLOG = "protocol: tcp, framing: lf";

    private final int port = new LocalPorts().findFree();
    private final int adminPort = new LocalPorts().findFree();
    private final AdminApi admin = new AdminApi(adminPort, "unused");
    private final Set<String> lines = ConcurrentHashMap.newKeySet();
    private final List<AutoCloseable> opened = new ArrayList<>(List.of(admin));

    @TempDir
    Path folder = Path.of("");

    @AfterEach
    void closeAll() throws Exception {
        for (var each : opened) {
            each.close();
        }
    }

    @Test
    void theExcessIsRefusedAndTheRestIsServed() throws IOException {
        var gateway = start(SYSLOG);
        gateway.awaitOutput("ulimit -n (1024) leaves room for");

        var devices = connect(DEVICES);

        assertThat(admitted()).isBetween(400L, 650L);
        assertServed(devices, 1);
        lines.clear();
        // Without a priority, each Device needs a connection of its own.
        assertServed(devices, 1, "");
        assertThat(gateway.awaitOutput("allows no more connections")).doesNotContain("Too many open files");

        for (var device : devices) {
            device.close();
        }
        await("all have left", () -> admitted() == 0);
        connect(100);
        assertThat(admitted()).isEqualTo(100);
    }

    @Test
    @Tag("soak")
    @Tag("devices")
    void defaultLimitsGetNoWarningBesideAUdpListenerWhoseLimitIsLowered() throws IOException {
        var output = start(SYSLOG, "protocol: udp").awaitOutput("ulimit -n (1024) leaves");

        assertThat(output).contains("leaves room for").doesNotContain("the limits of the listeners need");
    }

    @Test
    @Tag("soak")
    @Tag("devices")
    void aDeviceWithSpreadHasAFileForEachDirector() throws IOException {
        start(SYSLOG + ", spread: true");

        var devices = connect(DEVICES);

        assertThat(admitted()).isBetween(125L, 225L);
        assertServed(devices, 6);
    }

    @Test
    @Tag("soak")
    @Tag("devices")
    void udpSessionsLeaveTheFilesOfAdmittedDevicesAlone() throws IOException {
        start(SYSLOG, "protocol: udp");
        var devices = connect(DEVICES);

        for (int i = 1; i <= 50; i++) {
            var sender = new UdpPeer("127.0.3." + i, 0);
            opened.add(sender);
            sender.send(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), "datagram");
        }

        await("they share sockets", () -> metric("usher_udp_sessionless_datagrams_total", "") >= 49);
        assertServed(devices, 1);
    }

    @Test
    @Tag("soak")
    @Tag("devices")
    void aRaisedLimitHoldsWithoutARestart() throws IOException {
        var gateway = start(SYSLOG);
        connect(DEVICES);
        long before = admitted();

        ExternalProgram.run(folder, "prlimit", "--nofile=4096:", "--pid=" + gateway.pid());

        await("another Device is admitted", () -> !connect(1).isEmpty() && admitted() > before);
    }

    @Test
    @Tag("soak")
    void streamsThatEachNeedAConnectionLeaveTheReserveAlone() throws IOException {
        var gateway = start("protocol: http");

        for (var socket : connect(15)) {
            var client = RawHttp2Connection.connect(socket);
            for (int stream = 1; stream < 200; stream += 2) {
                client.request(stream, "GET", "/", true);
            }
        }

        await("some are refused", () -> metric("usher_refused_total", "overloaded") > 0);
        assertAdminAcceptsConnections();
        assertThat(gateway.output()).doesNotContain("Too many open files");
    }

    private void assertServed(List<Socket> devices, int messages) {
        assertServed(devices, messages, "<13>");
    }

    private void assertServed(List<Socket> devices, int messages, String priority) {
        for (int i = 0; i < devices.size() * messages; i++) {
            try {
                Sockets.write(devices.get(i % devices.size()), priority + "message " + i + "\n");
            } catch (IOException _) {
                // The Device was refused.
            }
        }
        await("all messages of admitted Devices have arrived", () -> lines.size() == admitted() * messages);
        assertAdminAcceptsConnections();
    }

    private void assertAdminAcceptsConnections() {
        try (var probe = new AdminApi(adminPort, "unused")) {
            assertThat(probe.statusOrZero("/livez")).isEqualTo(200);
            assertThat(probe.statusOrZero("/metrics")).isEqualTo(200);
        }
    }

    /// Returns when each is admitted or refused.
    private List<Socket> connect(int count) {
        long before = decided();
        var devices = new ArrayList<Socket>();
        for (int i = 0; i < count; i++) {
            try {
                devices.add(Sockets.connectFrom("127.0.3." + (1 + i % 200), port));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            opened.add(devices.getLast());
        }
        await("each is admitted or refused", () -> decided() == before + count);
        return devices;
    }

    private long decided() {
        return metric("usher_refused_total", "connection_limit") + admitted();
    }

    private long admitted() {
        return metric("usher_listener_connections", "");
    }

    private long metric(String name, String label) {
        return admin.metrics().entrySet().stream()
                .filter(sample -> sample.getKey().startsWith(name + "{")
                        && sample.getKey().contains(label))
                .mapToLong(sample -> sample.getValue().longValue())
                .sum();
    }

    private JavaProcess start(String... listeners) throws IOException {
        var yaml = new StringBuilder("version: 1\nadmin: {address: '127.0.0.1:" + adminPort + "'}\nlisteners:\n");
        for (int i = 0; i < listeners.length; i++) {
            yaml.append("  - {name: in%d, address: '127.0.0.1:%d', target: {cluster: one, service: s%d}, %s}\n"
                    .formatted(i, port, i, listeners[i]));
        }
        yaml.append(
                "clusters:\n  - name: one\n    health: {check: tcp, service: s0, interval: 5s, timeout: 4s}\n    directors:\n");
        for (int i = 1; i <= 3; i++) {
            var host = "127.0.0." + i;
            var udp = new UdpPeer(host, 0);
            opened.add(udp);
            yaml.append("      - {name: d%d, address: %s, services: {s0: %d, s1: %d}}\n"
                    .formatted(i, host, director(host), udp.port()));
        }
        var file = Files.writeString(folder.resolve("gateway.yaml"), yaml);
        var gateway = JavaProcess.startWithPrefix(
                List.of("prlimit", "--nofile=1024:4096"),
                folder.resolve("log"),
                List.of("-Xmx192m", "-XX:-MaxFDLimit", "-XX:ActiveProcessorCount=2"),
                Usher.class,
                "gateway",
                file.toString());
        opened.add(gateway);
        await("the gateway is ready", () -> {
            assertThat(gateway.alive()).as(gateway::output).isTrue();
            return admin.ready();
        });
        return gateway;
    }

    /// Starts a Director that reads lines and never answers, and returns its port.
    private int director(String host) throws IOException {
        var server = new ServerSocket(0, DEVICES, InetAddress.ofLiteral(host));
        opened.add(server);
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    var connection = server.accept();
                    Thread.startVirtualThread(() -> readLines(connection));
                }
            } catch (IOException _) {
                // The test has ended.
            }
        });
        return server.getLocalPort();
    }

    private void readLines(Socket connection) {
        try (var in = new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII))) {
            in.lines().forEach(lines::add);
        } catch (IOException | UncheckedIOException _) {
            // A health check or the end of the gateway has reset it.
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        Eventually.holds(what, Duration.ofMinutes(1), condition);
    }
}
