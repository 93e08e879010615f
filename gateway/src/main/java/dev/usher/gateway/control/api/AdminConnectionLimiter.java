package dev.usher.gateway.control.api;

import io.netty.channel.Channel;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Limits the connections of one listener. A connection beyond the limit is still accepted, and another one
/// is closed: of the address with most unauthenticated connections, the one that was idle for longest. So
/// monitoring gets an answer, however many connections strangers hold open. *Confined to the listener's
/// event loop.*
final class AdminConnectionLimiter {

    static final int MAX = 256;

    /// A browser opens so many HTTP/1.1 connections to load the console, before anybody can log in.
    private static final int BROWSER_CONNECTIONS = 6;

    /// Ordered by last use; the longest idle is first.
    private final Map<Channel, ConnectionState> connections = new LinkedHashMap<>(MAX, 0.75f, true);

    private static final class ConnectionState {
        final String address;
        boolean authenticated;
        int pendingRequests;

        ConnectionState(String address) {
            this.address = address;
        }
    }

    /// Accepts a connection. Closes it only if every other one is authenticated and waits for a response.
    void add(Channel connection) {
        if (!connection.isOpen() || connections.containsKey(connection)) {
            return;
        }
        var evicted = connections.size() < MAX ? null : evictable();
        if (connections.size() >= MAX && evicted == null) {
            close(connection);
            return;
        }
        connections.put(connection, new ConnectionState(host(connection.remoteAddress())));
        connection.closeFuture().addListener(_ -> connections.remove(connection));
        if (evicted != null) {
            connections.remove(evicted);
            close(evicted);
        }
    }

    /// Counts a request until it is answered; meanwhile its connection is not idle, if it is authenticated.
    void onRequest(HttpServerRequest request) {
        var state = connections.get(channel(request.connection()));
        if (state != null) {
            state.pendingRequests++;
            request.response().endHandler(_ -> state.pendingRequests--);
        }
    }

    /// Marks the connection as authenticated, once it has sent a valid token or session cookie.
    void onAuthenticated(HttpServerRequest request) {
        var state = connections.get(channel(request.connection()));
        if (state != null) {
            state.authenticated = true;
        }
    }

    static Channel channel(HttpConnection connection) {
        return ((ConnectionBase) connection).channel();
    }

    /// Not through the pipeline, where a close waits for open streams and queued writes.
    static void close(Channel connection) {
        connection.unsafe().close(connection.newPromise());
    }

    /// The connection to close for a new one; null when all are authenticated and wait for a response.
    private @Nullable Channel evictable() {
        var busiest = busiestAddress();
        Channel idle = null;
        for (var each : connections.entrySet()) {
            var state = each.getValue();
            if (!state.authenticated && (busiest == null || state.address.equals(busiest))) {
                return each.getKey();
            }
            if (idle == null && state.pendingRequests == 0) {
                idle = each.getKey();
            }
        }
        return idle;
    }

    /// The address with most unauthenticated connections; null when none has more than a browser.
    private @Nullable String busiestAddress() {
        var unauthenticatedByAddress = new HashMap<String, Integer>();
        String busiest = null;
        int highestCount = BROWSER_CONNECTIONS;
        for (var state : connections.values()) {
            int count = state.authenticated ? 0 : unauthenticatedByAddress.merge(state.address, 1, Integer::sum);
            if (count > highestCount) {
                highestCount = count;
                busiest = state.address;
            }
        }
        return busiest;
    }

    private static String host(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress internet
                ? internet.getAddress().getHostAddress()
                : "";
    }
}
