package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.exchange.RejectionCause;
import io.netty.buffer.ByteBuf;

/// A TCP connection to a Director, with TLS and a PROXY header if they are configured. *Confined to one event loop.*
public interface StreamSocket {
    /// Receives its events, also during a call of the socket, but none after [#close] or [#reset].
    interface Listener {
        void onConnected();

        /// @param cause `DIRECTOR_TIMEOUT` for silence
        void onConnectFailed(RejectionCause cause, String reason);

        /// The Director has sent data, which is discarded.
        void onData(int bytes);

        default void onWritable() {}

        /// The Director has half-closed the connection, or closed it in order.
        void onInputEnd();

        /// @param cause `DIRECTOR_RESET`, unless the gateway is at fault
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

    /// Sends `data`, and releases it.
    void write(ByteBuf data);

    /// Half-closes the connection after all that was written, and then calls `then`.
    void endOutput(Runnable then);

    /// Whether both directions have ended in order, or the connection is closed.
    boolean isFinished();

    /// Whether the Director may still read after the end of its output, and [#probe] can find that out.
    boolean canProbe();

    /// Sends a byte that no program sees, after which [#delivery] is rejected if the Director has closed its socket.
    ///
    /// @return false if it cannot be sent yet
    boolean probe();

    Delivery delivery();

    void close();

    /// Closes the connection so that the Director sees an error.
    void reset();
}
