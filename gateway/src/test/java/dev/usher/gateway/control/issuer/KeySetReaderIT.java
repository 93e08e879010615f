package dev.usher.gateway.control.issuer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.cluster.IssuerSettings;
import dev.usher.gateway.testkit.JwtSigner;
import dev.usher.gateway.testkit.StubDirector;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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

    private List<SigningKey> read(String text) throws IOException {
        return KeySetReader.read(new IssuerSettings.KeySource("a", null, Files.writeString(file, text), null, null));
    }
}
