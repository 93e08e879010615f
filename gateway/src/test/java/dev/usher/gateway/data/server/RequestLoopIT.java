package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.channel.CapturedWarnings;
import dev.usher.gateway.core.config.cluster.HeaderSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.WebSocketFrames;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Gateways whose Directors are gateways. All have the same names.
class RequestLoopIT {

    @ParameterizedTest
    @EnumSource(names = {"AUTO", "H2C"})
    void everyKindOfRequestEndsAfterOneRoundAndEjectsNobody(ServiceSettings.Protocol protocol) throws IOException {
        try (var first = towards(ConnectionFaults.closedPort())
                        .service(protocol, null)
                        .start();
                var second = towards(first.port())
                        .director("also", first.port())
                        .director("third", first.port())
                        .service(protocol, null)
                        .start();
                var http2 = RawHttp2Connection.connect(first.port())) {
            leadTo(first, second.port());

            for (int id = 1; id < 20; id += 2) {
                try (var client = RawClient.connect(first.port())) {
                    var response = id == 1
                            ? client.send(WebSocketFrames.request("/", "")).reply()
                            : client.post("/", "data");
                    assertThat(response.code()).isEqualTo("loop_detected");
                    assertThat(response.status()).isEqualTo(503);
                }
                http2.request(id, "POST", "/", true, "content-type: application/grpc");
                assertThat(http2.response(id).toString()).contains("grpc-status=14", "loop_detected");
            }

            first.awaitIdle();
            second.awaitIdle();
            assertThat(second.logEntries()).hasSize(20);
            assertThat(second.ejected()).isEmpty();
            disconnect(first, "next");
            disconnect(second, "next", "also", "third");
        }
    }

    /// The token is gone by then, and a sender drops its data after a 401.
    @Test
    void aLoopThroughAFallbackIsNoMissingToken() throws IOException {
        var options = TestGatewayOptions.with().listener(RoutingIT.FALLBACK).token("agent", "secret", Long.MAX_VALUE);
        try (var second = towards(ConnectionFaults.closedPort()).start();
                var first = RoutingIT.start(options, ConnectionFaults.closedPort(), second.port(), Map.of());
                var client = RawClient.connect(first.port())) {
            leadTo(second, first.port());

            client.send("GET / HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer secret\r\n\r\n");

            assertThat(client.reply().code()).isEqualTo("loop_detected");
            disconnect(second, "next");
        }
    }

    @Test
    void aCopyThatComesBackIsNotCopiedAgain() throws IOException {
        var options = TestGatewayOptions.with()
                .listener("target: {cluster: eu-west, service: http, copy_to: {cluster: standby, service: http}}");
        try (var director = StubDirector.answering("a");
                var second = towards(ConnectionFaults.closedPort()).start();
                var first = RoutingIT.start(options, director.port(), second.port(), Map.of());
                var client = RawClient.connect(first.port())) {
            leadTo(second, first.port());

            assertThat(client.post("/", "data").status()).isEqualTo(200);

            assertThat(first.logEntry(1)).extracting(AccessLogEntry::cause).hasToString("LOOP_DETECTED");
            assertThat(director.received()).hasSize(1);
            disconnect(second, "next");
        }
    }

    @Test
    void theMarksOfGatewaysSurviveAServiceThatRemovesTheHeader() throws IOException {
        var removing = new Cluster.Service(
                ServiceSettings.Protocol.AUTO,
                null,
                ServiceHeaders.of(new HeaderSettings(Map.of(), List.of("CDN-Loop"), false)));
        try (var director = StubDirector.answering("a");
                var second = towards(director.port()).service(removing).start();
                var first = towards(second.port()).service(removing).start();
                var client = RawClient.connect(first.port())) {
            client.send("GET / HTTP/1.1\r\nHost: h\r\nCDN-Loop: edge\r\n\r\n").reply();

            assertThat(director.received().getFirst().fieldValues("CDN-Loop"))
                    .hasSize(2)
                    .allMatch(value -> value.startsWith("usher-"));
        }
    }

