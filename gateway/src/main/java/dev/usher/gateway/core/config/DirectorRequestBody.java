package dev.usher.gateway.core.config;

import dev.usher.foundation.address.HostSyntax;
import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.ServiceName;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Parsed body of an API request that creates or changes a Director. Null stands for a value that the
/// request does not contain.
public record DirectorRequestBody(
        @Nullable DirectorName name,
        @Nullable ManagementMode type,
        @Nullable String address,
        @Nullable Integer coordinationPort,
        @Nullable Map<ServiceName, Integer> services,
        @Nullable Boolean enabled) {

    /// Reads a request that creates a Director.
    public static DirectorRequestBody create(ConfigSection section) {
        var name = section.value("name", NameSyntax.EXPECTED, DirectorName::new).orNull();
        return read(section, name, section.choice("type", ManagementMode.class).orNull());
    }

    /// Reads a request that changes a Director.
    public static DirectorRequestBody update(ConfigSection section) {
        var name = section.optional("name", NameSyntax.EXPECTED, DirectorName::new);
        return read(section, name, section.optionalChoice("type", ManagementMode.class));
    }

    private static DirectorRequestBody read(
            ConfigSection section, @Nullable DirectorName name, @Nullable ManagementMode type) {
        var address = section.optional("address", HostSyntax.EXPECTED, TypedText::parseHost);
        var port = ClusterRequestBody.optionalInteger(section, "port", DirectorSettings.PORT_MAX - 1);
        var services = section.hasValue("services")
                ? section.section("services", DirectorSettings::readServices).orNull()
                : null;
        var enabled = ClusterRequestBody.optionalBoolean(section, "enabled");
        section.rejectUnknownKeys();
        return new DirectorRequestBody(name, type, address, port, services, enabled);
    }
}
