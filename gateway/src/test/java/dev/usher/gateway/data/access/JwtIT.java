package dev.usher.gateway.data.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.message.RpcStatus;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.JwtSigner;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ReceivedRequest;
import dev.usher.gateway.testkit.ReceivedResponse;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.WebSocketFrames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("quick")
class JwtIT {

    private static final JwtSigner SIGNER = JwtSigner.of("k", "EdDSA");
    private static final String HTTP = "routes: [{match: {path_prefix: /}, target: {cluster: main}}]";
    private static final String TCP = "target: {cluster: main}, protocol: tcp";

    private final StubDirector director = StubDirector.scripted("d", connection -> {
        for (var request = connection.request(); request != null; request = connection.request()) {
            if (request.line().contains("/ws")) {
                connection.send(WebSocketFrames.ACCEPT + "\r\n");
                connection.answerCloseFrame();
            } else {
                connection.ok("");
            }
        }
    });
    private final AtomicLong nowMillis = new AtomicLong(1_800_000_000_000L);
    private final String red = jwt("red");
    private final Path keys;
    private String balancing = "";

    JwtIT(@TempDir Path folder) throws IOException {
        keys = Files.writeString(folder.resolve("keys.json"), SIGNER.keySet());
    }

    @AfterEach
    void closeDirector() {
        director.close();
    }

    @Test
    void pipelinedRequestsKeepTheirBodiesAndTenantsAndNoJwtPassesOn() throws IOException {
        try (var gateway = options(HTTP, "*").start();
                var client = RawClient.connect(gateway.port())) {
            client.send(post(red, "1")
                    + post(jwt("tan"), "2")
                    + post(red + "AAAA", "3")
                    + post("stored", "4")
                    + post(red, "5").replace("/v1/logs", "/v1/logs?token=" + red));

            for (var code : List.of("", "", "jwt_signature", "", "")) {
                assertThat(client.reply().code()).isEqualTo(code);
            }
            assertThat(director.received())
                    .extracting(each -> each.body() + each.field("x-scope-orgid"))
                    .containsExactly("1red", "2tan", "4own", "5red");
            assertThat(gateway.logEntry(4).token()).hasToString("prod/sa:red:agent");
            assertThat(director.received().toString() + gateway.logEntries()).doesNotContain("eyJ");
            assertThat(gateway.metrics()).doesNotContain("sa:red");
            assertThat(gateway.metrics()).containsPattern("usher_tenant_bytes_total.*tenant=\"red\"} 2.0");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 500_000})
    void aBodyThatCameDuringTheCheckIsRelayedAndCopiedWhole(int bytes) throws IOException {
        var body = "x".repeat(bytes);
        try (var gateway = options("target: {cluster: main, copy_to: {cluster: trial}}", "*")
                        .start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.send(post(red, body)).reply().status()).isEqualTo(200);

            ConnectionFaults.await(
                    "request and copy are whole",
                    () -> director.received().stream()
                                    .filter(each -> each.body().length() == bytes)
                                    .count()
                            == 2);
            assertThat(director.received())
                    .flatExtracting(ReceivedRequest::fields)
                    .noneMatch(each -> each.contains("eyJ"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLengthOverTheLimitIsAFindingOnlyWithAValidJwt(boolean valid) throws IOException {
        try (var gateway = options(HTTP + ", limits: {body_size: 4B}", "*").start();
                var client = RawClient.connect(gateway.port())) {
            var head = post(valid ? red : red + "AAAA", "too large").replace("too large", "");
            assertThat(client.send(head).reply().status()).isEqualTo(413);
            gateway.dataPlane().overview().measureNow();

            assertThat(gateway.dataPlane().overview().findings())
                    .filteredOn(each -> "body_too_large".equals(each.subject().code()))
                    .hasSize(valid ? 1 : 0);
            assertThat(director.received()).isEmpty();
        }
    }

    @Test
    void streamsOfOneConnectionWaitForTheirOwnChecks() throws IOException {
        try (var gateway = options(HTTP, "*").start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            for (int id = 1; id < 40; id += 2) {
                client.request(id, "POST", "/", false, "authorization: Bearer " + jwt("n" + id))
                        .data(id, "n" + id, true);
            }

            gateway.logEntry(19);
            assertThat(director.received())
                    .hasSize(20)
                    .allMatch(each -> each.field("x-scope-orgid").contentEquals(each.body()));
        }
    }

    @Test
    void aJwtForTheDirectorPassesBesideAToken() throws IOException {
        var foreign = SIGNER.sign(JwtSigner.claims("other", "red", 0));
        try (var gateway = options(HTTP, "*").start();
                var client = RawClient.connect(gateway.port())) {
            for (var token : List.of(red, "stored")) {
                assertThat(client.send(post(foreign + "\r\nX-API-Key: " + token, ""))
                                .reply()
                                .status())
                        .isEqualTo(200);
                assertThat(director.received().getLast().toString())
                        .contains(foreign)
                        .doesNotContain(red);
            }
        }
    }

    @Test
    void aJwtForTheGatewayIsWithheldAlsoIfAnotherTokenAdmitsTheRequest() throws IOException {
        try (var gateway = options(HTTP, "*").start();
                var client = RawClient.connect(gateway.port())) {
            for (var token : List.of(jwt("tan"), "stored")) {
                assertThat(client.send(post(token + "\r\nX-API-Key: " + red, ""))
                                .reply()
                                .status())
                        .isEqualTo(200);
            }

            assertThat(director.received().toString()).doesNotContain("eyJ");
        }
    }

    @Test
    void aRefusalNamesTheSubjectOnlyIfItsSignatureIsRight() throws IOException {
        try (var gateway = options(HTTP, "sa:tan:agent").start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.send(post(red, "")).reply().code()).isEqualTo("jwt_subject");
            assertThat(client.send(post(red + "AAAA", "")).reply().code()).isEqualTo("jwt_signature");

            assertThat(gateway.logEntry(0).token()).hasToString("prod/sa:red:agent");
            assertThat(gateway.logEntry(1).token()).isNull();
        }
    }

    @Test
    void aRenewedTokenHasNoNewAllowance() throws IOException {
        try (var gateway = options(HTTP + ", limits: {requests_per_second_per_token: 1}", "*")
                        .ticker(new ScaledTicker(0))
                        .start();
                var client = RawClient.connect(gateway.port())) {
            nowMillis.set(Ticker.system().epochMillis());
            assertThat(client.send(post(jwt("red"), "")).reply().status()).isEqualTo(200);
            nowMillis.addAndGet(1000);

            assertThat(client.send(post(jwt("red"), "")).reply().code()).isEqualTo("rate_limited");
            assertThat(client.send(post(jwt("tan"), "")).reply().status()).isEqualTo(200);
        }
    }

    @Test
    void withoutKeysTheAnswerIs503AndAnOversizedTokenNeedsNone() throws IOException {
        Files.writeString(keys, "");
        try (var gateway = options(HTTP, "*").start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.send(post(red, "1")).reply())
                    .extracting(ReceivedResponse::status, ReceivedResponse::code)
                    .containsExactly(503, "jwt_keys_unavailable");
            assertThat(client.send(post(red + "A".repeat(8192), "")).reply().code())
                    .isEqualTo("jwt_too_large");
        }
    }

    @Test
    void atExpiryAStreamIsToldToReturnAndARequestSinceWhen() throws IOException {
        try (var gateway = options(HTTP, "*").start();
                var stream = webSocket(gateway, red);
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.send(post(red, "")).reply().status()).isEqualTo(200);

            nowMillis.addAndGet(Duration.ofMinutes(61).toMillis());

            expect(stream, WebSocketFrames.close(1012, "jwt_lapsed"));
            assertThat(client.send(post(red, "")).reply().body())
                    .contains("401", "token_expired", "expired on 2027-01-15T09:00:00Z");
            assertThat(RpcStatus.mayRetry(RejectionCause.JWT_LAPSED)).isTrue();
        }
    }

