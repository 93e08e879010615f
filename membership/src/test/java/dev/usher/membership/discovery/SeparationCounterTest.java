package dev.usher.membership.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeparationCounterTest {

    private final SeparationCounter counter = new SeparationCounter(3);

    @Test
    void eachReplacementGetsTwiceAsLongUpToALimit() {
        assertThat(IntStream.range(0, 7).map(_ -> searchesUntilReplacement()))
                .containsExactly(3, 6, 12, 24, 48, 96, 96);
    }

    @Test
    void theEndOfASeparationStartsTheCountAgain() {
        searchesUntilReplacement();
        counter.count();

        counter.reset();

        assertThat(searchesUntilReplacement()).isEqualTo(3);
    }

    private int searchesUntilReplacement() {
        int searches = 1;
        while (!counter.count()) {
            searches++;
        }
        return searches;
    }
}
