package dev.usher.gateway.core.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.verdict.Finding.Severity;
import dev.usher.gateway.core.verdict.Finding.State;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficVerdictTest {
    private static final Trouble DENIED = new Trouble(false, "acl_denied", TrafficUnit.MESSAGES, null);
    private static final Trouble LIMITED = new Trouble(true, "rate_limited", TrafficUnit.MESSAGES, null);
    private static final ClusterFigures UP = cluster(null, director("a", null));
    private static final ClusterFigures DOWN = cluster(null, director("a", ExclusionReason.UNHEALTHY));

    private final SampleFigures figures = new SampleFigures();

    @Test
    void aLossIsFoundInItsFirstStepAndStaysForAMinute() {
        figures.delivers(100, 5).fails(LIMITED, true, 100, 1);
        assertThat(first(UP).state()).isEqualTo(State.LOSING);

        figures.fails(LIMITED, true, 100, 2);
        assertThat(first(UP).text())
                .isEqualTo(
                        "senders to syslog exceed a rate limit: losing 20 messages a second (120 in the last minute)");

        figures.delivers(100, 29);
        assertThat(first(UP).text()).endsWith("lost 40 messages in the last minute");

        figures.delivers(100, 1);
        assertThat(first(UP).text()).isEqualTo("nothing is being lost: delivering 50 messages a second");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a scan beside traffic, 0, false, 100, 30, ALL_DELIVERED",
        "a scan of an unused listener, 0, false, 0, 2, ALL_DELIVERED",
        "scans in a quiet minute, 1, false, 0, 5, ALL_DELIVERED",
        "a sender that was served, 0, true, 100000, 1, REFUSING",
        "nobody was ever admitted, 0, false, 0, 3, REFUSING",
        "all senders have new addresses, 1, false, 0, 10, REFUSING"
    })
    void onlySomeRefusalsColourTheVerdict(
            String situation, int earlier, boolean known, int delivered, int steps, State expected) {
        figures.delivers(earlier, 1).delivers(0, 30).fails(DENIED, known, delivered, steps);

        assertThat(first(UP).state()).as(situation).isEqualTo(expected);
    }

    @Test
    void refusalsThatAgentsRepeatNeedNobodyOnceTheyAreOver() {
        figures.fails(new Trouble(false, "director_reset", TrafficUnit.REQUESTS, null), true, 100, 1);
        assertThat(first(UP).severity()).isEqualTo(Severity.WARNING);

        figures.delivers(100, 3);
        assertThat(findings(UP)).extracting(Finding::severity).containsExactly(Severity.OK, Severity.ACTIVE);
    }

    @Test
    void heldMessagesHaveTheirTimeUntilFull() {
        figures.delivers(40, 3).holds(322, 0.1);
        assertThat(first(UP).state()).isEqualTo(State.ALL_DELIVERED);

        figures.holds(362, 0.2);
        assertThat(first(DOWN).text()).startsWith("no Director left for syslog: holding 362 messages in memory");
        assertThat(first(DOWN).secondsUntilFull()).isEqualTo(16);
        assertThat(first(UP).text()).startsWith("Directors of syslog have not caught up");

        figures.holds(400, 1);
        assertThat(first(DOWN).severity()).isEqualTo(Severity.ERROR);
    }

    @Test
    void aSpoolWarnsWhileItFillsAndNotWhileItIsReplayed() {
        figures.spools(SpoolBacklog.State.HOLDING, 4000, 0).spools(SpoolBacklog.State.HOLDING, 8000, 0);
        assertThat(findings(DOWN)).extracting(Finding::state).containsExactly(State.SPOOLING, State.DIRECTORS_OUT);
        assertThat(first(DOWN).secondsUntilFull()).isEqualTo(496);

        figures.spools(SpoolBacklog.State.HOLDING, 1000, 110);
        assertThat(findings(UP)).extracting(Finding::state).containsExactly(State.ALL_DELIVERED, State.SPOOLING);

        figures.spools(SpoolBacklog.State.FULL, 1_000_000, 0);
        assertThat(first(DOWN).severity()).isEqualTo(Severity.ERROR);
    }

    @Test
    void onlyDirectorsThatFailedNeedSomebody() {
        figures.delivers(40, 1);
        var up = director("a", null);

        assertThat(first(cluster(null, up, director("b", ExclusionReason.DRAINING)))
                        .state())
                .isEqualTo(State.ALL_DELIVERED);
        assertThat(findings(cluster(null, director("b", ExclusionReason.NOT_CHECKED))))
                .hasSize(1);
        assertThat(first(cluster(null, up, director("b", ExclusionReason.UNHEALTHY)))
                        .text())
                .startsWith("1 of 2 Directors of logs is out");
        assertThat(first(cluster("spare/in", director("b", ExclusionReason.UNHEALTHY)))
                        .state())
                .isEqualTo(State.ON_FALLBACK);
    }

    @Test
    void allDeliveredHasACaveatWithoutHealthChecks() {
        figures.delivers(40, 1);

        assertThat(findings(new ClusterFigures(UP.name(), UP.directors(), null, false, Map.of())))
                .extracting(Finding::state)
                .containsExactly(State.ALL_DELIVERED, State.UNCHECKED);
    }

    @Test
    void aSpoolThatGrowsSlowlyIsNoReplay() {
        IntStream.rangeClosed(1, 4).forEach(i -> figures.spools(SpoolBacklog.State.HOLDING, 300L * i, 37));

        assertThat(first(UP).secondsUntilFull()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        "false, connection_limit, 3, REFUSING",
        "false, acl_denied, 10, ALL_DELIVERED REFUSING",
        "true, status_404, 3, ALL_DELIVERED LOSING",
        "true, status_404, 10, LOSING"
    })
    void newSendersBesideWorkingOnesAreNoticed(boolean lost, String code, int steps, String states) {
        figures.fails(new Trouble(lost, code, TrafficUnit.REQUESTS, null), false, 100, steps);

        assertThat(findings(UP)).map(each -> each.state().name()).containsExactly(states.split(" "));
    }

    @Test
    void theWorstComesFirst() {
        figures.fails(DENIED, true, 0, 2).fails(LIMITED, true, 0, 1).holds(1, 0.1);

        assertThat(findings(DOWN))
                .extracting(Finding::state)
                .containsExactly(State.LOSING, State.REFUSING, State.HOLDING, State.DIRECTORS_OUT);
    }

    @ParameterizedTest
    @CsvSource({"possibly_lost", "given_up"})
    void aListenerWithASpoolIsNotAdvisedToGetOne(String code) {
        figures.fails(new Trouble(true, code, TrafficUnit.MESSAGES, null), true, 0, 1)
                .spools(SpoolBacklog.State.EMPTY, 0, 40);

        assertThat(first(UP).words().nextStep()).doesNotContain("a spool");
    }

    @Test
    void theReasonOfAnEjectionIsNotHiddenByOtherDirectorsOrFindings() {
        figures.holds(1, 0.1);
        var out = cluster(null, director("a", ExclusionReason.UNHEALTHY), director("b", ExclusionReason.EJECTED));

        assertThat(findings(out))
                .hasSize(2)
                .allSatisfy(each -> assertThat(each.words().nextStep()).contains("b (reason of b)"));
    }

    @ParameterizedTest
    @CsvSource({"false, set director_framing: octet_counted", "true, sent octet_counted"})
    void suspectsAreNamedWhileTheyWait(boolean countsOctets, String advice) {
        figures.suspects(new SuspectMessages(new DirectorName("a"), IpAddress.v4(7), countsOctets))
                .holds(1, 0.1)
                .holds(1, 0.1);

        assertThat(first(UP).words().nextStep()).contains("Connections to a", advice);
        assertThat(first(UP).subject().sender()).isEqualTo("0.0.0.7");
    }

    private Finding first(ClusterFigures cluster) {
        return findings(cluster).getFirst();
    }

    private List<Finding> findings(ClusterFigures cluster) {
        return TrafficVerdict.of(List.of(figures.build()), List.of(cluster), List.of());
    }

    private static ClusterFigures cluster(@Nullable String fallback, DirectorStatus... directors) {
        return new ClusterFigures(SampleFigures.CLUSTER, List.of(directors), fallback, true, Map.of());
    }

    private static DirectorStatus director(String name, @Nullable ExclusionReason reason) {
        return new DirectorStatus(
                SampleFigures.CLUSTER,
                new DirectorName(name),
                reason == null || reason == ExclusionReason.DRAINING,
                reason == ExclusionReason.EJECTED ? "ejected" : "",
                "reason of " + name,
                0,
                0,
                0,
                0,
                new DirectorRotationStatus(reason == null ? 100 : 0, reason, "", null));
    }
}
