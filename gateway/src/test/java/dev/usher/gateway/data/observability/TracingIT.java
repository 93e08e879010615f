package dev.usher.gateway.data.observability;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.process.TracingSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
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
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Trace context towards Directors, and spans towards a collector that is played by a [StubDirector].
class TracingIT {
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String PARENT = "00f067aa0ba902b7";

    private final StubDirector director = StubDirector.answering("a");
    private final StubDirector collector = StubDirector.answering("");

    @AfterEach
    void closeStubs() {
        director.close();
        collector.close();
    }

    @Test
    void withoutTracingTheContextIsPassedOnUnchanged() throws IOException {
        try (var gateway = TestGatewayOptions.with(director).start()) {
            assertThat(send(gateway, "00-" + TRACE + "-" + PARENT + "-01").field("traceparent"))
                    .contains(PARENT);
        }
    }

    @Test
    void aSampledTraceIsContinuedAndItsSpanExported() throws IOException {
        ReceivedRequest received;
        try (var tracer = tracer(collector.port(), 0);
                var gateway = TestGatewayOptions.with(director).tracer(tracer).start()) {
            received = send(gateway, "00-" + TRACE + "-" + PARENT + "-01");
            ConnectionFaults.await("the span is exported", () -> count(tracer, "exported") == 1);
        }

        var export = collector.received().getFirst();
        var span = UnknownFieldSet.parseFrom(export.body().toString().getBytes(StandardCharsets.ISO_8859_1));
        for (int field : new int[] {1, 2, 2}) {
            // resource_spans, scope_spans, spans
            span = UnknownFieldSet.parseFrom(
                    span.getField(field).getLengthDelimitedList().getFirst());
        }
        assertThat(export.line()).startsWith("POST /v1/traces ");
        assertThat(export.field("x-key")).isEqualTo("secret");
        assertThat(List.of(hex(span, 1), hex(span, 4))).containsExactly(TRACE, PARENT);
        assertThat(received.field("traceparent")).isEqualTo("00-" + TRACE + "-" + hex(span, 2) + "-01");
        assertThat(received.field("tracestate")).isEqualTo("vendor=1");
        assertThat(export.body())
                .contains("usher.director", "/v1/logs", received.field("x-request-id"))
                .doesNotContain("password");
    }

    @ParameterizedTest
    @CsvSource({"1, 01", "0, 00"})
    void anInvalidContextBeginsANewTrace(double ratio, String sampled) throws IOException {
        try (var tracer = tracer(collector.port(), ratio);
                var gateway = TestGatewayOptions.with(director).tracer(tracer).start()) {
            var received = send(gateway, "00-" + TRACE + "-nonsense-01");

            assertThat(received.field("traceparent"))
                    .matches("00-[0-9a-f]{32}-[0-9a-f]{16}-0[0-3]")
                    .doesNotContain(TRACE);
            assertThat(Integer.parseInt(received.field("traceparent").substring(53)) & 1)
                    .isEqualTo(Integer.parseInt(sampled));
            assertThat(received.field("tracestate")).isEmpty();
        }
    }

    @Test
    void eachHttp2RequestToADirectorGetsItsOwnSpan() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var tracer = tracer(collector.port(), 0);
                var gateway = TestGatewayOptions.with()
                        .director("a", server.getLocalPort())
                        .service(ServiceSettings.Protocol.H2C, null)
                        .tracer(tracer)
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            var parents = new HashSet<String>();
            client.request(1, "GET", "/", true, "traceparent: 00-" + TRACE + "-" + PARENT + "-00");
            try (var upstream = RawHttp2Connection.accept(server)) {
                for (int stream = 1; stream <= 7; stream += 2) {
                    if (stream > 1) {
                        client.request(stream, "GET", "/", true, "traceparent: 00-" + TRACE + "-" + PARENT + "-00");
                    }
                    var request = upstream.nextRequest();
                    parents.add(upstream.decode(request).getOrDefault("traceparent", ""));
                    upstream.respond(request.streamId(), 200, true);
                    client.response(stream);
                }
            }

            assertThat(parents).hasSize(4).allMatch(parent -> parent.contains(TRACE) && !parent.contains(PARENT));
        }
    }

    @Test
    void aCollectorThatHangsCostsSpansWhichAreCounted() throws IOException {
        var release = new CountDownLatch(1);
        int requests = SpanExportQueue.WAITING_MAX + 10;
        try (var hanging = StubDirector.scripted("hanging", connection -> {
                    while (connection.request() != null) {
                        release.await();
                        connection.ok("");
                    }
                });
                var tracer = tracer(hanging.port(), 1)) {
            var entry = new AccessLogEntry(
                    0,
                    new ListenerName("a"),
                    IpAddress.v4(1),
                    IpAddress.v4(1),
                    null,
                    null,
                    null,
                    null,
                    null,
                    "GET",
                    "/",
                    null,
                    "HTTP/1.1",
                    200,
                    null,
                    null,
                    null,
                    0,
                    0,
                    0,
                    AccessLogEntry.Timings.NONE,
                    null);
            IntStream.range(0, requests).forEach(_ -> tracer.start(_ -> null).end(entry, ExchangeOutcome.ACCEPTED));
            assertThat(count(tracer, "dropped")).isEqualTo(10);

            release.countDown();

            Eventually.holds(
                    "all others are exported",
                    Duration.ofSeconds(60),
                    () -> count(tracer, "exported") == requests - 10);
        }
    }

    private static RequestTracer tracer(int port, double ratio) {
        var endpoint = URI.create("http://127.0.0.1:" + port + "/v1/traces");
        return new RequestTracer(
                new TracingSettings(endpoint, ratio, Map.of("x-key", new SecretText("secret")), null), "edge", "1.0");
    }

    private static long count(RequestTracer tracer, String outcome) {
        return tracer.spanCounts().getOrDefault(outcome, 0L);
    }

    private ReceivedRequest send(TestGateway gateway, String traceparent) throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            client.send("GET /v1/logs?password HTTP/1.1\r\nHost: a\r\nTraceparent: " + traceparent
                            + "\r\ntracestate: vendor=1\r\n\r\n")
                    .reply();
        }
        return director.received().getLast();
    }

    private static String hex(UnknownFieldSet message, int field) {
        return HexFormat.of()
                .formatHex(message.getField(field)
                        .getLengthDelimitedList()
                        .getFirst()
                        .toByteArray());
    }
}
