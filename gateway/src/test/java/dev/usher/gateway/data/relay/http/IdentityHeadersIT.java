package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.SecretText;
import dev.usher.gateway.core.config.cluster.HeaderSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ReceivedRequest;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What Directors learn about the sender of a request, whatever the client claims.
class IdentityHeadersIT {
    private static final ServiceHeaders HEADERS = ServiceHeaders.of(new HeaderSettings(
            Map.of(
                    "X-Scope-OrgID",
                    new HeaderSource.Attribute("tenant"),
                    "Authorization",
                    new HeaderSource.PlainSecret(new SecretText("Bearer own"))),
            List.of("X-Debug"),
            false));
    private static final String FORGED = "X-Scope-OrgID: forged\r\nx-sCOPE-orgid: forged\r\nX_Scope_OrgID: forged\r\n"
            + "X-Usher-Token-Name: forged\r\nX-Debug: forged\r\nX.Scope.OrgID: forged\r\nX~Debug: forged\r\n"
            + "X.Usher.Token.Name: forged\r\nGrpc-Metadata-X-Scope-OrgID: forged\r\n"
            + "Grpc-Metadata-X-Usher-Token-Name: forged\r\nAccountID: forged\r\nprojectid: forged\r\n"
            + "Thanos_Tenant: forged\r\nGrpc-Metadata-AccountID: forged\r\n";
    private static final String[] FORGED_HTTP2 = FORGED.toLowerCase(Locale.ROOT).split("\r\n");

