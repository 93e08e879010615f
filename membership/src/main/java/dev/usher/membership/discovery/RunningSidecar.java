package dev.usher.membership.discovery;

import dev.usher.membership.protocol.RosterConstants;
import dev.usher.membership.protocol.RosterProtocol;
import java.util.Map;

/// A sidecar that is a member of a Hazelcast cluster. *Immutable.*
///
/// @param protocol that of its Hazelcast cluster
/// @param protocolFixed whether its release has no other protocol
public record RunningSidecar(String director, RosterProtocol protocol, boolean protocolFixed) {

    /// @param attributes those of its Hazelcast member
    public static RunningSidecar of(Map<String, String> attributes, RosterProtocol protocol) {
        return new RunningSidecar(
                attributes.getOrDefault(RosterConstants.ATTRIBUTE_DIRECTOR, ""),
                protocol,
                !attributes.containsKey(RosterConstants.ATTRIBUTE_PROTOCOLS));
    }
}
