package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RecordingDirector;
import dev.usher.gateway.testkit.SimpleHttpHead;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests deny lists and files of sources in a whole gateway.
@Tag("soak")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DenyListIT {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String ALLOWED = "site,network\nlab,127.0.0.0/28\n";
    private static final String DENIED = "# scanners\n::ffff:127.0.0.3\n";
    private static final int CLOSED = 0;

    private final LocalPorts ports = new LocalPorts();
    private final int http = ports.findFree();
    private final int tcp = ports.findFree();
    private final int udp = ports.findFree();
    private Path allowed;
    private Path denied;
    private RecordingDirector director;
    private GatewayProcess gateway;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        allowed = Files.writeString(folder.resolve("allowed.csv"), ALLOWED);
        denied = Files.writeString(folder.resolve("denied.txt"), DENIED);
        director = RecordingDirector.start("director", folder.resolve("events"));
        gateway = GatewayProcess.start(
                        folder, ports, "{ready_delay: 0s}", """
                listeners:
                  - name: http
                    address: 127.0.0.1:%d
                    trusted_proxies: [127.0.0.1]
                    target: {cluster: listed, service: http}
                  - {name: tcp, protocol: tcp, address: "127.0.0.1:%d", target: {cluster: open, service: http}}
                  - {name: udp, protocol: udp, address: "127.0.0.1:%d", target: {cluster: open, service: http}}
                clusters:
                  - name: listed
                    directors: ["127.0.0.1:%4$d"]
                    access:
                      restriction: {enabled: true, sources: [127.0.1.1], sources_file: allowed.csv}
                      deny: [127.0.0.2]
                      deny_file: denied.txt
                  - name: open
                    directors: ["127.0.0.1:%4$d"]
                    access: {deny: [127.0.0.2], deny_file: denied.txt}
                """.formatted(http, tcp, udp, director.port()))
                .awaitReady();
        Eventually.holds(
                "both lists admit",
                LIMIT,
                () -> Stream.of("127.0.0.9", "127.0.1.1")
                        .allMatch(source -> status(source, http, "") == 200 && status(source, tcp, "") == 200));
    }

    @AfterAll
    void stop() {
        gateway.close();
        director.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.2", "127.0.0.3"})
    void aDeniedSourceIsRefusedByEveryWay(String source) throws IOException {
        assertThat(status(source, http, "")).isEqualTo(CLOSED);
        assertThat(status(source, tcp, "")).isEqualTo(CLOSED);
        assertThat(status("127.0.0.1", http, "X-Forwarded-For: " + source + "\r\n"))
                .isEqualTo(403);
        assertThat(status("127.0.0.1", http, "X-Forwarded-For: ::ffff:" + source + "\r\n"))
                .isEqualTo(403);
        try (var socket = new DatagramSocket(0, InetAddress.ofLiteral(source))) {
            socket.send(new DatagramPacket(new byte[] {'x'}, 1, LOOPBACK, udp));
        }
        Eventually.holds(
                "a datagram is refused",
                LIMIT,
                () -> gateway.adminApi().metrics().entrySet().stream()
                        .anyMatch(
                                series -> series.getKey().matches(".*\"udp\".*acl_denied.*") && series.getValue() > 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "tcp", "udp"})
    void explainNamesTheEntryWithItsFileAndLine(String listener) {
        assertThat(explain(listener, "127.0.0.2")).contains("denied by 127.0.0.2 on the deny list of ");
        assertThat(explain(listener, "127.0.0.3")).contains("denied by ::ffff:127.0.0.3 (" + denied + ", line 2)");
        assertThat(explain("http", "127.0.0.8")).contains("127.0.0.0/28 (" + allowed + ", line 2)");
    }

    @Test
    void aNewLineEndsAnOpenConnectionWhileTheOtherFileIsFaulty() throws IOException {
        Files.writeString(allowed, "10.0.0.0/33\n");
        Eventually.holds(
                "a finding names the line",
                LIMIT,
                () -> gateway.adminApi().get("/api/v1/overview").body().contains("allowed.csv: line 1"));

        try (var open = connect("127.0.0.4", tcp)) {
            assertThat(request(open, "")).isEqualTo(200);
            Files.writeString(denied, DENIED + "127.0.0.4\n");

            Eventually.holds("the connection ends", LIMIT, () -> request(open, "") == CLOSED);
        }

        assertThat(status("127.0.0.4", http, "")).isEqualTo(CLOSED);
        assertThat(status("127.0.0.9", http, "")).isEqualTo(200);
        assertThat(gateway.adminApi().get("/api/v1/clusters/open").json().encode())
                .contains(denied + "\",\"count\":2");

        Files.writeString(allowed, ALLOWED);
        Files.writeString(denied, DENIED);
        assertThat(gateway.runCommand(
                        "reload", denied.resolveSibling("gateway.yaml").toString()))
                .isZero();
        assertThat(status("127.0.0.4", http, ""))
                .as("a reload returns when the source has left")
                .isEqualTo(200);
    }

    private String explain(String listener, String source) {
        return gateway.adminApi()
                .get("/api/v1/explain?listener=" + listener + "&source=" + source)
                .body();
    }

    private static int status(String source, int port, String fields) {
        try (var socket = connect(source, port)) {
            return request(socket, fields);
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }

    private static Socket connect(String source, int port) throws IOException {
        var socket = new Socket(LOOPBACK, port, InetAddress.ofLiteral(source), 0);
        socket.setSoTimeout((int) LIMIT.toMillis());
        return socket;
    }

    private static int request(Socket socket, String fields) {
        try {
            socket.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: localhost\r\n" + fields + "\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            var in = new BufferedInputStream(socket.getInputStream());
            var head = SimpleHttpHead.read(in);
            if (head == null) {
                return CLOSED;
            }
            head.body(in);
            return head.status();
        } catch (SocketException _) {
            return CLOSED;
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }
}
