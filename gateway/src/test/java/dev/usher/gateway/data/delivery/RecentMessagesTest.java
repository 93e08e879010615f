package dev.usher.gateway.data.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecentMessagesTest {
    private final RecentMessages recent = new RecentMessages();

    @Test
    void messagesAreForgottenAfterTwelveWholeSteps() {
        recent.add(0, 1);
        recent.add(8, 10);

        assertThat(recent.count(12)).isEqualTo(11);
        assertThat(recent.count(13)).isEqualTo(10);
        assertThat(recent.count(20)).isEqualTo(10);
        assertThat(recent.count(21)).isZero();
    }

    @Test
    void aLongGapForgetsAllEarlierMessages() {
        recent.add(3, 1);
        recent.add(1_000_000_000_000L, 10);

        assertThat(recent.count(1_000_000_000_000L)).isEqualTo(10);
    }
}
