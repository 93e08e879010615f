package dev.usher.gateway.control.token;

import dev.usher.gateway.control.change.RecordedChange;
import dev.usher.gateway.control.change.RecordedState;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.model.ListenerName;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts tokens to the states that the activity log compares and records. The states leave out the digest, by which
/// a weak token value could be guessed.
public final class RecordedTokens {

    /// The field with a token's expiry.
    public static final String EXPIRES = "expires";

    private static final String NEVER = "never";

    private RecordedTokens() {}

    /// Returns the settings of `token` that an update can change: those of a [TokenChange], and its expiry.
    public static RecordedState settingsOf(TokenRow token) {
        var values = RecordedState.write(TokenChange.KEYS, TokenChange.of(token));
        return new RecordedState(values.put(EXPIRES, expiryOf(token)).getMap(), Map.of());
    }

    /// Parses a recorded value of [#EXPIRES] into milliseconds since the epoch. Returns null for `never`.
    public static @Nullable Long parseExpiry(String recorded) {
        return recorded.equals(NEVER) ? null : Instant.parse(recorded).toEpochMilli();
    }

    private static String expiryOf(TokenRow token) {
        var expires = token.expiresEpochMillis();
        return expires == null ? NEVER : Instant.ofEpochMilli(expires).toString();
    }

    /// Returns the change to record for a creation, import, rotation or revocation of tokens. The paths of its
    /// fields begin with `tokens.ID`.
    static RecordedChange between(List<TokenRow> before, List<TokenRow> after) {
        return RecordedChange.between(stateOf(before), stateOf(after));
    }

    private static RecordedState stateOf(List<TokenRow> tokens) {
        var byId = new JsonObject();
        for (var token : tokens) {
            var values = JsonObject.of("name", token.name().value(), "sources", token.sources())
                    .put(
                            "listeners",
                            token.listeners().stream()
                                    .map(ListenerName::value)
                                    .sorted()
                                    .toList())
                    .put(EXPIRES, expiryOf(token))
                    .put("revoked", token.revokedEpochMillis() != null);
            byId.put(token.id(), values.mergeIn(RecordedState.write(TokenChange.KEYS, TokenChange.of(token))));
        }
        return new RecordedState(Map.of("tokens", byId), Map.of());
    }
}
