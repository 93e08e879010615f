package dev.usher.gateway.data.listener;

import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.snapshot.Token;
import org.jspecify.annotations.Nullable;

/// The senders whose waiting traffic counts together against a listener's places: those of one tenant at one
/// cluster. A relay's token is a holder by itself, because each of its exports mixes tenants. *Immutable.*
///
/// @param tenant null for senders without a tenant, and for all tokens of a cluster whose tokens have only one
public record Holder(ClusterName cluster, @Nullable String tenant) {

    public static Holder of(RoutedExchange routed, @Nullable Token token) {
        var cluster = routed.cluster().name();
        if (token == null) {
            return new Holder(cluster, routed.senderAttributes().get(Token.TENANT));
        }
        return new Holder(cluster, routed.accessCluster().mayHaveSeveralTenants() ? token.holder() : null);
    }

    /// Whether the listener of an exchange can have another holder than that of the exchange.
    static boolean hasNeighbours(RoutedExchange routed, @Nullable Token token) {
        var listener = routed.listener();
        return ((token != null || routed.tokenWaived())
                        && routed.accessCluster().mayHaveSeveralTenants())
                || (token == null && listener.senderAttributes().mayNameTenants())
                || listener.hasSeveralClusters();
    }
}
