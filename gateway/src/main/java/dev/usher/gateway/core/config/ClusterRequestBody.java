package dev.usher.gateway.core.config;

import dev.usher.foundation.address.HostSyntax;
import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.core.config.cluster.ClusterPolicies;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.net.IpRange;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Parsed body of an API request that creates or changes a cluster. It has the keys of the configuration
/// file, read by the same readers. Null stands for a value that the request does not contain.
///
/// @param directorCount length of the list, entries with mistakes included; null without a list
/// @param policies the requested ones, completed by those of the existing cluster
public record ClusterRequestBody(
        @Nullable ClusterName name,
        @Nullable ManagementMode type,
        @Nullable Integer coordinationPort,
        @Nullable Boolean enabled,
        @Nullable Boolean plaintextAccepted,
        @Nullable Tls tls,
        @Nullable Integer directorCount,
        List<DirectorEntry> directors,
        Access access,
        ClusterPolicies policies) {

    /// Requested TLS settings of the coordination.
    ///
    /// @param certificateAuthority empty to remove it
    /// @param alsoTrusted empty to remove it
    public record Tls(
            @Nullable Boolean enabled,
            @Nullable String certificate,
            @Nullable SecretText privateKey,
            @Nullable String certificateAuthority,
            @Nullable String alsoTrusted) {}

    /// One element of the list of Directors.
    ///
    /// @param path its position in the body, as in `directors[2]`
    /// @param zone empty to remove it
    /// @param enabled only in a change of an existing cluster
    public record DirectorEntry(
            String path,
            DirectorName name,
            @Nullable String address,
            @Nullable Integer coordinationPort,
            @Nullable Integer weight,
            @Nullable String zone,
            @Nullable Map<ServiceName, Integer> services,
            @Nullable Boolean enabled) {}

    /// Requested restriction to source addresses.
    ///
    public record Restriction(
            @Nullable Boolean enabled, @Nullable List<IpRange> sources) {

        private static final Restriction NONE = new Restriction(null, null);

        /// Reads `{enabled, sources}`.
        public static Restriction read(ConfigSection section) {
            var enabled = optionalBoolean(section, "enabled");
            var rules = IpRangeListReader.read(section, "sources");
            section.rejectUnknownKeys();
            return new Restriction(enabled, section.containsKey("sources") ? rules : null);
        }
    }

    /// Requested restriction, and whether requests need an access token.
    public record Access(Restriction restriction, @Nullable Boolean tokensRequired) {

        private static final Access NONE = new Access(Restriction.NONE, null);

        private record TokensSection(@Nullable Boolean enabled) {}

        static Access read(ConfigSection section) {
            var restriction = section.section("restriction", Restriction::read).orNull();
            var tokens = section.section("tokens", child -> {
                        var enabled = optionalBoolean(child, "enabled");
                        child.rejectUnknownKeys();
                        return new TokensSection(enabled);
                    })
                    .orNull();
            section.rejectUnknownKeys();
            return new Access(
                    restriction == null ? Restriction.NONE : restriction, tokens == null ? null : tokens.enabled);
        }
    }

    public ClusterRequestBody {
        directors = List.copyOf(directors);
    }

    /// Reads a request that creates a cluster.
    public static ClusterRequestBody create(ConfigSection section) {
        var name = section.value("name", NameSyntax.EXPECTED, ClusterName::new).orNull();
        return read(section, name, ClusterPolicies.DEFAULTS, child -> readDirector(child, null));
    }

    /// Reads a request that changes a cluster.
    ///
    /// @param base the policies of the existing cluster
    public static ClusterRequestBody update(ConfigSection section, ClusterPolicies base) {
        var name = section.optional("name", NameSyntax.EXPECTED, ClusterName::new);
        return read(section, name, base, child -> readDirector(child, optionalBoolean(child, "enabled")));
    }

    private static ClusterRequestBody read(
            ConfigSection section,
            @Nullable ClusterName name,
            ClusterPolicies base,
            Function<ConfigSection, DirectorEntry> directorReader) {
        var type = section.optionalChoice("type", ManagementMode.class);
        var port = optionalInteger(section, "port", DirectorSettings.PORT_MAX - 1);
        var enabled = optionalBoolean(section, "enabled");
        var plaintext = ClusterSettings.readPlaintext(section);
        var tls = section.optionalSection("tls", ClusterRequestBody::readTls);
        var directors = section.list("directors", directorReader);
        var access = section.section("access", Access::read).orNull();
        var policies = ClusterPolicies.readEdit(section, base);
        section.rejectUnknownKeys();
        return new ClusterRequestBody(
                name,
                type,
                port,
                enabled,
                section.containsKey("plaintext") ? Boolean.valueOf(plaintext) : null,
                tls,
                section.containsKey("directors") ? Integer.valueOf(section.count("directors")) : null,
                directors,
                access == null ? Access.NONE : access,
                policies);
    }

    private static Tls readTls(ConfigSection section) {
        var enabled = optionalBoolean(section, "enabled");
        var certificate = section.optional("certificate", "certificates in PEM", text -> text);
        var key = section.optionalSecret("private_key");
        var certificateAuthority = readRemovable(section, "ca");
        var alsoTrusted = readRemovable(section, "also_trusted");
        section.rejectUnknownKeys();
        return new Tls(enabled, certificate, key, certificateAuthority, alsoTrusted);
    }

    /// Certificates in PEM; empty when the request removes them by `null`, null when it does not contain
    /// the key.
    private static @Nullable String readRemovable(ConfigSection section, String key) {
        var text = section.optional(key, "certificates in PEM", pem -> pem);
        return text == null && section.containsKey(key) ? "" : text;
    }

    private static DirectorEntry readDirector(ConfigSection section, @Nullable Boolean enabled) {
        var name = section.value("name", NameSyntax.EXPECTED, DirectorName::new);
        var address = section.optional("address", HostSyntax.EXPECTED, TypedText::parseHost);
        var port = optionalInteger(section, "port", DirectorSettings.PORT_MAX - 1);
        var weight = DirectorSettings.readWeight(section);
        var zone = DirectorSettings.readZone(section);
        var services = section.hasValue("services")
                ? section.section("services", DirectorSettings::readServices).orNull()
                : null;
        section.rejectUnknownKeys();
        return new DirectorEntry(
                section.path(),
                name.get(),
                address,
                port,
                section.hasValue("weight") ? Integer.valueOf(weight) : null,
                section.containsKey("zone") ? zone : null,
                services,
                enabled);
    }

    /// An integer from 1 to `max`; null when it is absent or invalid.
    static @Nullable Integer optionalInteger(ConfigSection section, String key, int max) {
        return section.hasValue(key) ? section.integer(key, 1, max).orNull() : null;
    }

    /// The value of `key`; null when it is absent.
    static @Nullable Boolean optionalBoolean(ConfigSection section, String key) {
        boolean value = section.bool(key, false);
        return section.hasValue(key) ? Boolean.valueOf(value) : null;
    }
}
