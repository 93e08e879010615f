package dev.usher.gateway.data.tls;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings.MinVersion;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestCertificates.IssuedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaMiscPEMGenerator;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class ReloadableCertificatesTest {

    private static final InstantSource NOW = InstantSource.fixed(Instant.parse("2026-11-22T00:00:00Z"));

    private final TestCertificates authority = new TestCertificates();

    @TempDir
    private Path directory;

    @Test
    void reportsServedCertificatesAndTheirExpiry() throws CertificateLoadException {
        var soon = Instant.parse("2027-01-01T00:00:00Z");
        var one = authority.issue(directory, "one", "One.example", "*.example", "127.0.0.1");
        var two = authority.issue(directory, "two", "RSA", soon, "two.example");

        try (var certificates = open(one, two)) {
            assertThat(certificates.served())
                    .extracting(ServedCertificate::notAfter)
                    .containsExactly(TestCertificates.NOT_AFTER, soon);
            assertThat(certificates.served())
                    .extracting(ServedCertificate::names)
                    .containsExactly(List.of("one.example", "*.example"), List.of("two.example"));
            assertThat(certificates.files())
                    .containsExactly(one.certificate(), one.key(), two.certificate(), two.key());
        }
    }

    @Test
    void aKeyOfAnotherCertificateIsRejected() {
        var one = authority.issue(directory, "one", "one.example");
        var two = authority.issue(directory, "two", "two.example");

        assertThat(problems(new CertificateFileSettings(one.certificate(), two.key())))
                .containsExactly(two.key() + ": not the key of the certificate (expected: the key of "
                        + one.certificate() + ")");
    }

    @Test
    void allProblemsAreReportedTogetherWithTheirFile() {
        var one = authority.issue(directory, "one", "one.example");
        var empty = directory.resolve("empty.pem");
        var cut = directory.resolve("cut.pem");
        var large = directory.resolve("large.pem");
        var missing = directory.resolve("missing.pem");
        TestCertificates.write(empty, "");
        TestCertificates.write(cut, "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");
        TestCertificates.write(large, " ".repeat(TlsFiles.BYTES_MAX + 1));

        var problems = problems(
                new CertificateFileSettings(missing, one.key()),
                new CertificateFileSettings(empty, one.key()),
                new CertificateFileSettings(cut, one.key()),
                new CertificateFileSettings(large, one.key()),
                new CertificateFileSettings(directory, one.key()),
                new CertificateFileSettings(one.certificate(), missing),
                new CertificateFileSettings(one.certificate(), empty),
                new CertificateFileSettings(one.certificate(), cut));

        assertThat(problems).hasSize(8);
        assertThat(problems.get(0)).isEqualTo(missing + ": does not exist (expected: a readable PEM file)");
        assertThat(problems.get(1)).isEqualTo(empty + ": no certificate in it (expected: PEM, BEGIN CERTIFICATE)");
        assertThat(problems.get(2))
                .startsWith(cut + ": one of its certificates is cut off")
                .endsWith("(expected: a valid certificate)");
        assertThat(problems.get(3)).isEqualTo(large + ": more than 1048576 bytes (expected: a PEM file)");
        assertThat(problems.get(4)).startsWith(directory + ": ").endsWith("(expected: a readable PEM file)");
        assertThat(problems.get(5)).startsWith(missing + ": does not exist");
        assertThat(problems.get(6)).isEqualTo(empty + ": no key in it (expected: PEM, BEGIN PRIVATE KEY)");
        assertThat(problems.get(7)).startsWith(cut + ": the key cannot be read");
    }

    @Test
    void aChainIsSortedButAnUnrelatedCertificateIsRejected() throws Exception {
        var one = authority.issue(directory, "one", "one.example");
        var reversed = directory.resolve("turned.crt");
        TestCertificates.write(reversed, authority.caPem() + TestCertificates.pem(one.leaf()));
        var unrelated = directory.resolve("foreign.crt");
        var otherLeaf = authority.issue(directory, "two", "two.example").leaf();
        TestCertificates.write(unrelated, TestCertificates.pem(one.leaf()) + TestCertificates.pem(otherLeaf));

        assertThat(CertificateWithKey.load(new CertificateFileSettings(reversed, one.key()), NOW.instant())
                        .chain())
                .hasSize(2)
                .startsWith(one.leaf());
        assertThat(problems(new CertificateFileSettings(unrelated, one.key())))
                .containsExactly(
                        unrelated + ": certificate 2 is CN=two (expected: CN=Usher Test Authority, which issued "
                                + "the key's certificate)");
    }

    @Test
    void keysInOlderPemFormsAreRead() throws Exception {
        for (var algorithm : List.of("EC", "RSA")) {
            var one = authority.issue(directory, "one", algorithm, TestCertificates.NOT_AFTER, "one.example");
            TestCertificates.write(one.key(), "some words before\n" + legacyPem(key(one, algorithm)));

            assertThat(Files.readString(one.key(), UTF_8)).contains("BEGIN " + algorithm + " PRIVATE KEY");
            try (var certificates = open(one)) {
                assertThat(certificates.served()).hasSize(1);
            }
        }
    }

    @Test
    void anEncryptedKeyNeedsItsPassword() throws Exception {
        var one = authority.issue(directory, "one", "one.example");
        var encryptor = new JcePEMEncryptorBuilder("AES-128-CBC")
                .setProvider(new BouncyCastleProvider())
                .build("secret".toCharArray());
        TestCertificates.write(one.key(), TestCertificates.pem(new JcaMiscPEMGenerator(key(one, "EC"), encryptor)));

        assertThat(problems(files(one)))
                .containsExactly(one.key() + ": the key is encrypted (expected: its password in `password`)");
    }

    @Test
    void anExpiredCertificateIsServedNevertheless() throws CertificateLoadException {
        var expiry = Instant.parse("2021-01-01T00:00:00Z");

        try (var certificates = open(authority.issue(directory, "old", "EC", expiry, "old.example"))) {
            assertThat(certificates.served().getFirst().notAfter()).isEqualTo(expiry);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA"})
    void filesAreReadAsEditorsAndShellsLeaveThem(String algorithm) throws Exception {
        var one = authority.issue(directory, "one", algorithm, TestCertificates.NOT_AFTER, "one.example");
        var text = legacyPem(key(one, algorithm)) + Files.readString(one.certificate());
        var file = directory.resolve("all.pem");

        for (var form : List.of(
                "\uFEFF" + text,
                text.indent(4),
                text.replace("\n", " \r\n"),
                text.replace("\n", " "),
                text.replace("\n", ""),
                text + authority.caPem().replaceAll("(?m)^", "# "))) {
            for (var charset : List.of(UTF_8, UTF_16)) {
                Files.writeString(file, form, charset);
                assertThat(CertificateWithKey.load(new CertificateFileSettings(file, file), NOW.instant())
                                .chain())
                        .containsExactly(one.leaf(), authority.certificate());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"10, 20", "20, 10"})
    void anEarlyCertificateWaitsUntilItIsValidOrTheOldOneIsNot(int oldEnd, int newStart) throws Exception {
        var time = new AtomicReference<>(NOW.instant());
        var due = NOW.instant().plusSeconds(10);
        var old = authority.issue(directory, "one", "EC", NOW.instant().plusSeconds(oldEnd));
        try (var certificates = ReloadableCertificates.open(
                new ListenerTlsSettings(List.of(files(old)), MinVersion.TLS_1_2),
                () -> Objects.requireNonNull(time.get()))) {
            var early = authority.issue(
                    directory,
                    "one",
                    "EC",
                    new ValidityPeriod(NOW.instant().plusSeconds(newStart), TestCertificates.NOT_AFTER));

            var problem = catchThrowableOfType(CertificateLoadException.class, certificates::reload);
            assertThat(certificates.first().chain()).startsWith(old.leaf());
            assertThat(problem.isOutdated(due.minusMillis(1))).isFalse();
            assertThat(problem.isOutdated(due)).isTrue();

            time.set(due);
            certificates.reload();
            assertThat(certificates.first().chain()).startsWith(early.leaf());
        }
    }

    @Test
    void aBundleIsOutdatedOnceAnotherOfItsCertificatesIsValid() throws Exception {
        var start = NOW.instant().plusSeconds(10);
        var one = authority.issue(directory, "one");
        var early = authority.issue(directory, "early", "EC", new ValidityPeriod(start, TestCertificates.NOT_AFTER));
        Files.writeString(one.certificate(), TestCertificates.pem(early.leaf()), StandardOpenOption.APPEND);

        try (var certificates = open(one)) {
            assertThat(certificates.isOutdated(start.minusMillis(1))).isFalse();
            assertThat(certificates.isOutdated(start)).isTrue();
        }
    }

    @Test
    void aFailedReloadChangesNothing() throws CertificateLoadException {
        var one = authority.issue(directory, "one", "one.example");
        try (var certificates = open(one)) {
            var before = certificates.served();
            TestCertificates.write(one.key(), "broken");

            assertThatThrownBy(certificates::reload)
                    .isInstanceOf(CertificateLoadException.class)
                    .hasMessageContaining("one.key");
            assertThat(certificates.served()).isEqualTo(before);

            authority.issue(directory, "one", "other.example");
            certificates.reload();
            assertThat(certificates.served().getFirst().names()).containsExactly("other.example");
        }
    }

    private static CertificateFileSettings files(IssuedCertificate issued) {
        return new CertificateFileSettings(issued.certificate(), issued.key());
    }

    private static ReloadableCertificates open(IssuedCertificate... issued) throws CertificateLoadException {
        return ReloadableCertificates.open(
                new ListenerTlsSettings(
                        Stream.of(issued).map(ReloadableCertificatesTest::files).toList(), MinVersion.TLS_1_2),
                NOW);
    }

    private static List<String> problems(CertificateFileSettings... files) {
        var options = new ListenerTlsSettings(List.of(files), MinVersion.TLS_1_2);
        return catchThrowableOfType(CertificateLoadException.class, () -> ReloadableCertificates.open(options, NOW))
                .problems();
    }

    /// The key as `openssl ecparam -genkey` and `openssl rsa -traditional` write it.
    private static String legacyPem(PrivateKey key) throws IOException {
        if (!(key instanceof java.security.interfaces.ECPrivateKey curve)) {
            return TestCertificates.pem(key);
        }
        var sec1 = new ECPrivateKey(256, curve.getS(), SECObjectIdentifiers.secp256r1);
        return TestCertificates.pem(new PemObject("EC PARAMETERS", SECObjectIdentifiers.secp256r1.getEncoded()))
                + TestCertificates.pem(new PemObject("EC PRIVATE KEY", sec1.getEncoded()));
    }

    private static PrivateKey key(IssuedCertificate issued, String algorithm) throws Exception {
        var base64 = Files.readString(issued.key(), UTF_8).replaceAll("-----[A-Z ]+-----", "");
        var encoded = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(base64));
        return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
    }
}
