package dev.usher.gateway.data.delivery;

import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import java.util.List;
import java.util.function.Supplier;

/// The copies that the gateway keeps of the sent messages in one entry of the [UnreadLedger], so that it can send them
/// again if their Director fails. The default methods keep nothing. *Confined to one event loop.*
public interface UnreadCopies {
    UnreadCopies NONE = new UnreadCopies() {};

    /// Keeps the first `count` datagrams of `queue`, which were just sent, so that they can be sent again. A
    /// listener with a spool copies them to memory, and a replay keeps them in the spool.
    ///
    /// @param step the current step of the ledger entry's clock
    /// @param templates supplies the flow templates that a Director needs to read these datagrams
    default void add(long step, long nowNanos, DatagramQueue queue, int count, Supplier<List<SpoolBatch>> templates) {}

    /// Drops the copies that were added before `step`, because the Director is taken to have read them.
    default void forgetBefore(long step) {}

    /// Drops the oldest copies if they exceed this socket's part of the shared room, which other sockets may have
    /// claimed meanwhile.
    default void trim() {}

    /// Has the kept messages sent again, because their Director has failed, and returns their number.
    default long sendAgain() {
        return 0;
    }
}
