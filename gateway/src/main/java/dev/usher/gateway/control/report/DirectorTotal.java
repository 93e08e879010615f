package dev.usher.gateway.control.report;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// One Director at all gateways, as the API shows it. *Immutable.*
///
/// @param inFlightTotal at the gateways that report; above 0 until each of them has applied the drain
/// @param sharedStore whether this gateway can know of others at all
/// @param gateways those that report, this one first
public record DirectorTotal(
        long inFlightTotal,
        List<String> unreportedGateways,
        boolean sharedStore,
        boolean storeUnavailable,
        List<AtGateway> gateways) {

    /// @param applied whether it has the same operator's drain as this gateway, or none as this one has none
    record AtGateway(
            String id,
            String name,
            long ageMillis,
            boolean applied,
            long inFlight,
            DirectorReport.@Nullable Figures director) {}
}
