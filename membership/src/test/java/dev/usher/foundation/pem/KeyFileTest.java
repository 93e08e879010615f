package dev.usher.foundation.pem;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.TestMeshAuthority;
import java.nio.charset.Charset;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaMiscPEMGenerator;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyFileTest {
    private static final MeshCredentials KEYS = TestMeshAuthority.selfSigned("CN=a", "RSA");

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-8, false", "UTF-16LE, true", "UTF-16BE, true", "windows-1252, false"})
    void aFileIsReadAsEditorsSaveIt(Charset charset, boolean byteOrderMark) throws Exception {
        var text = "# Büro\n" + Pem.format(KEYS.chain()) + Pem.format(KEYS.key());
        var saved = (byteOrderMark ? "\uFEFF" : "") + text.replace("\n", "\r\n\u00a0");

        var file = new KeyFile(saved.getBytes(charset), "");

        assertThat(file.privateKey()).isEqualTo(KEYS.key());
        assertThat(file.bundle()).isEqualTo(KEYS.chain());
    }

    @Test
    void aBinaryFileIsNotDecodedAsText() throws Exception {
        assertThat(new KeyFile(KEYS.key().getEncoded(), "").privateKey()).isEqualTo(KEYS.key());
        assertThat(new KeyFile(KEYS.chain().getFirst().getEncoded(), "").bundle())
                .isEqualTo(KEYS.chain());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEncryptedKeyOpensOnlyWithItsPassword(boolean pkcs8) throws Exception {
        var password = "secret".toCharArray();
        var encrypted = pkcs8
                ? new JcaPKCS8Generator(
                        KEYS.key(),
                        new JceOpenSSLPKCS8EncryptorBuilder(PKCS8Generator.AES_256_CBC)
                                .setProvider(PemKeyConverter.Ciphers.PROVIDER)
                                .setPassword(password)
                                .build())
                : new JcaMiscPEMGenerator(
                        KEYS.key(),
                        new JcePEMEncryptorBuilder("AES-128-CBC")
                                .setProvider(PemKeyConverter.Ciphers.PROVIDER)
                                .build(password));
        var bytes = (Pem.format(KEYS.chain()) + TestMeshAuthority.pem(encrypted)).getBytes(UTF_8);

        assertThat(new KeyFile(bytes, "secret").privateKey()).isEqualTo(KEYS.key());
        assertThatThrownBy(new KeyFile(bytes, "other")::privateKey).hasMessageStartingWith("wrong password");
        assertThatThrownBy(new KeyFile(bytes, "")::privateKey).hasMessageStartingWith("the key is encrypted");
    }

    @Test
    void aKeyThatIsCutOffIsNamed() throws Exception {
        var file = new KeyFile(Pem.format(KEYS.key()).substring(0, 80).getBytes(UTF_8), "");

        assertThatThrownBy(file::privateKey).hasMessageContaining("cut off");
    }
}
