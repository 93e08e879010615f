package dev.usher.gateway.data.listener;

import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.snapshot.Token;
import org.jspecify.annotations.Nullable;

/// The senders whose waiting traffic counts together against a listener's places: those of one tenant at one
/// cluster. *Immutable.*
///
/// @param tenant null for senders without a token, and for all senders of a cluster that has only one tenant
public record Holder(ClusterName cluster, @Nullable String tenant) {

    public static Holder of(RoutedExchange routed, @Nullable Token token) {
        boolean byTenant = routed.accessCluster().mayHaveSeveralTenants();
        return new Holder(routed.cluster().name(), token != null && byTenant ? token.tenant() : null);
    }

    /// Whether the listener of an exchange can have another holder than that of the exchange.
    static boolean hasNeighbours(RoutedExchange routed, @Nullable Token token) {
        return (token != null || routed.tokenWaived()) && routed.accessCluster().mayHaveSeveralTenants()
                || routed.listener().hasSeveralClusters();
    }
}
