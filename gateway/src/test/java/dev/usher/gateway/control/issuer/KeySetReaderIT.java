package dev.usher.gateway.control.issuer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.pem.Pem;
import dev.usher.gateway.core.config.cluster.IssuerSettings;
import dev.usher.gateway.testkit.JwtSigner;
import dev.usher.gateway.testkit.StubConnectProxy;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.StubOpenIdProvider;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeySetReaderIT {

    private static final JwtSigner SIGNER = JwtSigner.of("k", "ES384");

    private final Path file;

    KeySetReaderIT(@TempDir Path folder) {
        file = folder.resolve("file");
    }

    @Test
    void discoveryLeadsToTheKeysAndTheCredentialIsReadEachTime() throws IOException {
        try (var issuer = StubDirector.scripted("issuer", connection -> {
            var url = "http://127.0.0.1:" + connection.socket().getLocalPort();
            for (var request = connection.request(); request != null; request = connection.request()) {
                connection.ok(
                        request.line().contains("/keys")
                                ? SIGNER.keySet()
                                : JsonObject.of("issuer", url, "jwks_uri", url + "/keys")
                                        .encode());
            }
        })) {
            var source = new IssuerSettings.KeySource("http://127.0.0.1:" + issuer.port(), null, null, null, file);
            for (var credential : List.of("one", "two")) {
                Files.writeString(file, credential + "\n");

                assertThat(KeySetReader.read(source)).extracting(SigningKey::id).containsExactly("k");
                assertThat(issuer.received().getLast().field("authorization")).isEqualTo("Bearer " + credential);
            }
            assertThatThrownBy(() -> KeySetReader.read(
                            new IssuerSettings.KeySource(source.issuer() + "/other", null, null, null, null)))
                    .hasMessageContaining("The provider's issuer");
        }
    }

    @Test
    void aFileHasPemOrASetInWhichOtherKeysAreLeftOut() throws IOException {
        var pem = "-----BEGIN PUBLIC KEY-----\n"
                + Base64.getMimeEncoder()
                        .encodeToString(SIGNER.pair().getPublic().getEncoded()) + "\n-----END PUBLIC KEY-----\n";

        assertThat(read("# two keys\n" + pem + pem)).hasSize(2);
        assertThat(read("\uFEFF" + SIGNER.keySet().replace("[", "[{\"kty\": \"RSA\"}, {\"kty\": \"new\"}, ")))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "hunter2",
                "{hunter2",
                "{\"keys\": []}",
                "{\"keys\": [{\"kty\": \"oct\", \"k\": \"hunter2\"}]}",
                "{\"keys\": [{\"kty\": \"RSA\", \"n\": \"hunter2\", \"e\": \"AQAB\"}]}"
            })
    void aFileWithoutAStrongPublicKeyIsAProblemThatQuotesNothing(String text) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(IssuerUnavailableException.class)
                .hasMessageContaining("expected")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "windows-1252, false"})
    void aFileIsReadAsEditorsSaveIt(Charset charset, boolean byteOrderMark) throws IOException {
        var pem = "# Büro\n" + Pem.format(SIGNER.pair().getPublic());
        var set = new JsonObject(SIGNER.keySet()).put("site", "Büro").encodePrettily();
        var source = new IssuerSettings.KeySource("a", null, file, null, null);

        for (var text : List.of(pem, set, SIGNER.publicKey() + "\n")) {
            for (var lineEnd : List.of("\r\n", "\r", " \n\t", "\n\u00a0")) {
                Files.writeString(file, (byteOrderMark ? "\uFEFF" : "") + text.replace("\n", lineEnd), charset);

                assertThat(KeySetReader.read(source)).hasSize(1);
            }
        }
    }

    @Test
    void theProblemOfAJsonFileNamesItsCause() {
        assertThatThrownBy(() -> read("// keys\n" + SIGNER.keySet())).hasMessageContaining("without comments");
        assertThatThrownBy(() -> read("{\"kty\": \"EC\"}")).hasMessageContaining("one whole key");
    }

    @Test
    void aPemFileThatIsCutOffIsNoSmallerSet() {
        var pem = Pem.format(SIGNER.pair().getPublic());

        assertThatThrownBy(() -> read(pem + pem.substring(0, 60))).hasMessageContaining("other content");
        assertThatThrownBy(() -> read(pem + "# the next key" + pem)).hasMessageContaining("its BEGIN line");
    }

    @Test
    void aPemKeyMayBeOnOneLineOrCommentedOut() throws IOException {
        var pem = Pem.format(SIGNER.pair().getPublic());

        assertThat(read(pem.replace("\n", " ") + pem.replace("\n", ""))).hasSize(2);
        assertThat(read(pem.replaceAll("(?m)^", "# ") + pem)).hasSize(1);
    }

    @Test
    void aKeyIdThatIsNotAsciiMustBeInUtf8() throws IOException {
        var set = JwtSigner.of("Büro", "ES384").keySet();
        assertThat(read(set)).extracting(SigningKey::id).containsExactly("Büro");

        Files.writeString(file, set, Charset.forName("windows-1252"));

        assertThatThrownBy(() -> KeySetReader.read(new IssuerSettings.KeySource("a", null, file, null, null)))
                .hasMessageContaining("kid B\ufffdro is not UTF-8");
    }

    @Test
    void discoveryAndKeysGoThroughTheProxyWhosePasswordTheIssuerNeverSees(@TempDir Path folder) throws Exception {
        var authority = new TestCertificates();
        try (var issuer = new StubOpenIdProvider(authority.serverContext(authority.issue(folder, "id", "127.0.0.1")));
                var proxy = new StubConnectProxy(issuer.address)) {
            var source = declared("issuer: '%s', ca: %s, proxy: 'http://ada:p%%40ss+@127.0.0.1:%d'"
                    .formatted(issuer.issuer, Json.encode(authority.caPem()), proxy.port()));

            assertThat(KeySetReader.read(source)).hasSize(1);
            assertThat(proxy.heads).hasSize(2).allMatch(head -> head.contains("Basic YWRhOnBAc3Mr"));
            assertThat(issuer.headerNames).doesNotContain("proxy-authorization");

            proxy.status = 407;
            assertThatThrownBy(() -> KeySetReader.read(source)).hasMessageContainingAll("407", "the issuer's proxy");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            proxy: "socks5://a:hunter@b:1"            | http://HOST:PORT
            proxy: "http://a:hunter#@b:1"             | percent-encoded
            proxy: "http://(not shown)@b:1"           | placeholder
            proxy: "a:hunter@b:1", keys_file: pom.xml | beside keys_file
            """)
    void aProxyThatCannotBeUsedIsRefusedWithoutItsPassword(String keys, String problem) {
        assertThatThrownBy(() -> declared("issuer: 'https://a.test', " + keys))
                .hasMessageContaining(problem)
                .hasMessageNotContaining("hunter");
    }

    private static IssuerSettings.KeySource declared(String keys) {
        var snapshot = TestGatewayOptions.with()
                .listener("target: {cluster: main}")
                .clusters("[{name: main, directors: ['127.0.0.1:1'], access: {tokens: {issuers: ["
                        + "{name: p, audience: u, subjects: [a], " + keys + "}]}}}]")
                .snapshot(TestGateway.LISTENER);
        return snapshot.clusters()
                .values()
                .iterator()
                .next()
                .issuers()
                .getFirst()
                .keySource();
    }

    private List<SigningKey> read(String text) throws IOException {
        return KeySetReader.read(new IssuerSettings.KeySource("a", null, Files.writeString(file, text), null, null));
    }
}
