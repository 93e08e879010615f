package dev.usher.gateway.data.director.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.probe.ProbeResult;
import dev.usher.foundation.probe.ProbeTarget;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.DirectorTls;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.director.EndpointHealth.Address;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.TestCertificates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HealthMonitorTest {

    private static final HealthSettings CHECK =
            SampleClusters.healthCheck(Duration.ofMillis(500), Duration.ofMillis(400));

    private final FakeTicker time = new FakeTicker();
    private final ManualHealthChecks checks = new ManualHealthChecks();
    private final DirectorStateRegistry directorStates = new DirectorStateRegistry();
    private final List<ReportedHealthChange> emitted = new ArrayList<>();
    private final List<String> cut = new ArrayList<>();
    private final HealthMonitor monitor = new HealthMonitor(
            directorStates,
            new HealthMonitorDependencies(
                    checks,
                    new ServiceTransports(),
                    ReportedHealthChange.addingTo(emitted),
                    time,
                    time,
                    (state, outage) -> cut.add(state.name() + " " + outage),
                    null));
    private long version;

    @BeforeEach
    void applyTwoDirectors() {
        apply(CHECK, SampleClusters.directors(2));
    }

    @Test
    void onePassedCheckIsEnoughAtTheStart() {
        assertThat(state(1).passesHealthChecks()).isFalse();

        pass(1);

        assertThat(state(1).passesHealthChecks()).isTrue();
        assertThat(emitted).containsExactly(changed(1, true, "answered 127.0.0.1:1"));
    }

    @Test
    void allDirectorsAreCheckedOnceEachIsUpOrDown() {
        pass(1);
        refuse(2);
        assertThat(monitor.allDirectorsChecked()).isFalse();

        refuse(2);

        assertThat(monitor.allDirectorsChecked()).isTrue();
        assertThat(state(2).healthStatus().health()).isEqualTo(DirectorHealth.DOWN);
    }

    @Test
    void aDirectorThatIsAddedLaterLeavesTheGatewayReady() {
        pass(1);
        pass(2);
        assertThat(monitor.allDirectorsChecked()).isTrue();

        apply(CHECK, SampleClusters.directors(3));

        assertThat(monitor.allDirectorsChecked()).isTrue();
        assertThat(monitor.directorStatuses().getLast().health()).isEqualTo("unknown");
    }

    @Test
    void aSilentDirectorIsToldFromOneThatRefuses() {
        pass(1);
        pass(2);

        refuse(1);
        refuse(1);
        timeOut(2);
        timeOut(2);

        assertThat(cut).containsExactly("director-1 FAILED_CHECKS", "director-2 SILENT");
        assertThat(emitted).last().isEqualTo(changed(2, false, "timeout 127.0.0.1:2, answer of the test"));
    }

    @Test
    void aDownDirectorIsUpAfterEnoughPassedChecks() {
        refuse(1);
        refuse(1);

        pass(1);
        assertThat(state(1).passesHealthChecks()).isFalse();

        pass(1);
        assertThat(state(1).passesHealthChecks()).isTrue();
    }

    @Test
    void anEjectionRunsTheNextCheckAtOnce() {
        pass(1);

        eject(1);

        assertThat(checks.firstRunning(1).runNowCount).isEqualTo(1);
        assertThat(emitted).last().isEqualTo(changed(1, false, "reset"));
    }

    @Test
    void failedRequestsRunTheNextCheckAtOnceButAtMostEvery100Millis() {
        pass(1);
        for (int i = 0; i < 50; i++) {
            monitor.onFailure(endpoint(1));
        }
        assertThat(checks.firstRunning(1).runNowCount).isEqualTo(1);

        time.advance(Duration.ofMillis(100));
        monitor.onFailure(endpoint(1));

        assertThat(checks.firstRunning(1).runNowCount).isEqualTo(2);
    }

    @Test
    void anEjectedServiceReturnsAfterPassedChecksInQuickSuccession() {
        pass(1);
        eject(1);

        passRecoveryCheck(1);
        assertThat(state(1).healthStatus().health()).isEqualTo(DirectorHealth.EJECTED);
        time.advance(Duration.ofMillis(20));
        assertThat(checks.lastRunning(1).runNowCount).isEqualTo(1);

        passRecoveryCheck(1);
        assertThat(state(1).healthStatus().health()).isEqualTo(DirectorHealth.UP);
        assertThat(checks.firstRunning(1).stopped).isFalse();
        assertThat(checks.lastRunning(1)).as("its own checks have ended").isSameAs(checks.firstRunning(1));
        assertThat(emitted).last().isEqualTo(changed(1, true, "answered 127.0.0.1:1"));
    }

    @Test
    void anEjectedDirectorThatFailsItsChecksIsDown() {
        pass(1);
        eject(1);

        refuse(1);
        refuse(1);

        assertThat(state(1).healthStatus().health()).isEqualTo(DirectorHealth.DOWN);
        assertThat(cut).containsExactly("director-1 FAILED_CHECKS");
        pass(1);
        pass(1);
        assertThat(state(1).healthStatus().health()).isEqualTo(DirectorHealth.UP);
    }

    @Test
    void aFailedCheckRestartsTheCountOfPassedOnes() {
        pass(1);
        eject(1);

        passRecoveryCheck(1);
        checks.lastRunning(1).answer(ProbeResult.Cause.REFUSED);
        passRecoveryCheck(1);

        assertThat(state(1).healthStatus().health()).isEqualTo(DirectorHealth.EJECTED);
    }

    @Test
    void aFlappingServiceStaysEjectedThoughItsChecksPass() {
        pass(1);
        eject(1);
        passRecoveryCheck(1);
        passRecoveryCheck(1);
        eject(1);
        passRecoveryCheck(1);
        passRecoveryCheck(1);
        passRecoveryCheck(1);
        assertThat(state(1).healthStatus().health()).isEqualTo(DirectorHealth.EJECTED);
        int asked = checks.lastRunning(1).runNowCount;

        time.advance(Duration.ofSeconds(1));
        assertThat(checks.lastRunning(1).runNowCount).isEqualTo(asked + 1);
        passRecoveryCheck(1);

        assertThat(state(1).healthStatus().health()).isEqualTo(DirectorHealth.UP);
    }

    @Test
    void aServiceThatMustStayEjectedHasOnlyOneScheduledCheck() {
        pass(1);
        eject(1);
        passRecoveryCheck(1);
        passRecoveryCheck(1);
        eject(1);
        for (int i = 0; i < 50; i++) {
            passRecoveryCheck(1);
        }

        assertThat(time.pending()).isEqualTo(1);
    }

    @Test
    void aServiceWithoutHealthChecksReturnsWhenItsPortAcceptsConnections() {
        var director = new Director(
                SampleClusters.EU_WEST,
                DirectorSettings.of(
                        new DirectorName("director-1"),
                        "127.0.0.1",
                        8081,
                        Map.of(SampleClusters.HTTP, 1, new ServiceName("push"), 77)),
                Director.Eligibility.ELIGIBLE,
                0,
                false);
        apply(CHECK, List.of(director));
        pass(1);
        var push = directorStates.of(director).endpoint(new Address(new ServiceName("push"), "127.0.0.1", 77));
        assertThat(push.ejectUnreachable("refused", time.nanos())).isTrue();

        monitor.onEjected(push);

        assertThat(state(1).healthStatus().reason()).isEqualTo("push: refused");
        assertThat(checks.firstRunning(77).check.target()).isEqualTo(new ProbeTarget.Tcp("127.0.0.1", 77, null));
        passRecoveryCheck(77);
        passRecoveryCheck(77);
        assertThat(push.ejection()).isNull();
    }

    /// A port whose TLS handshakes fail still accepts connections.
    @Test
    void aServiceWithTlsReturnsWhenItsTlsHandshakesSucceed() {
        var push = new ServiceName("push");
        var director = new Director(
                SampleClusters.EU_WEST,
                DirectorSettings.of(
                        new DirectorName("director-1"), "127.0.0.1", 8081, Map.of(SampleClusters.HTTP, 1, push, 77)),
                Director.Eligibility.ELIGIBLE,
                0,
                false);
        applyWithTls(director, push, tls("wrong.internal"));
        pass(1);
        var endpoint = directorStates.of(director).endpoint(new Address(push, "127.0.0.1", 77));
        assertThat(endpoint.ejectUnreachable("TLS failed", time.nanos())).isTrue();
        monitor.onEjected(endpoint);
        assertThat(checks.firstRunning(77).check.target())
                .isEqualTo(new ProbeTarget.Tcp("127.0.0.1", 77, new HealthCheckTls(tls("wrong.internal"), null)));

        // Otherwise the endpoint could never return after the mistake in the settings was mended.
        applyWithTls(director, push, tls("right.internal"));

        assertThat(checks.firstRunning(77).check.target())
                .isEqualTo(new ProbeTarget.Tcp("127.0.0.1", 77, new HealthCheckTls(tls("right.internal"), null)));
        passRecoveryCheck(77);
        passRecoveryCheck(77);
        assertThat(endpoint.ejection()).isNull();
    }

    private static DirectorTls tls(String serverName) {
        return new DirectorTls(new ServiceSettings.Tls("", serverName), new TestCertificates().trustManager());
    }

    private void applyWithTls(Director director, ServiceName service, DirectorTls tls) {
        var cluster = SampleClusters.cluster(BalancingPolicy.LEAST_REQUESTS, CHECK, List.of(director));
        monitor.apply(SampleClusters.snapshot(
                ++version,
                new Cluster(
                        cluster.name(),
                        true,
                        cluster.directors(),
                        null,
                        false,
                        cluster.tokens(),
                        List.of(),
                        cluster.policies(),
                        Map.of(service, new Cluster.Service(ServiceSettings.Protocol.AUTO, tls)))));
    }

    @Test
    void aSnapshotRestartsOnlyChangedChecks() {
        var first = checks.firstRunning(1);
        pass(1);

        apply(CHECK, List.of(SampleClusters.director("director-1", 1), SampleClusters.director("director-3", 3)));

        assertThat(checks.firstRunning(1)).isSameAs(first);
        assertThat(checks.started).hasSize(3);
        assertThat(checks.started.get(1).stopped).isTrue();
        assertThat(directorStates.all())
                .extracting(state -> state.name().value())
                .containsExactlyInAnyOrder("director-1", "director-3");
        assertThat(state(1).passesHealthChecks()).isTrue();
    }

    @Test
    void aNewIntervalKeepsTheKnownHealth() {
        pass(1);

        apply(SampleClusters.healthCheck(Duration.ofSeconds(5), Duration.ofSeconds(1)), SampleClusters.directors(2));

        assertThat(state(1).passesHealthChecks()).isTrue();
        assertThat(checks.firstRunning(1).check.timeouts().slow()).isEqualTo(Duration.ofSeconds(1));
        assertThat(checks.started.getFirst().stopped).isTrue();
    }

    @Test
    void aNewIntervalDoesNotEndAnEjectionSooner() {
        pass(1);
        eject(1);
        apply(SampleClusters.healthCheck(Duration.ofSeconds(5), Duration.ofSeconds(1)), SampleClusters.directors(2));

        var endpointCheck = checks.firstRunning(1);
        var directorCheck = checks.lastRunning(1);
        directorCheck.answer(ProbeResult.Cause.ANSWERED);
        directorCheck.answer(ProbeResult.Cause.ANSWERED);
        endpointCheck.answer(ProbeResult.Cause.ANSWERED);
        assertThat(state(1).healthStatus().health()).isEqualTo(DirectorHealth.EJECTED);

        endpointCheck.answer(ProbeResult.Cause.ANSWERED);
        assertThat(state(1).healthStatus().health()).isEqualTo(DirectorHealth.UP);
    }

    @Test
    void aNewPortGetsItsShareAfterItsFirstCheck() {
        pass(1);

        apply(CHECK, List.of(SampleClusters.director("director-1", 11), SampleClusters.director("director-2", 2)));

        assertThat(state(1).healthStatus().health()).isEqualTo(DirectorHealth.MOVED);
        pass(11);
        assertThat(state(1).checkedHealth()).isEqualTo(DirectorHealth.UP);
    }

    @Test
    void resultsOfStoppedChecksAreIgnored() {
        var first = checks.firstRunning(1);
        var state = state(1);
        apply(CHECK, List.of(SampleClusters.director("director-2", 2)));

        first.answer(ProbeResult.Cause.ANSWERED);

        assertThat(state.passesHealthChecks()).isFalse();
        assertThat(emitted).isEmpty();
    }

    @Test
    void aDirectorWithoutTheServiceToCheckIsDown() {
        var check = new HealthSettings(
                HealthSettings.CheckKind.TCP,
                new ServiceName("metrics"),
                "/",
                CHECK.interval(),
                CHECK.timeout(),
                CHECK.silenceTimeout(),
                CHECK.healthyAfter(),
                CHECK.unhealthyAfter());

        apply(check, SampleClusters.directors(1));

        assertThat(state(1).healthStatus().reason()).isEqualTo("it has no service metrics to check");
        assertThat(state(1).passesHealthChecks()).isFalse();
    }

    @Test
    void directorStatusesHaveHealthReasonAndTime() {
        pass(1);
        time.advance(Duration.ofSeconds(3));

        var statuses = monitor.directorStatuses();

        assertThat(statuses).hasSize(2);
        assertThat(statuses.getFirst().health()).isEqualTo("healthy");
        assertThat(statuses.getFirst().healthy()).isTrue();
        assertThat(statuses.getFirst().healthSinceEpochMillis()).isEqualTo(time.epochMillis() - 3_000);
        assertThat(statuses.getLast().health()).isEqualTo("unknown");
        assertThat(statuses.getLast().reason()).isEqualTo("not checked yet");
    }

    /// A rollout holds its Director as a drain does, and the sidecar updates when its heartbeats count none in flight.
    @Test
    void aDrainingDirectorCountsAsBusyUntilItsSpansHaveLingered() {
        var directors = SampleClusters.directors(2);
        pass(1);
        state(1).recordSpansTaken(
                        time.nanos(), time.nanos(), Duration.ofMillis(300).toNanos());
        assertThat(monitor.directorStatuses().getFirst().inFlight()).isZero();
        var draining = directors
                .getFirst()
                .withEligibility(
                        Director.Eligibility.DRAINING,
                        time.nanos() + Duration.ofMinutes(1).toNanos());

        apply(CHECK, List.of(draining, directors.getLast()));

        time.advance(Duration.ofMillis(299));
        assertThat(monitor.directorStatuses().getFirst().inFlight()).isOne();
        assertThat(monitor.statusOf(draining).inFlight()).isOne();
        time.advance(Duration.ofMillis(1));
        assertThat(monitor.directorStatuses().getFirst().inFlight()).isZero();
        assertThat(monitor.statusOf(draining).inFlight()).isZero();
    }

    @Test
    void aNewcomerOfAPoolStartsSlowlyAndLeavesTheGatewayReady() {
        var balancing = SampleClusters.balancing("slow_start: 100s");
        monitor.apply(
                SampleClusters.snapshot(++version, SampleClusters.cluster(balancing, SampleClusters.poolDirectors(1))));
        pass(1);
        assertThat(monitor.allDirectorsChecked()).isTrue();
        time.advance(Duration.ofSeconds(5));

        monitor.apply(
                SampleClusters.snapshot(++version, SampleClusters.cluster(balancing, SampleClusters.poolDirectors(2))));

        assertThat(monitor.allDirectorsChecked()).isTrue();
        assertThat(monitor.directorStatuses().getLast().rotation().weight()).isZero();
        pass(2);
        assertThat(monitor.directorStatuses().getLast().rotation().weight()).isEqualTo(10);
    }

    private void apply(HealthSettings check, List<Director> directors) {
        monitor.apply(SampleClusters.snapshot(
                ++version, SampleClusters.cluster(BalancingPolicy.LEAST_REQUESTS, check, directors)));
    }

    private void eject(int number) {
        var endpoint = endpoint(number);
        assertThat(endpoint.ejectUnreachable("reset", time.nanos())).isTrue();
        monitor.onEjected(endpoint);
    }

    private EndpointHealth endpoint(int number) {
        return state(number).endpoint(new Address(SampleClusters.HTTP, "127.0.0.1", number));
    }

    /// Passes the check that an ejected service needs to return.
    private void passRecoveryCheck(int port) {
        checks.lastRunning(port).answer(ProbeResult.Cause.ANSWERED);
    }

    private void pass(int port) {
        checks.firstRunning(port).answer(ProbeResult.Cause.ANSWERED);
    }

    private void refuse(int port) {
        checks.firstRunning(port).answer(ProbeResult.Cause.REFUSED);
    }

    private void timeOut(int port) {
        checks.firstRunning(port).answer(ProbeResult.Cause.TIMEOUT);
    }

    private DirectorRuntimeState state(int number) {
        return directorStates.of(SampleClusters.directors(2).get(number - 1));
    }

    private ReportedHealthChange changed(int number, boolean healthy, String reason) {
        return new ReportedHealthChange(state(number).toString(), healthy, reason);
    }
}
