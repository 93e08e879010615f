package dev.usher.gateway.estate.net;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.Usher;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// A Device, a gateway with two addresses, and a Director, each in a network namespace: which addresses they see.
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UdpSourceAddressIT {
    private static final String DEVICE = "10.77.0.10";
    private static final String GATEWAY = "10.77.0.11";
    private static final String DIRECTOR = "10.77.0.12";
    private static final String SECOND_ADDRESS = "10.77.0.99";
    private static final int PORT = 5514;
    private static final InetSocketAddress ASKED = new InetSocketAddress(SECOND_ADDRESS, 514);

    private final NamespaceNetwork network = NamespaceNetwork.open(List.of("dev", "gw", "dir"));

    UdpSourceAddressIT() {
        run("gw", "ip address add " + SECOND_ADDRESS + "/24 dev eth0");
    }

    /// The next test binds the same ports.
    @AfterEach
    void awaitPortsClosed() {
        for (var node : List.of("dev", "gw", "dir")) {
            await(
                    "no UDP socket is left at " + node,
                    () -> run(node, "ss -Huan ( sport = :514 or sport = :40000 or sport = :" + PORT + " )")
                            .isBlank());
        }
    }

    @AfterAll
    void removeNamespaces() {
        network.close();
    }

    @Test
    void theProxyHeaderHasTheDeviceAndTheAddressThatItAsked() {
        var datagram = relayOne("source_address: proxy_v2", "message");

        assertThat(datagram.sender().getHostString()).isEqualTo(GATEWAY);
        assertThat(HexFormat.of().formatHex(datagram.bytes()))
                .isEqualTo("0d0a0d0a000d0a515549540a" + "2112000c" + "0a4d000a" + "0a4d0063" + "9c40" + "0202"
                        + HexFormat.of().formatHex("message".getBytes(ISO_8859_1)));
    }

    @Test
    void theSyslogHeaderHasTheDevice() {
        var datagram = relayOne("source_address: syslog_header", "<13>1 - host app - - - text");

        assertThat(datagram.text()).isEqualTo("<13>1 - host app - - [origin ip=\"" + DEVICE + "\"] text");
    }

    @Test
    void aTransparentDatagramComesFromTheDeviceAndItsPort() {
        var datagram = relayOne("source_address: transparent", "message");

        assertThat(datagram).isEqualTo(new UdpPeer.Datagram("message", new InetSocketAddress(DEVICE, 40_000)));
    }

    @Test
    void whatTheKernelRefusesIsSpooledAndReplayedFromTheDevice(@TempDir Path folder) {
        var time = new ScaledTicker(1);
        var options = TestGatewayOptions.with().dataDir(folder).ticker(time);
        try (var device = in("dev", () -> new UdpPeer(DEVICE, 40_000));
                var director = in("dir", () -> new UdpPeer(DIRECTOR, PORT));
                var gateway = gateway(options, "address: '0.0.0.0:514', source_address: transparent, spool: {}")) {
            device.send(ASKED, "1");
            director.await(0);
            run("gw", "ip route add prohibit " + DIRECTOR);
            try {
                device.send(ASKED, "2");
                time.setSpeed(10);
                await("it is spooled", () -> gateway.ledger().spooled() == 1);
            } finally {
                run("gw", "ip route del prohibit " + DIRECTOR);
            }

            assertThat(director.await(1)).isEqualTo(new UdpPeer.Datagram("2", device.address()));
        }
    }

    @Test
    void aTransparentDeviceOfAnotherIpVersionDoesNotHoldUpTheSpool(@TempDir Path folder) {
        var options = TestGatewayOptions.with().dataDir(folder).healthUnknown();
        try (var foreign = in("gw", () -> new UdpPeer("::1", 0));
                var device = in("dev", () -> new UdpPeer(DEVICE, 0));
                var director = in("dir", () -> new UdpPeer(DIRECTOR, PORT));
                var gateway = gateway(options, "address: '[::]:514', source_address: transparent, spool: {}")) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            foreign.send(new InetSocketAddress(foreign.address().getAddress(), 514), "1");
            await("it is spooled", () -> gateway.ledger().spooled() == 1);
            device.send(ASKED, "2");
            await("both are spooled", () -> gateway.ledger().spooled() == 2);

            gateway.setHealth("a", DirectorHealth.UP);

            assertThat(director.await(0).text()).isEqualTo("2");
            await("the first is given up", () -> gateway.messages(Count.DROPPED) == 1);
            gateway.dataPlane().cutAll().join();
        }
    }

    @Test
    void aTransparentRequestIsAnsweredWithTheDocumentedRoutes() {
        run("dir", "ip route add " + DEVICE + " via " + GATEWAY);
        run("gw", "ip rule add from " + DIRECTOR + " ipproto udp sport " + PORT + " lookup 100");
        run("gw", "ip route add local default dev lo table 100");
        try (var device = in("dev", () -> new UdpPeer(DEVICE, 0));
                var director = in("dir", () -> new UdpPeer(DIRECTOR, PORT));
                var _ = gateway("session: request_reply, source_address: transparent")) {
            device.send(ASKED, "request");
            director.send(director.await(0).sender(), "reply");

            assertThat(director.await(0).sender()).isEqualTo(device.address());
            assertThat(device.await(0)).isEqualTo(new UdpPeer.Datagram("reply", ASKED));
        } finally {
            run("gw", "ip rule del lookup 100");
            run("dir", "ip route del " + DEVICE);
        }
    }

    @Test
    void datagramsLongerThanTheLinkAllowsArriveWhole() {
        run("gw", "ip route add " + DIRECTOR + " dev eth0 mtu 600");
        try (var device = in("dev", () -> new UdpPeer(DEVICE, 0));
                var director = in("dir", () -> new UdpPeer(DIRECTOR, PORT));
                var _ = gateway("batch_delay: 5ms")) {
            IntStream.range(0, 30).forEach(_ -> device.send(ASKED, "x".repeat(1000)));

            director.await(29);
            assertThat(director.texts()).containsOnly("x".repeat(1000));
        } finally {
            run("gw", "ip route del " + DIRECTOR);
        }
    }

    @Test
    void anSnmpInformIsAnsweredFromTheAddressThatWasAsked(@TempDir Path folder) throws IOException {
        var environment = "env MIBS= SNMP_PERSISTENT_DIR=" + folder + " ";
        var log = folder.resolve("snmptrapd.log");
        var command = environment + "snmptrapd -f -C -n -Lo --disableAuthorization=yes udp:" + PORT;
        var receiver = new ProcessBuilder(command("dir", command))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try (var _ = gateway("session: request_reply")) {
            await("snmptrapd listens", () -> run("dir", "ss -Huln").contains(":" + PORT));

            var output = run(
                    "dev",
                    environment + "snmpinform -d -v 2c -c public -r 0 -t 10 " + SECOND_ADDRESS
                            + ":514 1 1.3.6.1.4.1.8072.2.3.0.1");

            assertThat(output).containsPattern("Received \\d+ byte packet from UDP: \\[" + SECOND_ADDRESS + "]:514");
        } finally {
            receiver.destroyForcibly().onExit().join();
        }
    }

    @Test
    void transparentIsRefusedWithoutTheCapability(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("gateway.yaml"), """
                version: 1
                listeners:
                  - {name: syslog, protocol: udp, address: "0.0.0.0:514", source_address: transparent,
                     target: {cluster: one, service: http}}
                clusters:
                  - name: one
                    directors:
                      - {name: a, address: 127.0.0.1, services: {http: 8001}}
                      - {name: b, address: 127.0.0.2, services: {http: 8002}}
                      - {name: c, address: 127.0.0.3, services: {http: 8003}}
                """);
        var prefix = command("gw", "setpriv --bounding-set -net_admin,-net_raw --inh-caps -net_admin,-net_raw");

        try (var process = JavaProcess.startWithPrefix(
                prefix, folder.resolve("log"), List.of("-Xmx192m"), Usher.class, "gateway", file.toString())) {
            assertThat(process.exitCode(120)).isNotZero();
            assertThat(process.output()).contains("listener syslog").contains("needs the capability CAP_NET_ADMIN");
        }
    }

    private UdpPeer.Datagram relayOne(String yaml, String text) {
        try (var device = in("dev", () -> new UdpPeer(DEVICE, 40_000));
                var director = in("dir", () -> new UdpPeer(DIRECTOR, PORT));
                var _ = gateway(yaml)) {
            device.send(ASKED, text);
            return director.await(0);
        }
    }

    private TestGateway gateway(String yaml) {
        return gateway(TestGatewayOptions.with(), "address: '0.0.0.0:514', " + yaml);
    }

    /// Its event loops are started in the namespace, and so stay there.
    private TestGateway gateway(TestGatewayOptions options, String yaml) {
        options.director("a", PORT).listener("protocol: udp, " + yaml);
        var gateway = in("gw", options::start);
        gateway.changeDirector(
                "a",
                one -> new Director(
                        one.cluster(),
                        DirectorSettings.of(one.name(), DIRECTOR, 8081, one.services()),
                        one.eligibility(),
                        0,
                        false));
        return gateway;
    }

    private <T> T in(String node, Supplier<T> create) {
        return CompletableFuture.supplyAsync(create, task -> network.startThread(node, node, task))
                .join();
    }

    private String run(String node, String line) {
        return SystemCommand.run(command(node, line).toArray(String[]::new));
    }

    private List<String> command(String node, String line) {
        var command = new ArrayList<>(network.commandPrefix(node));
        command.addAll(List.of(line.split(" ")));
        return command;
    }
}
