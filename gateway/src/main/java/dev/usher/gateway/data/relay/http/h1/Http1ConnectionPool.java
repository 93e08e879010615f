package dev.usher.gateway.data.relay.http.h1;

import dev.usher.gateway.data.relay.http.exchange.HttpEventLoopState;
import dev.usher.gateway.data.relay.http.exchange.UpstreamConnectionPool;
import dev.usher.gateway.data.relay.socket.UpstreamEndpoint;
import java.time.Duration;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Connections by HTTP/1.1, which serve one exchange at a time.
///
/// The connection used last is reused first, so that surplus ones reach their idle timeout and are closed,
/// and exchanges seldom get one that the Director is about to close. *Confined to one event loop.*
public final class Http1ConnectionPool extends UpstreamConnectionPool {

    /// So many idle connections may stay for as long as the Director has shown to be safe.
    private static final int KEPT_LONGER_MAX = 64;

    /// With fewer idle connections there is little to save, and the probe might take a Director's only thread.
    private static final int PROBED_FROM = 8;

    private final ArrayDeque<Http1UpstreamHandler> idle = new ArrayDeque<>();
    private final KeepAliveProbe keepAlive = new KeepAliveProbe();

    /// The connection of a reserved pool that the Director has authenticated. It is used first, and never in [#idle].
    private @Nullable Http1UpstreamHandler session;

    private boolean sessionIdle;

    public Http1ConnectionPool(HttpEventLoopState loop, UpstreamEndpoint endpoint, Limits limits) {
        super(loop, endpoint, limits);
    }

    @Override
    public void connect(Duration timeout, ConnectCallback callback) {
        if (isFull()) {
            callback.onConnectFailure(limitReached());
            return;
        }
        limits.counts().addInUse(1);
        var connection = takeIdle();
        if (connection != null) {
            callback.onConnected(connection);
        } else {
            open(timeout, callback);
        }
    }

    /// Every Director is taken to speak HTTP/1.1.
    @Override
    public boolean suspended() {
        return false;
    }

    /// Takes an idle connection out of the pool; null when there is none.
    private @Nullable Http1UpstreamHandler takeIdle() {
        if (session != null && sessionIdle && session.channel().isActive()) {
            sessionIdle = false;
            return session;
        }
        var connection = idle.pollLast();
        while (connection != null && !connection.channel().isActive()) {
            connection = idle.pollLast();
        }
        return connection;
    }

    private void open(Duration timeout, ConnectCallback callback) {
        addOpen(1);
        var connection = new Http1UpstreamHandler(loop, this);
        endpoint.open(connection, UpstreamEndpoint.HTTP1, timeout, failure -> {
            if (failure != null) {
                addOpen(-1);
                limits.counts().addInUse(-1);
                callback.onConnectFailure(failure);
                return;
            }
            if (isReserved() && session == null) {
                session = connection;
                sessionIdle = false;
                limits.counts().addReserved(1);
            }
            connection.channel().closeFuture().addListener(_ -> {
                addOpen(-1);
                if (connection.equals(session)) {
                    session = null;
                    limits.counts().addReserved(-1);
                    reportSessionEnd();
                }
                if (idle.remove(connection)) {
                    keepAlive.forget();
                }
            });
            callback.onConnected(connection);
        });
    }

    private void addOpen(int change) {
        openCount += change;
        limits.counts().addOpen(change);
    }

    boolean isReserved() {
        return limits.reserved();
    }

    @Override
    public boolean hasUsedSessionSince(long nanos) {
        return session == null ? openCount > 0 : !sessionIdle || session.idleSinceNanos - nanos > 0;
    }

    /// Called before the client gets the head of the last response on `connection`.
    void onLastResponse(Http1UpstreamHandler connection) {
        if (connection.equals(session)) {
            reportSessionEnd();
        }
    }

    /// Takes back a connection, or closes it.
    ///
    /// @param reusable whether another exchange may use it
    void release(Http1UpstreamHandler connection, boolean reusable) {
        limits.counts().addInUse(-1);
        boolean stays = reusable && !closed;
        if (stays && connection.equals(session)) {
            connection.idleSinceNanos = loop.clock.nanos();
            sessionIdle = true;
        } else if (stays && !limits.counts().hasMoreIdleThan(limits.connections())) {
            connection.idleSinceNanos = loop.clock.nanos();
            idle.addLast(connection);
        } else {
            if (!connection.channel().isActive()) {
                keepAlive.forget();
            }
            connection.channel().close();
        }
    }

    @Override
    public void closeExpired() {
        long now = loop.ticker.nanos();
        keepAlive.check(now);
        while (!idle.isEmpty()
                && hasExpired(idle.getFirst().idleSinceNanos)
                && (idle.size() > KEPT_LONGER_MAX || now - idle.getFirst().idleSinceNanos >= keepAlive.safeNanos())) {
            var expired = idle.removeFirst();
            // Servers have another timeout for a connection's first request.
            if (expired.hadRequest() && idle.size() + 1 >= PROBED_FROM) {
                keepAlive.retire(expired.channel(), expired.idleSinceNanos);
            } else {
                expired.channel().close();
            }
        }
    }

    @Override
    public void closeIdle() {
        if (session != null && sessionIdle) {
            sessionIdle = false;
            session.channel().close();
        }
        keepAlive.forget();
        while (!idle.isEmpty()) {
            idle.removeFirst().channel().close();
        }
    }
}
