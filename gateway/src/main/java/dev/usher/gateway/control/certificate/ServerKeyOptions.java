package dev.usher.gateway.control.certificate;

import dev.usher.foundation.crypto.CertifiedKey;
import dev.usher.foundation.pem.Pem;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;

/// Gives a Vert.x server the certificate that the gateway has loaded and checked; by now its files may have another.
/// *Stateless.*
public final class ServerKeyOptions {
    private ServerKeyOptions() {}

    public static KeyCertOptions of(CertifiedKey certificate) {
        return new PemKeyCertOptions()
                .setCertValue(Buffer.buffer(Pem.format(certificate.chain())))
                .setKeyValue(Buffer.buffer(Pem.format(certificate.key())));
    }
}
