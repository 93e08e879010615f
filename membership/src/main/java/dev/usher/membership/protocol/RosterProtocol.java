package dev.usher.membership.protocol;

import java.nio.charset.StandardCharsets;

/// The versions of the roster that released sidecars use, the newest first. They differ only in the name of the
/// Hazelcast cluster and the prefix of signatures; members with different names never join each other.
public enum RosterProtocol {
    /// Since release c3bdc7bb.
    V3(3, "usher-report:"),

    /// Release d903f89.
    V2(2, "usher-word:");

    private final int number;
    private final String signaturePrefix;

    RosterProtocol(int number, String signaturePrefix) {
        this.number = number;
        this.signaturePrefix = signaturePrefix;
    }

    /// Hazelcast's name of a cluster.
    public String hazelcastClusterName(String cluster) {
        return "usher-" + number + "-" + cluster;
    }

    /// The bytes before a report in what a sidecar signs. They keep signatures for other purposes from being valid.
    public byte[] signaturePrefix() {
        return signaturePrefix.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public String toString() {
        return "roster protocol " + number;
    }
}
