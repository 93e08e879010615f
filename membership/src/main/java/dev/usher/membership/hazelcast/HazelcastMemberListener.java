package dev.usher.membership.hazelcast;

import dev.usher.membership.protocol.EnrolledKeys;
import java.util.Set;

/// Callbacks about the cluster, on Hazelcast's threads. They must not block.
public interface HazelcastMemberListener {
    /// The keys that the other members must have now. Must not block.
    default EnrolledKeys enrolledKeys() {
        return EnrolledKeys.UNKNOWN;
    }

    /// Sidecars of these Directors are present now, the own one included.
    void onDirectorsChanged(Set<String> directors);

    /// This side of a split cluster merged into the other one; this sidecar has a new member UUID, and its
    /// roster entry is lost.
    void onMerged();

    /// A search has found sidecars that use this one's protocol and are no members of its cluster.
    void onOthersFound();

    /// Hazelcast shut down without [HazelcastMember#leave].
    void onUnexpectedShutdown();
}
