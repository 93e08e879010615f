package dev.usher.gateway.estate.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.testkit.JavaProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests TCP listeners with Device, gateway and Director each in a network namespace: which source the Director sees,
/// and what happens when packets do not arrive.
@Tag("soak")
class DeviceNamespacesIT {
    private static final String DEVICE = "device";
    private static final String GATEWAY = "gateway";
    private static final String DIRECTOR = "director";
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int HEALTH_PORT = 5000;
    private static final String MESSAGE = "<13>1 2026-01-01T00:00:00Z firewall kernel - - - denied";

    private static NamespaceNetwork network;
    private static ServerSocket health;

    /// Each has a port of its own, the same at the gateway and at the Director.
    enum Setup {
        UNCHANGED("framing: lf"),
        PROXY_V2_BYTES("source_address: proxy_v2"),
        PROXY_V2_SYSLOG("source_address: proxy_v2, framing: lf"),
        SYSLOG_HEADER("source_address: syslog_header, framing: lf"),
        TRANSPARENT_BYTES("source_address: transparent"),
        TRANSPARENT_SYSLOG("source_address: transparent, framing: lf"),
        EARLY_CONFIRMATION("framing: lf, messages: {confirm_interval: 1s}");

        private final String settings;

        Setup(String settings) {
            this.settings = settings;
        }

        int port() {
            return 5140 + List.of(values()).indexOf(this);
        }
    }

    @BeforeAll
    static void startGateway(@TempDir Path folder) throws Exception {
        network = NamespaceNetwork.open(List.of(DEVICE, GATEWAY, DIRECTOR));
        routeRepliesThroughGateway();
        health = openIn(DIRECTOR, () -> new ServerSocket(HEALTH_PORT, 4096));
        var file = Files.writeString(folder.resolve("gateway.yaml"), configuration());
        // Closing the network ends the process.
        var gateway = JavaProcess.startWithPrefix(
                network.commandPrefix(GATEWAY),
                folder.resolve("gateway.log"),
                List.of("-Xmx128m"),
                Usher.class,
                "gateway",
                file.toString());
        Eventually.holds("the gateway is ready", LIMIT, () -> {
            assertThat(gateway.alive()).as(gateway::output).isTrue();
            return run(GATEWAY, "curl -s -o /dev/null -w '%{http_code}' http://127.0.0.1:8480/readyz; true")
                    .contains("200");
        });
    }

    /// What `transparent` needs: the Director's replies to the Device's address reach the gateway's machine, which
    /// delivers those that belong to a transparent socket to itself.
    private static void routeRepliesThroughGateway() {
        run(DIRECTOR, "ip route add %s/32 via %s".formatted(address(DEVICE), address(GATEWAY)));
        run(GATEWAY, """
                nft add table ip usher
                nft add chain ip usher replies '{ type filter hook prerouting priority mangle; }'
                nft add rule ip usher replies socket transparent 1 meta mark set 1
                ip rule add fwmark 1 lookup 100
                ip route add local 0.0.0.0/0 dev lo table 100
                """);
    }

    private static String configuration() {
        var listeners = new ArrayList<String>();
        var services = new ArrayList<>(List.of("health: " + HEALTH_PORT));
        for (var setup : Setup.values()) {
            listeners.add(
                    "{name: p%1$d, protocol: tcp, address: '0.0.0.0:%1$d', %2$s, target: {cluster: west, service: p%1$d}}"
                            .formatted(setup.port(), setup.settings));
            services.add("p%1$d: %1$d".formatted(setup.port()));
        }
        var directors = Stream.of(8081, 8083, 8085)
                .map(port -> "{name: d%1$d, address: %2$s, port: %1$d, services: {%3$s}}"
                        .formatted(port, address(DIRECTOR), String.join(", ", services)))
                .collect(Collectors.joining(", "));
        return """
                version: 1
                admin: {address: "127.0.0.1:8480"}
                listeners: %s
                clusters:
                  - name: west
                    plaintext: accepted
                    directors: [%s]
                    health: {check: tcp, service: health, timeout: 10s, healthy_after: 1, unhealthy_after: 100}
                """.formatted(listeners, directors);
    }

    @AfterAll
    static void closeNetwork() throws IOException {
        network.close();
        health.close();
    }

