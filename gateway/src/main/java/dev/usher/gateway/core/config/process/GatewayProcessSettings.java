package dev.usher.gateway.core.config.process;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The settings of the gateway process itself.
///
/// @param dataDir where the gateway stores its own files
/// @param notReadyPeriod how long `/readyz` reports "not ready" before listeners close
/// @param drainTimeout how long exchanges in flight may then take to finish
/// @param clientCertificate what it presents to Directors that ask for a certificate; null for none
/// @param deviceAccounts of how many source addresses each TCP and UDP listener keeps an account
/// @param zone where it runs; empty for none
/// @param explainHistory how many refusals, and how many other exchanges of each event loop, `explain` remembers
public record GatewayProcessSettings(
        String name,
        Path dataDir,
        Duration notReadyPeriod,
        Duration drainTimeout,
        @Nullable CertificateFileSettings clientCertificate,
        int deviceAccounts,
        String zone,
        LoadSheddingSettings loadShedding,
        int explainHistory) {

    public static final int DEVICE_ACCOUNTS_DEFAULT = 10_000;
    public static final int EXPLAIN_HISTORY_DEFAULT = 1_000;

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

    public static GatewayProcessSettings read(ConfigSection section) {
        var name = section.optional("name", NameSyntax.EXPECTED, NameSyntax::parse);
        var dataDir = section.path("data_dir", "data");
        var shutdown = section.section("shutdown", Shutdown::read);
        var clientCertificate = section.optionalSection("client_certificate", CertificateFileSettings::read);
        var deviceAccounts = section.integer("device_accounts", DEVICE_ACCOUNTS_DEFAULT, 1, 100_000);
        var zone = section.optional("zone", NameSyntax.EXPECTED, NameSyntax::parse);
        var loadShedding = section.section("load_shedding", LoadSheddingSettings::read);
        var explainHistory = section.integer("explain_history", EXPLAIN_HISTORY_DEFAULT, 0, 100_000);
        section.rejectUnknownKeys();
        return new GatewayProcessSettings(
                name == null ? "usher" : name,
                dataDir,
                shutdown.get().readyDelay,
                shutdown.get().drainTimeout,
                clientCertificate,
                deviceAccounts,
                zone == null ? "" : zone,
                loadShedding.get(),
                explainHistory);
    }
}
