package dev.usher.gateway.data.relay.device;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.state.DirectorHealth;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RecentMessagesTest {
    private long nowNanos = Long.MAX_VALUE - 5;
    private final RecentMessages recent = new RecentMessages(nowNanos);

    @Test
    void messagesAreForgottenAfterAWindowOfGoodHealth() {
        recent.add(1);
        tick(20, 100, DirectorHealth.UP);
        recent.add(10);

        tick(10, 100, DirectorHealth.UP);
        assertThat(recent.count()).isEqualTo(11);
        tick(3, 100, DirectorHealth.UP);
        assertThat(recent.count()).isEqualTo(10);
        tick(20, 100, DirectorHealth.UP);
        assertThat(recent.count()).isZero();
    }

    @Test
    void nothingIsForgottenWhileTheDirectorIsSlowOrTheGatewayIsPaused() {
        recent.add(1);

        tick(1000, 100, DirectorHealth.SLOW);
        tick(1, 100_000, DirectorHealth.UP);

        assertThat(recent.count()).isOne();
    }

    private void tick(int times, long millis, DirectorHealth health) {
        for (int i = 0; i < times; i++) {
            nowNanos += Duration.ofMillis(millis).toNanos();
            recent.tick(health, Duration.ofSeconds(3), nowNanos);
        }
    }
}
