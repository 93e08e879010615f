package dev.usher.membership.mesh;

import dev.usher.foundation.crypto.Signatures;
import dev.usher.membership.protocol.RosterProtocol;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.stream.Stream;

/// Signs a sidecar's roster entries with its mesh key, and verifies such signatures.
public final class RosterEntrySigner {

    private RosterEntrySigner() {}

    public static byte[] sign(PrivateKey key, byte[] report, RosterProtocol protocol) throws GeneralSecurityException {
        return Signatures.sign(key, protocol.signaturePrefix(), report);
    }

    /// Whether the private key of `key` made `signatureBytes` over `report`. The prefix of each protocol
    /// means the same, and a roster has entries with both while its sidecars change the protocol.
    static boolean verify(PublicKey key, byte[] report, byte[] signatureBytes) {
        return Stream.of(RosterProtocol.values())
                .anyMatch(protocol -> Signatures.verify(key, signatureBytes, protocol.signaturePrefix(), report));
    }
}
