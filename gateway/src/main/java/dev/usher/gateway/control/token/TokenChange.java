package dev.usher.gateway.control.token;

import dev.usher.foundation.setting.Section;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.config.cluster.TokenAttributes;
import dev.usher.gateway.core.config.cluster.TokenByteRate;
import dev.usher.gateway.core.model.ClusterName;
import java.util.List;
import java.util.Map;

/// The settings of a stored token that can be changed, in a manifest too. A [TokenUpdate] can also extend the token.
public record TokenChange(
        Map<String, String> attributes,
        TenantSelection tenantSelection,
        long bytesPerSecond,
        List<ClusterName> alsoIn) {

    public static final Section<TokenChange> KEYS = Section.of(
            TokenChange.class, TokenAttributes.KEY, TenantSelection.KEY, TokenByteRate.KEY, TokenClusters.KEY);

    static TokenChange of(TokenRow row) {
        return new TokenChange(row.attributes(), row.tenantSelection(), row.bytesPerSecond(), row.alsoIn());
    }
}
