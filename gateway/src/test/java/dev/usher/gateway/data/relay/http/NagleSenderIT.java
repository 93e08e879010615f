package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A sender without `TCP_NODELAY` holds the rest of its request back until the beginning is acknowledged. Linux delays
/// acknowledgements once a connection has had requests and responses, so each test sends many.
@EnabledOnOs(OS.LINUX)
class NagleSenderIT {
    private static final int REQUESTS = 20;

    @ParameterizedTest
    @CsvSource({"Content-Length: 4, data", "Transfer-Encoding: chunked, 0||"})
    void theHeadOfAnHttp1UploadIsAcknowledgedBeforeItIsRelayed(String field, String body) throws IOException {
        try (var director = StubDirector.answering("a");
                var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            for (int i = 1; i <= REQUESTS; i++) {
                client.send("POST / HTTP/1.1\r\nHost: h\r\n" + field + "\r\n\r\n");

                assertAcknowledged(client.socket(), gateway, director, i);
                assertThat(client.send(body.replace("|", "\r\n")).reply().status())
                        .isEqualTo(200);
            }
        }
    }

    @Test
    void soIsTheHeadOfAnHttp2Upload() throws IOException {
        try (var director = StubDirector.answering("a");
                var gateway = TestGatewayOptions.with(director).start();
                var socket = new Socket(InetAddress.getLoopbackAddress(), gateway.port());
                var client = RawHttp2Connection.connect(socket)) {
            client.request(1, "GET", "/", true).response(1);
            for (int i = 2; i <= REQUESTS; i++) {
                int stream = 2 * i - 1;
                client.request(stream, "POST", "/", false);

                assertAcknowledged(socket, gateway, director, i);
                assertThat(client.data(stream, "data", true).response(stream).status())
                        .isEqualTo("200");
            }
        }
    }

    private static void assertAcknowledged(Socket client, TestGateway gateway, StubDirector director, int requests)
            throws IOException {
        ConnectionFaults.await("the head is relayed", () -> director.received().size() == requests);
        // Waits for the end of the turn in which the event loop has read the head.
        gateway.awaitReauthorised();
        assertThat(unacknowledgedBytes(client)).as("of request %d", requests).isZero();
    }

    private static int unacknowledgedBytes(Socket socket) throws IOException {
        var ports = " *\\d+: \\w+:%04X \\w+:%04X 01 .*".formatted(socket.getLocalPort(), socket.getPort());
        for (var table : List.of(Path.of("/proc/net/tcp6"), Path.of("/proc/net/tcp"))) {
            for (var line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                if (line.matches(ports)) {
                    int start = line.indexOf(" 01 ") + 4;
                    return Integer.parseInt(line, start, start + 8, 16);
                }
            }
        }
        throw new AssertionError("no such connection: " + socket);
    }
}
