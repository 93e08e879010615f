package dev.usher.gateway.app.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SampleDirectorIT {

    private static final int CONNECTIONS_MAX = 8;
    private static final String HELLO =
            "GET /hello HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                    + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n";

    private SampleDirector director;

    @BeforeEach
    void start() {
        director = new SampleDirector("director-1", "127.0.0.1", 0, CONNECTIONS_MAX);
    }

    @AfterEach
    void stop() {
        director.close();
    }

    @Test
    void answersAnyRequestWithItsName() throws IOException {
        var response = sendRequests("PURGE /any/path?x=1 HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");

        assertThat(response).startsWith("HTTP/1.1 200 OK\r\n").contains("\r\nX-Director: director-1\r\n");
    }

    @Test
    void countsRequestsAndBodyBytesButNoHealthChecks() throws IOException {
        var response = sendRequests("POST /a HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nhello"
                + "POST /b HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\nA;x=y\r\n0123456789\r\n0\r\nT: v\r\n\r\n"
                + "GET /health HTTP/1.1\r\nHost: a\r\n\r\n"
                + "GET /_count HTTP/1.1\r\nHost: a\r\n\r\n"
                + "GET /_count HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");

        assertThat(response)
                .endsWith("{\"requests\":2,\"bytes\":18,\"log_records\":0,\"syslog_messages\":0,\"syslog_bytes\":0}\n");
        assertThat(response.split("HTTP/1.1 200 OK", -1)).hasSize(6);
    }

    @Test
    void answersPipelinedRequestsInOrder() throws IOException {
        var requests = new StringBuilder();
        var expected = new StringBuilder();
        for (var length = 1; length <= 50; length++) {
            requests.append("POST / HTTP/1.1\r\nContent-Length: " + length + "\r\n\r\n" + "x".repeat(length));
            expected.append("\"bytes\":" + length + "}");
        }
        requests.append("GET /_count HTTP/1.1\r\nConnection: close\r\n\r\n");

        var response = sendRequests(requests.toString());

        var bodies = response.lines()
                .filter(line -> line.startsWith("{\"director\""))
                .toList();
        assertThat(String.join("", bodies).replace("{\"director\":\"director-1\",", ""))
                .isEqualTo(expected.toString());
    }

    @Test
    void answersExpectContinueBeforeTheBody() throws IOException {
        try (var socket = connect()) {
            send(socket, "POST / HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 3\r\nConnection: close\r\n\r\n");
            var interim = new String(socket.getInputStream().readNBytes(25), StandardCharsets.US_ASCII);
            send(socket, "abc");

            assertThat(interim).isEqualTo("HTTP/1.1 100 Continue\r\n\r\n");
            assertThat(readToEnd(socket)).startsWith("HTTP/1.1 200 OK").endsWith("\"bytes\":3}\n");
        }
    }

    @Test
    void ignoresAnUpgradeToHttp2() throws IOException {
        try (var socket = connect()) {
            send(
                    socket,
                    "POST / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n"
                            + "HTTP2-Settings: AAMAAABk\r\nExpect: 100-continue\r\nContent-Length: 3\r\n\r\n");
            assertThat(socket.getInputStream().readNBytes(25))
                    .asString(StandardCharsets.US_ASCII)
                    .isEqualTo("HTTP/1.1 100 Continue\r\n\r\n");

            send(socket, "abcGET /health HTTP/1.1\r\nConnection: close\r\n\r\n");
            assertThat(readToEnd(socket)).startsWith("HTTP/1.1 200 OK").contains("\"bytes\":3}");
        }
    }

    @Test
    void answersHeadWithoutABody() throws IOException {
        var response = sendRequests("HEAD / HTTP/1.1\r\n\r\nGET / HTTP/1.1\r\nConnection: close\r\n\r\n");

        assertThat(response.split("\r\n\r\n", -1)[1]).startsWith("HTTP/1.1 200 OK");
    }

    @Test
    void answersMalformedRequestsWith400() throws IOException {
        assertThat(sendRequests("POST / HTTP/1.1\r\nContent-Length: x\r\n\r\n")).startsWith("HTTP/1.1 400");
        assertThat(sendRequests("POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n"))
                .startsWith("HTTP/1.1 400");
        assertThat(sendRequests("hello\r\n\r\n")).startsWith("HTTP/1.0 400");
    }

    @Test
    void closesTheHelloWebSocketOfAClientThatAnswersNoCloseFrame() throws IOException {
        var response = sendRequests(HELLO);

        assertThat(response)
                .startsWith("HTTP/1.1 101")
                .contains("X-Director: director-1", "{\"director\":\"director-1\"}\n");
    }

    @Test
    void closedWebSocketsDoNotCountTowardsTheLimitOfConnections() throws IOException {
        for (int i = 0; i <= CONNECTIONS_MAX; i++) {
            assertThat(sendRequests(HELLO)).startsWith("HTTP/1.1 101");
        }
    }

    private Socket connect() throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), director.port());
        socket.setSoTimeout(10_000);
        return socket;
    }

    private String sendRequests(String requests) throws IOException {
        try (var socket = connect()) {
            send(socket, requests);
            return readToEnd(socket);
        }
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String readToEnd(Socket socket) throws IOException {
        var received = new ByteArrayOutputStream();
        socket.getInputStream().transferTo(received);
        return received.toString(StandardCharsets.US_ASCII);
    }
}
