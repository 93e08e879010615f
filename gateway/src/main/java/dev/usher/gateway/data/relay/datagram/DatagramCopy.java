package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Takes the datagrams of a source for `copy_to`. *Confined to one event loop.*
public interface DatagramCopy {

    /// @param index of the datagram in the event loop's reader
    /// @param templates gives those that its session has cached; null if it has none
    void offer(int index, @Nullable Supplier<SpoolBatch> templates);
}
