package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.model.TokenDigest;
import java.util.List;

/// What a request has offered where it needed no token. It shows whether the sender would pass once it needs one.
/// *Immutable.*
///
/// @param digests in the order in which they would be tried
/// @param hasJwt whether one of the values looks like a JWT, which no digest can stand for
public record UncheckedTokens(List<TokenDigest> digests, boolean hasJwt) {

    /// Stands for all that one address has offered beyond what is remembered of it. No token has this digest.
    public static final UncheckedTokens FURTHER = new UncheckedTokens(List.of(new TokenDigest(0, 0, 0, 0)), false);
}
