package dev.usher.gateway.data.delivery;

import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import java.util.List;
import java.util.function.Supplier;

/// What the gateway still has of the messages in one entry of the [UnreadLedger]. The default methods keep nothing.
/// *Confined to one event loop.*
public interface UnreadCopies {
    UnreadCopies NONE = new UnreadCopies() {};

    /// Called with datagrams that were just sent, the first `count` of `queue`.
    ///
    /// @param templates what a Director needs to read them
    default void add(long step, DatagramQueue queue, int count, Supplier<List<SpoolBatch>> templates) {}

    /// The Director is taken to have read what was added before `step`.
    default void forgetBefore(long step) {}

    /// Gives up the room that other sockets have claimed meanwhile.
    default void trim() {}

    /// Has its messages sent again, as their Director has failed, and returns their number.
    default long sendAgain() {
        return 0;
    }
}
