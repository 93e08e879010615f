package dev.usher.gateway.data.relay.http.h1;

import io.netty.channel.Channel;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Finds out how long a Director keeps an idle connection, by leaving one open that is never used again. A request that
/// meets the Director's close cannot be repeated, so others are kept for only half of what this one has shown.
/// *Confined to one event loop.*
final class KeepAliveProbe {

    private static final long WATCHED_NANOS_MAX = Duration.ofSeconds(70).toNanos();

    private @Nullable Channel watched;
    private long idleSinceNanos;
    private long shownNanos;

    /// How long a connection is known to be safe from the Director's close.
    long safeNanos() {
        return shownNanos / 2;
    }

    /// Watches or closes a connection that has expired in its pool.
    void retire(Channel connection, long sinceNanos) {
        if (watched == null && shownNanos < WATCHED_NANOS_MAX) {
            watched = connection;
            idleSinceNanos = sinceNanos;
        } else {
            connection.close();
        }
    }

    void check(long nowNanos) {
        if (watched == null) {
            return;
        }
        long idleNanos = Math.min(nowNanos - idleSinceNanos, WATCHED_NANOS_MAX);
        shownNanos = watched.isActive() ? Math.max(shownNanos, idleNanos) : Math.min(shownNanos, idleNanos);
        if (!watched.isActive() || idleNanos == WATCHED_NANOS_MAX) {
            close();
        }
    }

    /// Starts anew, as the Director may have other settings now.
    void forget() {
        shownNanos = 0;
        close();
    }

    private void close() {
        var connection = watched;
        watched = null;
        if (connection != null) {
            connection.close();
        }
    }
}
