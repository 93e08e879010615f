package dev.usher.gateway.app.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.model.PasswordHash;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryBudgetTest {
    private static final MemoryBudget SMALL = new MemoryBudget(124 << 20, 124 << 20, 512 << 20);

    @ParameterizedTest
    @CsvSource({
        "1, 256, 122, 1, 32",
        "128, 256, 122, 2, 32",
        "128, 512, 124, 4, 108",
        "2, 1024, 248, 2, 217",
        "2, 1024, 700, 2, 196",
        "128, 262144, 28672, 128, 25088"
    })
    void followsProcessorsAndMemory(int processors, long totalMib, long heapMib, int loops, long bufferMib) {
        var budget = new MemoryBudget(heapMib << 20, heapMib << 20, totalMib << 20);

        assertThat(budget.eventLoops(processors)).isEqualTo(loops);
        assertThat(budget.bufferBytes() >> 20).isEqualTo(bufferMib);
    }

    @Test
    void refusesEventLoopsThatDoNotFit() {
        SMALL.checkEventLoops(Path.of("gateway.yaml"), 10);

        assertThatThrownBy(() -> SMALL.checkEventLoops(Path.of("gateway.yaml"), 11))
                .hasMessageContaining("gateway.event_loops: 11 (expected: at most 10, or more memory");
    }

    @Test
    void refusesAPasswordHashThatDoesNotFit() throws IOException {
        SMALL.checkLogin("ada@example.com", PasswordHash.Cost.DEFAULT);

        assertThatThrownBy(() -> SMALL.checkLogin("ada@example.com", new PasswordHash.Cost(128 << 10, 3, 1)))
                .hasMessageContaining("ada@example.com needs a heap of 152 MiB, and there are 124 MiB");
    }
}
