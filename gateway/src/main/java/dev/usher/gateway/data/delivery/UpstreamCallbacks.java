package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.director.EndpointHealth;
import org.jspecify.annotations.Nullable;

/// What is needed of the gateway to send the data of one Device to Directors. *Confined to one event loop.*
public interface UpstreamCallbacks extends QueueCallbacks {

    /// Counts up within the event loop, so that relays can spread their periodic work.
    long nextScheduleNumber();

    /// That of the event loop, as it has to outlast the connections of Devices.
    UnreadLedger unreadMessages();

    StreamSocket newSocket(EndpointHealth endpoint, StreamSocket.Listener listener);

    DirectorConnections connections();

    /// Those of the event loop.
    ExportLanes exportLanes();

    /// False if a connection has to show the Device's address.
    boolean mayShareConnections();

    /// Sets an open file aside for a connection that is not shared, unless the admission has done that.
    default boolean tryTakeFile() {
        return true;
    }

    default void releaseFile() {}

    /// Keeps [EndpointHealth#judge] at work. To be called before each connection, and with each periodic run while
    /// rulings are needed.
    void keepJudge(EndpointHealth endpoint);

    /// Records a failure of `endpoint` that nothing in the Device's data can have caused.
    void onDirectorFailure(EndpointHealth endpoint, String reason);

    /// Logs that `endpoint` has neither read nor confirmed its messages in time.
    void onDirectorStalled(EndpointHealth endpoint);

    /// Logs that `endpoint` accepts connections and then breaks them, again and again.
    void onConnectionsRejected(EndpointHealth endpoint);

    /// Logs that messages are held back, as connections to `endpoint` keep breaking with them.
    ///
    /// @param source null for the Device of these callbacks
    void onMessagesSuspect(EndpointHealth endpoint, @Nullable IpAddress source, boolean countsOctets);

    /// Whether so much is held in buffers that each connection should hold little.
    boolean isMemoryShort();

    /// How near memory is to being short, from 0 to 1.
    double memoryFill();

    /// Whether so much is held that a little more would have the connections and requests of others rejected.
    boolean isMemoryExhausted();
}
