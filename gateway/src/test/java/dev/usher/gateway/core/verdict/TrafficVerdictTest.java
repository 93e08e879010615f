package dev.usher.gateway.core.verdict;

import static dev.usher.gateway.core.verdict.SampleFigures.DOWN;
import static dev.usher.gateway.core.verdict.SampleFigures.UP;
import static dev.usher.gateway.core.verdict.SampleFigures.cluster;
import static dev.usher.gateway.core.verdict.SampleFigures.director;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.ClusterUpdateStatus;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.core.status.RolloutProgress;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.verdict.Finding.Severity;
import dev.usher.gateway.core.verdict.Finding.State;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficVerdictTest {
    private static final Trouble DENIED = new Trouble(false, "acl_denied", TrafficUnit.MESSAGES, null);
    private static final Trouble LIMITED = new Trouble(true, "rate_limited", TrafficUnit.MESSAGES, null);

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
        "a scan beside traffic, 0, false, 100, 4, ALL_DELIVERED",
        "a new firewall, 0, false, 4, 6, REFUSING",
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
        figures.fails(new Trouble(false, "director_reset", TrafficUnit.CONNECTIONS, null), true, 100, 1);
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

    @ParameterizedTest
    @CsvSource({"memory", "a growing spool", "a steady spool"})
    void aDeviceWhoseExportsGetNoAnswerIsNamed(String place) {
        var timeout = new Trouble(false, "director_timeout", TrafficUnit.REQUESTS, null);
        figures.spools(SpoolBacklog.State.HOLDING, place.equals("a steady spool") ? 8000 : 0, 40);

        if (place.equals("memory")) {
            figures.fails(timeout, new Trouble.Occurrences(1, 1, null), 40, 1);
            figures.holds(10, 0.1).holds(20, 0.2).ignoresDevice();
        } else {
            figures.spools(SpoolBacklog.State.HOLDING, 8000, 40).ignoresDevice();
        }

        assertThat(findings(UP))
                .filteredOn(Finding::needsAttention)
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.subject().sender()).isEqualTo("0.0.0.7");
                    assertThat(finding.text()).startsWith("Directors of syslog do not answer the exports of 0.0.0.7: ");
                    assertThat(finding.words().nextStep()).contains("what the Device sends");
                });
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
    void aSpoolInAnOutageSaysWhatArrivesAndNotWhatWasDeliveredBefore() {
        figures.delivers(40, 3).spools(SpoolBacklog.State.HOLDING, 4000, 0).spools(SpoolBacklog.State.HOLDING, 8000, 0);

        assertThat(first(DOWN).words().effect())
                .startsWith("keeping 80 messages safe in the spool, 20 arriving each second, room for about");
    }

    @Test
    void aSpoolThatDeletesMessagesForLackOfRoomIsFull() {
        figures.spools(SpoolBacklog.State.HOLDING, 4000, 40).spools(SpoolBacklog.State.HOLDING, 8000, 40);
        figures.hasAside(2).fails(new Trouble(true, "status_400", TrafficUnit.MESSAGES, null), true, 40, 1);

        assertThat(findings(UP).toString())
                .contains("the spool of syslog is full")
                .doesNotContain("room for");
    }

    @Test
    void aSpoolThatHasBegunToShrinkIsNotSaidToGrowByWhatArrives() {
        IntStream.rangeClosed(1, 20).forEach(i -> figures.spools(SpoolBacklog.State.HOLDING, 4000L * i, 0));

        figures.spools(SpoolBacklog.State.HOLDING, 72_000, 120).spools(SpoolBacklog.State.HOLDING, 64_000, 120);

        assertThat(first(UP).words().effect())
                .isEqualTo("keeping 640 messages safe in the spool, 20 arriving and 40 delivered each second");
        assertThat(first(UP).rate()).isEqualTo(20);
    }

    @Test
    void aSpoolThatGrowsSlowlySaysWhatArrivesAndWhatIsDelivered() {
        IntStream.rangeClosed(1, 20).forEach(i -> figures.spools(SpoolBacklog.State.HOLDING, 1000L * i, 30));

        assertThat(first(UP).words().effect())
                .contains("while the backlog grows, 20 arriving and 15 delivered each second, room for about");
    }

    @Test
    void aThrottledDeviceStaysNamedBetweenItsTries() {
        figures.delivers(40, 3).refusesDevice(new Trouble(false, "status_429", TrafficUnit.REQUESTS, null), 30);

        for (int step = 1; step <= 15; step++) {
            figures.spools(SpoolBacklog.State.HOLDING, 4000L * step, 30);
        }

        assertThat(first(UP).state()).isEqualTo(State.SPOOLING);
        assertThat(first(UP).subject().sender()).isEqualTo("0.0.0.7");
        assertThat(first(UP).text()).contains("429");
    }

    @Test
    void manyThrottledDevicesPointToALimitOfTheDirector() {
        figures.delivers(40, 3);
        for (int device = 1; device <= 5; device++) {
            figures.refusesDevice(
                    new Trouble(false, "status_429", TrafficUnit.REQUESTS, null), 30, IpAddress.v4(device));
        }

        assertThat(first(UP).subject().sender()).isNull();
        assertThat(first(UP).words().nextStep()).contains("have reached a limit");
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
    void aRolloutAsksNobodyToReturnItsDirector() {
        var drained = director("b", ExclusionReason.DRAINING);
        var step = new RolloutProgress.Step(drained.director(), true, "", 0);
        var rollout = new RolloutProgress(ClusterUpdateStatus.State.RUNNING, "1.1.0", 1, 3, "", 0, 0, 0, step);
        var notes = RolloutNote.of(UP.name(), rollout).toList();
        var listeners = List.of(figures.delivers(40, 1).build());
        var healthy = cluster(null, director("a", null), drained);
        var failing = cluster(null, director("a", null), drained, director("c", ExclusionReason.UNHEALTHY));

        assertThat(TrafficVerdict.of(listeners, List.of(healthy), List.of(), List.of(), notes))
                .map(each -> each.words().cause() + each.words().nextStep())
                .containsExactly("nothing is being lost", "a rollout of 1.1.0 is running in logs");
        assertThat(TrafficVerdict.of(listeners, List.of(failing), List.of(), List.of(), notes))
                .map(each -> each.words().nextStep())
                .containsExactly("Check c (reason of c).", "");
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
        "false, acl_denied, 10, REFUSING",
        "false, status_308, 3, REFUSING",
        "true, status_404, 3, ALL_DELIVERED LOSING",
        "true, status_404, 10, LOSING"
    })
    void newSendersBesideWorkingOnesAreNoticed(boolean lost, String code, int steps, String states) {
        figures.fails(new Trouble(lost, code, TrafficUnit.CONNECTIONS, null), false, 100, steps);

        assertThat(findings(UP)).map(each -> each.state().name()).containsExactly(states.split(" "));
    }

    @Test
    void theWorstComesFirst() {
        figures.fails(DENIED, true, 0, 2).fails(LIMITED, true, 0, 1).holds(1, 0.1);

        assertThat(findings(DOWN))
                .extracting(Finding::state)
                .containsExactly(State.LOSING, State.REFUSING, State.HOLDING, State.DIRECTORS_OUT);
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
    @CsvSource({"false, set director_framing: octet_counted", "true, sent with the framing octet_counted"})
    void suspectsAreNamedWhileTheyWait(boolean countsOctets, String advice) {
        figures.suspects(new SuspectMessages(new DirectorName("a"), IpAddress.v4(7), countsOctets))
                .holds(1, 0.1)
                .holds(1, 0.1);

        assertThat(advice("protocol: syslog")).contains("Connections to a", advice);
        assertThat(advice("protocol: syslog, director_framing: octet_counted")).doesNotContain("director_framing");
        assertThat(first(UP).subject().sender()).isEqualTo("0.0.0.7");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a Device that connects every 10 s, acl_denied, 1, 5, 6, WARNING",
        "a port scan of 18 s, acl_denied, 1, 1, 9, OK",
        "scans from everywhere, acl_denied, 30, 1, 30, OK",
        "a crawler, no_route, 1, 1, 30, OK"
    })
    void onlyAStrangerThatKeepsTryingColoursTheVerdict(
            String situation, String code, int addresses, int gap, int times, Severity expected) {
        IntStream.range(0, times)
                .forEach(i -> figures.knocks(code, i % addresses).delivers(40, gap - 1));

        assertThat(first(UP).severity()).as(situation).isEqualTo(expected);
    }

    @Test
    void aRefusedFleetColoursTheVerdictThoughNoAddressReturns() {
        IntStream.range(0, 10)
                .forEach(i -> figures.fails(DENIED, new Trouble.Occurrences(40, 0, IpAddress.v4(i)), 4, 1));

        assertThat(first(UP).severity()).isEqualTo(Severity.ERROR);
    }

    @ParameterizedTest
    @CsvSource({"2", "5", "12"})
    void aBacklogThatGrowsWarnsAlsoJustAfterEachBurstOfItsReplay(int stepsPerBurst) {
        int messages = 1000;
        for (int step = 1; step < 90; step++) {
            int delivered = step > 5 && step % stepsPerBurst == 0 ? 30 * stepsPerBurst : 0;
            messages += 40 - delivered;
            figures.spools(SpoolBacklog.State.HOLDING, 100L * messages, delivered);

            assertThat(first(UP).severity()).as("step " + step).isEqualTo(Severity.WARNING);
        }
        assertThat(first(UP).text()).contains("the backlog grows");
        assertThat(first(UP).secondsUntilFull()).as("at 5 more a second").isGreaterThan(1000);
    }

    @Test
    void aBacklogThatHasStoppedGrowingIsNotSaidToGrow() {
        for (int step = 1; step < 20; step++) {
            figures.spools(SpoolBacklog.State.HOLDING, 4000L * Math.min(step, 15), 0);
        }

        assertThat(first(UP).severity()).isEqualTo(Severity.WARNING);
        assertThat(first(UP).text()).doesNotContain("grows");
    }

    @Test
    void aClusterThatHasJustLostItsLastDirectorIsNotSaidToDeliver() {
        figures.spools(SpoolBacklog.State.EMPTY, 0, 40);

        var down = SampleFigures.cluster(null, SampleFigures.director("a", ExclusionReason.DISABLED));

        assertThat(first(down).text())
                .contains("delivered 20 messages a second")
                .doesNotContain("delivering");
    }

    @Test
    void aFaultyDiskAndAnAllowListAreNoEffectsOfAnOutage() {
        figures.fails(DENIED, true, 0, 1).spools(SpoolBacklog.State.FAULTY, 100, 0);

        assertThat(findings(DOWN))
                .hasSize(3)
                .allMatch(each -> each.circumstances().effectOf() == null);
    }

    @Test
    void whatHasEndedIsToldInThePast() {
        figures.fails(DENIED, true, 100, 2).delivers(100, 3);

        assertThat(first(UP).text())
                .isEqualTo("senders to syslog were not on the allow-list, or on the deny list:"
                        + " refused 80 messages in the last minute");
    }

    @Test
    void aSenderThatIsSlowedIsNoted() {
        figures.slows(IpAddress.v4(7));

        assertThat(findings(UP))
                .map(each -> each.severity() + " " + each.subject().sender())
                .containsExactly("OK null", "ACTIVE 0.0.0.7");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            possibly_lost | resend            | protocol: syslog, resend: off | protocol: syslog
            possibly_lost | director_protocol | protocol: udp                 | protocol: udp, director_protocol: tcp
            possibly_lost | director_protocol | protocol: udp                 | protocol: flow, source_address: none
            given_up      | spool: off        | protocol: syslog, spool: off  | protocol: syslog
            token_missing | not_required      | protocol: syslog              | protocol: syslog, token: not_required
            token_missing | not_required      | protocol: udp                 | protocol: http
            """)
    void adviceNamesASettingOnlyWhileItIsNotInForce(String code, String setting, String without, String with) {
        figures.fails(new Trouble(true, code, TrafficUnit.MESSAGES, null), true, 40, 1);

        assertThat(advice(with)).doesNotContain(setting, "Bring a Director back");
        assertThat(advice(without)).contains(setting);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            gone   | protocol: syslog             | add a syslog listener named gone
            syslog | protocol: syslog, spool: off | remove spool: off
            syslog | protocol: syslog             | set the listener's spool.dir to /former.
            syslog | protocol: udp                | rename the folder to NAME.tcp
            """)
    void aSpoolThatNoListenerUsesGetsTheEditThatIsStillToMake(String name, String keys, String edit) {
        var folder = "/former/" + name + ".tcp";
        var orphan = new SpoolBacklog(
                new ListenerName(name), "tcp", folder, SpoolBacklog.State.ORPHANED, 5, 500, 0, null, null, null, 0, 0);

        var findings = TrafficVerdict.of(List.of(), List.of(), List.of(orphan), List.of(listener(keys)), List.of());

        assertThat(findings.getFirst().words().nextStep()).contains(edit);
    }

    private static ListenerSettings listener(String keys) {
        return ConfigReader.parseYaml(
                        "listener",
                        "{name: syslog, address: ':514', target: {cluster: logs, service: in}, " + keys + "}",
                        Path.of(""),
                        _ -> null,
                        root -> ListenerSettings.KEYS.read(root, new ConfigUniquenessChecker()))
                .value();
    }

    private String advice(String keys) {
        return TrafficVerdict.of(List.of(figures.build()), List.of(UP), List.of(), List.of(listener(keys)), List.of())
                .getFirst()
                .words()
                .nextStep();
    }

    private Finding first(ClusterFigures cluster) {
        return findings(cluster).getFirst();
    }

    private List<Finding> findings(ClusterFigures cluster) {
        return TrafficVerdict.of(List.of(figures.build()), List.of(cluster), List.of());
    }
}
