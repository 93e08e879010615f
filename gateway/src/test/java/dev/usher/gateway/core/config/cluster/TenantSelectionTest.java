package dev.usher.gateway.core.config.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TenantSelectionTest {

    @Test
    void aStarStandsOnlyForLettersDigitsUnderscoresAndHyphens() {
        var selection = new TenantSelection("k8s.namespace.name", List.of("shop", "team-*", "7:*", "*.eu"));

        assertThat(List.of("shop", "team-", "team-A_1-b", "7:12", "pay.eu")).allMatch(selection::allows);
        assertThat(List.of("", "Shop", "shop ", "shops", "team", ".eu", "a.b.eu", "7:1:2", "team-" + "a".repeat(252)))
                .noneMatch(selection::allows);
        assertThat(List.of("|pay", "/../pay", "\r\nx: y", ",pay", "%2f", "*", "\u00e4", ":1", "&a=b"))
                .noneMatch(rest -> selection.allows("team-" + rest));
    }

    @Test
    void theMatcherAgreesWithARegularExpression() {
        var random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            var pattern = "a" + text(random, "ab.**");
            var value = "a" + text(random, "aabb.*");

            assertThat(new TenantSelection("a", List.of(pattern)).allows(value))
                    .as("%s for %s", pattern, value)
                    .isEqualTo(value.matches(pattern.replace(".", "\\.").replace("*", "[ab]*")));
        }
    }

    private static String text(Random random, String alphabet) {
        return random.ints(random.nextInt(6), 0, alphabet.length())
                .mapToObj(at -> alphabet.substring(at, at + 1))
                .collect(Collectors.joining());
    }
}
