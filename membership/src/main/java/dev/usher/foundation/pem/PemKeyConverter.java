package dev.usher.foundation.pem;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.security.InvalidKeyException;
import java.security.Provider;
import java.security.UnrecoverableKeyException;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;

/// Converts a private key in PEM, in any form and with or without a password, to plain PKCS #8. It is a class of its
/// own, so that Bouncy Castle is loaded only for a key that needs it. *Stateless.*
final class PemKeyConverter implements UsesBouncyCastle {

    private PemKeyConverter() {}

    /// Holds Bouncy Castle's provider, which is large, and which only encrypted keys need.
    static final class Ciphers {
        static final Provider PROVIDER = new BouncyCastleProvider();

        private Ciphers() {}
    }

    /// Returns the first private key in `text`.
    ///
    /// @throws UnrecoverableKeyException for a wrong password or a damaged key, which cannot be told apart
    static byte[] toPkcs8(String text, String password) throws InvalidKeyException, UnrecoverableKeyException {
        try (var parser = new PEMParser(new StringReader(text))) {
            for (var object = parser.readObject(); object != null; object = parser.readObject()) {
                var key = switch (object) {
                    case PrivateKeyInfo plain -> plain;
                    case PEMKeyPair pair -> pair.getPrivateKeyInfo();
                    case PKCS8EncryptedPrivateKeyInfo encrypted -> decrypt(encrypted, password);
                    case PEMEncryptedKeyPair encrypted -> decrypt(encrypted, password);
                    // Certificates and curve parameters may stand before the key.
                    default -> null;
                };
                if (key != null) {
                    return key.getEncoded();
                }
            }
        } catch (IOException | RuntimeException _) {
            throw new InvalidKeyException("the key cannot be read, and may be cut off or damaged" + Pem.KEY_EXPECTED);
        }
        throw new InvalidKeyException("no key in it" + Pem.KEY_EXPECTED);
    }

    private static PrivateKeyInfo decrypt(PKCS8EncryptedPrivateKeyInfo key, String password)
            throws UnrecoverableKeyException {
        try {
            return key.decryptPrivateKeyInfo(new JcePKCSPBEInputDecryptorProviderBuilder()
                    .setProvider(Ciphers.PROVIDER)
                    .build(password.toCharArray()));
        } catch (PKCSException | RuntimeException _) {
            throw new UnrecoverableKeyException();
        }
    }

    private static PrivateKeyInfo decrypt(PEMEncryptedKeyPair pair, String password) throws UnrecoverableKeyException {
        // OpenSSL takes the password's bytes, and Bouncy Castle one byte of each character.
        var bytes = new String(password.getBytes(UTF_8), ISO_8859_1).toCharArray();
        try {
            return pair.decryptKeyPair(new BcPEMDecryptorProvider(bytes)).getPrivateKeyInfo();
        } catch (IOException | RuntimeException _) {
            throw new UnrecoverableKeyException();
        }
    }
}
