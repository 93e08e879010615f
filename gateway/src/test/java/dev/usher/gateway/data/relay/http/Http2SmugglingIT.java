package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ReceivedRequest;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// HTTP/2 allows any byte in names, values and paths, and frames bodies itself. None of that may reach an HTTP/1.1
/// Director as a second request.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(20)
class Http2SmugglingIT {

    private static final String SMUGGLED = "GET /smuggled HTTP/1.1\r\nHost: a\r\n\r\n";

    /// What cannot be part of a name, a value or a path.
    private static final List<String> SEPARATORS =
            List.of("\r\n", "\n", "\r", "\u0000", "\r\n\r\n", "\r\n\r\n" + SMUGGLED, " HTTP/1.1\r\n\r\n" + SMUGGLED);

    private final StubDirector director = StubDirector.answering("one");
    private final TestGateway gateway = TestGatewayOptions.with(director).start();

    @BeforeEach
    void forgetReceivedRequests() {
        director.clearRecords();
    }

    @AfterAll
    void close() {
        gateway.close();
    }

    /// Each is a field that replaces the one of that name, or is added.
    static Stream<String> malformedFields() {
        var inNames = Stream.concat(SEPARATORS.stream(), Stream.of(" ", "\t", ":", "A", "é", "(", ",", "\u007f"))
                .flatMap(text -> Stream.of("x" + text + "a: b", text + "xa: b", "xa" + text + ": b"))
                .filter(field -> !field.startsWith(":xa"));
        var inValues = SEPARATORS.stream()
                .flatMap(text -> Stream.of("x-a: b" + text + "c", "x-a: " + text + "b", "x-a: b" + text));
        var pseudoFields = Stream.of(":path: /", ":method: GET", ":authority: a", ":scheme: http");
        var inPseudoFields = Stream.concat(SEPARATORS.stream(), Stream.of(" ", "\t", "\u007f"))
                .flatMap(text ->
                        Stream.of(":path: /a" + text, ":method: GE" + text + "T", ":authority: a" + text + "b"));
        var framing = Stream.of(
                "transfer-encoding: chunked",
                "transfer-encoding: identity",
                "transfer_encoding: chunked",
                "connection: close",
                "connection: x-a",
                "keep-alive: timeout=5",
                "proxy-connection: keep-alive",
                "upgrade: h2c",
                "te: gzip",
                "host: b",
                "content-length: +5",
                "content-length: -1",
                "content-length: 5, 5",
                "content-length: 0x5",
                "content-length: ",
                "content_length: 5",
                ":path: ",
                ":path: a",
                ":path: http://b/",
                ":path: *",
                ":method: ",
                ":method: \r\nGET",
                ":method: CONNECT",
                ":protocol: websocket",
                ":status: 200",
                ":unknown: x");
        return Stream.of(inNames, inValues, inPseudoFields, framing, pseudoFields.map(field -> "x-a: b|" + field))
                .flatMap(fields -> fields);
    }

    @ParameterizedTest
    @MethodSource("malformedFields")
    void aMalformedHeadReachesNoDirector(String field) throws IOException {
        try (var client = RawHttp2Connection.connect(gateway.port())) {
            var response = client.headers(1, true, headWith(field)).response(1);

            assertThat(response.status()).isEqualTo("400");
            assertThat(client.awaitFrame(Http2FrameTypes.RST_STREAM).errorCode())
                    .isEqualTo(1);
            assertThat(client.request(3, "GET", "/next", true).response(3).status())
                    .isEqualTo("200");
            assertThat(director.received())
                    .singleElement()
                    .satisfies(received -> assertThat(received.line()).isEqualTo("GET /next HTTP/1.1"));
        }
    }

    private static String[] headWith(String field) {
        var fields = Stream.of(":method: GET", ":scheme: http", ":path: /", ":authority: a");
        if (field.contains("|")) {
            return Stream.concat(fields, Stream.of(field.split("\\|", 2))).toArray(String[]::new);
        }
        int separator = field.indexOf(": ", 1);
        var name = field.substring(0, separator + 2);
        return Stream.concat(fields.filter(other -> !other.startsWith(name)), Stream.of(field))
                .sorted((one, other) -> Boolean.compare(other.startsWith(":"), one.startsWith(":")))
                .toArray(String[]::new);
    }

    @ParameterizedTest
    @ValueSource(strings = {"content-length: 5", "content-type: application/grpc"})
    void aRequestForAWebSocketCannotBeAnotherOneToo(String field) throws IOException {
        try (var client = RawHttp2Connection.connect(gateway.port())) {
            assertThat(client.webSocket(1, field).response(1).status()).isEqualTo("400");
        }
    }

    @Test
    void aBodyThatLooksLikeARequestStaysABody() throws IOException {
        try (var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", false).data(1, "0\r\n\r\n" + SMUGGLED, true);
            assertThat(client.response(1).status()).isEqualTo("200");
            client.request(3, "GET", "/", false, "content-length: " + SMUGGLED.length())
                    .data(3, SMUGGLED, true);
            assertThat(client.response(3).status()).isEqualTo("200");

            assertThat(director.received()).hasSize(2);
            assertThat(director.received().getFirst().body()).hasToString("0\r\n\r\n" + SMUGGLED);
            assertThat(director.received().getLast().body()).hasToString(SMUGGLED);
        }
    }

    static Stream<List<String>> wrongLengths() {
        return Stream.of(List.of("5", SMUGGLED), List.of("500", SMUGGLED), List.of("0", "x"), List.of("5", ""));
    }

    @ParameterizedTest
    @MethodSource("wrongLengths")
    void aBodyOfAnotherLengthThanAnnouncedIsNoRequest(List<String> lengthAndBody) throws IOException {
        try (var client = RawHttp2Connection.connect(gateway.port())) {
            client.together()
                    .request(1, "POST", "/", false, "content-length: " + lengthAndBody.getFirst())
                    .data(1, lengthAndBody.getLast(), true);

            assertThat(client.awaitFrame(Http2FrameTypes.RST_STREAM).errorCode())
                    .isEqualTo(1);
            assertThat(client.request(3, "GET", "/next", true).response(3).status())
                    .isEqualTo("200");
            assertThat(director.received()).noneMatch(request -> request.line().contains("smuggled"));
        }
    }

    /// The Director has not agreed to a WebSocket yet, so it would take frames for its next request.
    @Test
    void framesSentWithARequestForAWebSocketThatIsRefusedReachNoDirector() throws IOException {
        try (var client = RawHttp2Connection.connect(gateway.port())) {
            var response = client.headers(
                            1,
                            false,
                            ":method: CONNECT",
                            ":protocol: websocket",
                            ":scheme: http",
                            ":path: /",
                            ":authority: a")
                    .data(1, SMUGGLED, false)
                    .response(1);

            assertThat(response.status()).isEqualTo("502");
            assertThat(response.body()).isEqualTo("one");
            assertThat(client.request(3, "GET", "/next", true).response(3).status())
                    .isEqualTo("200");
            assertThat(director.received())
                    .extracting(ReceivedRequest::line)
                    .containsExactly("GET / HTTP/1.1", "GET /next HTTP/1.1");
        }
    }
}
