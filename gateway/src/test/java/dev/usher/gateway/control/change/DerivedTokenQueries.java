package dev.usher.gateway.control.change;

import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenName;
import java.util.List;

/// The queries of tokens that a store in memory answers from its other queries.
interface DerivedTokenQueries extends ReadTransaction {

    @Override
    default int unrevokedTokenCount(ClusterName cluster) {
        return (int) tokens().stream()
                .filter(token -> token.cluster().equals(cluster))
                .count();
    }

    @Override
    default boolean hasUnrevokedToken(ClusterName cluster, TokenName name) {
        return tokens().stream()
                .anyMatch(
                        token -> token.cluster().equals(cluster) && token.name().equals(name));
    }

    @Override
    default List<TokenRow> tokensWithIds(List<String> ids) {
        return ids.stream().flatMap(id -> token(id).stream()).toList();
    }
}
