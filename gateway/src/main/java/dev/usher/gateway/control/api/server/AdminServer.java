package dev.usher.gateway.control.api.server;

import dev.usher.foundation.address.BindFailure;
import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.operation.ApiResponse.Problem;
import dev.usher.gateway.control.certificate.ServerKeyOptions;
import dev.usher.gateway.core.config.process.MetricsSettings;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The verticle of the management API, the console, the health endpoints and the metrics; with TLS it offers HTTP/2.
/// Serves the metrics on a second address too, for a scraper that must not reach the rest.
/// *Thread-safe* once it is deployed.
public final class AdminServer extends VerticleBase {

    /// The most concurrent requests of an HTTP/2 connection.
    static final int STREAMS_MAX = 32;

    /// Streams that an HTTP/2 client may reset within [#RESET_WINDOW]; one more ends its connection.
    static final int RESETS_MAX = 400;

    static final int HEADER_BYTES_MAX = 8192;

    private static final Duration RESET_WINDOW = Duration.ofSeconds(30);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration RELOAD_TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern INVALID_PERCENT = Pattern.compile("%(?![0-9A-Fa-f]{2})");

    private final AdminServerBinding binding;
    private final @Nullable MetricsSettings metrics;
    private final AdminApiDependencies dependencies;

    /// The listening servers: first that of the admin address, and then that of the metrics address if there is
    /// one.
    private final List<HttpServer> servers = new CopyOnWriteArrayList<>();

    private AdminServer(
            AdminServerBinding binding, @Nullable MetricsSettings metrics, AdminApiDependencies dependencies) {
        this.binding = binding;
        this.metrics = metrics;
        this.dependencies = dependencies;
    }

    /// Starts the admin server. The future completes once it listens, or fails with an IOException that names
    /// the address that cannot be bound.
    ///
    /// @param metrics second address, for the metrics only; null for none
    public static Future<AdminServer> deploy(
            Vertx vertx,
            AdminServerBinding admin,
            @Nullable MetricsSettings metrics,
            AdminApiDependencies dependencies) {
        var verticle = new AdminServer(admin, metrics, dependencies);
        return vertx.deployVerticle(verticle).map(verticle);
    }

    /// Binds one address after the other, as inherited sockets are assigned in that order. If the second fails,
    /// Vert.x closes the first.
    @Override
    public Future<?> start() {
        var admin = serve(binding, "admin.address", limiter -> AdminRouter.adminRouter(vertx, dependencies, limiter));
        if (metrics == null) {
            return admin;
        }
        var address = AdminServerBinding.plainHttp(
                metrics.address().host(), metrics.address().port());
        var tokenFile = metrics.tokenFile();
        return admin.compose(
                _ -> serve(address, "metrics.address", _ -> AdminRouter.metrics(vertx, dependencies, tokenFile)));
    }

    /// Ends the event streams, and then closes every connection.
    @Override
    public Future<?> stop() {
        dependencies.events().close();
        // Each stream ends in a task on this event loop.
        var streamsEnded = Future.<Void>future(ended -> context.runOnContext(ended::complete));
        return streamsEnded.compose(_ -> onEachServer(HttpServer::close));
    }

    public Future<Void> undeploy() {
        return vertx.undeploy(deploymentID());
    }

    public int port() {
        return servers.getFirst().actualPort();
    }

    /// The port that serves only the metrics; -1 without one.
    public int metricsPort() {
        return metrics == null ? -1 : servers.getLast().actualPort();
    }

    /// Uses the current certificate for new connections. Blocks.
    ///
    /// @throws IOException when the new certificate is not in use yet
    public void reloadCertificate() throws IOException {
        try {
            // Forced, as Vert.x would ignore a second attempt with equal options.
            var reloaded = servers.getFirst().updateSSLOptions(options(binding).getSslOptions(), true);
            reloaded.await(RELOAD_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            throw new IOException("the server is busy, and takes them at a later try", late);
        } catch (RuntimeException failure) {
            throw new IOException(String.valueOf(failure.getMessage()), failure);
        }
    }

    /// Ends the event streams, stops listening, and closes each connection once it is idle, or after `limit`.
    public Future<?> finish(Duration limit) {
        dependencies.events().close();
        return onEachServer(server -> server.shutdown(limit.toMillis(), TimeUnit.MILLISECONDS));
    }

    private Future<?> onEachServer(Function<HttpServer, Future<Void>> action) {
        return Future.join(servers.stream().map(action).toList());
    }

    /// Builds a router by `routes` and starts to listen on `address`. A worker thread builds the router, as
    /// that loads the classes of the whole API.
    private Future<?> serve(AdminServerBinding address, String key, Function<AdminConnectionLimiter, Router> routes) {
        var connections = new AdminConnectionLimiter();
        return vertx.executeBlocking(() -> routes.apply(connections))
                .map(Objects::requireNonNull)
                .compose(router -> listen(vertx, address, key, connections, router))
                .map(servers::add);
    }

    static Future<HttpServer> listen(
            Vertx vertx, AdminServerBinding binding, String key, AdminConnectionLimiter connections, Router router) {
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

    /// Passes the request to `router`, or answers 400 if `Host` is repeated or the target is missing or
    /// malformed. Vert.x would log a stack trace for each target that cannot be decoded. HTTP/2's CONNECT has
    /// no target.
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
