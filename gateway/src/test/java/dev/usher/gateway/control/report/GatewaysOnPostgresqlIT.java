package dev.usher.gateway.control.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestPostgresql;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two gateway processes show each other's listeners, and the exact sum of their requests and messages.
@Tag("soak")
class GatewaysOnPostgresqlIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final LocalPorts ports = new LocalPorts();

    @TempDir
    private Path folder = Path.of("");

    @Test
    void eachGatewayShowsBothUntilTheStoreFails() throws Exception {
        try (var server = TestPostgresql.start();
                var http = StubDirector.answering("stub");
                var tcp = new ServerSocket(0, 50, LOOPBACK);
                var udp = new DatagramSocket(0, LOOPBACK)) {
            var shared = """
                    store: {url: "%s", secret_key: "%s"}
                    clusters:
                      - name: west
                        type: pool
                        directors: [{name: d, address: 127.0.0.1, services: {http: %d, tcp: %d, udp: %d}}]
                    """.formatted(
                            TestPostgresql.url(server.createDatabase()),
                            "ab".repeat(32),
                            http.port(),
                            tcp.getLocalPort(),
                            udp.getLocalPort());
            try (var one = startAndSend("one", shared, 3);
                    var two = startAndSend("two", shared, 4)) {
                for (var path : List.of("/clusters/west", "/directors/d")) {
                    Eventually.holds(
                            "all messages are counted",
                            LIMIT,
                            () -> sum(one, path, "all", "messages") == 14 && sum(two, path, "all", "messages") == 14);
                    assertThat(sum(one, path, "this", "messages")).isEqualTo(6);
                }
                assertThat(sum(one, "/clusters/west", "all", "requests"))
                        .isGreaterThanOrEqualTo(7)
                        .isEqualTo(sum(one, "/clusters/west", "this", "requests")
                                + sum(two, "/clusters/west", "this", "requests"));
                assertThat(one.runCommand("get", "listeners", "web")).isZero();
                assertThat(folder.resolve("one/usher.log"))
                        .content()
                        .contains(
                                "Listener web of two",
                                "3 no_route",
                                "4 no_route",
                                "path_prefix: /v1/",
                                "header: x-key -> west/http")
                        .doesNotContain("hush");

                server.kill();

                assertThat(sum(one, "/clusters/west", "all", "messages")).isEqualTo(6);
                assertThat(one.runCommand("get", "gateways")).isZero();
                assertThat(folder.resolve("one/usher.log")).content().contains("other gateways are not shown");
            }
        }
    }

    private GatewayProcess startAndSend(String name, String shared, int count) throws IOException {
        int web = ports.findFree();
        int syslog = ports.findFree();
        var yaml = shared + """
                listeners:
                  - name: web
                    address: 127.0.0.1:%d
                    routes:
                      - {match: {path_prefix: /v1/}, target: {cluster: west, service: http}}
                      - {match: {header: {X-Key: hush}}, target: {cluster: west, service: http}}
                  - {name: tcp, protocol: tcp, framing: lf, address: "127.0.0.1:%d", target: {cluster: west, service: tcp}}
                  - {name: udp, protocol: udp, address: "127.0.0.1:%<d", target: {cluster: west, service: udp}}
                """.formatted(web, syslog);
        var gateway = GatewayProcess.startNamed(
                        name, Files.createDirectory(folder.resolve(name)), ports, "{ready_delay: 0s}", yaml)
                .awaitReady();
        var message = "<13>hello\n".getBytes(StandardCharsets.US_ASCII);
        try (var agent = new AdminApi(web, "none");
                var tcp = new Socket(LOOPBACK, syslog);
                var udp = new DatagramSocket()) {
            for (int i = 0; i < count; i++) {
                agent.statusOrZero("/v1/logs");
                agent.statusOrZero("/elsewhere");
                tcp.getOutputStream().write(message);
                udp.send(new DatagramPacket(message, message.length, LOOPBACK, syslog));
            }
        }
        return gateway;
    }

    private static long sum(GatewayProcess gateway, String path, String gateways, String column) {
        var traffic = gateway.adminApi()
                .get("/api/v1" + path + "/traffic?gateways=" + gateways)
                .json();
        return traffic.getJsonObject("total").getJsonArray(column).stream()
                .mapToLong(value -> value instanceof Number number ? number.longValue() : 0)
                .sum();
    }
}
