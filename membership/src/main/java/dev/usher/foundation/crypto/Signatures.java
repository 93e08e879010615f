package dev.usher.foundation.crypto;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;

/// Generates keys, and signs with EC or RSA keys over SHA-256. *Stateless.*
public final class Signatures {
    private Signatures() {}

    /// A new key pair for ECDSA P-256.
    public static KeyPair generateKeys() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    public static byte[] sign(PrivateKey key, byte[]... parts) throws GeneralSecurityException {
        var signer = Signature.getInstance(algorithm(key));
        signer.initSign(key);
        for (var part : parts) {
            signer.update(part);
        }
        return signer.sign();
    }

    /// Whether the private key of `key` made `signature` over `parts`.
    public static boolean verify(PublicKey key, byte[] signature, byte[]... parts) {
        try {
            var verifier = Signature.getInstance(algorithm(key));
            verifier.initVerify(key);
            for (var part : parts) {
                verifier.update(part);
            }
            return verifier.verify(signature);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /// Whether `publicKey` belongs to `key`, tested by signing.
    public static boolean isKeyPair(PrivateKey key, PublicKey publicKey) {
        try {
            return key.getAlgorithm().equals(publicKey.getAlgorithm()) && verify(publicKey, sign(key));
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    public static boolean hasSigned(X509Certificate authority, X509Certificate certificate) {
        if (!authority.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    public static String algorithm(Key key) {
        return key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA";
    }
}
