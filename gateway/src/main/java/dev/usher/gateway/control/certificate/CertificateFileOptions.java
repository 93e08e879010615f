package dev.usher.gateway.control.certificate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.foundation.pem.Pem;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;

/// Gives a Vert.x server its chain in order, since Vert.x would take the order of the file. *Immutable.*
public record CertificateFileOptions(Path certificate, Path key) implements KeyCertOptions {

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
        var found = Pem.certificatesAmongOtherBlocks(Files.readString(certificate, ISO_8859_1));
        if (found.isEmpty()) {
            throw new CertificateException("no certificate in it (expected: PEM, BEGIN CERTIFICATE)");
        }
        return Pem.inChainOrder(found);
    }

    private PemKeyCertOptions read() throws Exception {
        return new PemKeyCertOptions()
                .setCertValue(Buffer.buffer(Pem.format(chain())))
                .setKeyPath(key.toString());
    }
}
