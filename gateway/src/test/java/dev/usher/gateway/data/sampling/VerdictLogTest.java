package dev.usher.gateway.data.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.verdict.ClusterFigures;
import dev.usher.gateway.core.verdict.SampleFigures;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.TrafficVerdict;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.core.verdict.UnusualClose;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class VerdictLogTest {
    @Test
    void aCauseIsLoggedBeforeItsEffectAndTheDirectorsWords() {
        var lines = new ArrayList<String>();
        var answers = new Trouble.Occurrences(40, 40, null, new DirectorName("a"), Map.of(), "disk full");
        var figures =
                new SampleFigures().fails(new Trouble(true, "status_500", TrafficUnit.REQUESTS, null), answers, 0, 1);

        new VerdictLog((_, text) -> lines.add(text))
                .onVerdict(TrafficVerdict.of(List.of(figures.build()), List.of(SampleFigures.DOWN), List.of()), 0);

        assertThat(lines)
                .singleElement()
                .asString()
                .containsSubsequence("is out", "answer 500", "a said: \"disk full\"");
    }

    @Test
    void anUnusualCloseIsLoggedOncePerChange() {
        var lines = new ArrayList<String>();
        var log = new VerdictLog((_, text) -> lines.add(text));

        for (var close : List.of(UnusualClose.ONE_AT_A_TIME, UnusualClose.ONE_AT_A_TIME, UnusualClose.LATE)) {
            var cluster = new ClusterFigures(
                    new ClusterName("logs"), List.of(), null, true, Map.of(close, List.of(new DirectorName("a"))));
            log.onVerdict(TrafficVerdict.of(List.of(), List.of(cluster), List.of()), 0);
        }

        assertThat(lines)
                .filteredOn(line -> line.contains("syslog connections to a"))
                .satisfiesExactly(
                        line -> assertThat(line).contains("one at a time", "Use a syslog server"),
                        line -> assertThat(line).contains("over 0.1 s"));
    }

    @Test
    void aBadVerdictIsLoggedAtItsStartEachMinuteAndAtItsEnd() {
        var lines = new ArrayList<String>();
        var log = new VerdictLog((level, text) -> lines.add(level + " " + text));
        var figures = new SampleFigures();

        for (int second = 0; second < 600; second += 2) {
            if (second >= 100 && second < 200) {
                figures.fails(new Trouble(true, Trouble.RECEIVE_BUFFER, TrafficUnit.MESSAGES, null), true, second, 1);
            } else {
                figures.delivers(second, 1);
            }
            log.onVerdict(
                    TrafficVerdict.of(List.of(figures.build()), List.of(), List.of()),
                    TimeUnit.SECONDS.toNanos(second));
        }

        assertThat(lines.removeLast()).startsWith("INFO status: nothing is being lost");
        assertThat(lines)
                .hasSize(3)
                .allMatch(line -> line.startsWith("WARNING status: the receive buffer of syslog overflow"));
    }
}
