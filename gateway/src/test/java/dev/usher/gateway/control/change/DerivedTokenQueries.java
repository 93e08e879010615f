package dev.usher.gateway.control.change;

import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.model.TokenTraffic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The queries of tokens that a store in memory answers from its other queries.
interface DerivedTokenQueries extends ReadTransaction {

    @Override
    default int unrevokedTokenCount(ClusterName cluster) {
        return (int) tokens().stream()
                .filter(token -> token.clusters().contains(cluster))
                .count();
    }

    @Override
    default boolean hasUnrevokedToken(ClusterName cluster, TokenName name) {
        return tokens().stream()
                .anyMatch(token ->
                        token.clusters().contains(cluster) && token.name().equals(name));
    }

    @Override
    default List<TokenRow> tokensWithIds(List<String> ids) {
        return ids.stream().flatMap(id -> token(id).stream()).toList();
    }

    @Override
    default Optional<TokenRow> tokenWithDigest(TokenDigest digest) {
        return Stream.concat(tokens().stream(), revokedTokens().stream())
                .filter(token -> token.digest().equals(digest))
                .findFirst();
    }

    @Override
    default boolean isRetiredToken(TokenDigest digest) {
        return false;
    }

    @Override
    default Map<String, Long> tokenLastUses(List<String> ids) {
        return Map.of();
    }

    @Override
    default Map<TokenDigest, TokenTraffic> tokenTraffic(List<TokenDigest> digests) {
        return Map.of();
    }
}
