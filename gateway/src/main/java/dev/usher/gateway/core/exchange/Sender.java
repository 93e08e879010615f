package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import org.jspecify.annotations.Nullable;

/// Tells the origins of requests apart, as far as a client cannot choose how it appears.
///
/// @param token null where none is required
public record Sender(IpAddress source, @Nullable TokenName token) {

    @Override
    public String toString() {
        return token == null ? source.toString() : source + " with token " + token;
    }
}
