package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RecordingDirector;
import dev.usher.gateway.testkit.SimpleHttpHead;
import io.vertx.core.json.JsonObject;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Tests the allow-lists of two clusters, behind one listener for both and one for the first cluster only.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterAllowListIT {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final String FIRST_ONLY = "127.0.0.1";
    private static final String SECOND_ONLY = "127.0.0.2";
    private static final String NEITHER = "127.0.0.3";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final LocalPorts ports = new LocalPorts();
    private final int bothPort = ports.findFree();
    private final int firstPort = ports.findFree();
    private RecordingDirector director;
    private GatewayProcess gateway;

    private record Response(SimpleHttpHead head, String body) {}

    @BeforeAll
    void start(@TempDir Path folder) {
        director = RecordingDirector.start("director", folder.resolve("events"));
        gateway =
                GatewayProcess.start(folder, ports, "{ready_delay: 0s}", yaml()).awaitReady();
        Eventually.holds(
                "both clusters are served",
                LIMIT,
                () -> answers(FIRST_ONLY, "/first") && answers(SECOND_ONLY, "/second"));
    }

    private boolean answers(String source, String path) {
        try {
            return request(source, path).head.status() == 200;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterAll
    void stop() {
        gateway.close();
        director.close();
    }

    @Test
    void eachAddressReachesTheClusterThatAllowsIt() throws IOException {
        var toFirst = request(FIRST_ONLY, "/first");
        var toSecond = request(SECOND_ONLY, "/second");

        assertThat(toFirst.head.status()).isEqualTo(200);
        assertThat(toSecond.head.status()).isEqualTo(200);
    }

    @Test
    void anAddressThatOnlyAnotherClusterAllowsGets403() throws IOException {
        assertForbidden(request(FIRST_ONLY, "/second"));
        assertForbidden(request(SECOND_ONLY, "/first"));
    }

    @Test
    void anAddressThatNoClusterAllowsIsDisconnectedAtOnce() throws IOException {
        assertThat(get(NEITHER, bothPort, "/first")).isNull();
        assertThat(get(SECOND_ONLY, firstPort, "/first")).isNull();

        assertRejectedAtAccept("both", NEITHER);
        assertRejectedAtAccept("first", SECOND_ONLY);
    }

    private static void assertForbidden(Response response) {
        assertThat(response.head.status()).isEqualTo(403);
        assertThat(response.head.field("content-type")).isEqualTo("application/problem+json");
        assertThat(new JsonObject(response.body).getString("code")).isEqualTo("acl_denied");
        assertThat(new JsonObject(response.body).getInteger("status")).isEqualTo(403);
    }

    private void assertRejectedAtAccept(String listener, String source) {
        Eventually.holds(
                "the access log has the rejection of " + source,
                LIMIT,
                () -> ReceivedEvents.lines(gateway.accessLog()).stream()
                        .map(JsonObject::new)
                        .anyMatch(line -> line.getString("listener").equals(listener)
                                && line.getString("source").equals(source)
                                && line.getInteger("status") == 0
                                && "acl_denied".equals(line.getString("cause"))));
        var metric = "usher_refused_total{listener=\"" + listener + "\",reason=\"acl_denied\"}";
        assertThat(gateway.adminApi().metric(metric)).isNotNull().isPositive();
    }

    private Response request(String source, String path) throws IOException {
        return Objects.requireNonNull(get(source, bothPort, path), "closed without a response");
    }

    /// Sends a request from `source`; null if the connection is closed without a response.
    private static @Nullable Response get(String source, int port, String path) throws IOException {
        try (var socket = new Socket(LOOPBACK, port, InetAddress.ofLiteral(source), 0)) {
            var request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            var in = new BufferedInputStream(socket.getInputStream());
            var head = SimpleHttpHead.read(in);
            return head == null ? null : new Response(head, head.body(in));
        } catch (SocketException reset) {
            return null;
        }
    }

    private String yaml() {
        return """
                listeners:
                  - name: both
                    address: 127.0.0.1:%d
                    routes:
                      - {match: {path_prefix: /first}, target: {cluster: first, service: http}}
                      - {match: {path_prefix: /second}, target: {cluster: second, service: http}}
                  - name: first
                    address: 127.0.0.1:%d
                    target: {cluster: first, service: http}
                clusters:
                %s%s""".formatted(bothPort, firstPort, cluster("first", FIRST_ONLY), cluster("second", SECOND_ONLY));
    }

    private String cluster(String name, String source) {
        var directors = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> "      - {name: %s-%d, address: 127.0.0.1, port: %d, services: {http: %d}}"
                        .formatted(name, number, ports.findConsecutive(2), director.port()))
                .collect(Collectors.joining("\n"));
        return """
                  - name: %s
                    directors:
                %s
                    access: {restriction: {enabled: true, sources: [%s]}}
                """.formatted(name, directors, source);
    }
}
