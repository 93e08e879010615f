package dev.usher.gateway.control.api.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IfMatchRevisionTest {

    @Test
    void parsesItsOwnEtag() {
        assertThat(IfMatchRevision.parse(IfMatchRevision.etag(7)).revision()).isEqualTo(7);
    }

    @Test
    void asteriskMatchesAnyRevision() {
        assertThat(IfMatchRevision.parse(" * ").revision()).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "7", "W/\"7\"", "\"seven\"", "\"7\",", "\"7\", \"9\"", "\"-1\"", "\"9999999999999999999\""})
    void rejectsOtherValues(String header) {
        assertThatIllegalArgumentException().isThrownBy(() -> IfMatchRevision.parse(header));
    }
}
