package dev.usher.gateway.data.delivery.udp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SentDatagramBudgetTest {
    private static final int ROOM = 8 << 20;

    @Test
    void aSocketGetsWhatOthersLeaveAndAtLeastAnEqualPart() {
        var budget = new SentDatagramBudget();
        var first = budget.new Share();
        var later = budget.new Share();

        first.setUsed(ROOM, ROOM);
        assertThat(first.limit(ROOM)).isEqualTo(ROOM);
        assertThat(later.limit(ROOM)).isEqualTo(ROOM / 2);
        later.setUsed(1 << 20, ROOM);
        assertThat(first.limit(ROOM)).isEqualTo(7 << 20);
        first.setUsed(0, ROOM);
        assertThat(later.limit(ROOM)).isEqualTo(ROOM);
    }
}
