package dev.usher.gateway.data.count;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.net.IpAddress;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RareSenderFilterTest {
    private final RareSenderFilter filter = new RareSenderFilter();

    @Test
    void mostOfAFloodIsLeftOut() {
        var admitted = new Random(1)
                .ints(100_000, 0, 100_000)
                .filter(source -> filter.admits(IpAddress.v4(source), 1, 100))
                .count();

        assertThat(admitted).isBetween((long) HeavyHitters.KEYS_MAX, 10_000L);
    }
}
