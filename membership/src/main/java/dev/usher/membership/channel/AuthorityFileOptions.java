package dev.usher.membership.channel;

import dev.usher.foundation.pem.KeyFile;
import dev.usher.foundation.pem.Pem;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.function.Function;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/// Gives a Vert.x client the authorities in a file of any form that [KeyFile] reads. *Immutable.*
record AuthorityFileOptions(Path file) implements TrustOptions {

    @Override
    public TrustOptions copy() {
        return this;
    }

    @Override
    public TrustManagerFactory getTrustManagerFactory(Vertx vertx) throws Exception {
        return read().getTrustManagerFactory(vertx);
    }

    @Override
    public Function<String, TrustManager[]> trustManagerMapper(Vertx vertx) throws Exception {
        return read().trustManagerMapper(vertx);
    }

    private PemTrustOptions read() throws IOException {
        try {
            return new PemTrustOptions().addCertValue(Buffer.buffer(Pem.format(KeyFile.authoritiesIn(file))));
        } catch (IOException | CertificateException problem) {
            throw new IOException("ca_file: " + file + " (expected: a readable file with certificates)", problem);
        }
    }
}
