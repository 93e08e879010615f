package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.ReceivedRequest;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Requests on which two parsers could disagree are rejected before a Director receives them, and no
/// Director ever receives two requests where one was sent.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(20)
class RequestSmugglingIT {

    /// Follows each attack: if any of it were taken for a request, the Director would receive it.
    private static final String SMUGGLED = "GET /smuggled HTTP/1.1\r\nHost: a\r\n\r\n";

    private final StubDirector director = StubDirector.answering("one");
    private int attackCount;
    private TestGateway gateway = TestGatewayOptions.with(director).start();

    @BeforeAll
    void checkGatewayIsListening() {
        assertThat(gateway.port()).isPositive();
    }

    @BeforeEach
    void forgetReceivedRequests() {
        director.clearRecords();
    }

    @AfterAll
    void close() {
        gateway.close();
    }

    static Stream<String> requestLines() {
        return SmugglingRequests.requestLines().stream();
    }

    static Stream<String> fields() {
        return SmugglingRequests.fields().stream();
    }

    static Stream<String> framings() {
        return SmugglingRequests.framings().stream();
    }

    static Stream<String> unsupportedCodings() {
        return SmugglingRequests.unsupportedCodings().stream();
    }

    static Stream<String> chunks() {
        return SmugglingRequests.chunks().stream();
    }

    static Stream<String> trailers() {
        return SmugglingRequests.trailers().stream();
    }

    static Stream<String> heads() {
        return SmugglingRequests.heads().stream();
    }

    @ParameterizedTest
    @MethodSource("requestLines")
    void aMalformedRequestLineIsRejected(String line) throws IOException {
        assertRejected(line + "\r\nHost: a\r\n\r\n");
    }

    @ParameterizedTest
    @MethodSource("fields")
    void aMalformedFieldIsRejected(String field) throws IOException {
        assertRejected("POST / HTTP/1.1\r\nHost: a\r\n" + field + "\r\nContent-Length: 0\r\n\r\n");
    }

    @ParameterizedTest
    @MethodSource("framings")
    void ambiguousFramingIsRejected(String fields) throws IOException {
        assertRejected("POST / HTTP/1.1\r\nHost: a\r\n" + fields + "\r\n\r\n");
    }

    @ParameterizedTest
    @MethodSource("heads")
    void aMalformedHeadIsRejected(String head) throws IOException {
        assertRejected(head);
    }

