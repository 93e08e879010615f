package dev.usher.interop.console;

import com.sun.net.httpserver.HttpServer;
import dev.usher.foundation.time.FreePorts;
import dev.usher.interop.ChildJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A Director of a [DirectorFleet]: an HTTP server in this JVM, and a real sidecar. The server answers 200, and
/// for a path such as `/status/500` that status.
final class FleetDirector {

    private static final String STATUS_PATH = "/status/";

    private final String name;
    private final int port;
    private final ConsoleApi api;
    private final ChildJvm sidecarProcess;
    private final Path sidecarFile;
    private final Queue<String> received = new LinkedBlockingQueue<>(100_000);
    private @Nullable HttpServer server;

    FleetDirector(String name, int port, ConsoleApi api, ChildJvm sidecarProcess, Path sidecarFile) {
        this.name = name;
        this.port = port;
        this.api = api;
        this.sidecarProcess = sidecarProcess;
        this.sidecarFile = sidecarFile;
    }

    String name() {
        return name;
    }

    /// The path and the body of each request.
    Stream<String> received() {
        return received.stream();
    }

    void startServer() {
        try {
            server = HttpServer.create(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0, "/", exchange -> {
                        try (exchange) {
                            var path = exchange.getRequestURI().getPath();
                            var _ = received.offer(path + " "
                                    + new String(
                                            exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1));
                            int status = path.startsWith(STATUS_PATH)
                                    ? Integer.parseInt(path.substring(STATUS_PATH.length()))
                                    : 200;
                            exchange.sendResponseHeaders(status, -1);
                        }
                    });
            server.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Its health checks fail from now on.
    void stopServer() {
        if (server != null) {
            server.stop(0);
            FreePorts.awaitTcpClosed(port);
            server = null;
        }
    }

    /// Does not wait.
    void startSidecar() {
        sidecarProcess.writeLine("start " + name + " " + sidecarFile);
    }

    /// Does not wait.
    void stopSidecar() {
        sidecarProcess.writeLine("stop " + name);
    }

    void awaitConnected(boolean connected) {
        api.await(
                "/directors/" + name,
                director -> director.getString("connection").equals("connected") == connected);
    }
}
