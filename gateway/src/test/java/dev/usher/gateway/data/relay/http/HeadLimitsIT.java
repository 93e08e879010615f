package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that a response is limited only by its bytes, and that each limit of a head is named when it is reached.
@Timeout(60)
class HeadLimitsIT {

    @ParameterizedTest
    @CsvSource({"150, 90", "129, 1", "5000, 1"})
    void aResponseWithManyHeadersReachesTheSender(int count, int valueBytes) throws IOException {
        try (var gateway = TestGatewayOptions.with(warning(count, valueBytes)).start();
                var client = RawClient.connect(gateway.port())) {
            var reply = client.post("/_bulk", "x");

            assertThat(reply.status()).isEqualTo(200);
            assertThat(reply.fields())
                    .filteredOn(line -> line.startsWith("Warning: "))
                    .hasSize(count);
        }
    }

    @Test
    void anHttp2ResponseWithManyHeadersReachesTheSender() throws IOException {
        var fields = numberedFields(150);
        try (var port = listen();
                var gateway = TestGatewayOptions.with()
                        .director("one", port.getLocalPort())
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, "content-type: application/grpc");
            try (var director = RawHttp2Connection.accept(port)) {
                director.nextRequest();
                director.respond(1, 200, true, fields);

                assertThat(client.response(1).headers()).containsKeys("x-0", "x-149");
            }
        }
    }

    @Test
    void aResponseHeadBeyondItsLimitNamesThatLimit() throws IOException {
        try (var gateway = TestGatewayOptions.with(warning(700, 90)).start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.post("/_bulk", "x").status()).isEqualTo(502);

            assertThat(gateway.logEntry(0).detail()).contains("response head of more than 64 KiB");
        }
    }

    @Test
    void anHttp2ResponseHeadBeyondItsLimitNamesThatLimit() throws IOException {
        // HTTP/2 counts 32 further bytes for each field, so this head fits into one frame.
        var fields = IntStream.range(0, 2_100).mapToObj(_ -> "x: y").toArray(String[]::new);
        try (var port = listen();
                var gateway = TestGatewayOptions.with()
                        .director("one", port.getLocalPort())
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, "content-type: application/grpc");
            try (var director = RawHttp2Connection.accept(port)) {
                director.nextRequest();
                director.respond(1, 200, true, fields);

                assertThat(gateway.logEntry(0).detail()).contains("response head of more than 64 KiB");
            }
        }
    }

    @Test
    void aRequestWithTooManyHeadersIsToldTheLimit() throws IOException {
        var fields = numberedFields(129);
        try (var gateway =
                        TestGatewayOptions.with(StubDirector.answering("one")).start();
                var http1 = RawClient.connect(gateway.port());
                var http2 = RawHttp2Connection.connect(gateway.port())) {
            var reply = http1.send("GET / HTTP/1.1\r\nHost: a\r\n" + String.join("\r\n", fields) + "\r\n\r\n")
                    .reply();
            var response = http2.request(1, "GET", "/", true, fields).response(1);

            assertThat(reply.status()).isEqualTo(431);
            assertThat(reply.body()).contains("at most 128 header");
            assertThat(response.status()).isEqualTo("431");
            assertThat(response.body()).contains("at most 128 header");
        }
    }

    private static StubDirector warning(int count, int valueBytes) {
        var warnings = ("Warning: " + "w".repeat(valueBytes) + "\r\n").repeat(count);
        return StubDirector.scripted("one", stub -> {
            stub.request();
            stub.send("HTTP/1.1 200 OK\r\n" + warnings + "Content-Length: 2\r\n\r\nok");
            stub.awaitEnd();
        });
    }

    private static String[] numberedFields(int count) {
        return IntStream.range(0, count).mapToObj(i -> "x-" + i + ": y").toArray(String[]::new);
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    }
}
