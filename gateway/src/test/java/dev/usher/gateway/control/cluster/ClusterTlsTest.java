package dev.usher.gateway.control.cluster;

import static dev.usher.gateway.control.cluster.TestClusterEditing.AUTHOR;
import static dev.usher.gateway.control.cluster.TestClusterEditing.body;
import static dev.usher.gateway.control.cluster.TestClusterEditing.codes;
import static dev.usher.gateway.control.cluster.TestClusterEditing.done;
import static dev.usher.gateway.control.cluster.TestClusterEditing.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.pem.Pem;
import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.EncryptedSecret;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.TestMeshAuthority;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ClusterTlsTest {

    private static final ClusterName EU = new ClusterName("eu-west");
    private static final Instant BEGIN = Instant.parse("2020-01-01T00:00:00Z");
    private static final Instant END = Instant.parse("2100-01-01T00:00:00Z");

    private final TestClusterEditing editors = new TestClusterEditing();
    private final MeshCredentials keys = TestMeshAuthority.selfSigned("CN=eu-west", "EC");

    @BeforeEach
    void createDirectors() {
        editors.createDirectors(3, "self_managed");
    }

    @Test
    void withTlsCertificateAndPrivateKeyAreRequired() {
        assertThat(refused(create("{\"enabled\": true}")))
                .containsExactly(
                        "/tls/certificate missing: tls.certificate: missing (expected: PEM; certificate and private key are"
                                + " required together)",
                        "/tls/private_key missing: tls.private_key: missing (expected: PEM; certificate and private key are"
                                + " required together)");
    }

    @Test
    void thePrivateKeyIsEncryptedAndNeverShown() {
        var row = done(create(tls(keys, keys)));

        assertThat(TestClusterEditing.ENCRYPTOR.decrypt(
                        "cluster/eu-west/private_key",
                        row.settings().coordination().tls().storedKey()))
                .isEqualTo(key(keys).getBytes(StandardCharsets.UTF_8));
        assertThat(row.toString() + editors.store.activityLog()).doesNotContain("PRIVATE KEY");
    }

    @Test
    void thePrivateKeyMustMatchTheCertificate() {
        assertThat(refused(create(tls(keys, TestMeshAuthority.selfSigned("CN=other", "EC")))))
                .containsExactly(
                        "/tls/private_key certificate_refused: tls.private_key: this key does not belong to the"
                                + " certificate (expected: the certificate's own key)");
    }

    @Test
    void theCertificateMustBeValidNow() {
        var pair = TestMeshAuthority.keyPair("EC");
        var old = TestMeshAuthority.selfSigned("CN=old", pair, BEGIN, BEGIN.plusSeconds(9));
        var early = TestMeshAuthority.selfSigned("CN=early", pair, END.minusSeconds(9), END);

        assertThat(refused(create(tls(old, old))))
                .containsExactly(
                        "/tls/certificate certificate_refused: tls.certificate: valid from 2020-01-01T00:00:00Z to"
                                + " 2020-01-01T00:00:09Z (expected: valid now)");
        assertThat(codes(create(tls(early, early)))).containsExactly("certificate_refused");
    }

    @Test
    void keysNeedAtLeast2048BitsOfRsaOr256OfEc() {
        KeyPair weak = TestMeshAuthority.keyPair("RSA", 1024);
        var rsa = TestMeshAuthority.selfSigned("CN=weak", weak, BEGIN, END);

        assertThat(refused(create(tls(rsa, rsa))))
                .containsExactly(
                        "/tls/certificate certificate_refused: tls.certificate: a key of RSA with 1024 bits (expected: EC"
                                + " of at least 256 bits, RSA of at least 2048)");
    }

    @Test
    void aBundleIsStoredAsItsChainAndAnyKeyInPkcs8() {
        var rsa = TestMeshAuthority.selfSigned("CN=eu-west", "RSA");
        var traditional = TestCertificates.pem(rsa.key());
        var request = tls(
                pem(TestMeshAuthority.selfSigned("CN=stranger", "EC")) + pem(rsa).indent(2), pem(rsa) + traditional);

        var stored = done(create(request)).settings().coordination().tls();

        assertThat(traditional).startsWith("-----BEGIN RSA PRIVATE KEY-----");
        assertThat(stored.certificate()).isEqualTo(Pem.format(rsa.chain()));
        assertThat(TestClusterEditing.ENCRYPTOR.decrypt("cluster/eu-west/private_key", stored.storedKey()))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(Pem.format(rsa.key()));
        assertThat(done(update(request)).settings().coordination().tls()).isEqualTo(stored);
    }

    @Test
    void aChainIsStoredAsItWasSent() {
        var indented = pem(keys).indent(2);

        var settings = done(create(tls(indented, key(keys)))).settings();

        assertThat(settings.coordination().tls().certificate()).isEqualTo(indented);
        assertThat(ClusterTlsValidator.credentials(settings.sidecars().orElseThrow(), TestClusterEditing.ENCRYPTOR))
                .isEqualTo(keys);
    }

    @Test
    void aSurplusCertificateInAFileDoesNotCountAsExpiring() {
        var old = TestMeshAuthority.selfSigned("CN=old", TestMeshAuthority.keyPair("EC"), BEGIN, BEGIN.plusSeconds(9));

        var declared =
                new ClusterTls(true, pem(old) + pem(keys), "", new SecretText(key(keys)), EncryptedSecret.NONE, "");

        assertThat(declared.chainValidities())
                .containsExactly(ValidityPeriod.of(keys.chain().getFirst()));
    }

    @Test
    void aBundleWithTheWrongIssuerIsRefused() {
        var issued = new TestMeshAuthority().director("eu-west", "director-1");

        assertThat(refused(create(tls(pem(issued) + pem(keys), key(issued)))))
                .singleElement()
                .asString()
                .contains("tls.certificate: certificate 2 is CN=eu-west (expected: ");
    }

    @Test
    void anExpiredAuthorityOfDirectorsReplacesNoValidOne() {
        var old = TestMeshAuthority.selfSigned("CN=old", TestMeshAuthority.keyPair("EC"), BEGIN, BEGIN.plusSeconds(9));
        done(create(tls(keys, keys)));
        done(trustDirectorsBy(pem(old)));
        done(trustDirectorsBy(pem(old) + pem(keys)));

        assertThat(refused(trustDirectorsBy(pem(old))))
                .singleElement()
                .asString()
                .contains("certificate_refused", "2020-01-01T00:00:09Z");
    }

    private CompletableFuture<ChangeResult<ClusterRow>> trustDirectorsBy(String ca) {
        var body = "{\"services\": {\"http\": {\"tls\": {\"enabled\": true, \"ca\": \"" + escapeNewlines(ca) + "\"}}}}";
        return editors.clusters.update(AUTHOR, EU, null, body, false);
    }

    @Test
    void aManagedClusterAcceptsNoCertificate() {
        editors.createDirector("m-1", "managed", 11);
        editors.createDirector("m-2", "managed", 12);
        editors.createDirector("m-3", "managed", 13);
        var members = "\"directors\": [{\"name\": \"m-1\"}, {\"name\": \"m-2\"}, {\"name\": \"m-3\"}]}";
        var begin = "{\"name\": \"eu-west\", \"type\": \"managed\", \"tls\": ";

        assertThat(codes(editors.clusters.create(AUTHOR, begin + tls(keys, keys) + ", " + members, false)))
                .containsExactly("certificate_refused", "certificate_refused");
        assertThat(done(editors.clusters.create(AUTHOR, begin + "{\"enabled\": true}, " + members, false))
                        .settings()
                        .coordination()
                        .tls()
                        .enabled())
                .isTrue();
    }

    @Test
    void aReferenceToTheGatewaysOwnFilesIsRejected() {
        var answer = create("{\"enabled\": true, \"certificate\": \"x\", \"private_key\": \"${file:/etc/hostname}\"}");

        assertThat(refused(answer))
                .contains("/tls/private_key invalid_value: tls.private_key: (not shown) (expected: the secret itself,"
                        + " not a ${…} reference)");
    }

    @Test
    void omittedTlsSettingsStay() {
        var before = done(create(tls(keys, keys)));

        var disabled = done(update("{\"enabled\": false}"));
        var enabled = done(update("{\"enabled\": true}"));

        assertThat(disabled.settings().coordination().tls().storedKey())
                .isEqualTo(before.settings().coordination().tls().storedKey());
        assertThat(enabled.settings().coordination().tls())
                .isEqualTo(before.settings().coordination().tls());
        assertThat(editors.lastEntry().description()).isEqualTo("tls.enabled: false → true");
    }

    @Test
    void aNewCertificateIsCheckedAgainstTheStoredKey() {
        done(create(tls(keys, keys)));
        var other = TestMeshAuthority.selfSigned("CN=other", "EC");

        assertThat(codes(update("{\"certificate\": \"" + escapeNewlines(pem(other)) + "\"}")))
                .containsExactly("certificate_refused");
        done(update(tls(other, other)));
        assertThat(editors.lastEntry().description())
                .isEqualTo("tls.certificate: replaced; tls.private_key: replaced (not shown)");
    }

    @Test
    void aStoredClusterHasTheSameSettingsAsADeclaredOne() {
        var row = done(create(tls(keys, keys)));

        assertThat(ClusterTlsValidator.credentials(
                        row.settings().sidecars().orElseThrow(), TestClusterEditing.ENCRYPTOR))
                .isEqualTo(keys);
        assertThat(row.settings().revision()).isEqualTo(1);
    }

    private CompletableFuture<ChangeResult<ClusterRow>> create(String tls) {
        return editors.clusters.create(
                AUTHOR,
                body("eu-west", "self_managed", "\"plaintext\": \"accepted\", \"tls\": " + tls + ", ", 1, 2, 3),
                false);
    }

    private CompletableFuture<ChangeResult<ClusterRow>> update(String tls) {
        return editors.clusters.update(AUTHOR, EU, null, "{\"tls\": " + tls + "}", false);
    }

    private static String tls(MeshCredentials certificate, MeshCredentials key) {
        return tls(pem(certificate), key(key));
    }

    private static String tls(String certificate, String key) {
        return "{\"enabled\": true, \"certificate\": \"" + escapeNewlines(certificate) + "\", \"private_key\": \""
                + escapeNewlines(key) + "\"}";
    }

    private static String pem(MeshCredentials keys) {
        return TestMeshAuthority.pem(keys.chain().getFirst());
    }

    private static String key(MeshCredentials keys) {
        return TestMeshAuthority.pem(keys.key());
    }

    private static String escapeNewlines(String pem) {
        return pem.replace("\r", "").replace("\n", "\\n");
    }
}
