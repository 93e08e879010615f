package dev.usher.gateway.control.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.status.AnswerCounts;
import dev.usher.membership.protocol.proto.UpdateStep.Phase;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// How the first step of a rollout is judged by the reports of several gateways, and by ports.
@Tag("full")
class SoakFindingsTest {
    private static final ServiceName HTTP = new ServiceName("http");
    private static final ServiceName SYSLOG = new ServiceName("syslog");
    private static final Map<ServiceName, Boolean> OPEN = Map.of(HTTP, true, SYSLOG, true);
    private static final Map<ServiceName, Boolean> SYSLOG_CLOSED = Map.of(HTTP, true, SYSLOG, false);

    private final ScriptedRollout cluster = new ScriptedRollout(3);

    SoakFindingsTest() {
        cluster.director(1).ports = OPEN;
        cluster.configure("'method': 'immediate', 'version': '2.5.0', 'health_timeout': '5s', 'soak': '20s'");
        cluster.run(3);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void aStepSaysWhetherOnlyChecksHaveJudgedIt(int requests, boolean withoutTraffic) {
        otherReports(new TrafficSinceReturn(requests, 0, 9, 0, false), true, 0);

        assertThat(after(20).state()).isEqualTo(RolloutStep.State.DONE);
        assertThat(after(0).checks().withoutTraffic()).isEqualTo(withoutTraffic);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 60_000})
    void aReportIsAwaitedForAsLongAsItsGatewayLives(long ageMillis) {
        cluster.reports = List.of(new SoakReport.Received("g2", SoakReport.NONE, true, ageMillis));
        assertThat(after(1_000).state()).isEqualTo(RolloutStep.State.SOAKING);
        assertThat(cluster.summary()).isEqualTo("waiting: no report on the soak of d1 from g2");

        cluster.reports = List.of(new SoakReport.Received("g2", SoakReport.NONE, false, ageMillis));
        assertThat(after(1).state()).isEqualTo(RolloutStep.State.DONE);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "too few errors for a rollback, 4, 4, 4, 4, 0",
        "broken connections, 3, 3, 3, 0, 0",
        "beside peers that fail too, 50, 50, 50, 50, 100",
        "beside another service that works, 999, 2, 2, 2, 0"
    })
    void aVersionThatHasOnlyFailedPassesOnlyOnceItAnswersWell(
            String name, int requests, int errors, int httpRequests, int httpFaults, int otherErrors) {
        var answers = new ServiceAnswers(
                new AnswerCounts(httpRequests, 0, 0, httpFaults, 0), new AnswerCounts(100, 0, 0, otherErrors, 0));
        var failed = new TrafficSinceReturn(requests, errors, 100, otherErrors, false, Map.of(HTTP, answers));
        otherReports(failed, true, 0);
        assertThat(after(1_000).state()).as(name).isEqualTo(RolloutStep.State.SOAKING);
        assertThat(cluster.summary()).startsWith("waiting: d1 has yet to serve requests");

        var good = new ServiceAnswers(new AnswerCounts(100, 0, 0, 0, 0), AnswerCounts.NONE);
        otherReports(failed.plus(new TrafficSinceReturn(100, 0, 0, 0, false, Map.of(HTTP, good))), true, 0);
        assertThat(after(1).state()).as(name).isEqualTo(RolloutStep.State.DONE);
    }

    @Test
    void aGatewayThatReadsTheStepLateKeepsTheFailuresSinceItsOwnHold() {
        var watch = new SoakWatch();
        cluster.report(Phase.INSTALLING, "");
        watch.next(null, cluster.observe(), 0);
        cluster.report(Phase.INSTALLED, "");
        cluster.director(1).traffic = new TrafficSinceReturn(9, 9, 18, 0, false);

        assertThat(watch.next(cluster.rollout(), cluster.observe(), 1).traffic().errors())
                .isEqualTo(9);
    }

    @Test
    void aGatewayThatEndsItsHoldLateGetsAWholeSoak() {
        var other = new SoakWatch();
        var view = new ScriptedRollout(3);
        var installing = cluster.director(1).status.getUpdateStep().toBuilder().setPhase(Phase.INSTALLING);
        view.director(1).status.setUpdateStep(installing);
        int second = 0;
        for (; second < 100 && after(0).state() == RolloutStep.State.SOAKING; second++) {
            var observed = (second <= 25 ? view : cluster).observe();
            var report = other.next(cluster.rollout(), observed, TimeUnit.SECONDS.toNanos(second));
            cluster.reports = List.of(new SoakReport.Received("g2", report, true, 0));
            cluster.run(1);
        }

        assertThat(second).isEqualTo(25 + 20 + 1);
    }

    @Test
    void theFailuresOfAGatewayThatHasStoppedStillCount() {
        otherReports(new TrafficSinceReturn(9, 9, 9, 0, false), false, 60_000);

        assertThat(after(10).problem()).startsWith("failed 9 of 9");
    }

    @ParameterizedTest
    @CsvSource({"true, FAILED", "false, DONE"})
    void anEjectionCountsWhileItsGatewayLives(boolean live, RolloutStep.State end) {
        otherReports(new TrafficSinceReturn(9, 3, 9, 0, true), live, 0);

        assertThat(after(80).state()).isEqualTo(end);
    }

    @Test
    void aDirectorThatOnlyItsSidecarReachesIsRolledBack() {
        cluster.director(1).reachable = false;

        assertThat(after(11).problem()).isEqualTo("did not stay healthy at 2.5.0");
    }

    @Test
    void aDirectorThatAnotherGatewayReachesIsNotRolledBack() {
        cluster.director(1).reachable = false;
        otherReports(TrafficSinceReturn.NONE, true, 0);

        assertThat(after(100).state()).isEqualTo(RolloutStep.State.SOAKING);
    }

    @Test
    void theTargetMayBeTheFirstThatACoordinatorLosesAndTheLastThatItRegains() {
        cluster.run(15);
        cluster.director(1).reachable = false;
        cluster.run(2);
        cluster.machines.forEach(machine -> machine.reachable = false);
        cluster.run(100);
        cluster.director(2).reachable = true;
        cluster.run(2);
        cluster.director(1).reachable = true;

        assertThat(after(20).state()).isEqualTo(RolloutStep.State.DONE);
    }

    @Test
    void repeatedLossesOfAllDirectorsDoNotAddUpToAFailure() {
        for (int i = 0; i < 5; i++) {
            cluster.machines.forEach(machine -> machine.reachable = false);
            cluster.run(20);
            cluster.director(2).reachable = true;
            cluster.run(4);
            cluster.director(1).reachable = true;
            cluster.run(2);
        }

        assertThat(after(20).state()).isEqualTo(RolloutStep.State.DONE);
    }

    @Test
    void aGatewayThatHasMissedTheDrainLeavesOutTheTrafficOfTheOldVersion() {
        var watch = new SoakWatch();
        var old = new TrafficSinceReturn(1_000_000, 0, 2_000_000, 0, false);
        var since = new TrafficSinceReturn(9, 9, 18, 0, false);
        cluster.director(1).traffic = old;
        watch.next(cluster.rollout(), cluster.observe(), 0);

        cluster.director(1).traffic = old.plus(since);

        assertThat(watch.next(cluster.rollout(), cluster.observe(), 1).traffic())
                .isEqualTo(since);
    }

    @Test
    void aPortThatAnotherGatewayReachesIsOpen() {
        cluster.director(1).ports = SYSLOG_CLOSED;
        otherReports(TrafficSinceReturn.NONE, true, 0);

        assertThat(after(20).state()).isEqualTo(RolloutStep.State.DONE);
    }

    @Test
    void aPortThatOnlyAnotherGatewayReachedIsRequiredButNotJudgedByThisOne() {
        cluster.director(2).ports = SYSLOG_CLOSED;
        cluster.run(21);
        var drain = SoakReport.drainOf(
                cluster.rollout().stepId(cluster.rollout().steps().get(1)));
        cluster.reports = List.of(new SoakReport.Received(
                "g2", new SoakReport(drain, TrafficSinceReturn.NONE, false, 0, OPEN, 0, false, false), false, 0));

        cluster.run(100);

        assertThat(cluster.summary()).isEqualTo("waiting: no gateway can connect to syslog of d2");
    }

    @Test
    void aRemovedServiceIsNoLongerRequired() {
        cluster.director(1).ports = Map.of(HTTP, true);

        assertThat(after(20).state()).isEqualTo(RolloutStep.State.DONE);
    }

    @Test
    void aVersionThatClosesAllPortsIsRolledBack() {
        cluster.director(1).ports = Map.of(HTTP, false, SYSLOG, false);
        cluster.director(2).ports = OPEN;

        assertThat(after(20).problem()).isEqualTo("no longer accepts connections for http, syslog at 2.5.0");
    }

    @Test
    void aGatewayThatFindsNoOpenPortAtAnyDirectorFailsNoVersion() {
        cluster.director(1).ports = Map.of(HTTP, false, SYSLOG, false);

        cluster.run(100);

        assertThat(cluster.summary()).isEqualTo("waiting: no gateway can connect to http, syslog of d1");
    }

    @Test
    void noPortIsTriedOfADirectorThatCannotBeNext() {
        cluster.run(20);
        cluster.director(3).enabled = false;

        assertThat(SoakWatch.portsToTry(cluster.rollout(), cluster.observe(), cluster.now))
                .containsExactly(new DirectorName("d2"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "hangs, 5, 5, 0, 0, 0, FAILED, FAILED",
        "hangs for some requests, 20, 5, 0, 0, 0, FAILED, FAILED",
        "one endless long poll, 1, 0, 1, 0, 0, SOAKING, DONE",
        "no answer yet beside slow peers, 9, 0, 9, 0, 50, SOAKING, DONE",
        "only abandoned requests, 4, 4, 0, 0, 0, SOAKING, SOAKING",
        "a few abandoned requests, 50, 6, 0, 0, 0, DONE, DONE",
        "as slow as its peers, 50, 0, 30, 0, 50, DONE, DONE",
        "times out as its peers do, 50, 40, 10, 80, 20, SOAKING, DONE",
        "no answer yet beside peers that hang, 9, 0, 9, 80, 20, SOAKING, DONE",
        "open streams, 9, 0, 0, 0, 0, DONE, DONE"
    })
    void missingAnswersAreComparedWithThoseOfThePeers(
            String name,
            int requests,
            int unanswered,
            int waiting,
            int otherUnanswered,
            int otherWaiting,
            RolloutStep.State afterSoak,
            RolloutStep.State end) {
        var answers = new ServiceAnswers(
                new AnswerCounts(requests, unanswered, waiting, unanswered, 0),
                new AnswerCounts(100, otherUnanswered, otherWaiting, otherUnanswered, 0));
        otherReports(new TrafficSinceReturn(999, 0, 999, 0, false, Map.of(HTTP, answers)), true, 0);

        assertThat(after(20).state()).as(name).isEqualTo(afterSoak);
        assertThat(after(600).state()).as(name).isEqualTo(end);
    }

    @ParameterizedTest
    @CsvSource({"0, FAILED", "90, SOAKING"})
    void aBusyServiceHidesNoErrorsOfAQuietOne(int otherFaults, RolloutStep.State end) {
        var answers = new ServiceAnswers(new AnswerCounts(9, 0, 0, 9, 0), new AnswerCounts(100, 0, 0, otherFaults, 0));
        otherReports(new TrafficSinceReturn(999, 9, 999, otherFaults, false, Map.of(HTTP, answers)), true, 0);

        assertThat(after(20).state()).isEqualTo(end);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "all are full, 87, 87, 68, 68, DONE",
        "the smallest is far fuller than its peers, 60, 60, 10, 10, DONE",
        "accepts nothing beside full peers, 100, 100, 68, 68, SOAKING",
        "accepts nothing beside peers that are barely full, 100, 100, 10, 10, FAILED",
        "refuses beside peers with stray refusals, 60, 60, 2, 2, FAILED",
        "refuses beside peers with internal errors, 60, 60, 10, 0, FAILED",
        "has internal errors beside full peers, 60, 0, 10, 10, FAILED"
    })
    void refusalsAreExcusedOnlyWhileADirectorAcceptsAndItsPeersRefuse(
            String name, int faults, int refusals, int otherFaults, int otherRefusals, RolloutStep.State end) {
        var answers = new ServiceAnswers(
                new AnswerCounts(100, 0, 0, faults, refusals), new AnswerCounts(100, 0, 0, otherFaults, otherRefusals));
        otherReports(new TrafficSinceReturn(100, faults, 100, otherFaults, false, Map.of(HTTP, answers)), true, 0);

        assertThat(after(20).state()).as(name).isEqualTo(end);
    }

    /// Its senders reach the new version only when it is back, or when the shared address has moved.
    @ParameterizedTest
    @CsvSource({"10, 30", "999, 65"})
    void aGatewayThatLosesAllDirectorsMakesTheSoakBeginAgain(int awaySeconds, int soakSeconds) {
        var other = new SoakWatch();
        int second = 0;
        for (; second < 100 && after(0).state() == RolloutStep.State.SOAKING; second++) {
            var view = new ScriptedRollout(3);
            for (var machine : view.machines) {
                machine.reachable = second >= awaySeconds;
            }
            var report = other.next(cluster.rollout(), view.observe(), TimeUnit.SECONDS.toNanos(second));
            cluster.reports = List.of(new SoakReport.Received("g2", report, true, 0));
            cluster.run(1);
        }

        assertThat(second).isEqualTo(soakSeconds + 1);
        assertThat(after(0).state()).isEqualTo(RolloutStep.State.DONE);
    }

    private void otherReports(TrafficSinceReturn traffic, boolean live, long ageMillis) {
        var report = new SoakReport(
                cluster.rollout().stepId(after(0)),
                traffic,
                !traffic.ejected(),
                traffic.ejected() ? 60_000 : 0,
                OPEN,
                0,
                false,
                false);
        cluster.reports = List.of(new SoakReport.Received("g2", report, live, ageMillis));
    }

    private RolloutStep after(int seconds) {
        cluster.run(seconds);
        return cluster.rollout().steps().getFirst();
    }
}
