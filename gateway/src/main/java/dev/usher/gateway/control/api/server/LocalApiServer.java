package dev.usher.gateway.control.api.server;

import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.authentication.LocalAccess;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.SocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/// Serves the management API on a Unix socket, where the right to open the socket is the only credential. It has
/// connections of its own, so a crowded admin address does not keep commands out. *Immutable.*
///
/// Two operations exist only here. Commands of other versions call them, so keys may be added, but not changed.
///
/// @param url of the console
public record LocalApiServer(Vertx vertx, AdminApiDependencies dependencies, String url) {

    private static final int IDLE_SECONDS = 60;

    private record Identity(String url, String description) {}

    private record Link(String url, long expiresInSeconds) {}

    /// @param socket in a folder that no other user can enter
    /// @param description tells this gateway from others on the machine; must not block
    public Future<HttpServer> listen(Path socket, Supplier<String> description) {
        var connections = new AdminConnectionLimiter();
        var owner = OperationAccessRule.ANY_USER;
        var router = AdminRouter.local(
                vertx,
                dependencies,
                connections,
                List.of(
                        ApiOperation.get(
                                "/local",
                                owner,
                                ApiOperation.immediate(_ -> JsonResponse.ok(new Identity(url, description.get())))),
                        ApiOperation.post("/local/links", owner, ApiOperation.immediate(_ -> createLink()))));
        var options = new HttpServerOptions()
                .setMaxInitialLineLength(AdminServer.HEADER_BYTES_MAX)
                .setHttp2ClearTextEnabled(false)
                .setIdleTimeout(IDLE_SECONDS);
        return vertx.createHttpServer(options)
                .connectionHandler(connection -> {
                    var channel = AdminConnectionLimiter.channel(connection);
                    channel.attr(RequestOriginResolver.LOCAL).set(true);
                    AdminHttp1Guard.addTo(channel);
                    connections.add(channel);
                })
                .requestHandler(request -> {
                    connections.onRequest(request);
                    AdminServer.route(request, router);
                })
                .listen(SocketAddress.domainSocketAddress(socket.toString()));
    }

    /// The code is in the fragment, which browsers put in no request and no `Referer`.
    private ApiResponse createLink() {
        var code = dependencies.authentication().logins().local().createLink();
        return JsonResponse.ok(new Link(url + "/login#link=" + code, LocalAccess.LINK_LIFETIME.toSeconds()));
    }
}
