package dev.usher.membership.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;

/// Gives a member that has just joined its master back, if Hazelcast has erased it.
///
/// Each round of a join ends by forgetting the master, even if the join has succeeded a moment before (5.7.0,
/// ClusterServiceImpl.setMasterAddressToJoin). That is common when many members join at once. Such a member ignores
/// its master and holds up the others until they drop it.
final class LostMasterRepair {
    private LostMasterRepair() {}

    static void apply(HazelcastInstance joined) {
        var cluster = (ClusterServiceImpl) joined.getCluster();
        if (cluster.getMasterAddress() == null && cluster.isJoined()) {
            var oldest = cluster.getMembers().iterator().next();
            cluster.handleMastershipClaim(oldest.getAddress(), oldest.getUuid());
        }
    }
}
