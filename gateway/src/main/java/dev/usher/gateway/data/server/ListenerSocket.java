package dev.usher.gateway.data.server;

import dev.usher.gateway.data.loop.ListenerContext;
import java.io.IOException;

/// The bound socket of a listener; for UDP one for each event loop. Its methods block, and are not for an event loop.
interface ListenerSocket {
    int port();

    /// Whether another process has bound it, and may still hold it open.
    boolean isInherited();

    /// Begins to accept. Until then the kernel holds what arrives.
    void start();

    /// The same socket for another listener. This one goes on until its [#stop], and the result begins with its
    /// [#start]; nothing that arrives in between is lost.
    ListenerSocket shareWith(ListenerContext successor) throws IOException;

    /// Accepts nothing more, and waits until that is so; what was accepted goes on.
    void stop();

    /// Like [#stop], and frees the address at once, even if replies are still awaited.
    default void release() {
        stop();
    }
}
