package dev.usher.gateway.core.config;

import dev.usher.membership.address.NameSyntax;
import dev.usher.membership.configreader.ConfigSection;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The gateway's name, data folder, shutdown times, client certificate and limit of Device accounts.
///
/// @param dataDir where the gateway stores its own files
/// @param notReadyPeriod how long `/readyz` reports "not ready" before listeners close
/// @param drainTimeout how long exchanges in flight may then take to finish
/// @param clientCertificate what it presents to Directors that ask for a certificate; null for none
/// @param deviceAccounts of how many source addresses each TCP and UDP listener keeps an account
public record GatewayProcessSettings(
        String name,
        Path dataDir,
        Duration notReadyPeriod,
        Duration drainTimeout,
        @Nullable CertificateFileSettings clientCertificate,
        int deviceAccounts) {

    public static final int DEVICE_ACCOUNTS_DEFAULT = 10_000;

    private record Shutdown(Duration readyDelay, Duration drainTimeout) {
        static Shutdown read(ConfigSection section) {
            var readyDelay =
                    section.duration("ready_delay", Duration.ofSeconds(5), Duration.ZERO, Duration.ofMinutes(5));
            var drainTimeout =
                    section.duration("drain_timeout", Duration.ofSeconds(30), Duration.ZERO, Duration.ofHours(1));
            section.rejectUnknownKeys();
            return new Shutdown(readyDelay, drainTimeout);
        }
    }

    static GatewayProcessSettings read(ConfigSection section) {
        var name = section.optionalOrReference("name", NameSyntax.EXPECTED, GatewayProcessSettings::parseName);
        var dataDir = section.value("data_dir", "a path", section::resolvePath, section.resolvePath("data"));
        var shutdown = section.section("shutdown", Shutdown::read);
        var clientCertificate = section.optionalSection("client_certificate", CertificateFileSettings::read);
        var deviceAccounts = section.integer("device_accounts", DEVICE_ACCOUNTS_DEFAULT, 1, 100_000);
        section.rejectUnknownKeys();
        return new GatewayProcessSettings(
                name == null ? "usher" : name,
                dataDir,
                shutdown.get().readyDelay,
                shutdown.get().drainTimeout,
                clientCertificate,
                deviceAccounts);
    }

    private static String parseName(String name) {
        if (!NameSyntax.isValid(name)) {
            throw new IllegalArgumentException("not a name");
        }
        return name;
    }
}
