package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The health checks of a load balancer in front of the gateway are no data.
@Timeout(60)
class ForeignHealthChecksIT {
    private static final String GRPC = "content-type: application/grpc";
    private static final String ALB = "/AWS.ALB/healthcheck";
    private static final String EXPORT = "/opentelemetry.proto.collector.logs.v1.LogsService/Export";

    @AutoClose
    private final ServerSocket collector = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    private final TestGatewayOptions options = TestGatewayOptions.with().director("a", collector.getLocalPort());

    ForeignHealthChecksIT() throws IOException {
        collector.setSoTimeout(10_000);
    }

    @ParameterizedTest
    @CsvSource({
        ALB + ", '', 0",
        "/grpc.health.v1.Health/Check, service, 0",
        "/any.Service/Ping, '', 0",
        "/health.Records/Export, data, 1",
        EXPORT + ", data, 1"
    })
    void aCallThatTheDirectorRejectsIsLostOnlyIfItHasData(String path, String message, int lost) throws IOException {
        try (var gateway = options.clusterAllowList("127.0.0.1").start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", path, false, GRPC).data(1, "\0\0\0\0" + (char) message.length() + message, true);
            try (var director = RawHttp2Connection.accept(collector)) {
                var frame = director.nextRequest();
                while (!frame.endsStream()) {
                    frame = director.awaitFrame(Http2FrameTypes.DATA);
                }
                director.respond(1, 200, true, GRPC, "grpc-status: 12");

                assertThat(client.response(1).headers()).containsEntry("grpc-status", "12");
                assertUndelivered(gateway, lost);
                assertThat(gateway.directorState("a").failures()).isEqualTo(lost);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "POST, " + ALB + ", any, false, 0",
        "POST, /grpc.health.v1.Health/Watch, any, false, 0",
        "POST, /any.Service/Ping, ELB-HealthChecker/2.0, false, 0",
        "POST, " + EXPORT + ", any, true, 1",
        "GET, /, any, true, 0",
        "GET, /-/healthy, any, false, 0",
        "GET, /, Consul Health Check, false, 0",
        "GET, /query, any, false, 1"
    })
    void aCheckThatTheGatewayRefusesIsNoRefusedData(
            String method, String path, String agent, boolean trusted, int refused) throws IOException {
        options.token("good", "good", Long.MAX_VALUE).trustedProxies(trusted ? "127.0.0.1" : "127.0.0.2");
        boolean call = method.equals("POST");
        try (var gateway = options.start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, method, path, !call, call ? GRPC : "accept: */*", "user-agent: " + agent);

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.TOKEN_MISSING);
            assertUndelivered(gateway, refused);
        }
    }

    @Test
    void aRejectedPartOfATraceExportIsAFailureOfItsDirector() throws IOException {
        var oneSpan = "\0\0\0\0\30\n\26\22\24\22\22\n\20" + "t".repeat(16);
        try (var gateway = options.balancing("policy: consistent_hash, hash_on: trace_id")
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", EXPORT.replace("logs.v1.Logs", "trace.v1.Trace"), false, GRPC)
                    .data(1, oneSpan, true);
            try (var director = RawHttp2Connection.accept(collector)) {
                director.response(1);
                director.respond(1, 200, true, GRPC, "grpc-status: 12");

                client.response(1);
                gateway.awaitPeriodicRun();
                assertThat(gateway.directorState("a").failures()).isOne();
            }
        }
    }

    @Test
    void theManualsSetUpPassesTheCheckOfAnAlbWhileTheGatewayIsReadyAndAdmitsOnlyAgents() throws Exception {
        var token = "authorization: Bearer good";
        var agent = "x-forwarded-for: 192.0.2.1";
        try (var gateway = fromManual().start()) {
            assertThat(call(gateway, ALB, GRPC)).isEqualTo("12");
            assertUndelivered(gateway, 0);

            assertThat(call(gateway, EXPORT, GRPC, agent)).isEqualTo("16");
            assertThat(call(gateway, EXPORT, GRPC, token)).isEqualTo("7");
            try (var client = RawHttp2Connection.connect(gateway.port())
                            .request(1, "POST", EXPORT, true, GRPC, token, agent);
                    var director = RawHttp2Connection.accept(collector)) {
                director.respond(director.nextRequest().streamId(), 200, true, GRPC, "grpc-status: 0");
                assertThat(client.response(1).headers()).containsEntry("grpc-status", "0");
            }

            gateway.dataPlane().updateIsolation(true, Duration.ZERO);
            assertThat(call(gateway, ALB, GRPC)).isEqualTo("14");
            gateway.dataPlane().updateIsolation(false, Duration.ZERO);
            assertThat(call(gateway, ALB, GRPC)).isEqualTo("12");
            gateway.dataPlane().beginShutdown(Duration.ZERO);
            assertThat(call(gateway, ALB, GRPC)).isEqualTo("14");
        }
    }

    /// The page's last example, on loopback and without TLS.
    private TestGatewayOptions fromManual() throws IOException, NoSuchAlgorithmException {
        var page = Files.readString(Path.of("../docs/traffic/source-address.md"));
        var digest = MessageDigest.getInstance("SHA-256").digest("good".getBytes(StandardCharsets.US_ASCII));
        var parts = page.substring(page.lastIndexOf("trusted_proxies:"), page.lastIndexOf("```"))
                .replaceAll(" +#.*", "")
                .replace("10.0.0.0/27", "127.0.0.1")
                .replace("10.0.1.11:4317", "127.0.0.1:" + collector.getLocalPort())
                .replaceAll("sha256:\\w+", "sha256:" + HexFormat.of().formatHex(digest))
                .split("\nclusters:", -1);
        return TestGatewayOptions.with().listener(parts[0].replace('\n', ',')).clusters(parts[1]);
    }

    private static String call(TestGateway gateway, String path, String... fields) throws IOException {
        try (var client = RawHttp2Connection.connect(gateway.port())) {
            return client.request(1, "POST", path, true, fields)
                    .response(1)
                    .headers()
                    .getOrDefault("grpc-status", "");
        }
    }

    private static void assertUndelivered(TestGateway gateway, int kinds) {
        gateway.logEntry(0);
        gateway.reportDirectors();
        gateway.dataPlane().overview().measureNow();
        assertThat(gateway.metrics().lines())
                .filteredOn(line -> line.startsWith("usher_request_outcomes_total") && !line.endsWith(" 0.0"))
                .filteredOn(line -> !line.contains("delivered"))
                .hasSize(kinds);
        if (kinds == 0) {
            assertThat(gateway.dataPlane().overview().findings())
                    .extracting(Finding::state)
                    .containsExactly(Finding.State.ALL_DELIVERED);
        }
    }
}
