package dev.usher.gateway.control.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IndexedTokensTest {

    private static final ClusterName WEST = new ClusterName("west");

    private final IndexedTokens tokens = IndexedTokens.of(List.of(
            token("1", "b", 30, null),
            token("2", "a-b", 20, null),
            token("3", "a", 10, 1L),
            token("4", "a", 40, null)));

    @ParameterizedTest
    @CsvSource({"'', 3421", "a 3, 421", "a 4, 21", "aa deleted, 1", "b 1, ''"})
    void continuesAfterAKeyByNameAndId(String key, String ids) {
        assertThat(ids(tokens.after(WEST, key))).isEqualTo(ids);
        assertThat(tokens.after(new ClusterName("east"), key)).isEmpty();
        assertThat(tokens.after(new ClusterName("yonder"), key)).isEmpty();
    }

    @Test
    void theFirstToExpireFollowsTheClockInBothDirections() {
        assertThat(Stream.of(5, 19, 20, 40, 5)
                        .map(now -> ids(List.copyOf(tokens.firstToExpire(now).values()))))
                .containsExactly("2", "2", "1", "", "2");
    }

    private static String ids(List<TokenRow> rows) {
        return rows.stream().map(TokenRow::id).collect(Collectors.joining());
    }

    private static TokenRow token(String id, String name, long expires, @Nullable Long revoked) {
        return new TokenRow(
                id,
                WEST,
                new TokenName(name),
                new TokenDigest(expires, 2, 3, 4),
                0,
                expires,
                revoked,
                Set.of(),
                List.of(),
                null,
                Map.of(),
                0,
                null,
                TenantSelection.NONE,
                List.of());
    }
}
