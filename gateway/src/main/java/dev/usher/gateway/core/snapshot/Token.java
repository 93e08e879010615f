package dev.usher.gateway.core.snapshot;

import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAllowList;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An access token in the snapshot: its digest and where it is valid, never its value.
///
/// @param expiresAtMillis when it expires, milliseconds since the epoch; [Long#MAX_VALUE] for never
/// @param listeners the listeners at which it is valid; empty for all
/// @param sources the source addresses from which it is valid; null for all
/// @param bytesPerSecond 0 for no limit
public record Token(
        TokenName name,
        TokenDigest digest,
        long expiresAtMillis,
        Set<ListenerName> listeners,
        @Nullable IpAllowList sources,
        Map<String, String> attributes,
        long bytesPerSecond) {

    public Token {
        listeners = Set.copyOf(listeners);
        attributes = Map.copyOf(attributes);
    }

    /// A token without attributes or a limit.
    public Token(
            TokenName name,
            TokenDigest digest,
            long expiresAtMillis,
            Set<ListenerName> listeners,
            @Nullable IpAllowList sources) {
        this(name, digest, expiresAtMillis, listeners, sources, Map.of(), 0);
    }

    public boolean hasByteLimit() {
        return bytesPerSecond > 0;
    }
}
