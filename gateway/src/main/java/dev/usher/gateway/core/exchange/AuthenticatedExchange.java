package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.snapshot.Token;
import org.jspecify.annotations.Nullable;

/// A routed exchange that passed the cluster's allow-list and token check.
///
/// @param token the token that the client sent; null where none is required
public record AuthenticatedExchange(
        RoutedExchange routed, @Nullable Token token) {

    public @Nullable TokenName tokenName() {
        return token == null ? null : token.name();
    }

    public Sender sender() {
        return new Sender(routed.source(), tokenName());
    }
}
