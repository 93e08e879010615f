package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.data.delivery.UnreadLedger;
import dev.usher.gateway.data.director.EndpointHealth;

/// What is needed of the gateway to send the data of one Device to Directors. *Confined to one event loop.*
public interface UpstreamCallbacks extends QueueCallbacks {

    Transfers newTransfers(BacklogContext backlog);

    /// Counts up within the event loop, so that relays can spread their periodic work.
    long nextScheduleNumber();

    /// That of the event loop, as it has to outlast the connections of Devices.
    UnreadLedger unreadMessages();

    /// Logs that `endpoint` has neither read nor confirmed its messages in time.
    void onDirectorStalled(EndpointHealth endpoint);

    /// Whether so much is held in buffers that each connection should hold little.
    boolean isMemoryShort();

    /// How near memory is to being short, from 0 to 1.
    double memoryFill();

    /// Whether so much is held that a little more would have the connections and requests of others rejected.
    boolean isMemoryExhausted();
}