    @Test
    void byDefaultTheDirectorSeesTheGateway() throws Exception {
        try (var director = listen(Setup.UNCHANGED);
                var _ = send(Setup.UNCHANGED);
                var accepted = director.next(LIMIT)) {
            assertThat(accepted.socket().getInetAddress().getHostAddress()).isEqualTo(address(GATEWAY));
            assertThat(lines(accepted).readLine()).isEqualTo(MESSAGE);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PROXY_V2_BYTES", "PROXY_V2_SYSLOG"})
    void theProxyHeaderHasTheDevicesAddressAndPort(Setup setup) throws Exception {
        try (var director = listen(setup);
                var device = send(setup);
                var accepted = director.next(LIMIT)) {
            var start = ByteBuffer.wrap(accepted.in().readNBytes(16));
            var addresses = ByteBuffer.wrap(accepted.in().readNBytes(start.getChar(14)));

            assertThat(new String(start.array(), ISO_8859_1)).startsWith("\r\n\r\n\0\r\nQUIT\n!\021");
            assertThat(addresses.getInt()).isEqualTo(asInt(device.getLocalAddress()));
            assertThat(addresses.getInt()).isEqualTo(asInt(device.getInetAddress()));
            assertThat((int) addresses.getChar()).isEqualTo(device.getLocalPort());
            assertThat((int) addresses.getChar()).isEqualTo(setup.port());
            assertThat(lines(accepted).readLine()).isEqualTo(MESSAGE);
        }
    }

    @Test
    void theSyslogHeaderHasTheDevicesAddress() throws Exception {
        try (var director = listen(Setup.SYSLOG_HEADER);
                var _ = send(Setup.SYSLOG_HEADER);
                var accepted = director.next(LIMIT)) {
            assertThat(lines(accepted).readLine())
                    .isEqualTo(MESSAGE.replace("- denied", "[origin ip=\"" + address(DEVICE) + "\"] denied"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TRANSPARENT_BYTES", "TRANSPARENT_SYSLOG"})
    void aTransparentConnectionComesFromTheDevicesAddress(Setup setup) throws Exception {
        try (var director = listen(setup);
                var _ = send(setup);
                var accepted = director.next(LIMIT)) {
            assertThat(accepted.socket().getInetAddress().getHostAddress()).isEqualTo(address(DEVICE));
            assertThat(lines(accepted).readLine()).isEqualTo(MESSAGE);
        }
    }

    /// A Director that dies with nothing left to read closes in the same way as one that confirms.
    @Test
    void aCloseThatCrossesTheLastMessagesDoesNotConfirmThem() throws Exception {
        var setup = Setup.EARLY_CONFIRMATION;
        try (var director = listen(setup);
                var device = send(setup)) {
            try (var first = director.next(LIMIT)) {
                assertThat(lines(first).readLine()).isEqualTo(MESSAGE);
                network.drop(NamespaceNetwork.PacketFilter.ALL, List.of(GATEWAY), List.of(DIRECTOR));
                device.getOutputStream().write("<13>on its way\n".getBytes(ISO_8859_1));
                var halfClosed = "ss -Htn state fin-wait-1 state fin-wait-2 sport = :"
                        + first.socket().getPort();
                Eventually.holds(
                        "the gateway has half-closed",
                        LIMIT,
                        () -> !run(GATEWAY, halfClosed).isBlank());
            } finally {
                network.removeDropRules();
            }

            try (var second = director.next(LIMIT)) {
                assertThat(lines(second).lines()).contains("<13>on its way");
            }
        }
    }

    private static MessageConnections listen(Setup setup) throws Exception {
        return new MessageConnections(openIn(DIRECTOR, () -> new ServerSocket(setup.port())));
    }

    private static Socket send(Setup setup) throws Exception {
        var socket = openIn(DEVICE, () -> new Socket(InetAddress.ofLiteral(address(GATEWAY)), setup.port()));
        socket.getOutputStream().write((MESSAGE + "\n").getBytes(ISO_8859_1));
        return socket;
    }

    private static BufferedReader lines(MessageConnections.Accepted accepted) {
        return new BufferedReader(new InputStreamReader(accepted.in(), ISO_8859_1));
    }

    private static <T> T openIn(String node, Callable<T> opening) throws Exception {
        var task = new FutureTask<>(opening);
        network.startThread(node, "open-socket", task);
        return task.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private static String run(String node, String script) {
        return SystemCommand.run("ip", "netns", "exec", network.node(node).namespace(), "sh", "-c", script);
    }

    private static String address(String node) {
        return network.node(node).address();
    }

    private static int asInt(InetAddress address) {
        return ByteBuffer.wrap(address.getAddress()).getInt();
    }
}
