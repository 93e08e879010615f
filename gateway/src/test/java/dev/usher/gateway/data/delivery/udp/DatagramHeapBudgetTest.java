package dev.usher.gateway.data.delivery.udp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DatagramHeapBudgetTest {
    @Test
    void aSocketGetsWhatOthersLeaveAndAtLeastItsReserve() {
        var budget = new DatagramHeapBudget(8 << 20);
        var one = budget.new Share();
        var other = budget.new Share();

        one.setUsed(6 << 20);
        assertThat(other.limit(4 << 20)).isEqualTo(2 << 20);
        one.setUsed(8 << 20);
        assertThat(other.limit(4 << 20)).isEqualTo(DatagramHeapBudget.RESERVED_BYTES);
        one.setUsed(0);
        assertThat(other.limit(4 << 20)).isEqualTo(4 << 20);
    }
}
