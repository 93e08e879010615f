package dev.usher.gateway.data.relay.http.h2;

import dev.usher.foundation.time.Backoff;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.exchange.HttpEventLoopState;
import dev.usher.gateway.data.relay.http.exchange.UpstreamConnectionPool;
import dev.usher.gateway.data.relay.http.h2.frame.Http2EventLoopState;
import dev.usher.gateway.data.relay.socket.ConnectFailure;
import dev.usher.gateway.data.relay.socket.UpstreamEndpoint;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Connections by HTTP/2, which many exchanges share. There is one, and more only when the Director limits how many
/// requests or how much data each may have. *Confined to one event loop.*
public final class Http2ConnectionPool extends UpstreamConnectionPool {

    static final String SETTINGS_LATE = "sent no HTTP/2 settings in time";

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(60);

    private final Http2EventLoopState http2;

    /// Connections that take new exchanges.
    private final ArrayList<Http2UpstreamHandler> ready = new ArrayList<>(1);

    /// Exchanges that wait for the connection that is being opened. There are no more than clients may have.
    private final ArrayDeque<ConnectCallback> waiting = new ArrayDeque<>();

    private @Nullable Http2UpstreamHandler connecting;

    /// After a failure there are no attempts for a while, longer each time.
    private final Backoff pause;

    private boolean suspended;
    private long suspendedUntilNanos;
    private boolean hasSpokenHttp2;

    public Http2ConnectionPool(
            HttpEventLoopState loop, Http2EventLoopState http2, UpstreamEndpoint endpoint, Limits limits) {
        super(loop, endpoint, limits);
        this.http2 = http2;
        this.pause = new Backoff(FIRST_PAUSE, MAX_PAUSE, loop.random::nextDouble);
    }

    @Override
    public boolean suspended() {
        return ready.isEmpty() && opensNone();
    }

    private boolean opensNone() {
        return suspended && suspendedUntilNanos - loop.ticker.nanos() > 0;
    }

    private void suspend() {
        suspended = true;
        suspendedUntilNanos = loop.ticker.nanos() + pause.next().toNanos();
    }

    @Override
    public void connect(Duration timeout, ConnectCallback callback) {
        var connection = leastLoaded();
        // Some servers allow more data only when a request's body was processed, so one slow request could delay all.
        boolean mayOpenAnother = !isFull() && !opensNone();
        if (connection != null && (connection.flow.hasSendWindow() || !mayOpenAnother)) {
            callback.onConnected(connection.newStream());
            return;
        }
        waiting.add(callback);
        if (connecting == null) {
            open(timeout);
        }
    }

    private @Nullable Http2UpstreamHandler leastLoaded() {
        Http2UpstreamHandler best = null;
        for (var connection : ready) {
            if (connection.takesStreams() && (best == null || connection.isBetterThan(best))) {
                best = connection;
            }
        }
        return best;
    }

    private void open(Duration timeout) {
        if (isFull()) {
            failWaiting(limitReached());
            return;
        }
        openCount++;
        var connection = new Http2UpstreamHandler(loop, http2, this, endpoint.encrypted(), timeout);
        connecting = connection;
        endpoint.open(connection, UpstreamEndpoint.HTTP2, timeout, failure -> {
            if (failure != null) {
                openCount--;
                onConnectFailure(failure);
            } else {
                connection.channel().closeFuture().addListener(_ -> openCount--);
            }
        });
    }

    private void onConnectFailure(ConnectFailure failure) {
        connecting = null;
        if (!ready.isEmpty() || failure.cause() == RejectionCause.DIRECTOR_WITHOUT_HTTP2) {
            suspend();
        }
        // A Director that accepts no further connection may still take requests on those that it has.
        for (var other = leastLoaded(); other != null && !waiting.isEmpty(); other = leastLoaded()) {
            waiting.remove().onConnected(other.newStream());
        }
        failWaiting(failure);
    }

    private void failWaiting(ConnectFailure failure) {
        var failed = List.copyOf(waiting);
        waiting.clear();
        failed.forEach(callback -> callback.onConnectFailure(failure));
    }

    /// Called when the Director has sent its settings, and so can take requests.
    void onReady(Http2UpstreamHandler connection, Duration timeout) {
        connecting = null;
        ready.add(connection);
        hasSpokenHttp2 = true;
        suspended = false;
        pause.reset();
        boolean used = false;
        while (connection.takesStreams() && !waiting.isEmpty()) {
            used = true;
            waiting.remove().onConnected(connection.newStream());
        }
        if (!waiting.isEmpty() && !used) {
            suspend();
            connection.closeWhenIdle();
            failWaiting(new ConnectFailure(
                    RejectionCause.DIRECTOR_WITHOUT_HTTP2, "allows no requests (MAX_CONCURRENT_STREAMS is 0)"));
        } else if (!waiting.isEmpty() && connecting == null) {
            open(timeout);
        }
        if (closed) {
            connection.closeWhenIdle();
        }
    }

    /// Called when a connection takes no new exchanges any more.
    ///
    /// @param reason why, if it never took any
    void onRetired(Http2UpstreamHandler connection, String reason) {
        if (connection.equals(connecting)) {
            boolean slow = hasSpokenHttp2 && reason.equals(SETTINGS_LATE);
            onConnectFailure(new ConnectFailure(
                    slow ? RejectionCause.DIRECTOR_CONNECT_FAILED : RejectionCause.DIRECTOR_WITHOUT_HTTP2,
                    reason,
                    slow));
        } else {
            ready.remove(connection);
        }
    }

    @Override
    public void closeExpired() {
        for (var connection : List.copyOf(ready)) {
            if (connection.streams.isEmpty() && hasExpired(connection.idleSinceNanos)) {
                connection.closeWhenIdle();
            }
        }
    }

    @Override
    public void closeIdle() {
        List.copyOf(ready).forEach(Http2UpstreamHandler::closeWhenIdle);
    }
}
