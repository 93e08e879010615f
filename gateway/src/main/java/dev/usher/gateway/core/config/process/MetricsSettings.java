package dev.usher.gateway.core.config.process;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Configuration of the address that serves only `/metrics`.
///
/// @param tokenFile the file with the token that scrapers must send; null if the address is open
public record MetricsSettings(HostAndPort address, @Nullable Path tokenFile) {

    public static final Section<MetricsSettings> KEYS = Section.of(
            MetricsSettings.class,
            SettingSyntax.TCP_ADDRESS.doc("Where the gateway serves `/metrics` to scrapers."),
            Keys.file("token_file")
                    .doc("A file with the bearer token that scrapers must send. The gateway reads it at each scrape."
                            + " Without it, whoever reaches the address sees the names of tokens and tenants."));
}
