package dev.usher.gateway.core.net;

import java.net.URI;

/// The rule for URLs to which secrets go, and from which keys come. *Stateless.*
public final class SecureUrls {

    private SecureUrls() {}

    /// Whether it has TLS, or stays on this machine.
    public static boolean isSecure(URI url) {
        var host = url.getHost();
        if (host == null || url.getUserInfo() != null || url.getPort() > 0xffff) {
            return false;
        }
        return usesTls(url)
                || ("http".equalsIgnoreCase(url.getScheme()) && host.matches("(?i)localhost|127(\\.\\d+){3}|\\[::1]"));
    }

    public static boolean usesTls(URI url) {
        return "https".equalsIgnoreCase(url.getScheme());
    }
}
