package dev.usher.foundation.pem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.crypto.Signatures;
import java.security.GeneralSecurityException;
import org.junit.jupiter.api.Test;

class PemTest {
    @Test
    void aKeyIsFoundBehindOtherBlocks() throws GeneralSecurityException {
        var keys = Signatures.generateKeys();
        var text = "a comment\r\n" + Pem.format(keys.getPublic())
                + Pem.format(keys.getPrivate()).replace("\n", "\r\n");

        assertThat(Pem.privateKey(text)).isEqualTo(keys.getPrivate());
    }

    @Test
    void aKeyOnOneLineIsRead() throws GeneralSecurityException {
        var key = Signatures.generateKeys().getPrivate();
        var text = Pem.format(key).replace("\n", "");

        assertThat(Pem.privateKey(text)).isEqualTo(key);
    }

    @Test
    void aKeyIsNoCertificateAndIsNotQuoted() throws GeneralSecurityException {
        var text = Pem.format(Signatures.generateKeys().getPrivate());

        assertThatThrownBy(() -> Pem.parseChain(text)).hasMessage("unreadable (expected: certificates in PEM)");
        assertThat(Pem.validities(text)).isEmpty();
    }
}
