package dev.usher.gateway.control.store;

import dev.usher.gateway.core.model.TokenName;
import java.util.Map;

/// The valid tokens of one cluster that no gateway has seen for the longest time. Those that were never used are left
/// out. *Immutable.*
///
/// @param silent how many were last used before the time that was asked for
/// @param oldestUses milliseconds since the epoch; a limited number of tokens, silent or not
public record TokenSilence(long silent, Map<TokenName, Long> oldestUses) {
    public TokenSilence {
        oldestUses = Map.copyOf(oldestUses);
    }
}
