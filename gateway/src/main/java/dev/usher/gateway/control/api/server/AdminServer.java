package dev.usher.gateway.control.api.server;

import dev.usher.foundation.address.BindFailure;
import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.operation.ApiResponse.Problem;
import dev.usher.gateway.control.certificate.ServerKeyOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// HTTP server of the management API, the console, the health endpoints and the metrics; with TLS it offers HTTP/2.
/// Serves the metrics on a second address too, for a scraper that must not reach the rest. *Thread-safe.*
public final class AdminServer {

    /// Concurrent requests of an HTTP/2 connection.
    static final int STREAMS_MAX = 32;

    /// Streams that an HTTP/2 client may reset within [#RESET_WINDOW]; one more ends its connection.
    static final int RESETS_MAX = 400;

    static final int HEADER_BYTES_MAX = 8192;

    private static final Duration RESET_WINDOW = Duration.ofSeconds(30);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration RELOAD_TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern INVALID_PERCENT = Pattern.compile("%(?![0-9A-Fa-f]{2})");

    private final AdminServerBinding binding;
    private final HttpServer admin;
    private final @Nullable HttpServer metrics;

    private AdminServer(AdminServerBinding binding, HttpServer admin, @Nullable HttpServer metrics) {
        this.binding = binding;
        this.admin = admin;
        this.metrics = metrics;
    }

    /// Starts listening; fails with an IOException that names the address where one cannot be bound.
    ///
    /// @param metrics second address, for the metrics only; null for none
    public static Future<AdminServer> start(
            Vertx vertx,
            AdminServerBinding admin,
            @Nullable AdminServerBinding metrics,
            AdminApiDependencies dependencies) {
        return listen(
                        vertx,
                        admin,
                        "admin.address",
                        connections -> AdminRouter.adminRouter(vertx, dependencies, connections))
                .compose(adminServer -> {
                    if (metrics == null) {
                        return Future.succeededFuture(new AdminServer(admin, adminServer, null));
                    }
                    return listen(vertx, metrics, "metrics.address", _ -> AdminRouter.metrics(vertx, dependencies))
                            .map(metricsServer -> new AdminServer(admin, adminServer, metricsServer))
                            .recover(failure -> adminServer.close().transform(_ -> Future.failedFuture(failure)));
                });
    }

    public int port() {
        return admin.actualPort();
    }

    /// The port that serves only the metrics; -1 without one.
    public int metricsPort() {
        return metrics == null ? -1 : metrics.actualPort();
    }

    /// Uses the current certificate for new connections. Blocks.
    ///
    /// @throws IOException when the new certificate is not in use yet
    public void reloadCertificate() throws IOException {
        try {
            // Forced, as Vert.x would ignore a second attempt with equal options.
            var reloaded = admin.updateSSLOptions(options(binding).getSslOptions(), true);
            reloaded.await(RELOAD_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            throw new IOException("the server is busy, and takes them at a later try", late);
        } catch (RuntimeException failure) {
            throw new IOException(String.valueOf(failure.getMessage()), failure);
        }
    }

    /// Stops listening, and closes each connection once it is idle, or after `limit`.
    public Future<Void> finish(Duration limit) {
        var closed = admin.shutdown(limit.toMillis(), TimeUnit.MILLISECONDS);
        return metrics == null
                ? closed
                : Future.join(closed, metrics.shutdown(limit.toMillis(), TimeUnit.MILLISECONDS))
                        .mapEmpty();
    }

    /// Stops listening and closes every connection.
    public Future<Void> stop() {
        var closed = admin.close();
        return metrics == null ? closed : Future.join(closed, metrics.close()).mapEmpty();
    }

    private static Future<HttpServer> listen(
            Vertx vertx,
            AdminServerBinding binding,
            String key,
            Function<AdminConnectionLimiter, Router> routerFactory) {
        var connections = new AdminConnectionLimiter();
        var router = routerFactory.apply(connections);
        var options = options(binding).setSslEngineOptions(new HandshakeReportingTlsOptions(connections::add));
        return vertx.createHttpServer(options)
                .connectionHandler(connection -> {
                    var channel = AdminConnectionLimiter.channel(connection);
                    AdminHttp1Guard.addTo(channel);
                    connections.add(channel);
                })
                .requestHandler(request -> {
                    if (AdminHttp1Guard.admit(request)) {
                        connections.onRequest(request);
                        route(request, router);
                    }
                })
                .invalidRequestHandler(request -> {
                    ApiResponseWriter.addSecurityHeaders(request.response());
                    HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(request);
                })
                .listen()
                .recover(failure -> Future.failedFuture(new IOException(
                        "cannot listen on "
                                + BindFailure.describe(
                                        HostAndPort.format(binding.host(), binding.port()), key, failure),
                        failure)));
    }

    /// Rejects targets that cannot be decoded: Vert.x would log a stack trace for each. HTTP/2's CONNECT has none.
    static void route(HttpServerRequest request, Router router) {
        int hosts = request.headers().getAll("Host").size();
        if (hosts > 1) {
            rejectMalformed(request, "Host: given " + hosts + " times (expected: once)");
        } else if (request.uri() == null
                || !request.uri().startsWith("/")
                || INVALID_PERCENT.matcher(request.uri()).find()) {
            rejectMalformed(request, "The request target is malformed (expected: a path, with % written as %25).");
        } else {
            router.handle(request);
        }
    }

    private static void rejectMalformed(HttpServerRequest request, String detail) {
        ApiResponseWriter.send(request, new Problem(400, "bad_request", detail));
    }

    private static HttpServerOptions options(AdminServerBinding binding) {
        // A query may list 100 names of 64 characters.
        var options = new HttpServerOptions().setMaxInitialLineLength(8192);
        options.setHost(binding.host()).setPort(binding.port());
        options.setIdleTimeout((int) IDLE_TIMEOUT.toSeconds()).setIdleTimeoutUnit(TimeUnit.SECONDS);
        options.setHttp2ClearTextEnabled(false);
        options.setMaxHeaderSize(HEADER_BYTES_MAX);
        options.setInitialSettings(
                new Http2Settings().setMaxConcurrentStreams(STREAMS_MAX).setMaxHeaderListSize(HEADER_BYTES_MAX));
        // Vert.x would let each connection send 16 MiB before it is authenticated.
        options.setHttp2ConnectionWindowSize(Http2Settings.DEFAULT_INITIAL_WINDOW_SIZE);
        options.setHttp2RstFloodMaxRstFramePerWindow(RESETS_MAX)
                .setHttp2RstFloodWindowDuration((int) RESET_WINDOW.toSeconds())
                .setHttp2RstFloodWindowDurationTimeUnit(TimeUnit.SECONDS);
        var tls = binding.tls();
        if (tls != null) {
            options.setSsl(true).setUseAlpn(true).setKeyCertOptions(ServerKeyOptions.of(tls.get()));
        }
        return options;
    }
}
