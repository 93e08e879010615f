package dev.usher.foundation.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeptConnectionIT {

    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

    private final FakeTicker time = new FakeTicker();
    private final KeptConnection kept = new KeptConnection(() -> true);
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();
    private final ServerSocket server;
    private volatile String response = OK;

    KeptConnectionIT() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::serveOneConnection);
    }

    @AfterEach
    void close() throws IOException {
        kept.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                OK,
                "HTTP/1.1 204 No Content\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n"
            })
    void checksShareAConnectionUntilItIsOld(String answer) {
        response = answer;
        assertPassesOnConnection(1);
        assertPassesOnConnection(1);
        time.advance(KeptConnection.AGE_MAX);
        assertPassesOnConnection(1);
        assertPassesOnConnection(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {OK + "more", "HTTP/1.1 200 OK\r\n\r\nok", "HTTP/1.1 200 OK\r\nContent-Length: 20\r\n\r\nok"})
    void aResponseWithoutAClearEndEndsTheConnection(String answer) {
        response = answer;
        assertPassesOnConnection(1);
        assertPassesOnConnection(2);
    }

    @Test
    void aClosedOrDistrustedConnectionIsReplacedWithoutAFailure() throws IOException {
        assertPassesOnConnection(1);
        accepted.getLast().shutdownOutput();
        assertPassesOnConnection(2);
        kept.distrust();
        assertPassesOnConnection(3);
    }

    @Test
    void aHostThatMovedIsNotCheckedAtItsOldAddress() {
        assertPassesOnConnection(1);
        assertThat(kept.take(InetAddress.ofLiteral("127.0.0.2"))).isNull();
    }

    @Test
    void theNextCheckSeesAFailure() {
        assertPassesOnConnection(1);
        response = OK.replace("200", "503");
        assertThat(check().cause()).isEqualTo(ProbeResult.Cause.BAD_STATUS);
    }

    private void assertPassesOnConnection(int number) {
        assertThat(check().cause()).isEqualTo(ProbeResult.Cause.ANSWERED);
        assertThat(accepted).hasSize(number);
    }

    private ProbeResult check() {
        var target = new ProbeTarget.Http("127.0.0.1", server.getLocalPort(), "/health", null);
        return new Probe(target, Duration.ofSeconds(30), time, kept).run();
    }

    private void serveOneConnection() {
        try (var socket = server.accept()) {
            accepted.add(socket);
            Thread.ofVirtual().start(this::serveOneConnection);
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            for (var line = in.readLine(); line != null; line = in.readLine()) {
                if (line.isEmpty()) {
                    socket.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
                }
            }
        } catch (IOException _) {
            // The test or the check has closed it.
        }
    }
}
