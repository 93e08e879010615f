package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.address.HostSyntax;
import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Settings of one Director, declared in the configuration file or converted from the store.
///
/// @param address an IP address or a host name
/// @param coordinationPort its sidecar's coordination port
/// @param weight its share of the traffic; with 0 it gets only what no other Director can take
/// @param zone empty for none
/// @param services its data ports by name
/// @param enabled false when an operator disabled it; always true in a file
public record DirectorSettings(
        DirectorName name,
        String address,
        int coordinationPort,
        int weight,
        String zone,
        Map<ServiceName, Integer> services,
        boolean enabled) {

    static final int PORT_MAX = 65_535;

    public static final int DEFAULT_WEIGHT = 100;

    private static final String COORDINATION_ADDRESS =
            "coordination address, as a sidecar without tls takes its port and the one after it";

    /// What applies to all Directors of a cluster.
    ///
    /// @param coordinationPort for Directors that name none
    /// @param remoteAllowed whether coordination may use addresses other than loopback
    record ClusterDefaults(
            int coordinationPort, boolean encrypted, boolean remoteAllowed, ConfigUniquenessChecker registry) {

        /// The addresses that a sidecar listens on: without TLS one port for sidecars, and the next one for
        /// gateways.
        List<HostAndPort> sidecarAddresses(String address, int port) {
            var first = new HostAndPort(address, port);
            return encrypted ? List.of(first) : List.of(first, new HostAndPort(address, port + 1));
        }
    }

    public DirectorSettings {
        services = Map.copyOf(services);
    }

    static DirectorSettings read(ConfigSection section, ClusterDefaults defaults) {
        var name = section.value("name", NameSyntax.EXPECTED, DirectorName::new);
        var address = section.value("address", HostSyntax.EXPECTED, TypedText::parseHost);
        var port = section.integer("port", defaults.coordinationPort, 1, PORT_MAX - 1);
        var weight = readWeight(section);
        var zone = readZone(section);
        var services = section.section("services", DirectorSettings::readServices);
        defaults.registry.checkUniqueName(section, "Director name", name.orNull());
        checkAddress(section, address.orNull(), port, defaults);
        section.rejectUnknownKeys();
        return new DirectorSettings(name.get(), address.get(), port, weight, zone, services.get(), true);
    }

    public DirectorSettings withPort(int value) {
        return new DirectorSettings(name, address, value, weight, zone, services, enabled);
    }

    public DirectorSettings withEnabled(boolean value) {
        return value == enabled
                ? this
                : new DirectorSettings(name, address, coordinationPort, weight, zone, services, value);
    }

    static int readWeight(ConfigSection section) {
        return section.integer("weight", DEFAULT_WEIGHT, 0, 1000);
    }

    /// Empty for none.
    static String readZone(ConfigSection section) {
        return section.value("zone", NameSyntax.EXPECTED, NameSyntax::parse, "");
    }

    private static void checkAddress(
            ConfigSection section, @Nullable String address, int port, ClusterDefaults defaults) {
        if (address == null) {
            return;
        }
        var portKey = section.hasValue("port") ? "port" : "address";
        for (var sidecarAddress : defaults.sidecarAddresses(address, port)) {
            if (!defaults.registry.checkUnique(section, portKey, COORDINATION_ADDRESS, sidecarAddress)) {
                break;
            }
        }
        if (!defaults.remoteAllowed && !HostSyntax.isLoopback(address)) {
            section.addMistake(
                    "address",
                    address
                            + " (expected: a loopback address, as coordination has no TLS; or tls, or plaintext: accepted"
                            + " in the cluster)");
        }
    }

    static Map<ServiceName, Integer> readServices(ConfigSection section) {
        var services = new LinkedHashMap<ServiceName, Integer>();
        for (var key : section.keys()) {
            var port = section.integer(key, 1, PORT_MAX).orNull();
            if (!NameSyntax.isValid(key)) {
                section.addMistake(key, "not a service name (expected: " + NameSyntax.EXPECTED + ")");
            } else if (port != null) {
                services.put(new ServiceName(key), port);
            }
        }
        section.rejectUnknownKeys();
        return services;
    }
}
