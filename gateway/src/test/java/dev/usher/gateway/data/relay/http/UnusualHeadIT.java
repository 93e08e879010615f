package dev.usher.gateway.data.relay.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ReceivedRequest;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests without a host, field names with underscores, queries with raw UTF-8, and `Via`.
@Timeout(60)
class UnusualHeadIT {
    private static final String GRPC = "content-type: application/grpc";

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.0", "HTTP/1.0\r\nHost:", "HTTP/1.1\r\nHost:", "HTTP/1.1\r\nHost:  "})
    void aRequestWithoutAHostGetsTheDirectors(String rest) throws IOException {
        var director = StubDirector.answering("one");

        var received = forward(director, rest);

        assertThat(received.field("host")).isEqualTo("127.0.0.1:" + director.port());
        assertThat(received.fieldValues("x-forwarded-host")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x-no: authority",
                ":authority: ",
                ":authority: 127.0.0.1:1,127.0.0.2:1",
                ":authority: /run/a.sock"
            })
    void repeatedCallsWithoutAUsableAuthorityGetThatOfEachDirector(String field) throws IOException {
        String[] head = {":method: POST", ":scheme: http", ":path: /", field, GRPC};
        try (var first = listen();
                var second = listen();
                var gateway = TestGatewayOptions.with()
                        .director("one", first.getLocalPort())
                        .director("two", second.getLocalPort())
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            for (int stream = 1; stream < 16; stream += 2) {
                client.headers(stream, true, head);
            }

            try (var one = RawHttp2Connection.accept(first);
                    var two = RawHttp2Connection.accept(second)) {
                for (int stream = 1; stream < 8; stream += 2) {
                    assertThat(one.response(stream).headers())
                            .containsEntry(":authority", "127.0.0.1:" + first.getLocalPort())
                            .doesNotContainKey("host");
                    assertThat(two.response(stream).headers())
                            .containsEntry(":authority", "127.0.0.1:" + second.getLocalPort());
                }
            }
        }
    }

    @Test
    void anHttp2RequestWithoutAnyFieldReachesAnHttp1Director() throws IOException {
        var director = StubDirector.answering("one");
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.headers(1, true, ":method: GET", ":scheme: http", ":path: /").response(1);

            assertThat(director.connections().getFirst().recordedBytes())
                    .startsWith("GET / HTTP/1.1\r\nHost: 127.0.0.1:" + director.port() + "\r\nX-Forwarded-For: ");
        }
    }

    @Test
    void underscoresPassUnlessTheNameImitatesWhatTheGatewaySays() throws IOException {
        var received = forward(
                StubDirector.answering("one"),
                "HTTP/1.1\r\nHost: a\r\nx_request_id: 7\r\nX_Forwarded-For: 192.0.2.9\r\nx_usher_client_subject: CN=a\r\nX_API_KEY: b");

        assertThat(received.fields())
                .filteredOn(line -> line.contains("_"))
                .containsExactly("x_request_id: 7", "X_API_KEY: b");
        assertThat(received.field("x-request-id")).hasSize(32);
    }

    @Test
    void noMetadataNameFailsAGrpcCall() throws IOException {
        try (var port = listen();
                var gateway = TestGatewayOptions.with()
                        .director("one", port.getLocalPort())
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(
                            1,
                            "POST",
                            "/",
                            false,
                            "content_length: 9",
                            GRPC,
                            "x_request_id: 7",
                            "keep_alive: 1",
                            "transfer_encoding: a",
                            "x_forwarded_for: b")
                    .headers(1, true, "x_usher_a: b", "x_request_id: 8");

            try (var director = RawHttp2Connection.accept(port)) {
                var request = director.response(1);
                assertThat(request.headers().keySet())
                        .filteredOn(name -> name.contains("_"))
                        .containsExactly("x_request_id", "keep_alive");
                assertThat(request.headers()).containsEntry("via", "2 usher");
                assertThat(request.trailers()).containsOnlyKeys("x_request_id");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0", "1.1"})
    void viaNamesTheClientsVersionAfterEarlierProxies(String version) throws IOException {
        var received = forward(StubDirector.answering("one"), "HTTP/" + version + "\r\nHost: a\r\nVia: 1.1 edge");

        assertThat(received.fieldValues("via")).containsExactly("1.1 edge", version + " usher");
    }

    @Test
    void aQueryWithUnencodedUtf8ArrivesUnchanged() throws IOException {
        var target = new String("/write?db=büro&город=東京".getBytes(UTF_8), ISO_8859_1);
        var director = StubDirector.answering("one");
        try (var gateway = TestGatewayOptions.with(director).start();
                var http1 = RawClient.connect(gateway.port());
                var http2 = RawHttp2Connection.connect(gateway.port())) {
            assertThat(http1.post(target, "x").status()).isEqualTo(200);
            assertThat(http2.request(1, "POST", target, true).response(1).status())
                    .isEqualTo("200");

            assertThat(director.received())
                    .extracting(ReceivedRequest::line)
                    .hasSize(2)
                    .containsOnly("POST " + target + " HTTP/1.1");
        }
    }

    private static ReceivedRequest forward(StubDirector director, String versionAndFields) throws IOException {
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.send("GET / " + versionAndFields + "\r\n\r\n")
                            .reply()
                            .status())
                    .isEqualTo(200);
            return director.received().getFirst();
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }
}
