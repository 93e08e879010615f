package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.Receipt;
import dev.usher.gateway.data.director.EndpointHealth;

/// A way to Directors that give a receipt for particular messages: TCP or OTLP. A [SyslogBacklog] knows no more of
/// either than this and its [Transfers]. *Immutable.*
public interface SyslogTransport extends Receipt {

    /// Whether a Director reads a stream of bytes, in which one message can change the meaning of the next.
    boolean isByteStream();

    /// How much a replay may send beyond the oldest message without a receipt. A restart repeats that much.
    ///
    /// @param heldBytesMax how much the replay may have in memory
    default long replayWindowBytes(int directors, long heldBytesMax) {
        return Long.MAX_VALUE;
    }

    /// Whether `endpoint` answers nothing at present, while another Director does.
    boolean isSilentAlone(EndpointHealth endpoint, DirectorSelector directors, long sinceNanos);

    /// Makes a drain wait for a transfer.
    InFlightSlot acquireSlot(EndpointHealth endpoint);

    /// TCP outlasts a silence.
    @Override
    default boolean hasFailed(EndpointHealth endpoint) {
        var ejection = endpoint.ejection();
        return !endpoint.director().passesHealthChecks() || ejection != null && ejection.unreachable();
    }
}
