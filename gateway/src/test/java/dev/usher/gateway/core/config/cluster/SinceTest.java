package dev.usher.gateway.core.config.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SinceTest {

    public record Switches(boolean released, boolean added) {}

    private static final Section<Switches> KEYS = Section.of(
            Switches.class,
            Keys.bool("released", false),
            Keys.bool("added", false).tagged(Since.level(Since.THIS_RELEASE)));

    @Test
    void aNewKeyIsStoredOnlyWhereItDiffersFromItsDefault() {
        assertThat(Since.stored(KEYS, new Switches(false, false))).isEqualTo(Map.of("released", false));
        assertThat(Since.stored(KEYS, new Switches(false, true))).isEqualTo(Map.of("released", false, "added", true));
    }
}
