package dev.usher.gateway.data.relay.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.ReceivedRequest;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which header fields are forwarded, dropped and added.
@Timeout(20)
class HeaderForwardingIT {

    private static final String TOKEN = "usher_0123456789abcdefghijABCDEFGHIJ0123456789abcdefg";

    private final StubDirector director = StubDirector.answering("one");

    @Test
    void theHeadIsRewrittenAndUnknownFieldsAreCopied() throws IOException {
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send("POST /a?b HTTP/1.1\r\nhost: A.example:80\r\nX-One:  1 \t\r\nContent-Length: 3\r\nx-two:2\r\n"
                            + "X-Request-Id: mine\r\nX-Empty:\r\n\r\nabc")
                    .reply();

            assertThat(director.connections().getFirst().recordedBytes())
                    .isEqualTo("POST /a?b HTTP/1.1\r\nhost: A.example:80\r\nX-One:  1 \t\r\nx-two:2\r\nX-Empty:\r\n"
                            + "X-Forwarded-For: 127.0.0.1\r\nX-Forwarded-Proto: http\r\nX-Forwarded-Port: 0\r\n"
                            + "X-Forwarded-Host: A.example:80\r\nVia: 1.1 usher\r\n"
                            + "CDN-Loop: " + director.received().getFirst().field("CDN-Loop") + "\r\n"
                            + "Content-Length: 3\r\nX-Request-Id: mine\r\n\r\nabc");
        }
    }

    @Test
    void hopByHopFieldsAreNotForwarded() throws IOException {
        var received = forward("Connection: keep-alive, X-Private , X-Also\r\nConnection: x-third\r\nX-Private: 1\r\n"
                + "x-also: 2\r\nX-Third: 3\r\nKeep-Alive: timeout=5\r\nProxy-Connection: keep-alive\r\nTE: trailers\r\n"
                + "Upgrade: websocket\r\nHTTP2-Settings: AAA\r\nProxy-Authorization: Basic x\r\nX-Public: 4\r\n");

        assertThat(received.fields())
                .containsExactlyInAnyOrder(
                        "Host: a.example",
                        "X-Public: 4",
                        "X-Forwarded-For: 127.0.0.1",
                        "X-Forwarded-Proto: http",
                        "X-Forwarded-Port: 0",
                        "X-Forwarded-Host: a.example",
                        "Via: 1.1 usher",
                        "CDN-Loop: " + received.field("CDN-Loop"),
                        "X-Request-Id: " + received.field("X-Request-Id"));
    }

    @Test
    void connectionOptionsCannotRemoveForwardingFieldsOrHost() throws IOException {
        var received = forward(
                "Connection: close, Host, X-Forwarded-For, X-Request-Id, Content-Length\r\n" + "Content-Length: 0\r\n");

        assertThat(received.field("host")).isEqualTo("a.example");
        assertThat(received.field("x-forwarded-for")).isEqualTo("127.0.0.1");
        assertThat(received.field("x-request-id")).isNotEmpty();
        assertThat(received.field("content-length")).isEqualTo("0");
    }

    @Test
    void forwardingFieldsOfUntrustedPeersAreReplaced() throws IOException {
        var received = forward("X-Forwarded-For: 10.9.9.9\r\nX-Forwarded-Proto: https\r\nX-Forwarded-Host: evil\r\n"
                + "X-Forwarded-Port: 1\r\nForwarded: for=10.9.9.9\r\nX-Forwarded-For: 10.8.8.8\r\n");

        assertThat(received.field("x-forwarded-for")).isEqualTo("127.0.0.1");
        assertThat(received.field("x-forwarded-proto")).isEqualTo("http");
        assertThat(received.field("x-forwarded-host")).isEqualTo("a.example");
        assertThat(received.field("x-forwarded-port")).isEqualTo("0");
        assertThat(received.field("forwarded")).isEmpty();
    }

    @Test
    void forwardingFieldsOfTrustedProxiesAreExtended() throws IOException {
        try (var gateway = TestGatewayOptions.with(director)
                        .trustedProxies("127.0.0.1", "10.8.0.0/16")
                        .start();
                var client = RawClient.connect(gateway.port())) {
            client.send("GET / HTTP/1.1\r\n"
                            + "Host: a\r\n"
                            + "X-Forwarded-For: 6.6.6.6, 203.0.113.9\r\n"
                            + "X-Forwarded-Proto: https\r\n"
                            + "X-Forwarded-For: 10.8.1.1\r\n"
                            + "Forwarded: for=203.0.113.9\r\n"
                            + "X-Forwarded-Host: b\r\n\r\n")
                    .reply();
            var received = director.received().getFirst();

            assertThat(received.field("x-forwarded-for")).isEqualTo("6.6.6.6, 203.0.113.9, 10.8.1.1, 127.0.0.1");
            assertThat(received.field("x-forwarded-proto")).isEqualTo("https");
            assertThat(received.field("x-forwarded-host")).isEqualTo("b");
            assertThat(received.field("forwarded"))
                    .as("written by the proxy's client")
                    .isEmpty();
            assertThat(gateway.logEntry(0).source()).hasToString("203.0.113.9");
            assertThat(gateway.logEntry(0).peer()).hasToString("127.0.0.1");
        }
    }

    @Test
    void forwardedIsExtendedWhereProxiesWriteIt() throws IOException {
        try (var gateway = TestGatewayOptions.with(director)
                        .trustedProxies("127.0.0.1")
                        .useForwardedHeader()
                        .start();
                var client = RawClient.connect(gateway.port())) {
            client.send("GET / HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 6.6.6.6\r\nForwarded: for=203.0.113.9\r\n\r\n")
                    .reply();
            var received = director.received().getFirst();

            assertThat(received.field("forwarded")).isEqualTo("for=203.0.113.9, for=127.0.0.1;proto=http");
            assertThat(received.field("x-forwarded-for")).isEqualTo("127.0.0.1");
            assertThat(gateway.logEntry(0).source()).hasToString("203.0.113.9");
        }
    }

    @Test
    void theAllowListAppliesToTheForwardedAddress() throws IOException {
        try (var gateway = TestGatewayOptions.with(director)
                        .trustedProxies("127.0.0.1")
                        .clusterAllowList("203.0.113.0/24")
                        .start();
                var client = RawClient.connect(gateway.port())) {
            var allowed = client.send("GET /1 HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 203.0.113.9\r\n\r\n")
                    .reply();
            var denied = client.send("GET /2 HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 203.0.113.9, 10.0.0.1\r\n\r\n")
                    .reply();
            var withoutField = client.get("/3");
            var malformed = client.send("GET /4 HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: nonsense\r\n\r\n")
                    .reply();

            assertThat(allowed.status()).isEqualTo(200);
            assertThat(denied.code()).isEqualTo("acl_denied");
            assertThat(denied.status()).isEqualTo(403);
            assertThat(withoutField.code()).isEqualTo("acl_denied");
            assertThat(malformed.code()).isEqualTo("bad_request");
        }
    }

    @Test
    void aRequestKeepsItsIdOrGetsANewOne() throws IOException {
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send("GET / HTTP/1.1\r\nHost: a\r\nX-Request-Id: abc-1\r\n\r\n")
                    .reply();
            client.get("/");
            client.send("GET / HTTP/1.1\r\nHost: a\r\nX-Request-Id: " + "x".repeat(129) + "\r\n\r\n")
                    .reply();
            client.send("GET / HTTP/1.1\r\nHost: a\r\nX-Request-Id: a b\r\n\r\n")
                    .reply();

            assertThat(director.received().get(0).field("x-request-id")).isEqualTo("abc-1");
            assertThat(gateway.logEntry(0).requestId()).isEqualTo("abc-1");
            for (int i = 1; i < 4; i++) {
                assertThat(director.received().get(i).field("x-request-id")).matches("[0-9a-f]{32}");
                assertThat(gateway.logEntry(i).requestId())
                        .isEqualTo(director.received().get(i).field("x-request-id"));
            }
        }
    }

    @Test
    void usherFieldsFromOutsideAreDropped() throws IOException {
        var untidyDirector = StubDirector.scripted("one", stub -> {
            stub.request();
            stub.send("HTTP/1.1 200 OK\r\nX-Usher-Secret: 1\r\nConnection: x-hop\r\nX-Hop: 2\r\nKeep-Alive: 3\r\n"
                    + "Upgrade: h2c\r\nX-End: 4\r\nContent-Length: 0\r\n\r\n");
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.with(untidyDirector).start();
                var client = RawClient.connect(gateway.port())) {
            var reply = client.send("GET / HTTP/1.1\r\nHost: a\r\nX-Usher-Token: a\r\nx-usher-director: b\r\n\r\n")
                    .reply();

            assertThat(untidyDirector.received().getFirst().fieldValues("x-usher-token"))
                    .isEmpty();
            assertThat(untidyDirector.received().getFirst().fieldValues("x-usher-director"))
                    .isEmpty();
            assertThat(reply.fields()).containsExactly("X-End: 4", "Content-Length: 0");
        }
    }

    static Stream<String> credentials() {
        var basic = Base64.getEncoder().encodeToString(("agent:" + TOKEN).getBytes(US_ASCII));
        return Stream.of(
                "Authorization: Bearer " + TOKEN,
                "authorization: bEARER   " + TOKEN,
                "Authorization: Splunk " + TOKEN,
                "Authorization: Basic " + basic,
                "X-API-Key: " + TOKEN,
                "Sec-WebSocket-Protocol: bearer, " + TOKEN);
    }

    @ParameterizedTest
    @MethodSource("credentials")
    void aTokenAuthorisesTheRequestAndIsNotForwarded(String field) throws IOException {
        try (var gateway = TestGatewayOptions.with(director)
                        .token("t", TOKEN, Long.MAX_VALUE)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            var reply = client.send("GET / HTTP/1.1\r\nHost: a\r\nX-A: 1\r\n" + field + "\r\nX-B: 2\r\n\r\n")
                    .reply();

            assertThat(reply.status()).isEqualTo(200);
            assertThat(director.connections().getFirst().recordedBytes())
                    .doesNotContain(TOKEN, field)
                    .contains("X-A: 1\r\nX-B: 2\r\n");
            assertThat(gateway.logEntry(0).token()).hasToString("t");
        }
    }

    @ParameterizedTest
    @MethodSource("credentials")
    void aTokenIsForwardedWhereTheListenerAllowsIt(String field) throws IOException {
        try (var gateway = TestGatewayOptions.with(director)
                        .token("t", TOKEN, Long.MAX_VALUE)
                        .forwardingCredentials()
                        .start();
                var client = RawClient.connect(gateway.port())) {
            client.send("GET / HTTP/1.1\r\nHost: a\r\n" + field + "\r\n\r\n").reply();

            assertThat(director.received().getFirst().fields()).contains(field);
        }
    }

    @Test
    void eachRequestIsAuthorisedByItsOwnToken() throws IOException {
        try (var gateway = TestGatewayOptions.with(director)
                        .token("t", TOKEN, Long.MAX_VALUE)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            var withToken = "GET / HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + TOKEN + "\r\n\r\n";

            assertThat(client.send(withToken).reply().status()).isEqualTo(200);
            var withoutToken = client.get("/");
            assertThat(withoutToken.status()).isEqualTo(401);
            assertThat(withoutToken.code()).isEqualTo("token_missing");
            assertThat(withoutToken.field("www-authenticate")).startsWith("Bearer");
            assertThat(client.send(withToken).reply().status()).isEqualTo(200);
            var unknown = client.send(withToken.replace("usher_", "usher_x")).reply();
            assertThat(unknown.code()).isEqualTo("token_unknown");
            assertThat(director.received()).hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Authorization: Bearer theirs", "Authorization: Digest x", "X-API-Key: theirs"})
    void otherCredentialsAreForwarded(String field) throws IOException {
        assertThat(forward(field + "\r\n").fields()).contains(field);
    }

    @Test
    void anUsherTokenIsNotForwardedEvenWhenNoneIsRequired() throws IOException {
        assertThat(forward("Authorization: Bearer " + TOKEN + "\r\n").fieldValues("authorization"))
                .isEmpty();
    }

    @Test
    void aTargetInAbsoluteFormIsForwardedInOriginForm() throws IOException {
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send("GET http://A.example/x?y HTTP/1.1\r\nHost: a.EXAMPLE\r\n\r\n")
                    .reply();
            client.send("OPTIONS * HTTP/1.1\r\nHost: a\r\n\r\n").reply();

            assertThat(director.received().get(0).line()).isEqualTo("GET /x?y HTTP/1.1");
            assertThat(director.received().get(1).line()).isEqualTo("OPTIONS * HTTP/1.1");
        }
    }

    @Test
    void theHostOfAnAbsoluteTargetTakesPrecedenceOverTheHostField() throws IOException {
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send("GET http://a.example:81/x HTTP/1.1\r\nHost: b.example\r\nConnection: Host\r\n\r\n")
                    .reply();
            client.send("GET http://c.example HTTP/1.1\r\nHost: b.example\r\n\r\n")
                    .reply();

            var first = director.received().get(0);
            assertThat(first.line()).isEqualTo("GET /x HTTP/1.1");
            assertThat(first.field("host")).isEqualTo("a.example:81");
            assertThat(first.field("x-forwarded-host")).isEqualTo("a.example:81");
            var second = director.received().get(1);
            assertThat(second.line()).isEqualTo("GET / HTTP/1.1");
            assertThat(second.field("host")).isEqualTo("c.example");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length", "content_length, close", "x, CONTENT-LENGTH", "Transfer-Encoding"})
    void connectionOptionsCannotRemoveAResponsesContentLength(String options) throws IOException {
        var untidyDirector = StubDirector.scripted("sly", stub -> {
            while (stub.request() != null) {
                stub.send("HTTP/1.1 200 OK\r\nConnection: " + options + "\r\nContent-Length: 3\r\n\r\nsly");
            }
        });
        try (var gateway = TestGatewayOptions.with(untidyDirector).start();
                var client = RawClient.connect(gateway.port())) {
            for (int i = 0; i < 2; i++) {
                var reply = client.get("/");
                assertThat(reply.field("content-length")).isEqualTo("3");
                assertThat(reply.body()).isEqualTo("sly");
            }
        }
    }

    private ReceivedRequest forward(String fields) throws IOException {
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.send("GET / HTTP/1.1\r\nHost: a.example\r\n" + fields + "\r\n")
                            .reply()
                            .status())
                    .isEqualTo(200);
            return director.received().getFirst();
        }
    }
}
