package dev.usher.gateway.data.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.control.certificate.CertificateFileOptions;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.X509KeyManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class OpensslFilesIT {

    private static final String SCRIPT = """
            new() {
              name=$1; shift
              openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=$name \\
                -keyout $name.key -out $name "$@"
            }
            new root
            new issuer -CA root -CAkey root.key
            new leaf -CA issuer -CAkey issuer.key
            cat leaf issuer root leaf.key > key-last
            cat root issuer leaf.key leaf > reversed
            cat leaf.key leaf leaf root issuer > repeated
            openssl pkcs12 -export -in key-last -passout pass: | openssl pkcs12 -noenc -passin pass: -out converted
            { cat leaf.key leaf; head -n 3 issuer; } > cut
            """;

    @Test
    void blocksMayHaveAnyOrderButMustBeWhole(@TempDir Path directory) throws Exception {
        var log = directory.resolve("log");
        int status = new ProcessBuilder("sh", "-ec", SCRIPT)
                .directory(directory.toFile())
                .redirectError(log.toFile())
                .start()
                .waitFor();
        assertThat(status).as(Files.readString(log)).isZero();

        for (var name : List.of("key-last", "reversed", "repeated", "converted")) {
            assertThat(load(directory.resolve(name)).chain())
                    .as(name)
                    .map(each -> each.getSubjectX500Principal().getName())
                    .containsExactly("CN=leaf", "CN=issuer", "CN=root");
            assertThat(chainOfVertx(directory.resolve(name)))
                    .isEqualTo(load(directory.resolve(name)).chain());
        }
        assertThatThrownBy(() -> load(directory.resolve("cut")))
                .hasMessageContaining("(expected: a valid certificate)");
    }

    private static List<X509Certificate> chainOfVertx(Path file) throws Exception {
        var vertx = Vertx.vertx();
        try {
            var options = new CertificateFileOptions(file, file);
            var keys = (X509KeyManager) options.getKeyManagerFactory(vertx).getKeyManagers()[0];
            return List.of(keys.getCertificateChain(keys.chooseServerAlias("EC", null, null)));
        } finally {
            vertx.close().await();
        }
    }

    private static CertificateWithKey load(Path file) throws CertificateLoadException {
        return CertificateWithKey.load(new CertificateFileSettings(file, file));
    }
}
