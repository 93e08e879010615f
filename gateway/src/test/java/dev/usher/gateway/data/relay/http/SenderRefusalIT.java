package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ReceivedResponse;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each kind of sender gets a refusal that it can read, and that it repeats if the cause passes.
@Timeout(60)
class SenderRefusalIT {
    private static final String PROTOBUF = "application/x-protobuf";

    private final TestGatewayOptions options = TestGatewayOptions.with(StubDirector.answering("one"));

    @ParameterizedTest
    @CsvSource({
        "/v1/logs, a",
        "/otlp/v1/metrics?a=b, a",
        "/v1/traces, a",
        "/v1development/profiles, a",
        "/ingest, OTel-OTLP-Exporter-Java/1.50.0"
    })
    void otlpGetsAStatusInProtobuf(String path, String agent) throws IOException {
        try (var gateway = withToken();
                var client = RawClient.connect(gateway.port())) {
            var reply = post(client, path, "Content-Type: " + PROTOBUF + "\r\nUser-Agent: " + agent);

            assertThat(reply.status()).isEqualTo(401);
            assertThat(reply.field("content-type")).isEqualTo(PROTOBUF);
            assertThat(message(reply.body())).startsWith("token_missing: ");
        }
    }

    @Test
    void otlpInJsonGetsAStatusInJsonByHttp2Too() throws IOException {
        try (var gateway = withToken();
                var client = RawHttp2Connection.connect(gateway.port())) {
            var reply = client.request(1, "POST", "/v1/logs", true, "content-type: Application/JSON; charset=utf-8")
                    .response(1);

            assertThat(reply.headers()).containsEntry("content-type", "application/json");
            var status = new JsonObject(reply.body());
            assertThat(status.fieldNames()).containsExactly("code", "message");
            assertThat(status.getInteger("code")).isEqualTo(16);
            assertThat(status.getString("message")).startsWith("token_missing: ");
        }
    }

    @Test
    void othersAndThoseWhoAskForItGetTheProblemDocument() throws IOException {
        try (var gateway = withToken();
                var client = RawClient.connect(gateway.port())) {
            assertThat(List.of(
                            post(client, "/loki/api/v1/push", "Content-Type: " + PROTOBUF),
                            post(client, "/v1/logs", "Content-Type: text/plain"),
                            post(
                                    client,
                                    "/v1/logs",
                                    "Content-Type: application/json\r\nAccept: application/problem+json")))
                    .extracting(ReceivedResponse::code)
                    .containsOnly("token_missing");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/api/v1/write, X-Prometheus-Remote-Write-Version: 0.1.0",
        "/v1/traces, User-Agent: OTel-OTLP-Exporter-Python/1.30.0",
        "/services/collector/event, User-Agent: Fluent-Bit",
        "/v1/traces, User-Agent: OTel-OTLP-Exporter-Java/1.50.0",
        "/write?db=telegraf, User-Agent: Telegraf/1.30.0",
        "/logs, User-Agent: Ruby"
    })
    void aRateLimitIsNeverTakenForFinal(String path, String field) throws IOException {
        try (var gateway = options.listener("limits: {requests_per_second_per_source: 1}")
                        .start();
                var client = RawClient.connect(gateway.port())) {
            int served = 0;
            var reply = post(client, path, field);
            while (reply.status() == 200 && ++served < 100) {
                reply = post(client, path, field);
            }

            assertThat(reply.status()).isEqualTo(503);
            assertThat(reply.field("retry-after")).isNotEmpty();
            assertThat(gateway.logEntry(served).status()).isEqualTo(503);
            assertThat(gateway.logEntry(served).cause()).isEqualTo(RejectionCause.RATE_LIMITED);
        }
    }

    @Test
    void anUploadWhoseHeadStallsIsAskedToRetry() throws IOException {
        try (var gateway = options.listener("timeouts: {header: 2s}").start();
                var otlp = RawClient.connect(gateway.port())
                        .send("POST /v1/logs HTTP/1.1\r\nContent-Type: " + PROTOBUF + "\r\nHo");
                var unknown = RawClient.connect(gateway.port()).send("PO");
                var other = RawClient.connect(gateway.port())) {
            other.get("/");

            var reply = otlp.reply();
            assertThat(reply.status()).isEqualTo(503);
            assertThat(message(reply.body())).startsWith("header_timeout: ");
            assertThat(unknown.reply())
                    .returns(503, ReceivedResponse::status)
                    .returns("header_timeout", ReceivedResponse::code);
        }
    }

    @Test
    void aMalformedGrpcCallGetsAGrpcStatus() throws IOException {
        try (var gateway = options.start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, "Upper: case", "content-type: application/grpc");

            assertThat(client.response(1).headers()).containsEntry("grpc-status", "3");
            assertThat(gateway.logEntry(0).grpcStatus()).isEqualTo(3);
        }
    }

    private TestGateway withToken() {
        return options.token("agent", "secret", Long.MAX_VALUE).start();
    }

    private static ReceivedResponse post(RawClient client, String path, String fields) throws IOException {
        return client.send("POST " + path + " HTTP/1.1\r\nHost: a\r\n" + fields + "\r\nContent-Length: 0\r\n\r\n")
                .reply();
    }

    private static String message(String status) throws IOException {
        return UnknownFieldSet.parseFrom(status.getBytes(StandardCharsets.ISO_8859_1))
                .getField(2)
                .getLengthDelimitedList()
                .getFirst()
                .toStringUtf8();
    }
}
