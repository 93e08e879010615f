package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ReceivedRequest;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The path and the host that Directors get.
class PathAndHostIT {
    private static final String ROUTES = """
            routes: [
              {match: {path_prefix: /loki}, strip_prefix: true, target: {cluster: loki}},
              {match: {path_prefix: /bare/}, strip_prefix: true, target: {cluster: plain}},
              {match: {header: {x-plain: 'yes'}}, target: {cluster: plain}},
              {match: {path_prefix: /}, target: {cluster: vm}}]""";

    @Test
    void twoTenantsAlternateOnOneHttp1Connection() throws IOException {
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port(), "auto");
                var client = RawClient.connect(gateway.port())) {
            for (int i = 0; i < 40; i++) {
                var expected = Case.ALL.get(i % Case.ALL.size());
                client.send("POST " + expected.path + " HTTP/1.1\r\nHost: sent.test\r\n"
                        + String.join("\r\n", expected.fields) + "\r\nContent-Length: 1\r\n\r\nx");

                assertThat(client.reply().status()).isEqualTo(200);
                var got = director.received().getLast();
                assertThat(got.line()).isEqualTo("POST " + expected.target + " HTTP/1.1");
                assertThat(got.field("host")).isEqualTo(expected.host.replace("PORT", "" + director.port()));
                assertThat(got.field("x-forwarded-host")).isEqualTo("sent.test");
                assertThat(got.field("x-scope-orgid")).isEqualTo(expected.tenant);
                assertThat(gateway.logEntry(i).path()).isEqualTo(expected.path.replaceFirst("\\?.*", ""));
                assertThat(gateway.logEntry(i).directorPath())
                        .isEqualTo(
                                expected.path.equals(expected.target)
                                        ? null
                                        : expected.target.replaceFirst("\\?.*", ""));
            }
        }
    }

    @Test
    void twoTenantsAlternateOnOneHttp2ConnectionAlsoWithCachedHeads() throws IOException {
        try (var listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
                var gateway = start(listener.getLocalPort(), "h2c");
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "GET", "/", true, "x-api-key: key-a");
            try (var director = RawHttp2Connection.accept(listener)) {
                director.respond(director.nextRequest().streamId(), 200, true);
                client.response(1);
                for (int id = 3; id < 63; id += 2) {
                    // The same head gets another path, as its token gets another tenant.
                    var tenantOfA = id < 43 ? "1" : "3";
                    if (id == 43) {
                        gateway.publish(_ ->
                                options(listener.getLocalPort(), "h2c", "3").snapshot(TestGateway.LISTENER));
                    }
                    var tenant = id % 4 == 1 ? tenantOfA : "2:7";
                    client.request(id, "GET", "/v1/m?x=1", true, id % 4 == 1 ? "x-api-key: key-a" : "x-api-key: key-b");
                    var head = director.nextRequest();

                    assertThat(director.decode(head))
                            .containsEntry(":path", "/insert/" + tenant + "/otlp/v1/m?x=1")
                            .containsEntry(":authority", "vm.test")
                            .containsEntry("x-scope-orgid", tenant)
                            .doesNotContainKey("host");
                    director.respond(head.streamId(), 200, true);
                    client.response(id);
                }
            }
        }
    }

    @Test
    void onlyTheMethodOfAGrpcServiceKeepsItsPath() throws IOException {
        var call = "/opentelemetry.proto.collector.logs.v1.LogsService/Export";
        var kept = List.of(call, "/Greeter/SayHello");
        var prefixed = List.of("/ingester/shutdown", "/a.b/_search", "/insert/2/a.b/C", call + "?x=1", "/.a/B", "/A/");
        try (var listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
                var gateway = start(listener.getLocalPort(), "auto");
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", call, true, "x-api-key: key-a", "content-type: application/grpc");
            try (var director = RawHttp2Connection.accept(listener)) {
                director.respond(director.nextRequest().streamId(), 200, true, "grpc-status: 0");
                int id = 3;
                for (var path : Stream.concat(kept.stream(), prefixed.stream()).toList()) {
                    client.request(id, "POST", path, true, "x-api-key: key-a", "content-type: application/grpc");
                    var head = director.nextRequest();

                    assertThat(director.decode(head))
                            .containsEntry(":path", kept.contains(path) ? path : "/insert/1/otlp" + path)
                            .containsEntry(":authority", "vm.test");
                    director.respond(head.streamId(), 200, true, "grpc-status: 0");
                    client.response(id);
                    id += 2;
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/../../2/otlp/v1/m, key-a, 400",
        "/%252e%252e/x, key-a, 400",
        "/a/..;/x, key-a, 400",
        "/bare/%c0%ae./x, key-a, 400",
        "/v1/m, key-none, 503",
        "/v1/m, key-odd, 503"
    })
    void aRequestThatCouldLeaveItsPrefixIsRefused(String path, String key, int status) throws IOException {
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port(), "auto");
                var client = RawClient.connect(gateway.port())) {
            client.send("GET " + path + " HTTP/1.1\r\nHost: a\r\nX-API-Key: " + key + "\r\n\r\n");

            assertThat(client.reply().status()).isEqualTo(status);
            assertThat(director.received()).isEmpty();
        }
    }

    @Test
    void aQueryIsNotCopiedToAServiceWithASecret() throws IOException {
        try (var main = StubDirector.answering("main");
                var trial = StubDirector.answering("trial");
                var gateway = TestGatewayOptions.with()
                        .listener("target: {cluster: main, copy_to: {cluster: trial}}")
                        .clusters("""
                                [{name: main, directors: ['127.0.0.1:%d']},
                                 {name: trial, directors: ['127.0.0.1:%d'],
                                  services: {default: {headers: {set: {Authorization: Bearer own}}}}}]""".formatted(main.port(), trial.port()))
                        .start();
                var client = RawClient.connect(gateway.port())) {
            for (var path : List.of("/api/v1/admin/tsdb/delete_series", "/api/v1/write")) {
                client.send("POST " + path + " HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\nx");
                assertThat(client.reply().status()).isEqualTo(200);
            }
            ConnectionFaults.await(
                    "one copy is dropped and one is sent",
                    () -> gateway.metrics().matches("(?s).*\"dropped\".* 1.0\n.*")
                            && !trial.received().isEmpty());

            assertThat(trial.received())
                    .singleElement()
                    .satisfies(got -> assertThat(got.line()).isEqualTo("POST /api/v1/write HTTP/1.1"));
        }
    }

    @Test
    void retriesFallbacksAndCopiesStartFromTheSendersPath() throws IOException {
        try (var closing = StubDirector.scripted("closing", connection -> connection.request());
                var first = StubDirector.answering("first");
                var spare = StubDirector.answering("spare");
                var trial = StubDirector.answering("trial");
                var gateway = TestGatewayOptions.withPooledBuffers()
                        .listener("target: {cluster: main, fallback: {cluster: spare}, copy_to: {cluster: trial}}")
                        .clusters("""
                                [{name: main, directors: ['http://127.0.0.1:%d/a', 'http://127.0.0.1:%d/a'], balancing: {policy: round_robin}},
                                 {name: spare, directors: ['127.0.0.1:%d']},
                                 {name: trial, directors: ['http://127.0.0.1:%d/c']}]""".formatted(closing.port(), first.port(), spare.port(), trial.port()))
                        .start();
                var client = RawClient.connect(gateway.port())) {
            for (int i = 0; i < 2; i++) {
                assertThat(get(client, "/v1/logs?x=1")).isEqualTo(200);
            }
            assertThat(gateway.explain("/v1/logs").exchange().directorPath()).isEqualTo("/a/v1/logs");
            gateway.setHealth("main-127.0.0.1-" + closing.port(), DirectorHealth.DOWN);
            gateway.setHealth("main-127.0.0.1-" + first.port(), DirectorHealth.DOWN);
            assertThat(get(client, "/v1/logs?x=1")).isEqualTo(200);
            assertThat(get(client, "/../x")).isEqualTo(200);
            ConnectionFaults.await(
                    "the copies are sent",
                    () -> gateway.metrics().matches("(?s).*\"dropped\".* 1.0\n.*")
                            && trial.received().size() == 3);

            assertThat(closing.received()).isNotEmpty();
            assertThat(first.received()).hasSize(2).allSatisfy(got -> {
                assertThat(got.line()).isEqualTo("GET /a/v1/logs?x=1 HTTP/1.1");
                assertThat(got.field("host")).isEqualTo("127.0.0.1:" + first.port());
            });
            assertThat(spare.received().getFirst().line()).isEqualTo("GET /v1/logs?x=1 HTTP/1.1");
            assertThat(spare.received().getFirst().field("host")).isEqualTo("sent.test");
            assertThat(trial.received()).map(ReceivedRequest::line).containsOnly("GET /c/v1/logs?x=1 HTTP/1.1");
        }
    }

    @Test
    void aWebSocketEndsWhenTheAttributeInItsPathChanges() throws IOException {
        try (var director = StubDirector.scripted("d", connection -> {
                    connection.request();
                    connection.send("HTTP/1.1 101 OK\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                            + "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n");
                    connection.skip(7);
                    connection.send(new byte[] {(byte) 0x81, 1, 'y'});
                    connection.answerCloseFrame();
                });
                var gateway = tenantOnlyInPath(director.port(), "1").start();
                var client = RawClient.connect(gateway.port())) {
            client.send("GET /tail HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                    + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n"
                    + "X-API-Key: key-a\r\n\r\n");
            assertThat(client.reply(true).status()).isEqualTo(101);
            assertThat(director.received().getFirst().line()).isEqualTo("GET /insert/1/tail HTTP/1.1");

            setTenant(gateway, director.port(), "1");
            client.socket().getOutputStream().write(new byte[] {(byte) 0x81, (byte) 0x81, 0, 0, 0, 0, 'x'});
            assertThat(client.read(3)).endsWith("y");
            setTenant(gateway, director.port(), "2");

            assertThat(client.read(17)).endsWith("route_changed");
        }
    }

    @ParameterizedTest
    @CsvSource({"2, ROUTE_CHANGED", "1/2, TOKEN_ATTRIBUTE_MISSING"})
    void anUploadEndsWhenTheAttributeInItsPathChanges(String tenant, RejectionCause cause) throws IOException {
        try (var director = StubDirector.scripted("d", connection -> {
                    connection.head();
                    connection.readToEnd();
                });
                var gateway = tenantOnlyInPath(director.port(), "1").start();
                var client = RawClient.connect(gateway.port())) {
            client.send("POST /v1/m HTTP/1.1\r\nHost: a\r\nX-API-Key: key-a\r\nTransfer-Encoding: chunked\r\n\r\n"
                    + "1\r\nx\r\n");
            ConnectionFaults.await(
                    "the head has arrived", () -> !director.received().isEmpty());

            setTenant(gateway, director.port(), tenant);

            assertThat(gateway.logEntry(0).cause()).isEqualTo(cause);
            assertThat(director.received()).map(ReceivedRequest::line).containsExactly("POST /insert/1/v1/m HTTP/1.1");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/key-a/m, /insert/1/otlp/v1/*****/m",
        "/v1/%6Bey-a, /insert/1/otlp/v1/*******",
        "/loki/key-a/m, /otlp/*****/m",
        "/%6Coki//key-a, /otlp//*****"
    })
    void theLoggedPathOfTheDirectorHidesAToken(String path, String logged) throws IOException {
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port(), "auto");
                var client = RawClient.connect(gateway.port())) {
            client.send("GET " + path + " HTTP/1.1\r\nHost: a\r\nX-API-Key: key-a\r\n\r\n");

            assertThat(client.reply().status()).isEqualTo(200);
            assertThat(gateway.logEntry(0).directorPath()).isEqualTo(logged);
        }
    }

    private static void setTenant(TestGateway gateway, int port, String tenant) {
        gateway.publish(_ -> tenantOnlyInPath(port, tenant).snapshot(TestGateway.LISTENER));
        gateway.awaitReauthorised();
    }

    /// No header has the tenant, as a changed header ends an exchange too.
    private static TestGatewayOptions tenantOnlyInPath(int port, String tenant) {
        var routes = "routes: [{match: {path_prefix: /}, target: {cluster: vm}}]";
        return TestGatewayOptions.with().listener(routes).clusters("""
                [{name: vm, directors: ['http://127.0.0.1:%d/insert/{tenant}'], access: {tokens: {enabled: true,
                  list: [{name: a, digest: '%s', expires: unlimited, attributes: {tenant: '%s'}}]}}}]""".formatted(
                        port, TestGatewayOptions.digest("key-a"), tenant));
    }

    private static int get(RawClient client, String path) throws IOException {
        client.send("GET " + path + " HTTP/1.1\r\nHost: sent.test\r\n\r\n");
        return client.reply().status();
    }

    private record Case(String path, List<String> fields, String target, String host, String tenant) {
        static final List<Case> ALL = List.of(
                new Case("/v1/m?x=1", List.of("X-API-Key: key-a"), "/insert/1/otlp/v1/m?x=1", "vm.test", "1"),
                new Case("/v1/m?x=1", List.of("X-API-Key: key-b"), "/insert/2:7/otlp/v1/m?x=1", "vm.test", "2:7"),
                new Case("/v1/m", List.of("X-Plain: yes"), "/v1/m", "sent.test", ""),
                new Case("/loki/v1/logs?x=1", List.of("A: b"), "/otlp/v1/logs?x=1", "127.0.0.1:PORT", ""),
                new Case("/lokis", List.of("X-API-Key: key-b"), "/insert/2:7/otlp/lokis", "vm.test", "2:7"),
                new Case("/loki?x", List.of("A: b"), "/otlp?x", "127.0.0.1:PORT", ""),
                new Case("/bare/v1", List.of("A: b"), "/v1", "sent.test", ""));
    }

    private static TestGateway start(int port, String protocol) {
        return options(port, protocol, "1").start();
    }

    private static TestGatewayOptions options(int port, String protocol, String tenantOfA) {
        var tokens = Map.of(
                        "a",
                        "{tenant: '" + tenantOfA + "'}",
                        "b",
                        "{tenant: '2:7'}",
                        "none",
                        "{}",
                        "odd",
                        "{tenant: 1/../2}")
                .entrySet()
                .stream()
                .map(token -> "{name: %s, digest: '%s', expires: unlimited, attributes: %s}"
                        .formatted(
                                token.getKey(), TestGatewayOptions.digest("key-" + token.getKey()), token.getValue()))
                .toList();
        return TestGatewayOptions.withPooledBuffers().listener(ROUTES).clusters("""
                [{name: loki, directors: ['http://127.0.0.1:%1$d/otlp/']},
                 {name: plain, directors: ['127.0.0.1:%1$d']},
                 {name: vm, directors: ['127.0.0.1:%1$d'], access: {tokens: {enabled: true, list: %3$s}},
                  services: {default: {protocol: %2$s, path_prefix: '/insert/{tenant}/otlp', host: vm.test,
                                       headers: {set: {X-Scope-OrgID: {token_attribute: tenant}}}}}}]""".formatted(port, protocol, tokens));
    }
}
