package dev.usher.gateway.estate.net.field;

import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;

/// Closes a collector's HTTP/1.1 connections after 2 s without a request, as gunicorn does, and does not announce that.
/// Its time stands still while the process is paused. *Confined to one event loop.*
final class FieldIdleConnections {
    private static final int IDLE_MILLIS = 2000;

    private final Map<SocketAddress, Idle> idle = new HashMap<>();
    private long millis;
    private boolean enabled;

    private record Idle(HttpConnection connection, long sinceMillis) {}

    void onRequest(HttpServerRequest request) {
        var peer = request.remoteAddress();
        onUse(peer);
        if (request.version() != HttpVersion.HTTP_2) {
            request.response().bodyEndHandler(_ -> {
                if (enabled) {
                    idle.put(peer, new Idle(request.connection(), millis));
                }
            });
        }
    }

    /// Called when a connection gets a request or becomes a WebSocket.
    void onUse(SocketAddress peer) {
        idle.remove(peer);
    }

    void tick(int passedMillis, boolean closesIdle) {
        millis += passedMillis;
        enabled = closesIdle;
        idle.values().removeIf(each -> {
            boolean expired = enabled && millis - each.sinceMillis > IDLE_MILLIS;
            if (expired) {
                each.connection.close();
            }
            return expired || !enabled;
        });
    }
}
