package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class StartedPartsTest {

    @Test
    void aStopThatFailsSkipsNoOtherPart() {
        var stopped = new ArrayList<String>();
        var failure = new IllegalStateException("a bug");
        var parts = new StartedParts();
        parts.add("store", stopped::add);
        parts.add("spools", stopped::add);
        parts.add("admin", _ -> {
            throw failure;
        });
        parts.add("listeners", stopped::add);

        assertThatThrownBy(parts::stop).hasSuppressedException(failure);

        assertThat(stopped).containsExactly("listeners", "spools", "store");
    }
}
