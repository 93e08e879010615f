package dev.usher.gateway.control.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.SeededRuns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ListEditTest {

    @Test
    void anEditIsUndoneExactlyAndIsNoLargerThanItsSteps() {
        SeededRuns.forAll(1000, random -> {
            var before = IntStream.range(0, 10 + random.nextInt(50)).boxed().toList();
            var after = new ArrayList<>(before);
            int steps = random.nextInt(10);
            for (int step = 0; step < steps; step++) {
                int item = random.nextBoolean() ? after.remove(/* index */ random.nextInt(after.size())) : 100 + step;
                if (random.nextBoolean()) {
                    after.add(random.nextInt(after.size() + 1), item);
                }
            }

            var edit = ListEdit.between(before, after);

            assertThat(edit.conflictsIn(after)).isEmpty();
            assertThat(edit.undo(after)).isEqualTo(before);
            assertThat(edit.added().size()
                            + edit.removed().size()
                            + edit.moved().size())
                    .isLessThanOrEqualTo(steps);
        });
    }

    @Test
    void sectionsThatWereReorderedAgainAreAConflict() {
        var a = Map.of("name", "a");
        var b = Map.of("name", "b");
        var c = Map.of("name", "c");

        var edit = ListEdit.between(List.of(a, b, c), List.of(c, a, b));

        assertThat(edit.conflictsIn(List.of(c, b))).isEmpty();
        assertThat(edit.conflictsIn(List.of(b, c, a))).containsExactly("c", "a", "b");
    }
}