    /// The Director receives nothing of it, whether it is sent alone, after a valid request on the same
    /// connection, or in two pieces.
    private void assertRejected(String bytes) throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            assertRejected(client.send(bytes + SMUGGLED), bytes);
        }
        assertThat(receivedRequests()).isEmpty();
        try (var client = RawClient.connect(gateway.port())) {
            client.send("GET /good HTTP/1.1\r\nHost: a\r\n\r\n" + bytes + SMUGGLED);
            assertThat(client.reply().body()).isEqualTo("one");
            assertRejected(client, bytes);
        }
        assertThat(receivedRequests()).hasSize(1);
        try (var client = RawClient.connect(gateway.port())) {
            int middle = bytes.length() / 2;
            assertRejected(client.send(bytes.substring(0, middle), bytes.substring(middle) + SMUGGLED), bytes);
        }
        assertThat(receivedRequests()).hasSize(1);
    }

    /// Received requests, without the heads of malformed bodies, which the Director may read late.
    private List<ReceivedRequest> receivedRequests() {
        return director.received().stream()
                .filter(request -> !request.line().contains("/attack-"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("unsupportedCodings")
    void anUnsupportedTransferCodingIsAnsweredWith501(String coding) throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            var reply = client.send(
                            "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: " + coding + "\r\n\r\n" + SMUGGLED)
                    .reply();

            assertThat(reply.status()).isEqualTo(501);
            assertThat(reply.code()).isEqualTo("unsupported_coding");
            assertThat(client.ended()).isTrue();
        }
        assertThat(receivedRequests()).isEmpty();
    }

    private static void assertRejected(RawClient client, String bytes) throws IOException {
        var reply = client.reply();

        assertThat(reply.status()).as(bytes).isEqualTo(400);
        assertThat(reply.code()).isEqualTo("bad_request");
        assertThat(reply.field("connection")).isEqualTo("close");
        assertThat(client.ended()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("chunks")
    void malformedChunksNeverCompleteARequest(String body) throws IOException {
        assertNeverCompleted(body);
    }

    @ParameterizedTest
    @MethodSource("trailers")
    void aMalformedTrailerNeverCompletesARequest(String trailer) throws IOException {
        assertNeverCompleted("3\r\nabc\r\n0\r\n" + trailer + "\r\n\r\n");
    }

    /// The head may be forwarded before the error, but never the end of the body or what follows it.
    private void assertNeverCompleted(String body) throws IOException {
        for (var pieces : new String[][] {{body + SMUGGLED}, body.split("(?<=\r)|(?<=\n)"), {body, SMUGGLED}}) {
            var path = "/attack-" + attackCount++;
            try (var client = RawClient.connect(gateway.port())) {
                client.send("POST " + path + " HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n");
                sendAll(client, pieces);
                assertRejected(client, body);
            }
            gateway.awaitIdle();
            assertThat(director.received())
                    .filteredOn(request -> request.line().contains(path + " "))
                    .hasSizeLessThanOrEqualTo(1);
            for (var stub : director.connections()) {
                assertThat(stub.recordedBytes()).doesNotContain("smuggled").doesNotContain("\r\n0\r\n");
            }
        }
    }

    private static void sendAll(RawClient client, String... pieces) {
        try {
            client.send(pieces);
        } catch (IOException closedInTheMiddle) {
            assertThat(closedInTheMiddle).isNotNull();
        }
    }

    @Test
    void aTooLargeHeadIsAnsweredWith431() throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            var reply = client.send("GET / HTTP/1.1\r\nHost: a\r\nX-A: " + "x".repeat(20_000) + "\r\n\r\n")
                    .reply();

            assertThat(reply.status()).isEqualTo(431);
            assertThat(reply.code()).isEqualTo("header_too_large");
            assertThat(client.ended()).isTrue();
        }
        try (var client = RawClient.connect(gateway.port())) {
            var reply = client.send("GET / HTTP/1.1\r\nHost: a\r\n" + "A: b\r\n".repeat(200) + "\r\n")
                    .reply();

            assertThat(reply.status()).isEqualTo(431);
        }
        assertThat(receivedRequests()).isEmpty();
    }

    static Stream<String> bodies() {
        return Stream.of(SMUGGLED, "0\r\n\r\n" + SMUGGLED, "5\r\nabcde\r\n0\r\n\r\n" + SMUGGLED, "\r\n\r\n" + SMUGGLED);
    }

    @ParameterizedTest
    @MethodSource("bodies")
    void aRequestInsideABodyStaysInTheBody(String body) throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            assertThat(client.post("/outer", body).status()).isEqualTo(200);
            var chunked = "POST /outer HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n"
                    + Integer.toHexString(body.length()) + "\r\n" + body + "\r\n0\r\n\r\n";
            assertThat(client.send(chunked).reply().status()).isEqualTo(200);
            assertThat(client.get("/last").status()).isEqualTo(200);
        }
        assertThat(receivedRequests())
                .extracting(request -> request.line().split(" ", 3)[1])
                .containsExactly("/outer", "/outer", "/last");
        assertThat(receivedRequests().get(0).body()).hasToString(body);
        assertThat(receivedRequests().get(1).body()).hasToString(body);
    }

    @Test
    void aRequestWithoutFramingHasNoBodyWhateverItsMethod() throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            client.send(
                    "POST /1 HTTP/1.1\r\nHost: a\r\n\r\n" + "GET /2 HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nab"
                            + "DELETE /3 HTTP/1.1\r\nHost: a\r\n\r\n");
            for (int i = 0; i < 3; i++) {
                assertThat(client.reply().status()).isEqualTo(200);
            }
        }
        assertThat(receivedRequests()).hasSize(3);
        assertThat(receivedRequests().get(1).body()).hasToString("ab");
    }

    static Stream<String> unusualButValid() {
        return SmugglingRequests.unusualButValid().stream();
    }

    @ParameterizedTest
    @MethodSource("unusualButValid")
    void anUnusualButValidRequestIsServed(String request) throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            assertThat(client.send(request).reply().status()).isEqualTo(200);
            assertThat(client.get("/next").status()).isEqualTo(200);
        }
        assertThat(receivedRequests()).hasSize(2);
        assertThat(receivedRequests().get(1).line()).isEqualTo("GET /next HTTP/1.1");
    }
}
