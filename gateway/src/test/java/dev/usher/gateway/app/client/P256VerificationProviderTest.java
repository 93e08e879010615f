package dev.usher.gateway.app.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class P256VerificationProviderTest {

    private static final String ALGORITHM = "SHA256withECDSA";

    @Test
    void acceptsOnlyTheSignatureOfThisTextByThisKey() throws GeneralSecurityException {
        var keys = keys("secp256r1");
        var key = keys.getPublic();
        var jdk = Signature.getInstance(ALGORITHM, "SunEC");
        jdk.initSign(keys.getPrivate());
        jdk.update("text".getBytes(UTF_8));
        var signature = jdk.sign();

        assertThat(verifies(key, "text", signature)).isTrue();
        assertThat(verifies(key, "other", signature)).isFalse();
        assertThat(verifies(keys("secp256r1").getPublic(), "text", signature)).isFalse();
        assertThat(verifies(key, "text", Arrays.copyOf(signature, signature.length + 1)))
                .isFalse();
        assertThat(verifies(key, "text", HexFormat.of().parseHex("3006020100020100")))
                .as("r = s = 0")
                .isFalse();
    }

    @Test
    void leavesOtherCurvesAndSigningToTheNextProvider() throws GeneralSecurityException {
        var signature = Signature.getInstance(ALGORITHM, new P256VerificationProvider());

        assertThatThrownBy(() -> signature.initVerify(keys("secp384r1").getPublic()))
                .isInstanceOf(InvalidKeyException.class);
        assertThatThrownBy(() -> signature.initSign(keys("secp256r1").getPrivate()))
                .isInstanceOf(InvalidKeyException.class);
    }

    private static boolean verifies(PublicKey key, String text, byte[] signature) throws GeneralSecurityException {
        var verifier = Signature.getInstance(ALGORITHM, new P256VerificationProvider());
        verifier.initVerify(key);
        verifier.update(text.getBytes(UTF_8));
        return verifier.verify(signature);
    }

    static KeyPair keys(String curve) throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(curve));
        return generator.generateKeyPair();
    }
}
