package dev.usher.gateway.data.relay.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import io.netty.channel.SelectStrategy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadBatchingTest {
    private final FakeTicker time = new FakeTicker();
    private final AtomicInteger pauses = new AtomicInteger();
    private final ReadBatching batching = new ReadBatching(time, pauses::incrementAndGet);
    private final List<ReadBatching.History> fleet =
            Stream.generate(ReadBatching.History::new).limit(100).toList();

    @Test
    void aBusyFleetMakesEveryIdleTurnPause() throws Exception {
        send(fleet, 2000, 400);

        for (int step = 0; step < 20; step++) {
            send(fleet, 2000, 100);
            assertThat(pausesWhenIdle()).isTrue();
        }
    }

    @Test
    void aQuietFleetCausesNoPause() throws Exception {
        send(fleet, 1000, 2000);

        assertThat(pausesWhenIdle()).isFalse();
    }

    @Test
    void pausesEndSoonAfterTheTraffic() throws Exception {
        send(fleet, 2000, 400);

        time.advance(Duration.ofMillis(200));

        assertThat(pausesWhenIdle()).isFalse();
    }

    @Test
    void tasksAndReadySocketsComeBeforeAPause() throws Exception {
        send(fleet, 2000, 400);

        assertThat(batching.calculateStrategy(() -> 0, true)).isZero();
        assertThat(batching.calculateStrategy(() -> 3, false)).isEqualTo(3);
        assertThat(pauses).hasValue(0);
    }

    @Test
    void sendersAtFullSpeedCauseNoPause() throws Exception {
        send(fleet, 20_000, 1000);

        assertThat(pausesWhenIdle()).isFalse();
    }

    @Test
    void sendersWithANewConnectionForEachRequestCauseNoPause() throws Exception {
        send(Stream.generate(ReadBatching.History::new).limit(1000).toList(), 5000, 1000);

        assertThat(pausesWhenIdle()).isFalse();
    }

    @Test
    void oneSenderWithoutARestSuspendsThePausesOfAFleetForASecond() throws Exception {
        send(fleet, 2000, 400);
        var hurried = List.of(new ReadBatching.History());

        send(hurried, 1000, 16);
        assertThat(pausesWhenIdle()).isTrue();
        send(hurried, 1000, 1);
        assertThat(pausesWhenIdle()).isFalse();
        send(fleet, 2000, 1900);
        assertThat(pausesWhenIdle()).isFalse();
        send(fleet, 2000, 400);
        assertThat(pausesWhenIdle()).isTrue();
    }

    private void send(List<ReadBatching.History> senders, int perSecond, int count) {
        for (int i = 0; i < count; i++) {
            time.advance(Duration.ofSeconds(1).dividedBy(perSecond));
            batching.onRead(senders.get(i % senders.size()));
        }
    }

    private boolean pausesWhenIdle() throws Exception {
        assertThat(batching.calculateStrategy(() -> 0, false)).isEqualTo(SelectStrategy.SELECT);
        return pauses.getAndSet(0) > 0;
    }
}