    @Test
    void http1GetsOnlyTheGatewaysValues() throws IOException {
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port(), ServiceSettings.Protocol.AUTO);
                var client = RawClient.connect(gateway.port())) {
            for (var credential : List.of(
                    "Authorization: Token key-a",
                    "Authorization: ApiKey key-a",
                    "Authorization: Bearer forged\r\nDD-API-KEY: key-a",
                    "DD-API-KEY: key-a\r\nDD-API-KEY: key-a",
                    "X-API-Key: key-a\r\nAuthorization: forged\r\nConnection: X-Scope-OrgID, X-Usher-Token-Name")) {
                client.send("POST /?api_key=key-a&b=1 HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n"
                        + credential + "\r\n" + FORGED + "\r\n1\r\nx\r\n0\r\n" + FORGED + "Checksum: 1\r\n\r\n");

                assertThat(client.reply().status()).isEqualTo(200);
                assertIdentity(director.received().getLast());
                assertThat(director.received().getLast().toString())
                        .contains("/?b=1")
                        .doesNotContain("key-a");
                assertThat(director.received().getLast().trailers()).containsExactly("Checksum: 1");
            }
        }
    }

    @Test
    void aTokenIsWithheldFromTheQueryAlsoOfRepeatedHeads() throws IOException {
        var forwarded = Map.of(
                "/?api_key=key-a",
                "/",
                "/?channel=key-a",
                "/?channel=key-a",
                "/?k=key-a&a=%&&k=key%2da&b",
                "/?a=%&&b",
                "/?a=key-ab&b=key-&c=key%2&",
                "/?a=key-ab&b=key-&c=key%2&",
                "/?",
                "/?");
        try (var listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
                var gateway = start(listener.getLocalPort(), ServiceSettings.Protocol.H2C);
                var client = RawHttp2Connection.connect(gateway.port());
                var director = connectThrough(client, listener)) {
            int id = 3;
            for (var target : forwarded.entrySet()) {
                for (int i = 0; i < 5; i++, id += 2) {
                    client.request(id, "GET", target.getKey(), true, "dd-api-key: key-a");
                    var head = director.nextRequest();

                    assertThat(director.decode(head)).containsEntry(":path", target.getValue());
                    director.respond(head.streamId(), 200, true);
                    client.response(id);
                }
            }
        }
    }

    @Test
    void beatsSendTheBase64OfTheirKeyWhateverItHolds() throws IOException {
        var keys = List.of("usher_" + "a".repeat(32), "imported", "id:imported-whole");
        try (var director = StubDirector.answering("d")) {
            var options = TestGatewayOptions.with(director).token("raw", "YWJj", Long.MAX_VALUE);
            keys.forEach(key -> options.token("t" + keys.indexOf(key), key, Long.MAX_VALUE));
            var sent = keys.stream()
                    .map(key -> Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.US_ASCII)));
            try (var gateway = options.start();
                    var client = RawClient.connect(gateway.port())) {
                // The last one is a raw key that looks like base64.
                for (var value : Stream.concat(sent, Stream.of("YWJj")).toList()) {
                    client.send("GET / HTTP/1.1\r\nHost: a\r\nAuthorization: ApiKey " + value + "\r\n\r\n");

                    assertThat(client.reply().status()).as(value).isEqualTo(200);
                    assertThat(director.received().getLast().toString()).doesNotContain(value);
                }
            }
        }
    }

    @Test
    void anElasticKeyMayBeKnownInItsEncodedForm() throws IOException {
        var encoded = Base64.getEncoder().encodeToString("id:key".getBytes(StandardCharsets.US_ASCII));
        try (var director = StubDirector.answering("d");
                var gateway = TestGatewayOptions.withPooledBuffers()
                        .director("d", director.port())
                        .token("a", encoded, Long.MAX_VALUE)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            client.send("GET / HTTP/1.1\r\nHost: a\r\nAuthorization: ApiKey " + encoded + "\r\n\r\n");
            assertThat(client.reply().status()).isEqualTo(200);
            assertThat(director.received().getLast().fields()).noneMatch(field -> field.contains(encoded));

            client.send("GET / HTTP/1.1\r\nHost: a\r\nX-API-Key: b\r\nAuthorization: ApiKey YTpi\r\n\r\n");
            assertThat(client.reply().status()).isEqualTo(401);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/json", "application/grpc"})
    void http2GetsOnlyTheGatewaysValuesAlsoAfterAChange(String type) throws IOException {
        var fields = Stream.concat(Stream.of("x-api-key: key-a", "content-type: " + type), Stream.of(FORGED_HTTP2))
                .toArray(String[]::new);
        try (var listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
                var gateway = start(listener.getLocalPort(), ServiceSettings.Protocol.H2C);
                var client = RawHttp2Connection.connect(gateway.port());
                var director = connectThrough(client, listener)) {
            // From the third request on, the head is written from the cache.
            for (int id = 3; id < 19; id += 2) {
                var tenant = id < 13 ? "acme" : "initech";
                if (id == 13) {
                    setTenant(gateway, tenant);
                }
                client.request(id, "POST", "/", false, fields)
                        .data(id, "x", false)
                        .headers(id, true, FORGED_HTTP2);

                var head = director.nextRequest();
                assertThat(new String(head.payload(), StandardCharsets.ISO_8859_1))
                        .doesNotContain("forged", "key-a");
                assertThat(director.decode(head))
                        .containsEntry("x-scope-orgid", tenant)
                        .containsEntry("x-usher-token-name", "a")
                        .containsEntry("authorization", "Bearer own");
                assertThat(director.response(head.streamId()).toString()).doesNotContain("forged");
                director.respond(head.streamId(), 200, true);
                assertThat(client.response(id).status()).isEqualTo("200");
            }
        }
    }

    @Test
    void aWebSocketGetsThemAndEndsWhenItsTenantChanges() throws IOException {
        try (var director = StubDirector.scripted("d", connection -> {
                    connection.request();
                    connection.send("HTTP/1.1 101 OK\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                            + "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n");
                    connection.answerCloseFrame();
                });
                var gateway = start(director.port(), ServiceSettings.Protocol.AUTO);
                var client = RawClient.connect(gateway.port())) {
            client.send("GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade, X-Scope-OrgID\r\nUpgrade: websocket\r\n"
                    + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n"
                    + "X-API-Key: key-a\r\n" + FORGED + "\r\n");
            assertThat(client.reply(true).status()).isEqualTo(101);
            assertIdentity(director.received().getFirst());

            setTenant(gateway, "acme");
            assertThat(client.socket().getInputStream().available()).isZero();
            setTenant(gateway, "initech");

            assertThat(client.read(17)).endsWith("route_changed");
        }
    }

    @Test
    void aRequestThatMayBeEchoedGetsNoSecretAndNoTenantByHttp1() throws IOException {
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port(), ServiceSettings.Protocol.AUTO);
                var client = RawClient.connect(gateway.port())) {
            var rest = "\r\nHost: a\r\nX-API-Key: key-a\r\nAuthorization: forged\r\n" + FORGED + "\r\n";
            for (var start :
                    List.of("TRACE / HTTP/1.1", "trace / HTTP/1.1", "TRACK / HTTP/1.1", "tRacK http://a/ HTTP/1.1")) {
                client.send(start + rest).reply();
                assertThat(director.received().getLast().toString())
                        .as(start)
                        .doesNotContain("Bearer own", "acme", "forged", "key-a");

                client.send("POST /trace HTTP/1.1\r\nX-Signal: trace" + rest).reply();
                assertIdentity(director.received().getLast());
            }
        }
    }

    @Test
    void norByHttp2BetweenRepeatedHeads() throws IOException {
        var fields = Stream.concat(Stream.of("x-api-key: key-a"), Stream.of(FORGED_HTTP2))
                .toArray(String[]::new);
        try (var listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
                var gateway = start(listener.getLocalPort(), ServiceSettings.Protocol.H2C);
                var client = RawHttp2Connection.connect(gateway.port());
                var director = connectThrough(client, listener)) {
            int id = 3;
            for (var method : List.of("GET", "TRACE", "GET", "track", "GET")) {
                for (int i = 0; i < 4; i++, id += 2) {
                    client.request(id, method, "/", true, fields);
                    var head = director.nextRequest();

                    var seen = director.decode(head);
                    assertThat(seen.get("authorization") + " " + seen.get("x-scope-orgid"))
                            .isEqualTo(method.equals("GET") ? "Bearer own acme" : "null null");
                    director.respond(head.streamId(), 200, true);
                    client.response(id);
                }
            }
        }
    }

    @Test
    void anOverrideToOrFromTraceIsRefusedWhereHeadersAreSet() throws IOException {
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port(), ServiceSettings.Protocol.AUTO);
                var plain = TestGatewayOptions.with(director).start()) {
            for (var start : List.of(
                    "POST / HTTP/1.1\r\nX-HTTP-Method-Override: TRACE",
                    "POST / HTTP/1.1\r\nX-HTTP-Method: PUT\r\nx.http_method: track, PUT",
                    "GET / HTTP/1.1\r\nX-Method-Override: GET, Trace",
                    "POST /?_method=TRACE HTTP/1.1",
                    "POST /?a=%&%5Fm%65thod=%74rack HTTP/1.1",
                    "TRACE / HTTP/1.1\r\nX-HTTP-Method-Override: POST",
                    "TRACE /?a;_method=POST HTTP/1.1")) {
                assertThat(status(gateway, start)).as(start).isEqualTo(400);
                assertThat(status(plain, start)).as(start).isEqualTo(200);
            }
            assertThat(director.received()).hasSize(7);

            status(gateway, "POST /?_method=PUT&method=trace&a=_method=trace HTTP/1.1\r\nX-HTTP-Method: PUT");
            assertIdentity(director.received().get(7));
        }
    }

    @Test
    void aPresentedTokenIsMaskedInTheLog() throws IOException {
        var usher = "usher_" + "a".repeat(32);
        String[][] cases = {
            {"/v1/input/key-a", "DD-API-KEY: key-a", "/v1/input/*****"},
            {"/key%2da/key-a.json", "X-API-Key: key-a", "/*******/*****.json"},
            {"/xab+cd/ef==y/ab%2Bcd%2Fef%3D%3D", "Authorization: Token ab+cd/ef==", "/x**********y/" + "*".repeat(18)},
            {"/key-bb/key-a", "X-API-Key: key-a\r\nAuthorization: Basic dTprZXktYmI=", "/******/*****"},
            {"/" + "b".repeat(40) + "/c", "DD-API-KEY: " + "b".repeat(40), "/" + "*".repeat(40) + "/c"},
            {"/" + usher, "Accept: */*", "/" + "*".repeat(38)},
            {"/api/data", "DD-API-KEY: a", "/api/data"}
        };
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port(), ServiceSettings.Protocol.AUTO)) {
            for (int i = 0; i < cases.length; i++) {
                try (var client = RawClient.connect(gateway.port())) {
                    client.send("POST " + cases[i][0] + " HTTP/1.1\r\nHost: a\r\n" + cases[i][1] + "\r\n\r\n")
                            .reply();
                }
                assertThat(gateway.logEntry(i).path()).isEqualTo(cases[i][2]);
            }
            assertThat(director.received().getFirst().toString()).contains("/v1/input/key-a");

            status(gateway, "GET / HTTP/1.1\r\nX-Request-ID: 1-key-a");
            assertThat(gateway.logEntry(cases.length).requestId()).isEqualTo("1-*****");
        }
    }

    private static int status(TestGateway gateway, String start) throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            return client.send(start + "\r\nHost: a\r\nX-API-Key: key-a\r\n\r\n")
                    .reply()
                    .status();
        }
    }

    @Test
    void aTokenWithoutTheAttributeIsRefused() throws IOException {
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port(), ServiceSettings.Protocol.AUTO);
                var client = RawClient.connect(gateway.port())) {
            var reply = client.send("GET / HTTP/1.1\r\nHost: a\r\nX-API-Key: key-none\r\n" + FORGED + "\r\n")
                    .reply();

            assertThat(reply.status()).isEqualTo(503);
            assertThat(reply.code()).isEqualTo("token_attribute_missing");
            assertThat(director.received()).isEmpty();
            assertThat(gateway.logEntry(0).detail()).contains("has no attribute");
            assertThat(reply.toString()).doesNotContain("has no attribute");
        }
    }

    @Test
    void twoTokensOnOneConnectionAreNotMixedUp() throws IOException {
        alternate(200);
    }

    @Test
    @Tag("soak")
    void norAreTheyInAHundredThousandRequests() throws IOException {
        alternate(100_000);
    }

    private static void alternate(int requests) throws IOException {
        try (var listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
                var gateway = start(listener.getLocalPort(), ServiceSettings.Protocol.H2C);
                var client = RawHttp2Connection.connect(gateway.port());
                var director = connectThrough(client, listener)) {
            for (int first = 1; first <= requests; first += 50) {
                for (int i = first; i < first + 50; i++) {
                    client.request(
                            2 * i + 1, "GET", "/" + i % 2, true, i % 2 == 0 ? "x-api-key: key-a" : "x-api-key: key-bb");
                }
                for (int i = 0; i < 50; i++) {
                    var head = director.nextRequest();
                    var seen = director.decode(head);
                    assertThat(seen.get("x-usher-token-name") + " " + seen.get("x-scope-orgid"))
                            .isEqualTo("/0".equals(seen.get(":path")) ? "a acme" : "bb globex");
                    director.respond(head.streamId(), 200, true);
                }
                for (int i = 0; i < 50; i++) {
                    client.awaitFrame(Http2FrameTypes.HEADERS);
                }
            }
        }
    }

    /// Uses stream 1 to make the gateway connect.
    private static RawHttp2Connection connectThrough(RawHttp2Connection client, ServerSocket listener)
            throws IOException {
        client.request(1, "GET", "/", true, "x-api-key: key-a");
        var director = RawHttp2Connection.accept(listener);
        director.respond(director.nextRequest().streamId(), 200, true);
        client.response(1);
        return director;
    }

    private static void assertIdentity(ReceivedRequest request) {
        assertThat(request.fields())
                .containsOnlyOnce("X-Scope-OrgID: acme", "X-Usher-Token-Name: a", "Authorization: Bearer own")
                .noneMatch(field -> field.contains("forged") || field.contains("key-a"));
    }

    private static TestGateway start(int port, ServiceSettings.Protocol protocol) {
        var gateway = TestGatewayOptions.withPooledBuffers()
                .listener("routes: [{match: {path_prefix: /}, target: {cluster: eu-west, service: http}}]")
                .director("d", port)
                .service(new Cluster.Service(protocol, null, HEADERS))
                .token("a", "key-a", Long.MAX_VALUE)
                .start();
        setTenant(gateway, "acme");
        return gateway;
    }

    private static void setTenant(TestGateway gateway, String tenant) {
        gateway.changeAccess(
                null,
                TokenDigestIndex.of(List.of(
                        token("a", Map.of("tenant", tenant)),
                        token("bb", Map.of("tenant", "globex")),
                        token("none", Map.of()))));
        gateway.awaitReauthorised();
    }

    private static Token token(String name, Map<String, String> attributes) {
        return new Token(
                new TokenName(name),
                TestGatewayOptions.digest("key-" + name),
                Long.MAX_VALUE,
                Set.of(),
                null,
                attributes,
                0);
    }
}
