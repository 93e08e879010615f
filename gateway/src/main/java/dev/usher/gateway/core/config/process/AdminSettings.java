package dev.usher.gateway.core.config.process;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.net.TypedIpRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Configuration of the management API, which also serves health endpoints and metrics.
///
/// @param tls null for plain HTTP, which is allowed on loopback addresses only
/// @param trustedProxies proxies whose `X-Forwarded-For` is used
public record AdminSettings(
        HostAndPort address,
        @Nullable CertificateFileSettings tls,
        List<IpRange> trustedProxies,
        List<ApiTokenSettings> apiTokens,
        List<UserSettings> users,
        LoginSessionSettings sessions) {

    private static final HostAndPort DEFAULT_ADDRESS = new HostAndPort("127.0.0.1", 8480);

    public AdminSettings {
        trustedProxies = List.copyOf(trustedProxies);
        apiTokens = List.copyOf(apiTokens);
        users = List.copyOf(users);
    }

    public static AdminSettings read(ConfigSection section, ConfigUniquenessChecker registry) {
        var address = section.value("address", HostAndPort.EXPECTED, TypedText::parseListenAddress, DEFAULT_ADDRESS);
        var tls = section.optionalSection("tls", CertificateFileSettings::read);
        var trustedProxies = section.values("trusted_proxies", IpRangeListReader.EXPECTED, TypedIpRange::parse);
        var apiTokens = section.list("api_tokens", token -> ApiTokenSettings.read(token, registry));
        var users = section.list("users", user -> UserSettings.read(user, registry));
        var sessions = section.section("sessions", LoginSessionSettings::read);
        registry.checkAddressFree(section, "address", address);
        if (!address.isLoopback() && !section.hasValue("tls")) {
            section.addMistake("address", address + " (expected: a loopback address, or a tls section)");
        }
        section.rejectUnknownKeys();
        return new AdminSettings(address, tls, trustedProxies, apiTokens, users, sessions.get());
    }
}
