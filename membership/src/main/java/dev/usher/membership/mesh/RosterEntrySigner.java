package dev.usher.membership.mesh;

import dev.usher.membership.protocol.RosterProtocol;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.util.stream.Stream;

/// Signs a sidecar's roster entries with its mesh key, and verifies such signatures.
public final class RosterEntrySigner {

    private RosterEntrySigner() {}

    public static byte[] sign(PrivateKey key, byte[] report, RosterProtocol protocol) throws GeneralSecurityException {
        var signature = Signature.getInstance(algorithm(key));
        signature.initSign(key);
        signature.update(protocol.signaturePrefix());
        signature.update(report);
        return signature.sign();
    }

    /// Whether the private key of `key` made `signatureBytes` over `report`. The prefix of each protocol
    /// means the same, and a roster has entries with both while its sidecars change the protocol.
    static boolean verify(PublicKey key, byte[] report, byte[] signatureBytes) {
        return Stream.of(RosterProtocol.values()).anyMatch(protocol -> verify(key, report, signatureBytes, protocol));
    }

    private static boolean verify(PublicKey key, byte[] report, byte[] signatureBytes, RosterProtocol protocol) {
        try {
            var signature = Signature.getInstance(algorithm(key));
            signature.initVerify(key);
            signature.update(protocol.signaturePrefix());
            signature.update(report);
            return signature.verify(signatureBytes);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /// Whether `publicKey` belongs to `key`, tested by signing.
    static boolean isKeyPair(PrivateKey key, PublicKey publicKey) {
        try {
            return key.getAlgorithm().equals(publicKey.getAlgorithm())
                    && verify(publicKey, new byte[0], sign(key, new byte[0], RosterProtocol.V3));
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private static String algorithm(Key key) {
        return key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA";
    }
}
