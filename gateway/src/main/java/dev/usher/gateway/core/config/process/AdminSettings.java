package dev.usher.gateway.core.config.process;

import static dev.usher.foundation.setting.Keys.list;
import static dev.usher.foundation.setting.Keys.optionalSection;
import static dev.usher.foundation.setting.Keys.section;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.net.TypedIpRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Configuration of the management API, which also serves health endpoints and metrics.
public record AdminSettings(
        HostAndPort address,
        @Nullable CertificateFileSettings tls,
        List<IpRange> trustedProxies,
        List<ApiTokenSettings> apiTokens,
        List<UserSettings> users,
        @Nullable OidcSettings oidc,
        LoginSessionSettings sessions,
        boolean taps) {

    public static final Section<AdminSettings> KEYS = Section.of(
            AdminSettings.class,
            SettingSyntax.LISTEN_ADDRESS
                    .orElse(new HostAndPort("127.0.0.1", 8480))
                    .check(AdminSettings::checkAddress)
                    .needsRestart()
                    .doc("Where the gateway listens for operators, scripts and probes. An address other than"
                            + " loopback needs `tls`."),
            optionalSection("tls", CertificateFileSettings.KEYS)
                    .needsRestart()
                    .doc("The certificate with which the admin address serves HTTPS. With it, HTTP/2 is offered"
                            + " beside HTTP/1.1."),
            Keys.values("trusted_proxies", IpRangeListReader.EXPECTED, TypedIpRange::parse)
                    .needsRestart()
                    .doc("Proxies whose X-Forwarded-For and Host are trusted: IP addresses, ranges or CIDR blocks."),
            list("api_tokens", ApiTokenSettings.KEYS)
                    .doc("Tokens for scripts; `usher token new --name NAME --api EMAIL` generates one with its"
                            + " entry."),
            list("users", UserSettings.KEYS)
                    .doc("People who may log in. With a store but neither users nor api_tokens, the first start"
                            + " creates the user admin@localhost. It prints the password once on a terminal, and"
                            + " otherwise writes it to the file first-user.password. The password's hash"
                            + " is stored in first-user.json beside a SQLite database, or in PostgreSQL for all"
                            + " gateways. This user is valid until this list has an entry."),
            optionalSection("oidc", OidcSettings.KEYS)
                    .doc("Single sign-on by OpenID Connect, beside the local `users`."),
            section("sessions", LoginSessionSettings.KEYS).needsRestart().doc("When login sessions end."),
            Keys.bool("taps", true)
                    .doc(
                            "Whether users with `TRAFFIC_TAP` may read live traffic with `usher tap`. A reload to `false` ends running taps."));

    public AdminSettings {
        trustedProxies = List.copyOf(trustedProxies);
        apiTokens = List.copyOf(apiTokens);
        users = List.copyOf(users);
    }

    private static void checkAddress(HostAndPort address, Values values) {
        ConfigUniquenessChecker.checkTcpAddressFree(address, values);
        if (!address.isLoopback() && !values.has("tls")) {
            values.mistake("address", address + " (expected: a loopback address, or a tls section)");
        }
    }
}
