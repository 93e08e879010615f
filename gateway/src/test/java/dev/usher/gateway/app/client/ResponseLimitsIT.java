package dev.usher.gateway.app.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.FakeTicker;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResponseLimitsIT {

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 3||abcdef", "Transfer-Encoding: chunked||2;x|ab|1|c|0||", "|abc"})
    void readsEachFramingOfABody(String rest) throws IOException {
        assertThat(body(rest)).isEqualTo("abc");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 4||abc",
                "Content-Length: 99999999999||",
                "Transfer-Encoding: chunked||2|ab|",
                "Transfer-Encoding: chunked||2|abJUNK|0||",
                "Content-Length: 2|Content-Length: 3||abc",
                "bad name: a||"
            })
    void rejectsCutAndMalformedResponses(String rest) {
        assertThatThrownBy(() -> body(rest)).isInstanceOf(IOException.class).hasMessageNotContaining("https");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 20x OK||", "HTTP/1.1 101 Switching||HTTP/1.1 200 OK||"})
    void rejectsOtherStatuses(String response) {
        assertThatThrownBy(() -> read(response)).hasMessageContaining("not HTTP");
    }

    @Test
    void skipsAFewInterimResponses() throws IOException {
        var interim = "HTTP/1.1 103 Early Hints|Link: a||";

        assertThat(read(interim + "HTTP/1.1 200 OK||abc")).isEqualTo("abc");
        assertThatThrownBy(() -> read(interim.repeat(11))).hasMessageContaining("Too many interim");
    }

    @Test
    void saysThatAResponseWasCut() {
        for (var rest : List.of("a: b", "Content-Length: 4||abc", "Transfer-Encoding: chunked||2|ab|")) {
            assertThatThrownBy(() -> body(rest)).hasMessage("the connection ended within the response");
        }
    }

    @Test
    void limitsHeadAndBody() {
        assertThatThrownBy(() -> body("a: b|".repeat(101) + "|")).hasMessageContaining("100 headers");
        assertThatThrownBy(() -> body("Content-Length: 16777217||")).hasMessageContaining("16MiB");
        assertThatThrownBy(() -> body("|" + "a".repeat((16 << 20) + 1))).hasMessageContaining("16MiB");
    }

    private static String body(String rest) throws IOException {
        return read("HTTP/1.1 200 OK|" + rest);
    }

    private static String read(String response) throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var sender = new RequestSender(null, new FakeTicker())) {
            Thread.ofPlatform().daemon().start(() -> respond(server, response));
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getLocalPort()))
                    .build();
            try {
                return sender.send(request, AdminApiClient.TIMEOUT_DEFAULT).body();
            } catch (IOException e) {
                throw new IOException(RequestFailure.describe(request, e), e);
            }
        }
    }

    private static void respond(ServerSocket server, String response) {
        try (var socket = server.accept()) {
            socket.getInputStream().read();
            socket.getOutputStream().write(response.replace("|", "\r\n").getBytes(UTF_8));
            socket.shutdownOutput();
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // The client has refused the response.
        }
    }
}
