package dev.usher.gateway.data.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.status.TrafficLedger;
import dev.usher.gateway.data.state.TrafficCounters.Count;
import org.junit.jupiter.api.Test;

class TrafficCountersTest {

    @Test
    void messagesReachTheLedgerOnce() {
        var counters = new TrafficCounters();
        counters.add(Count.MESSAGES_IN, 10);
        counters.add(Count.MESSAGES_HANDED_OVER, 9);
        counters.add(Count.MESSAGES_FAILED, 1);
        counters.add(Count.MESSAGES_POSSIBLY_DUPLICATED, 2);

        assertThat(counters.take().messages()).isEqualTo(new TrafficLedger.Messages(10, 9, 1, 2));
        assertThat(counters.take()).isEqualTo(TrafficLedger.EMPTY);
    }
}
