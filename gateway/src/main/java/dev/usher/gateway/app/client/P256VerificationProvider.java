package dev.usher.gateway.app.client;

import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Security;
import java.security.SignatureException;
import java.security.SignatureSpi;
import java.security.interfaces.ECPublicKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;

/// Has Bouncy Castle verify SHA256withECDSA signatures of P-256 keys, in handshakes and certificates, for commands.
/// Before its first such signature the JDK computes a table of 1,024 points, which pays off only in a server.
/// Signing and other keys stay with the JDK. *Thread-safe.*
final class P256VerificationProvider extends Provider {

    P256VerificationProvider() {
        super("UsherP256", "1", "Verifies P-256 signatures with Bouncy Castle");
        putService(new Service(this, "Signature", "SHA256withECDSA", P256Verifier.class.getName(), null, null) {
            @Override
            public Object newInstance(Object unused) {
                return new P256Verifier();
            }
        });
    }

    /// Providers apply to the whole process, so this installs it only in one that the launcher started as a command.
    static void installInCommand() {
        if (Boolean.getBoolean("usher.command")) {
            Security.insertProviderAt(new P256VerificationProvider(), 1);
        }
    }

    /// For a key that this refuses, Java asks the next provider.
    private static final class P256Verifier extends SignatureSpi {

        private static final ECDomainParameters P256 =
                new ECDomainParameters(CustomNamedCurves.getByOID(SECObjectIdentifiers.secp256r1));

        private final Signer verifier = new DSADigestSigner(new ECDSASigner(), new SHA256Digest());

        @Override
        protected void engineInitVerify(PublicKey key) throws InvalidKeyException {
            try {
                var curve = SubjectPublicKeyInfo.getInstance(key.getEncoded())
                        .getAlgorithm()
                        .getParameters();
                if (!(key instanceof ECPublicKey ec) || !SECObjectIdentifiers.secp256r1.equals(curve)) {
                    throw new InvalidKeyException("curve: " + curve + " (expected: P-256)");
                }
                var point = P256.getCurve()
                        .validatePoint(ec.getW().getAffineX(), ec.getW().getAffineY());
                verifier.init(false, new ECPublicKeyParameters(point, P256));
            } catch (IllegalArgumentException e) {
                throw new InvalidKeyException(e);
            }
        }

        @Override
        protected void engineUpdate(byte next) {
            verifier.update(next);
        }

        @Override
        protected void engineUpdate(byte[] bytes, int offset, int length) {
            verifier.update(bytes, offset, length);
        }

        @Override
        protected boolean engineVerify(byte[] signature) {
            return verifier.verifySignature(signature);
        }

        @Override
        protected void engineInitSign(PrivateKey key) throws InvalidKeyException {
            throw new InvalidKeyException("this provider only verifies");
        }

        @Override
        protected byte[] engineSign() throws SignatureException {
            throw new SignatureException("this provider only verifies");
        }

        @Override
        @Deprecated
        protected void engineSetParameter(String name, Object value) {
            throw new UnsupportedOperationException();
        }

        @Override
        @Deprecated
        protected Object engineGetParameter(String name) {
            throw new UnsupportedOperationException();
        }
    }
}
