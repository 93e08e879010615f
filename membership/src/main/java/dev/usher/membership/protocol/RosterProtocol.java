package dev.usher.membership.protocol;

import dev.usher.foundation.crypto.Signatures;
import dev.usher.membership.protocol.proto.RosterEntry;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;

/// The name of a cluster's Hazelcast cluster, and the signature of a roster entry. Both must be the same in the
/// previous release, because members with different names never join each other.
public final class RosterProtocol {

    /// The bytes before a report in what a sidecar signs. They keep signatures for other purposes from being valid.
    private static final byte[] SIGNATURE_PREFIX = "usher-report:".getBytes(StandardCharsets.US_ASCII);

    private RosterProtocol() {}

    /// Returns the name of the Hazelcast cluster that the sidecars of `cluster` form.
    public static String hazelcastClusterName(String cluster) {
        return "usher-3-" + cluster;
    }

    public static byte[] sign(PrivateKey key, byte[] report) throws GeneralSecurityException {
        return Signatures.sign(key, SIGNATURE_PREFIX, report);
    }

    /// Whether the private key of `key` has signed the entry's report.
    public static boolean isSigned(RosterEntry entry, PublicKey key) {
        var report = entry.getReport().toByteArray();
        return Signatures.verify(key, entry.getSignature().toByteArray(), SIGNATURE_PREFIX, report);
    }
}
