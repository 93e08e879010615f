package dev.usher.gateway.data.relay.tcp;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.device.UnreadLedger;
import dev.usher.gateway.data.relay.socket.ConnectFailure;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What a [TcpRelay] needs of the gateway. *Confined to one event loop.*
public interface TcpRelayCallbacks {
    long nowNanos();

    DirectorSelector directors();

    /// Counts up within the event loop, so that relays can spread their periodic work.
    long nextScheduleNumber();

    /// That of the event loop, as it has to outlast the connections of Devices.
    UnreadLedger unreadMessages();

    /// Opens a connection to `endpoint`, with the PROXY header and TLS if they are configured.
    ///
    /// @param done gets null once `peer` can be used, or why it cannot; for syslog, silence is `DIRECTOR_TIMEOUT`
    void connect(EndpointHealth endpoint, TcpPeer peer, Consumer<@Nullable ConnectFailure> done);

    /// Records a failure of `endpoint` that nothing in the Device's data can have caused.
    void onDirectorFailure(EndpointHealth endpoint, String reason);

    /// Logs that `endpoint` has neither read nor confirmed its messages in time.
    void onDirectorStalled(EndpointHealth endpoint);

    /// Called once, when the relay is ready for the Device's data.
    void onEstablished();

    /// Called when the data goes to another Director from now on.
    ///
    /// @param director null if it goes to all
    void onRouted(@Nullable DirectorRuntimeState director);

    /// Called for each read from the Device, with the number of messages that it completed.
    void onReceived(long bytes, long messages, long nowNanos);

    /// Logs that `count` messages, if any, may have reached no Director.
    void onMessagesLost(long count, String reason);

    /// Logs that the end of a message was lost.
    void onMessageTruncated();

    /// Called for each write to the Device.
    void onSent(long bytes);

    /// Adds to the bytes that the gateway holds in buffers.
    void addBufferedBytes(long change);

    /// Whether so much is held in buffers that each connection should hold little.
    boolean isMemoryShort();

    /// Whether so much is held that a little more would have the connections and requests of others rejected.
    boolean isMemoryExhausted();

    /// Logs an error of the gateway itself.
    ///
    /// @return the cause with which the connection ends
    RejectionCause onInternalError(Throwable error);

    /// Called last. The callee closes the Device's connection if it is still open.
    ///
    /// @param cause null if it ended in order
    /// @param detail explains the end to people
    /// @param director the one that was used last
    /// @param retries how often another attempt followed a failure of a Director
    void onEnded(
            @Nullable RejectionCause cause,
            @Nullable String detail,
            @Nullable DirectorRuntimeState director,
            int retries);
}
