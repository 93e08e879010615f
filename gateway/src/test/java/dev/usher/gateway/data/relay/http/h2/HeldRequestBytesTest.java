package dev.usher.gateway.data.relay.http.h2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.data.relay.http.TestRelays;
import dev.usher.gateway.data.relay.http.exchange.BodyCopyBudget;
import dev.usher.gateway.data.relay.http.exchange.HttpEventLoopState;
import dev.usher.gateway.data.relay.http.message.UnfinishedInputBudget;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeldRequestBytesTest {

    private static final int MIB = 1 << 20;

    @Test
    void manyConnectionsCannotFillTheMemoryBetweenTwoChecks() {
        var relay = TestRelays.create(new FakeTicker(), MIB);
        var connections = Stream.generate(() -> new HeldRequestBytes(relay.loop))
                .limit(10)
                .toList();

        connections.forEach(held -> held.add(MIB / 2));

        assertThat(connections).noneMatch(HeldRequestBytes::isWithinLimit);
        assertThat(new HeldRequestBytes(relay.loop).isWithinLimit()).isTrue();
        relay.clients.checkTimeouts(false, MIB);
        assertThat(connections).allMatch(HeldRequestBytes::isWithinLimit);
    }

    @Test
    void manyEventLoopsCannotFillTheMemoryBetweenTwoChecks() {
        var shared = new BodyCopyBudget(MIB, () -> true);
        var connections = Stream.generate(() -> new HeldRequestBytes(new HttpEventLoopState(
                        new FakeTicker(), new Random(7), MIB, shared, new UnfinishedInputBudget(MIB))))
                .limit(10)
                .toList();

        connections.forEach(held -> held.add(MIB / 2));

        assertThat(connections).noneMatch(HeldRequestBytes::isWithinLimit);
    }
}
