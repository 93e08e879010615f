package dev.usher.membership.config;

import dev.usher.foundation.address.HostSyntax;
import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.membership.protocol.RosterConstants;
import java.util.LinkedHashMap;
import java.util.Map;

/// One Director as sidecars know it. *Immutable.*
///
/// @param port coordination port of its sidecar
/// @param services port of each service
public record SidecarConfigDirectorEntry(String name, String address, int port, Map<String, Integer> services) {

    static final int SERVICES_MAX = 64;

    public SidecarConfigDirectorEntry {
        services = Map.copyOf(services);
    }

    static SidecarConfigDirectorEntry read(ConfigSection section, int clusterPort) {
        var name = section.value("name", NameSyntax.EXPECTED, NameSyntax::parse);
        var address = section.value("address", HostSyntax.EXPECTED, TypedText::parseHost);
        var port = section.integer("port", clusterPort, 1, 65_534);
        var services = section.section("services", SidecarConfigDirectorEntry::readServices);
        section.rejectUnknownKeys();
        return new SidecarConfigDirectorEntry(name.get(), address.get(), port, services.get());
    }

    /// The port to which gateways connect to read the roster.
    public int clientPort() {
        return RosterConstants.clientPort(port);
    }

    /// Whether the address is on loopback. Names other than localhost could resolve to any address.
    public boolean isOnLoopback() {
        return HostSyntax.isLoopback(address);
    }

    private static Map<String, Integer> readServices(ConfigSection section) {
        var services = new LinkedHashMap<String, Integer>();
        for (var key : section.keys()) {
            if (!NameSyntax.isValid(key)) {
                section.addMistake(key, "not a service name (expected: " + NameSyntax.EXPECTED + ")");
            }
            var port = section.integer(key, 1, 65_535).orNull();
            if (port != null) {
                services.put(key, port);
            }
        }
        if (services.size() > SERVICES_MAX) {
            section.addMistake("", services.size() + " services (expected: at most " + SERVICES_MAX + ")");
        }
        section.rejectUnknownKeys();
        return services;
    }
}
