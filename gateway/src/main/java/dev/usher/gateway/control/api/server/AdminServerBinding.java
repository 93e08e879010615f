package dev.usher.gateway.control.api.server;

import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import org.jspecify.annotations.Nullable;

/// Address and TLS files of a listener of the admin server.
///
/// @param port 0 lets the system choose
/// @param tls null for plain HTTP
public record AdminServerBinding(
        String host, int port, @Nullable CertificateFileSettings tls) {

    public static AdminServerBinding plainHttp(String host, int port) {
        return new AdminServerBinding(host, port, null);
    }
}
