package dev.usher.membership.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.pem.Pem;
import dev.usher.foundation.time.Ticker;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class MeshPemTest {

    private static final Instant PAST = Instant.parse("2020-01-01T00:00:00Z");
    private static final Instant END = Instant.parse("2100-01-01T00:00:00Z");

    private final TestMeshAuthority ca = new TestMeshAuthority();

    @Test
    void ecAndRsaKeysAreParsed() {
        for (var algorithm : List.of("EC", "RSA")) {
            var keys = TestMeshAuthority.selfSigned("CN=cluster", algorithm);

            var pem = read(keys, keys, null);

            assertThat(pem.mistakes()).isEmpty();
            assertThat(pem.keys()).isEqualTo(keys);
        }
    }

    @Test
    void certificatesIssuedByACaAreParsed() {
        var keys = ca.director("eu-west", "director-1");

        var pem = read(keys, keys, TestMeshAuthority.pem(ca.certificate()));

        assertThat(pem.mistakes()).isEmpty();
        assertThat(pem.keys()).isEqualTo(keys);
    }

    @Test
    void invalidPemIsReportedWithoutItsText() {
        var pem = MeshPem.read("hello", "secret", "ca", Ticker.system());

        assertThat(pem.keys()).isNull();
        assertThat(pem.mistakes()).extracting(MeshPem.Mistake::key).containsExactly("certificate", "private_key", "ca");
        assertThat(pem.mistakes().toString()).doesNotContain("secret");
    }

    @Test
    void anEncryptedKeyIsNamed() {
        var keys = TestMeshAuthority.selfSigned("CN=cluster", "EC");
        var sec1 = Pem.encode("EC PRIVATE KEY", new byte[16])
                .replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\nDEK-Info: DES-EDE3-CBC,0011223344556677\n\n");

        var pem = MeshPem.read(TestMeshAuthority.pem(keys.chain().getFirst()), sec1, null, Ticker.system());

        assertThat(pem.mistakes())
                .containsExactly(new MeshPem.Mistake(
                        "private_key",
                        "the key is encrypted (expected: PEM, BEGIN PRIVATE KEY, without a passphrase)"));
    }

    @Test
    void aKeyOfAnotherCertificateIsAMistake() {
        var pem = read(
                TestMeshAuthority.selfSigned("CN=cluster", "EC"),
                TestMeshAuthority.selfSigned("CN=cluster", "RSA"),
                null);

        assertThat(pem.mistakes()).extracting(MeshPem.Mistake::key).containsExactly("private_key");
    }

    @Test
    void anExpiredCertificateIsAMistake() {
        var expired = ca.issue(PAST, PAST.plusSeconds(9), "usher://eu-west/director/director-1");

        var pem = read(expired, expired, TestMeshAuthority.pem(ca.certificate()));

        assertThat(pem.mistakes())
                .containsExactly(new MeshPem.Mistake(
                        "certificate",
                        "valid from 2020-01-01T00:00:00Z to 2020-01-01T00:00:09Z (expected: valid now)"));
    }

    @Test
    void weakKeysAreAMistake() {
        var weak = TestMeshAuthority.selfSigned("CN=cluster", TestMeshAuthority.keyPair("RSA", 1024), PAST, END);

        assertThat(read(weak, weak, null).mistakes())
                .extracting(MeshPem.Mistake::problem)
                .containsExactly(
                        "a key of RSA with 1024 bits (expected: EC of at least 256 bits, RSA of at least 2048)");
    }

    @Test
    void aCertificateOfAnotherCaIsAMistake() {
        var keys = new TestMeshAuthority().director("eu-west", "director-1");

        assertThat(read(keys, keys, TestMeshAuthority.pem(ca.certificate())).mistakes())
                .extracting(MeshPem.Mistake::key)
                .containsExactly("certificate");
    }

    private static MeshPem read(MeshCredentials certificate, MeshCredentials key, @Nullable String ca) {
        return MeshPem.read(
                TestMeshAuthority.pem(certificate.chain().getFirst()),
                TestMeshAuthority.pem(key.key()),
                ca,
                Ticker.system());
    }
}
