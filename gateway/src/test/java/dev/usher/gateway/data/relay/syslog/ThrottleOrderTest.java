package dev.usher.gateway.data.relay.syslog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.director.ThrottleOrder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThrottleOrderTest {
    private final ThrottleOrder order = new ThrottleOrder();
    private final AtomicInteger wakes = new AtomicInteger();
    private final ThrottleOrder.Place earlier = order.new Place(IpAddress.v4(1), 1, () -> {});
    private final ThrottleOrder.Place later = order.new Place(IpAddress.v4(1), 2, wakes::incrementAndGet);

    @ParameterizedTest
    @CsvSource({"59, false, true", "60, false, false", "3600, true, true"})
    void onlyAConnectionThatHasEndedGoesFirstForMoreThanAMinute(int seconds, boolean ended, boolean waits) {
        later.onHeldBack();
        earlier.onHeldBack();

        earlier.onStillPaused(TimeUnit.SECONDS.toNanos(seconds), ended);
        earlier.onHeldBack();

        assertThat(later.waits()).isEqualTo(waits);
        assertThat(wakes).hasValue(waits ? 0 : 1);
    }

    @Test
    void neitherAnotherSourceNorAnEstablishedConnectionWaits() {
        later.onCaughtUp();

        earlier.onHeldBack();

        assertThat(later.waits()).isFalse();
        assertThat(order.new Place(IpAddress.v4(2), 3, () -> {}).waits()).isFalse();
    }
}
