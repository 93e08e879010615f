package dev.usher.gateway.data.delivery.tcp;

import dev.usher.gateway.core.exchange.RejectionCause;
import io.netty.buffer.ByteBuf;

/// A TCP connection to a Director, with TLS and a PROXY header if they are configured. *Confined to one event loop.*
public interface StreamSocket {
    /// Receives its events, also during a call of the socket, but none after [#close] or [#reset].
    interface Listener {
        void onConnected();

        /// @param cause `DIRECTOR_TIMEOUT` for silence
        void onConnectFailed(RejectionCause cause, String reason);

        default void onWritable() {}

        /// The Director has half-closed the connection, or closed it in order.
        void onInputEnd();

        /// @param cause `DIRECTOR_RESET`, unless the gateway has ended the connection
        void onBroken(RejectionCause cause, String reason);
    }

    /// What has become of the bytes that were written, after the peer has ended its output.
    enum Delivery {
        /// The peer's kernel has acknowledged them all, and their end.
        ACKNOWLEDGED,
        /// The peer has closed while some were on their way, and reset the connection for them.
        REJECTED,
        /// Some are still on their way.
        PENDING
    }

    void open();

    /// Whether the Director's host name leads to another address now.
    boolean hasOutdatedAddress();

    boolean isWritable();

    /// Sends `data` with the next [#flush], and releases it.
    void write(ByteBuf data);

    void flush();

    /// For how long written bytes have waited for the kernel, which alone delivers them if the process is killed. To be
    /// called with each periodic run.
    long unsentNanos(long nowNanos);

    /// Lets the kernel take all that was written, if it can. Nothing may be written afterwards.
    void urge();

    /// Half-closes the connection after all that was written, and then calls `then`.
    void endOutput(Runnable then);

    Delivery delivery();

    void close();

    /// Closes the connection so that the Director sees an error.
    void reset();
}
