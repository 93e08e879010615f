package dev.usher.gateway.control.report;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.status.TrafficHistory;
import dev.usher.gateway.core.verdict.GatewayOverview;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// This gateway, as the source of its reports.
///
/// @param sharedStore null unless other gateways can use the store
public record LocalGateway(
        GatewayInstance instance,
        @Nullable Store sharedStore,
        Supplier<GatewayReport> report,
        Supplier<TrafficHistory> traffic,
        GatewayOverview overview,
        Ticker ticker) {}
