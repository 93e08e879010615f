package dev.usher.gateway.data.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.verdict.HistorySpan;
import dev.usher.gateway.core.verdict.ListenerFlow;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FlowHistoryTest {
    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void flowsKeepTheirAgeWhenTheClockIsSet(int hours) {
        var time = new FakeTicker();
        var span = HistorySpan.QUARTER_HOUR;
        var history = new FlowHistory(span, time);
        var flow = ListenerFlow.of(_ -> new ListenerFlow.Amount(1, 1));
        history.add(flow, 1_000, time.epochMillis());

        time.stepWallClock(Duration.ofHours(hours));
        history.followClock();

        assertThat(history.steps(time.epochMillis())).containsEntry(time.epochMillis() / span.stepMillis - 1, flow);
    }
}
