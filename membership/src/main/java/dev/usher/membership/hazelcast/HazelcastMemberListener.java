package dev.usher.membership.hazelcast;

import dev.usher.membership.protocol.EnrolledKeys;
import java.util.Set;

/// Callbacks about the cluster, on Hazelcast's threads. They must not block.
public interface HazelcastMemberListener {
    /// Returns the enrolled public keys that the other members must have now. It must not block.
    default EnrolledKeys enrolledKeys() {
        return EnrolledKeys.UNKNOWN;
    }

    /// Called with the Directors whose sidecars are members now, including this sidecar's.
    void onDirectorsChanged(Set<String> directors);

    /// Called when this side of a split cluster has merged into the other one. This sidecar then has a new member
    /// UUID, and its roster entry is lost.
    void onMerged();

    /// Called when a search has found sidecars that run, but are not members of this one's Hazelcast cluster.
    void onOthersFound();

    /// Called when Hazelcast has shut down without a call of [HazelcastMember#leave].
    void onUnexpectedShutdown();
}
