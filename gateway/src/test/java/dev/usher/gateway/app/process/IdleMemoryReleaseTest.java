package dev.usher.gateway.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class IdleMemoryReleaseTest implements IdleMemoryRelease.Memory {

    private final FakeTicker time = new FakeTicker();
    private final List<BooleanSupplier> releases = new ArrayList<>();
    private long traffic;
    private boolean grown;

    @Override
    public boolean hasGrown() {
        return grown;
    }

    @Override
    public void release(BooleanSupplier stillIdle) {
        releases.add(stillIdle);
    }

    @Test
    void releasesTwiceAfterTheStartAndThenOnlyAfterGrowth() {
        new IdleMemoryRelease(() -> traffic, this).start(time);

        time.advance(Duration.ofSeconds(1));
        assertThat(releases).hasSize(1);
        time.advance(Duration.ofMinutes(5));
        assertThat(releases).hasSize(2);
        grown = true;
        time.advance(Duration.ofSeconds(10));
        assertThat(releases).hasSize(3);
    }

    @Test
    void trafficEndsAReleaseAndPreventsTheNext() {
        new IdleMemoryRelease(() -> traffic, this).start(time);
        time.advance(Duration.ofSeconds(1));
        assertThat(releases.getFirst().getAsBoolean()).isTrue();

        for (traffic = 1; traffic < 10; traffic++) {
            time.advance(Duration.ofSeconds(9));
        }
        traffic = -1;
        time.advance(Duration.ofMinutes(1));

        assertThat(releases).hasSize(1);
        assertThat(releases.getFirst().getAsBoolean()).isFalse();
    }
}
