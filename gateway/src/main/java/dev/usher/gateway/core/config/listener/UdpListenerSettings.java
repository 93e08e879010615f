package dev.usher.gateway.core.config.listener;

import java.time.Duration;

/// The settings that only a listener with `protocol: udp` has. Its sessions count as the connections of
/// [ListenerLimits]; [ListenerTimeouts] has their idle time, and the time for a reply as `response`.
///
/// @param receiveBufferBytes asked of the kernel for each socket
/// @param batchDelay how long datagrams collect in the kernel while they arrive in quick succession; may be zero
/// @param queueBytes how much may wait for a Director, on each socket
/// @param queueTimeout how long datagrams wait for a Director
public record UdpListenerSettings(
        SessionMode session,
        Flows flows,
        SourceAddressMode sourceAddress,
        int receiveBufferBytes,
        Duration batchDelay,
        int queueBytes,
        Duration queueTimeout)
        implements ListenerProtocol {

    /// Which datagrams belong together.
    public enum SessionMode {
        /// None: each goes to the next Director.
        NONE,
        /// Those from one address and port, which go to one Director.
        SOURCE,
        /// As [#SOURCE], and the Director's replies go back.
        REQUEST_REPLY
    }

    /// The flow protocol that Devices speak.
    public enum FlowProtocol {
        NONE,
        NETFLOW_V9,
        IPFIX,
        SFLOW,
        /// Any of them, or NetFlow v5, as each datagram shows.
        AUTO
    }

    /// @param bytesPerExporter limit of the templates that are kept for one exporter
    /// @param bytes the same for all exporters of the listener together
    /// @param refresh how often a Director gets an exporter's templates again
    public record Flows(FlowProtocol protocol, int bytesPerExporter, long bytes, Duration refresh) {}

    @Override
    public boolean carriesTokens() {
        return false;
    }

    /// Whether datagrams can be relayed without a session, by a socket that Devices share.
    public boolean allowsSharedSockets() {
        return session != SessionMode.REQUEST_REPLY
                && flows.protocol == FlowProtocol.NONE
                && sourceAddress != SourceAddressMode.TRANSPARENT;
    }
}
