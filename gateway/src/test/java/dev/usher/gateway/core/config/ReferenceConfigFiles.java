package dev.usher.gateway.core.config;

import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The reference files in `config/`, and the files that they refer to.
public final class ReferenceConfigFiles {

    public static final Path FOLDER = Path.of("..", "config");

    static final String COLLECTORS_AUTHORITY = new TestCertificates().caPem();

    private ReferenceConfigFiles() {}

    /// Creates the certificate and secret files that the reference configuration names. Certificates only
    /// have to exist, as reading it does not open them, except for those of certificate authorities.
    public static void fillCertificates(Path folder) throws IOException {
        var certs = Files.createDirectories(folder.resolve("certs"));
        Files.writeString(certs.resolve("gateway.crt"), "certificate");
        Files.writeString(certs.resolve("gateway.key"), "key");
        Files.writeString(certs.resolve("collectors-ca.crt"), COLLECTORS_AUTHORITY);
        var secrets = Files.createDirectories(folder.resolve("secrets"));
        Files.writeString(secrets.resolve("store-password"), "password");
        Files.writeString(secrets.resolve("metrics-token"), "scraper");
        Files.writeString(secrets.resolve("store-key"), "0123456789abcdef".repeat(4));
    }
}
