package dev.usher.gateway.control.api;

import dev.usher.foundation.pem.ValidityPeriod;
import java.util.Map;
import java.util.function.Supplier;

/// Name, version and start time of a gateway, and the state of its configuration.
///
/// @param name from the configuration
/// @param version of the software
/// @param startedEpochMillis by the wall clock
/// @param configuration gives the current load status
/// @param certificates gives when the certificate in each of the gateway's files is valid
public record GatewayInfo(
        String name,
        String version,
        long startedEpochMillis,
        Supplier<ConfigurationLoadStatus> configuration,
        Supplier<Map<String, ValidityPeriod>> certificates) {

    /// For a gateway that never reloads its configuration.
    public GatewayInfo(String name, String version, long startedEpochMillis) {
        this(name, version, startedEpochMillis, () -> new ConfigurationLoadStatus(startedEpochMillis, null), Map::of);
    }
}
