package dev.usher.gateway.control.certificate;

import dev.usher.foundation.pem.KeyFile;
import dev.usher.foundation.pem.Pem;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;

/// Gives a Vert.x server its key and its chain in order, from all forms that listeners read. *Immutable.*
public record CertificateFileOptions(CertificateFileSettings files) implements KeyCertOptions {

    @Override
    public KeyCertOptions copy() {
        return this;
    }

    @Override
    public KeyManagerFactory getKeyManagerFactory(Vertx vertx) throws Exception {
        return read().getKeyManagerFactory(vertx);
    }

    @Override
    public Function<String, KeyManagerFactory> keyManagerFactoryMapper(Vertx vertx) throws Exception {
        return read().keyManagerFactoryMapper(vertx);
    }

    /// Blocks.
    public List<X509Certificate> chain() throws IOException, GeneralSecurityException {
        return open(files.certificate()).chain();
    }

    private PemKeyCertOptions read() throws IOException, GeneralSecurityException {
        return new PemKeyCertOptions()
                .setCertValue(Buffer.buffer(Pem.format(chain())))
                .setKeyValue(Buffer.buffer(Pem.format(open(files.key()).privateKey())));
    }

    private KeyFile open(Path file) throws IOException {
        return new KeyFile(Files.readAllBytes(file), files.revealPassword());
    }
}
