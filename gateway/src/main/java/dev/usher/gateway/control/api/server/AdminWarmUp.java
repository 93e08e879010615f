package dev.usher.gateway.control.api.server;

import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// Answers one readiness probe on a temporary admin server, so that Java loads the classes that such an answer needs.
///
/// A gateway that takes over gets its predecessor's probes at once. Without a start-up cache, its first answer loads
/// hundreds of classes, which on a busy machine can take a large part of the time that a prober waits.
/// *Thread-safe: no state.*
public final class AdminWarmUp {

    private static final String HOST = "127.0.0.1";
    private static final String PROBE = "GET /readyz HTTP/1.1\r\nHost: " + HOST + "\r\nConnection: close\r\n\r\n";

    private AdminWarmUp() {}

    /// Starts a server on a free loopback port, sends it the probe, and closes it. It blocks without a time limit,
    /// because a thread at idle priority may wait long for a core, so the caller must limit its own wait.
    public static void run(Vertx vertx) throws IOException {
        var router = Router.router(vertx);
        router.route("/readyz").handler(context -> ApiResponseWriter.sendText(context.request(), 200, "warming up\n"));
        var binding = AdminServerBinding.plainHttp(HOST, 0);
        var server = AdminServer.listen(vertx, binding, "warm-up", new AdminConnectionLimiter(), router)
                .await();
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral(HOST), server.actualPort()));
            socket.getOutputStream().write(PROBE.getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().readAllBytes();
        } finally {
            server.close().await();
        }
    }
}
