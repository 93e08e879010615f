package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.exchange.RejectionCause;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The timeout that runs on a client connection, and the cause code if it expires. *Confined to one event
/// loop.*
public final class DownstreamTimeout {

    /// How long received data is discarded after the last response, before the connection is closed. Closing
    /// with unread data would reset the connection, and the client could lose the response.
    private static final Duration LINGER = Duration.ofSeconds(2);

    /// How long a client may read nothing while bytes are buffered for it and memory is short.
    private static final long MEMORY_SHORT_NANOS = Duration.ofSeconds(2).toNanos();

    private final LongSupplier clock;
    private final ListenerTimeouts settings;
    private long startedNanos;
    private long deadlineNanos;
    private RejectionCause cause = RejectionCause.IDLE_TIMEOUT;
    private boolean authorised;

    /// Creates the timeout of one connection, which is not started yet.
    ///
    /// @param clock gives the time in monotonic nanoseconds
    public DownstreamTimeout(LongSupplier clock, ListenerTimeouts settings) {
        this.clock = clock;
        this.settings = settings;
    }

    /// Gives the client the full idle timeout from now on: one of its requests was authorised.
    public void onAuthorised() {
        authorised = true;
    }

    /// Starts the timeout of a new connection. With TLS it starts again after the handshake, whose steps have
    /// timeouts of their own.
    public void startConnectionTimeout(boolean tls) {
        start(tls ? settings.untilEndOfHandshake() : settings.header(), RejectionCause.IDLE_TIMEOUT);
    }

    /// Starts the header timeout; further bytes of the same head do not restart it.
    public void startHeaderTimeout() {
        if (cause != RejectionCause.HEADER_TIMEOUT) {
            start(settings.header(), RejectionCause.HEADER_TIMEOUT);
        }
    }

    /// Starts the idle timeout. Clients without an authorised request get only the header timeout.
    public void startIdleTimeout() {
        start(authorised ? settings.idle() : settings.header(), RejectionCause.IDLE_TIMEOUT);
    }

    /// Starts the timeout for the response to a complete request.
    ///
    /// @param responseStarted whether the response has begun, so that the idle timeout applies
    public void startResponseTimeout(boolean responseStarted) {
        if (responseStarted) {
            startIdleTimeout();
        } else {
            start(settings.response(), RejectionCause.DIRECTOR_TIMEOUT);
        }
    }

    public void startLingerTimeout() {
        start(LINGER, RejectionCause.IDLE_TIMEOUT);
    }

    private void start(Duration duration, RejectionCause expiryCause) {
        startedNanos = clock.getAsLong();
        deadlineNanos = startedNanos + duration.toNanos();
        cause = expiryCause;
    }

    public long startedNanos() {
        return startedNanos;
    }

    public long deadlineNanos() {
        return deadlineNanos;
    }

    /// Returns the cause with which the client's connection or stream must end now, or null if it may stay. It
    /// must end when the timeout has expired, or already after two seconds of an idle timeout if `memoryShort`
    /// is true.
    ///
    /// @param memoryShort whether buffer memory is short and bytes are buffered for this client
    public @Nullable RejectionCause expired(long nowNanos, boolean memoryShort) {
        if (nowNanos - deadlineNanos >= 0) {
            return cause;
        }
        boolean blocksMemory =
                memoryShort && cause == RejectionCause.IDLE_TIMEOUT && nowNanos - startedNanos >= MEMORY_SHORT_NANOS;
        return blocksMemory ? RejectionCause.OVERLOADED : null;
    }
}
