package dev.usher.gateway.data.relay.http.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A malformed request is told the rule that it has broken, and none of its own bytes.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RequestRuleIT {

    private final TestGateway gateway =
            TestGatewayOptions.with(StubDirector.answering("one")).start();

    @AfterAll
    void close() {
        gateway.close();
    }

    /// `~` stands for CR LF, and `^` for a bare line feed.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "METHOD | (secret / HTTP/1.1",
                "TARGET | GET secret HTTP/1.1",
                "CONNECT | CONNECT secret:1 HTTP/1.1",
                "VERSION | GET /a secret HTTP/1.1",
                "LINE_END | POST / HTTP/1.1~Host: a~A: secret^B: c",
                "FIELD_NAME | POST / HTTP/1.1~Host: a~secret : a",
                "FIELD_VALUE | POST / HTTP/1.1~Host: a~A: \bsecret",
                "CONTENT_LENGTH | POST / HTTP/1.1~Host: a~Content-Length: secret",
                "TRANSFER_ENCODING | POST / HTTP/1.1~Host: a~Transfer-Encoding: chunked, secret",
                "BOTH_LENGTHS | POST / HTTP/1.1~Host: a~Transfer-Encoding: chunked~Content-Length: 1",
                "IMITATED_FRAMING | POST / HTTP/1.1~Host: a~Content_Length: 1",
                "HOST | GET / HTTP/1.1",
                "HOST | POST / HTTP/1.1~Host: a~Host: secret",
                "EXPECT | POST / HTTP/1.1~Host: a~Expect: secret",
                "CREDENTIALS | POST / HTTP/1.1~Host: a~Authorization: secret~Authorization: b",
                "CHUNK_SIZE | POST / HTTP/1.1~Host: a~Transfer-Encoding: chunked~~secret",
                "CHUNK_EXTENSION | POST / HTTP/1.1~Host: a~Transfer-Encoding: chunked~~1;\bsecret",
                "CHUNK_END | POST / HTTP/1.1~Host: a~Transfer-Encoding: chunked~~1~secret",
                "TRAILER | POST / HTTP/1.1~Host: a~Transfer-Encoding: chunked~~0~secret",
                "HOST | POST /v1/logs HTTP/1.1~Content-Type: application/json",
                "HOST | POST /v1/logs HTTP/1.1~Content-Type: application/x-protobuf"
            })
    void theResponseAndTheLogNameTheRule(RequestRule rule, String request) throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            var reply = client.send((request + "~~").replace("~", "\r\n").replace('^', '\n'))
                    .reply();

            assertThat(reply.status()).isEqualTo(400);
            assertNamed(rule, reply.body());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PSEUDO_FIELDS | :secret: a",
                "HTTP2_FIELD | A: secret",
                "HTTP2_CONNECTION_FIELD | connection: secret",
                "MISSING_BODY | content-length: 1",
                "HOST | host: secret"
            })
    void http2AndGrpcClientsAreToldToo(RequestRule rule, String field) throws IOException {
        try (var client = RawHttp2Connection.connect(gateway.port())) {
            var response = client.request(1, "POST", "/", true, field).response(1);
            var call = client.request(3, "POST", "/", true, field, "content-type: application/grpc")
                    .response(3);

            assertNamed(rule, response.body());
            assertNamed(rule, call.headers().getOrDefault("grpc-message", ""));
        }
    }

    @Test
    void noTextNeedsEscaping() {
        assertThat(RequestRule.values()).allMatch(rule -> rule.text.matches("[ -~&&[^\"%\\\\]]+"));
    }

    private void assertNamed(RequestRule rule, String answer) {
        assertThat(answer).contains("bad_request", rule.text).doesNotContain("secret");
        ConnectionFaults.await(
                "the log names the rule",
                () -> gateway.logEntries().stream().anyMatch(entry -> rule.text.equals(entry.detail())));
    }
}
