package dev.usher.gateway.data.relay.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.ServerWebSocket;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Independent implementations of WebSocket on both sides of the gateway: Python's `websockets`, the JDK's
/// client and Vert.x.
@Tag("full")
@Timeout(120)
class WebSocketPeersIT {

    private static final int LARGE = 64 << 20;
    private static final int PIECE = 1 << 20;

    /// Echoes messages, each in the pieces in which it arrived.
    private static final String PYTHON_SERVER = """
            import asyncio, websockets
            async def echo(socket):
                async for message in socket:
                    await socket.send(message)
            async def main():
                async with websockets.serve(echo, "127.0.0.1", 0, max_size=None, subprotocols=["echo"]) as server:
                    print(server.sockets[0].getsockname()[1], flush=True)
                    await asyncio.Future()
            asyncio.run(main())
            """;

    /// Sends a fragmented message, a ping and a large message, and expects them back; then waits to be closed.
    private static final String PYTHON_CLIENT = """
            import asyncio, sys, websockets
            async def main():
                url = "ws://127.0.0.1:" + sys.argv[1]
                protocols = ["bearer", "usher_good", "echo"]
                async with websockets.connect(url, max_size=None, subprotocols=protocols) as socket:
                    await socket.send(["one ", "two ", "three"])
                    print(await socket.recv())
                    await (await socket.ping())
                    large = bytes(64 << 20)
                    await socket.send(large)
                    print(await socket.recv() == large, flush=True)
                    try:
                        await socket.recv()
                    except websockets.ConnectionClosed as closed:
                        print(closed.rcvd.code, closed.rcvd.reason)
            asyncio.run(main())
            """;

    @Test
    void theJdkTalksToPython() throws Exception {
        var server = python(PYTHON_SERVER);
        try (var output = server.inputReader(UTF_8);
                var gateway = gateway(Integer.parseInt(output.readLine()));
                var client = HttpClient.newHttpClient()) {
            var received = new Receiver();
            var socket = connect(client, gateway, received);

            assertThat(socket.getSubprotocol()).isEqualTo("echo");
            socket.sendText("one ", false).join();
            socket.sendText("two", true).join();
            assertThat(received.text.join()).isEqualTo("one two");
            socket.sendPing(ByteBuffer.wrap(new byte[] {7})).join();
            received.pong.join();
            for (int sent = 0; sent < LARGE; sent += PIECE) {
                socket.sendBinary(ByteBuffer.allocate(PIECE), sent + PIECE == LARGE)
                        .join();
            }
            assertThat(received.binary.join()).isEqualTo(LARGE);
            gateway.dataPlane().cutAll().join();
            assertThat(received.closed.join()).isEqualTo("1012 shutting_down");
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void theJdkIsToldToReconnectWhenPythonIsKilled() throws Exception {
        var server = python(PYTHON_SERVER);
        try (var output = server.inputReader(UTF_8);
                var gateway = gateway(Integer.parseInt(output.readLine()));
                var client = HttpClient.newHttpClient()) {
            var received = new Receiver();
            connect(client, gateway, received);

            server.destroyForcibly();

            assertThat(received.closed.join()).isEqualTo("1012 director_reset");
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    @Tag("soak")
    void pythonTalksToVertx() throws Exception {
        var vertx = Vertx.vertx();
        var server = vertx.createHttpServer(new HttpServerOptions()
                        .addWebSocketSubProtocol("echo")
                        .setMaxWebSocketFrameSize(LARGE)
                        .setMaxWebSocketMessageSize(LARGE))
                .webSocketHandler(WebSocketPeersIT::echo)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        try (var gateway = gateway(server.actualPort())) {
            var client = python(PYTHON_CLIENT, Integer.toString(gateway.port()));
            try (var output = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))) {
                assertThat(output.readLine()).isEqualTo("one two three");
                assertThat(output.readLine()).isEqualTo("True");
                gateway.dataPlane()
                        .cut(gateway.directorState("peer"), RejectionCause.DIRECTOR_DRAINED)
                        .join();
                assertThat(output.readLine()).isEqualTo("1012 director_drained");
                assertThat(client.waitFor()).isZero();
            } finally {
                client.destroyForcibly();
            }
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    private static WebSocket connect(HttpClient client, TestGateway gateway, Receiver received) {
        return client.newWebSocketBuilder()
                .header("Authorization", "Bearer usher_good")
                .subprotocols("echo")
                .buildAsync(URI.create("ws://127.0.0.1:" + gateway.port() + "/"), received)
                .join();
    }

    private static void echo(ServerWebSocket socket) {
        socket.frameHandler(frame -> {
            if (!frame.isPing() && !frame.isClose()) {
                socket.writeFrame(frame);
            }
        });
    }

    /// The peers are silent while they process a large message, on a busy machine for many seconds.
    private static TestGateway gateway(int directorPort) {
        var timeout = Duration.ofMinutes(2);
        return TestGatewayOptions.withPooledBuffers()
                .timeouts(timeout, timeout, timeout)
                .director("peer", directorPort)
                .token("agent", "usher_good", Long.MAX_VALUE)
                .start();
    }

    /// Runs a script with Debian's Python, for which the package `python3-websockets` is installed.
    private static Process python(String script, String... arguments) throws IOException {
        var command = new java.util.ArrayList<>(java.util.List.of("/usr/bin/python3", "-c", script));
        command.addAll(Arrays.asList(arguments));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /// Collects one message of each kind.
    private static final class Receiver implements WebSocket.Listener {

        private final StringBuilder textSoFar = new StringBuilder();
        private final AtomicLong binarySoFar = new AtomicLong();
        private final CompletableFuture<String> text = new CompletableFuture<>();
        private final CompletableFuture<Long> binary = new CompletableFuture<>();
        private final CompletableFuture<@Nullable Void> pong = new CompletableFuture<>();
        private final CompletableFuture<String> closed = new CompletableFuture<>();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            textSoFar.append(data);
            if (last) {
                text.complete(textSoFar.toString());
            }
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
            long total = binarySoFar.addAndGet(data.remaining());
            if (last) {
                binary.complete(total);
            }
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onPong(WebSocket socket, ByteBuffer message) {
            pong.complete(null);
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            closed.complete(code + " " + reason);
            return null;
        }
    }
}
