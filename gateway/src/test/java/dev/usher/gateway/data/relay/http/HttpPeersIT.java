package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs other people's senders and servers directly and through the gateway, and compares the results. Their settings
/// are the defaults, except for intervals and counts that only shorten the test.
@Tag("full")
class HttpPeersIT {
    private static final String PYTHON = "/usr/bin/python3";
    private static final String OPENTELEMETRY_PYTHON = "/opt/usher-tests/opentelemetry/bin/python";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final int nginxPort = new LocalPorts().findFree();
    private final int peerPort = new LocalPorts().findFree();
    private final Path folder;

    HttpPeersIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void nginxAnswersUnusualHeadsAsItDoesDirectly() throws IOException {
        try (var _ = startNginx("; return 200;");
                var gateway = gatewayTo(nginxPort)) {
            assertThat(statuses(gateway.port())).isEqualTo(statuses(nginxPort)).containsExactly(200, 200, 200, 400);
        }
    }

    private static List<Integer> statuses(int port) throws IOException {
        var statuses = new ArrayList<Integer>();
        for (var head : List.of(
                "/write HTTP/1.0",
                "http://a/write HTTP/1.0",
                "/write HTTP/1.1\r\nHost: a\r\nx_request_id: 7",
                "/write HTTP/1.1")) {
            try (var client = RawClient.connect(port)) {
                statuses.add(client.send("POST " + head + "\r\nContent-Length: 1\r\n\r\nx")
                        .reply()
                        .status());
            }
        }
        return statuses;
    }

    /// For a target with several addresses, grpcio sends their list as the authority.
    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:%d", "ipv4:127.0.0.1:%1$d,127.0.0.1:%1$d"})
    void grpcioGetsItsMetadataBack(String target) {
        try (var _ = startGrpcio();
                var gateway = gatewayTo(peerPort)) {
            assertThat(grpcio("metadata", target.formatted(gateway.port())))
                    .isEqualTo(grpcio("metadata", target.formatted(peerPort)))
                    .containsExactly("OK tenant_id=7", "OK x_request_id=7", "OK x_api_key=7", "OK keep_alive=7");
        }
    }

    /// nginx retires a connection with a single GOAWAY, by default after 1,000 requests.
    @Test
    @Tag("soak")
    void largeCallsSurviveTheConnectionsThatNginxRetires() throws IOException {
        try (var _ = startGrpcio();
                var _ = startNginx(
                        " http2; keepalive_requests 20; location / { grpc_pass 127.0.0.1:" + peerPort + "; }");
                var gateway = gatewayTo(nginxPort)) {
            assertThat(grpcio("load", "127.0.0.1:" + gateway.port()))
                    .isEqualTo(grpcio("load", "127.0.0.1:" + peerPort))
                    .containsExactly("{'OK': 400}");
        }
    }

    /// One Prometheus writes each sample in a request of its own to both destinations, so the bodies are equal.
    @Test
    void prometheusLosesNoSampleAtARateLimit() throws IOException {
        var direct = new CopyOnWriteArrayList<String>();
        var relayed = new CopyOnWriteArrayList<String>();
        try (var collector = collector(direct);
                var gateway = rateLimitedGateway(relayed, 3)) {
            Files.writeString(folder.resolve("rules.yml"), "groups: [{name: a, rules: [{record: now, expr: time()}]}]");
            Files.writeString(folder.resolve("prometheus.yml"), """
                    global: {evaluation_interval: 50ms}
                    rule_files: [rules.yml]
                    remote_write:
                      - {url: "http://127.0.0.1:%d/api/v1/write", queue_config: {max_samples_per_send: 1}}
                      - {url: "http://127.0.0.1:%d/api/v1/write", queue_config: {max_samples_per_send: 1}}
                    """.formatted(collector.port(), gateway.port()));
            try (var prometheus = ExternalProgram.start(
                    folder,
                    List.of(
                            "prometheus",
                            "--config.file=prometheus.yml",
                            "--storage.tsdb.path=data",
                            "--web.listen-address=127.0.0.1:0"))) {
                Eventually.holds("a sample has arrived both ways after a refusal", LIMIT, () -> {
                    prometheus.assertRunning();
                    return gateway.logEntries().stream()
                                    .dropWhile(entry -> entry.cause() == null)
                                    .anyMatch(entry -> entry.cause() == null)
                            && direct.contains(relayed.getLast());
                });
                // The two queues need not begin and end with the same sample.
                var expected = List.copyOf(direct);
                assertThat(expected)
                        .containsSequence(
                                relayed.stream().filter(expected::contains).toList());
                assertThat(prometheus.output()).doesNotContain("non-recoverable");
            }
        }
    }

    @Test
    @Tag("soak")
    void thePythonSdkLosesNoSpanAtARateLimit() {
        var direct = new CopyOnWriteArrayList<String>();
        var relayed = new CopyOnWriteArrayList<String>();
        try (var collector = collector(direct);
                var gateway = rateLimitedGateway(relayed, 2)) {
            for (int port : List.of(collector.port(), gateway.port())) {
                ExternalProgram.run(folder, OPENTELEMETRY_PYTHON, script("otlp_sender.py"), Integer.toString(port));
            }

            assertThat(spanNames(relayed)).isEqualTo(spanNames(direct)).containsExactly("span-0", "span-1", "span-2");
        }
    }

    private static List<String> spanNames(List<String> bodies) {
        return bodies.stream()
                .map(body -> body.replaceAll("(?s).*(span-\\d).*", "$1"))
                .toList();
    }

    private static StubDirector collector(List<String> bodies) {
        return StubDirector.scripted("collector", connection -> {
            for (var request = connection.request(); request != null; request = connection.request()) {
                bodies.add(request.body().toString());
                connection.ok("");
            }
        });
    }

    private static TestGateway rateLimitedGateway(List<String> bodies, int perSecond) {
        return TestGatewayOptions.with(collector(bodies))
                .listener("limits: {requests_per_second_per_source: " + perSecond + "}")
                .start();
    }

    private static TestGateway gatewayTo(int port) {
        return TestGatewayOptions.with()
                .director("peer", port)
                .listener("timeouts: {connect: 1m}")
                .start();
    }

    /// @param server what follows the address of `listen`
    private ExternalProgram startNginx(String server) throws IOException {
        Files.writeString(folder.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; events {}
                http { access_log off; server { listen 127.0.0.1:%d%s } }
                """.formatted(nginxPort, server));
        var nginx = ExternalProgram.start(
                folder, List.of("nginx", "-e", "stderr", "-p", folder.toString(), "-c", "nginx.conf"));
        nginx.awaitListening(nginxPort);
        return nginx;
    }

    private ExternalProgram startGrpcio() {
        var server = ExternalProgram.start(
                folder, List.of(PYTHON, script("grpc_peer.py"), "serve", Integer.toString(peerPort)));
        server.awaitListening(peerPort);
        return server;
    }

    private List<String> grpcio(String command, String target) {
        return ExternalProgram.run(folder, PYTHON, script("grpc_peer.py"), command, target)
                .lines()
                .toList();
    }

    private static String script(String name) {
        return Path.of("src/test/resources/peers", name).toAbsolutePath().toString();
    }
}
