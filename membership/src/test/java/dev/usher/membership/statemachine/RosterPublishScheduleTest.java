package dev.usher.membership.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.membership.protocol.proto.DirectorReport;
import dev.usher.membership.protocol.proto.DirectorState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RosterPublishScheduleTest {

    private static final DirectorReport HEALTHY = entry(DirectorState.HEALTHY);
    private static final DirectorReport UNHEALTHY = entry(DirectorState.UNHEALTHY);

    private final FakeTicker time = new FakeTicker();
    private final RosterPublishSchedule schedule = new RosterPublishSchedule();

    @Test
    void publishesTheFirstEntryAtOnce() {
        assertThat(schedule.due(HEALTHY, time.nanos())).isTrue();
    }

    @Test
    void publishesAChangeAfterTheMinimumInterval() {
        schedule.published(HEALTHY, time.nanos());

        time.advance(Duration.ofMillis(99));
        assertThat(schedule.due(UNHEALTHY, time.nanos())).isFalse();

        time.advance(Duration.ofMillis(1));
        assertThat(schedule.due(UNHEALTHY, time.nanos())).isTrue();
    }

    @Test
    void repeatsAnUnchangedEntryAfterTheRefreshInterval() {
        schedule.published(HEALTHY, time.nanos());

        time.advance(Duration.ofSeconds(3).minusNanos(1));
        assertThat(schedule.due(HEALTHY, time.nanos())).isFalse();

        time.advance(Duration.ofNanos(1));
        assertThat(schedule.due(HEALTHY, time.nanos())).isTrue();
    }

    @Test
    void publishesALostEntryAgainAtOnce() {
        schedule.published(HEALTHY, time.nanos());

        schedule.reset();

        assertThat(schedule.due(HEALTHY, time.nanos())).isTrue();
    }

    private static DirectorReport entry(DirectorState state) {
        return DirectorReport.newBuilder().setState(state).build();
    }
}
