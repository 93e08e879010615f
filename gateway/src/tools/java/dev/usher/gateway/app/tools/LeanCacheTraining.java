package dev.usher.gateway.app.tools;

import dev.usher.gateway.app.Usher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;

/// Trains the AOT cache of gateways without a control channel: runs traffic of each protocol, and a gateway that has no
/// store and no sidecars. Java loads every class of a cache, so this one must not get to know their libraries.
///
/// @param folder for its files
public record LeanCacheTraining(Path folder) implements Callable<Integer> {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final int ATTEMPTS_MAX = 200;
    private static final Duration ATTEMPT_PAUSE = Duration.ofMillis(100);

    @Override
    public Integer call() throws Exception {
        int port;
        try (var free = new ServerSocket(0, 1, LOOPBACK)) {
            port = free.getLocalPort();
        }
        var file = Files.writeString(Files.createDirectories(folder).resolve("gateway.yaml"), configuration(port));
        Thread.ofPlatform().daemon().start(() -> Usher.main(new String[] {"gateway", file.toString()}));
        for (int attempt = 0; attempt < ATTEMPTS_MAX && !answers(port, "/readyz"); attempt++) {
            Thread.sleep(ATTEMPT_PAUSE);
        }
        // The gateway's periodic tasks run meanwhile.
        ServiceCacheTraining.relayTraffic(folder);
        return answers(port, "/metrics") ? 0 : 1;
    }

    /// Its only Director is its own admin address.
    private static String configuration(int port) {
        return """
                version: 1
                gateway: {name: lean, warm_up: false, shutdown: {ready_delay: 0s}}
                admin: {address: "127.0.0.1:%1$s"}
                listeners:
                  - name: agents
                    address: 127.0.0.1:0
                    target: {cluster: main, service: http}
                clusters:
                  - name: main
                    type: pool
                    directors: [{name: self, address: 127.0.0.1, services: {http: %1$s}}]
                    health: {check: http, service: http, path: /livez}
                """.formatted(port);
    }

    /// The classes of an HTTP client would get into the cache.
    private static boolean answers(int port, String path) {
        try (var socket = new Socket(LOOPBACK, port)) {
            socket.setSoTimeout(10_000);
            var request = "GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                    .startsWith("HTTP/1.1 200");
        } catch (IOException _) {
            return false;
        }
    }
}