    @Test
    void withoutMarksTenGatewaysInViaAreALoop() throws IOException {
        try (var director = StubDirector.answering("a");
                var gateway = towards(director.port()).start();
                var client = RawClient.connect(gateway.port())) {
            var nine =
                    "GET / HTTP/1.1\r\nHost: h\r\n" + "Via: 1.1 usher, 1.1 usher-lb, 2 usher,1.0 usher\r\n".repeat(3);

            assertThat(client.send(nine + "\r\n").reply().status()).isEqualTo(200);
            assertThat(client.send(nine + "via: 1.1 usher\r\n\r\n").reply().code())
                    .isEqualTo("loop_detected");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/plain", "application/grpc"})
    void aFirstClusterThatLoopsIsLoggedOnceAndLeftForTheFallback(String type) throws IOException {
        var time = new ScaledTicker(0);
        var options = TestGatewayOptions.with().ticker(time).listener(RoutingIT.FALLBACK);
        try (var log = CapturedWarnings.of("dev.usher.gateway.data.pipeline");
                var fallback = StubDirector.answering("b");
                var second = towards(ConnectionFaults.closedPort()).start();
                var first = RoutingIT.start(options, second.port(), fallback.port(), Map.of());
                var client = RawHttp2Connection.connect(first.port())) {
            leadTo(second, first.port());

            for (int id = 1; id < 10; id += 2) {
                time.skip(Duration.ofSeconds(1));
                client.request(id, "POST", "/", true, "content-type: " + type).response(id);
            }

            var stages = first.explain("/").stages().toString();
            disconnect(second, "next");
            assertThat(stages).contains("the fallback of", "loop");
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("has come back"))
                    .hasSize(1);
        }
    }

    @Test
    void aChainOfEqualGatewaysIsNoLoop() throws IOException {
        try (var director = StubDirector.answering("a");
                var third = towards(director.port()).start();
                var second = towards(third.port()).start();
                var first = towards(second.port()).start();
                var client = RawClient.connect(first.port())) {
            assertThat(client.post("/", "data").status()).isEqualTo(200);

            assertThat(director.received().getFirst().fieldValues("CDN-Loop"))
                    .hasSize(3)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void onlyTheSameRouteIsALoopAlsoIfAProxyHasJoinedTheMarks() throws IOException {
        var routes = "routes: [{match: {path_prefix: /second}, %1$s}, {%1$s}]"
                .formatted("target: {cluster: eu-west, service: http}");
        try (var director = StubDirector.answering("a");
                var gateway = towards(director.port()).listener(routes).start();
                var client = RawClient.connect(gateway.port())) {
            client.get("/");
            var rest = " HTTP/1.1\r\nHost: h\r\ncdn-loop: edge, %s,other; a=1\r\n\r\n"
                    .formatted(director.received().getFirst().field("CDN-Loop"));

            assertThat(client.send("GET /second" + rest).reply().status()).isEqualTo(200);
            assertThat(client.send("GET /" + rest).reply().code()).isEqualTo("loop_detected");
        }
    }

    private static TestGatewayOptions towards(int port) {
        return TestGatewayOptions.with().director("next", port);
    }

    /// The gateway that is closed first waits until no other one is connected to it.
    private static void disconnect(TestGateway gateway, String... directors) {
        gateway.awaitIdle();
        for (var director : directors) {
            gateway.dataPlane().closeIdleUpstream(gateway.directorState(director));
        }
    }

    private static void leadTo(TestGateway gateway, int port) {
        var settings = SampleClusters.director("next", port).settings();
        gateway.changeDirector(
                "next", before -> new Director(before.cluster(), settings, before.eligibility(), 0, false));
        gateway.setHealth("next", DirectorHealth.UP);
    }
}
