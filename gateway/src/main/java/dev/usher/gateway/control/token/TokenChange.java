package dev.usher.gateway.control.token;

import dev.usher.foundation.setting.Section;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.cluster.TokenAttributes;
import dev.usher.gateway.core.config.cluster.TokenByteRate;
import java.util.Map;

/// The settings of a stored token that can be changed, in a manifest too. A [TokenUpdate] can also extend the token.
public record TokenChange(Map<String, String> attributes, long bytesPerSecond) {

    public static final Section<TokenChange> KEYS =
            Section.of(TokenChange.class, TokenAttributes.KEY, TokenByteRate.KEY);

    static TokenChange of(TokenRow row) {
        return new TokenChange(row.attributes(), row.bytesPerSecond());
    }
}
