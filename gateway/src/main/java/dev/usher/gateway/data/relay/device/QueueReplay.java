package dev.usher.gateway.data.relay.device;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.state.DirectorRuntimeState;

/// Delivers what one queue of a spool holds. *Confined to one event loop.*
public interface QueueReplay {
    /// Called ten times a second, and when routes may have changed.
    void check();

    /// Leaves `director` at once.
    void cut(DirectorRuntimeState director, RejectionCause cause);

    /// Whether all that it has taken from its reader is confirmed.
    boolean isIdle();

    /// Releases all that it holds. What is not confirmed stays in the spool.
    void close();
}
