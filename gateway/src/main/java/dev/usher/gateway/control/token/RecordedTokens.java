package dev.usher.gateway.control.token;

import dev.usher.gateway.control.change.RecordedChange;
import dev.usher.gateway.control.change.RecordedState;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.model.ListenerName;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// Gives the states of tokens that the activity log compares. They have no digest, by which a weak value could be
/// guessed.
public final class RecordedTokens {

    private RecordedTokens() {}

    /// What an update can change.
    public static RecordedState settingsOf(TokenRow token) {
        return RecordedState.of(TokenChange.KEYS, TokenChange.of(token));
    }

    /// A creation, import, rotation or revocation. Its fields begin with `tokens.ID`.
    static RecordedChange between(List<TokenRow> before, List<TokenRow> after) {
        return RecordedChange.between(stateOf(before), stateOf(after));
    }

    private static RecordedState stateOf(List<TokenRow> tokens) {
        var byId = new JsonObject();
        for (var token : tokens) {
            var expires = token.expiresEpochMillis();
            var values = JsonObject.of("name", token.name().value(), "sources", token.sources())
                    .put(
                            "listeners",
                            token.listeners().stream()
                                    .map(ListenerName::value)
                                    .sorted()
                                    .toList())
                    .put(
                            "expires",
                            expires == null
                                    ? "never"
                                    : Instant.ofEpochMilli(expires).toString())
                    .put("revoked", token.revokedEpochMillis() != null);
            byId.put(token.id(), values.mergeIn(RecordedState.write(TokenChange.KEYS, TokenChange.of(token))));
        }
        return new RecordedState(Map.of("tokens", byId), Map.of());
    }
}