    @Test
    void removingASubjectOrAnIssuerEndsOnlyItsStreams() throws IOException {
        try (var gateway = options(HTTP, "*").start();
                var first = webSocket(gateway, red);
                var second = webSocket(gateway, jwt("tan"))) {
            gateway.publish(_ -> options(HTTP, "sa:tan:agent").snapshot(TestGateway.LISTENER));
            expect(first, WebSocketFrames.close(1008, "token_revoked"));
            gateway.awaitReauthorised();
            assertThat(second.socket().getInputStream().available()).isZero();

            gateway.publish(_ -> options(HTTP, "", director.port()).snapshot(TestGateway.LISTENER));
            expect(second, WebSocketFrames.close(1008, "token_revoked"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", framing: lf"})
    void aTcpSenderLosesNothingDuringTheCheckOrAtExpiry(String framing) throws IOException {
        try (var collector = new SocketDirector("c");
                var gateway = options(TCP + ", token: first_line" + framing, issuer("*"), collector.port())
                        .start()) {
            try (var brief = RawClient.connect(gateway.port())) {
                brief.send("Bearer " + red + "\none\n");
            }
            assertThat(collector.readNextConnection()).isEqualTo("one\n");

            try (var lasting = RawClient.connect(gateway.port())) {
                lasting.send("Bearer " + jwt("tan") + "\ntwo\n");
                nowMillis.addAndGet(Duration.ofMinutes(61).toMillis() - 1);
                assertThat(lasting.readToEnd()).isEmpty();
                lasting.send("three\n");
            }
            var received = new StringBuilder();
            while (received.indexOf("three") < 0) {
                received.append(collector.readNextConnection());
            }
            assertThat(received).hasToString("two\nthree\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", framing: lf"})
    void aTcpSenderLosesNothingByAResetDuringTheCheck(String framing) throws IOException {
        try (var collector = new SocketDirector("c");
                var gateway = options(TCP + ", token: first_line" + framing, issuer("*"), collector.port())
                        .start()) {
            RawClient.connect(gateway.port()).send("Bearer " + red + "\none\n").reset();

            assertThat(collector.readNextConnection()).isEqualTo("one\n");
        }
    }

    @Test
    void aConnectRequestIsAnsweredAfterTheCheck() throws IOException {
        var request = "CONNECT a:1 HTTP/1.1\r\nProxy-Authorization: Bearer %s\r\n\r\nearly";
        try (var collector = new SocketDirector("c");
                var gateway = options(TCP + ", token: required", issuer("*"), collector.port())
                        .start();
                var good = RawClient.connect(gateway.port());
                var bad = RawClient.connect(gateway.port())) {
            assertThat(bad.send(request.formatted(red + "AAAA")).reply(true).status())
                    .isEqualTo(407);
            assertThat(good.send(request.formatted(red)).halfClose().reply(true).status())
                    .isEqualTo(200);
            assertThat(collector.readNextConnection()).isEqualTo("early");
        }
    }

    @Test
    void aGrpcCallIsRefusedAfterTheCheckWhileItsBodyIsOpen() throws IOException {
        try (var gateway = options(HTTP, "*").start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(
                            1,
                            "POST",
                            "/a/B",
                            false,
                            "content-type: application/grpc",
                            "authorization: Bearer " + red + "AAAA")
                    .data(1, "\0\0", false);

            assertThat(client.response(1).headers()).containsEntry("grpc-status", "16");
        }
    }

    @Test
    void theSplitterOfTracesGetsAHeldBodyAndAsksForAnAnnouncedOne() throws IOException {
        balancing = "policy: consistent_hash, hash_on: trace_id";
        var json = "\r\nContent-Type: application/json";
        var export = "{\"resourceSpans\":[{\"scopeSpans\":[{\"spans\":[{\"traceId\":\"" + "a".repeat(32) + "\"}]}]}]}";
        try (var gateway = options(HTTP, "*").start();
                var client = RawClient.connect(gateway.port())) {
            client.send(post(red + json, export).replace("/logs", "/traces"));
            assertThat(client.reply().status()).isEqualTo(200);
            client.send(post(jwt("tan") + json + "\r\nExpect: 100-continue", export)
                    .replace("/logs", "/traces")
                    .replace(export, ""));
            assertThat(client.reply().status()).isEqualTo(100);
            assertThat(client.send(export).reply().status()).isEqualTo(200);

            assertThat(director.received())
                    .extracting(each -> each.field("x-scope-orgid"))
                    .containsExactly("red", "tan");
            assertThat(director.received().toString()).doesNotContain("eyJ");
        }
    }

    private static void expect(RawClient client, String bytes) throws IOException {
        assertThat(client.read(bytes.length())).isEqualTo(bytes);
    }

    private static RawClient webSocket(TestGateway gateway, String jwt) throws IOException {
        var client = RawClient.connect(gateway.port())
                .send(WebSocketFrames.request("/ws", "Authorization: Bearer " + jwt + "\r\n"));
        assertThat(client.reply(true).status()).isEqualTo(101);
        return client;
    }

    private String jwt(String namespace) {
        return SIGNER.sign(JwtSigner.claims("k8s", namespace, nowMillis.get() + 3_600_000));
    }

    private static String post(String token, String body) {
        return "POST /v1/logs HTTP/1.1\r\nHost: a\r\nX-Scope-OrgID: forged\r\nAuthorization: Bearer " + token
                + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    private String issuer(String subject) {
        return """
            {name: prod, issuer: k8s, audience: usher, subjects: ['%s'], keys_file: '%s',
             attributes: {tenant: {claim: /kubernetes.io/namespace}}}""".formatted(subject, keys);
    }

    private TestGatewayOptions options(String listener, String subject) {
        return options(listener, issuer(subject), director.port());
    }

    private TestGatewayOptions options(String listener, String issuers, int port) {
        var clock = new Ticker() {
            @Override
            public long nanos() {
                return Ticker.system().nanos();
            }

            @Override
            public long epochMillis() {
                return nowMillis.get();
            }
        };
        return TestGatewayOptions.with().ticker(clock).listener(listener).clusters("""
            [{name: trial, directors: ['127.0.0.1:%1$d']},
             {name: main, directors: ['127.0.0.1:%1$d'], balancing: {%4$s},
              services: {default: {headers: {set: {X-Scope-OrgID: {token_attribute: tenant}}}}},
              access: {tokens: {enabled: true, issuers: [%2$s],
                list: [{name: s, digest: '%3$s', expires: unlimited, attributes: {tenant: own}}]}}}]""".formatted(
                        port, issuers, TestGatewayOptions.digest("stored"), balancing));
    }
}
