package dev.usher.gateway.estate.net;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Runs failure scenarios one after the other while events are sent. *Confined to the test's thread.*
final class ScenarioRunner {

    private static final Duration EFFECTS_LIMIT = Duration.ofSeconds(40);
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(90);
    private static final Duration PAUSE = Duration.ofMillis(400);

    /// How long everything must be healthy before the next failure. A gateway's Hazelcast client connects to
    /// one member first and to the others a second later; if that one dies before, the roster is away until
    /// the client has reached another.
    static final Duration STABLE_TIME = Duration.ofSeconds(5);

    private static final int RESPONSES_MIN = 5;

    private final NamespaceEstate estate;
    private final TestTraffic traffic;
    private final Ticker ticker = Ticker.system();
    private final List<String> violations = new ArrayList<>();

    ScenarioRunner(NamespaceEstate estate, TestTraffic traffic) {
        this.estate = estate;
        this.traffic = traffic;
    }

    /// Expected effects and recoveries that did not happen in time.
    List<String> violations() {
        return violations;
    }

    /// Runs all scenarios; stops after one from which the estate did not recover.
    List<FailureScenario.ScenarioRun> runAll(List<FailureScenario> scenarios) {
        var runs = new ArrayList<FailureScenario.ScenarioRun>();
        for (var scenario : scenarios) {
            runs.add(run(scenario));
            if (runs.getLast().recoveredMillis() < 0) {
                break;
            }
        }
        return runs;
    }

    private FailureScenario.ScenarioRun run(FailureScenario scenario) {
        continueTraffic(PAUSE);
        long failureMillis = ticker.epochMillis();
        causeFailure(scenario);
        await(scenario.name() + ": expected effects", EFFECTS_LIMIT, () -> showsEffects(scenario.expected()));
        continueTraffic(scenario.hold());
        long repairMillis = ticker.epochMillis();
        var note = scenario.repair().run();
        boolean recovered = await(
                scenario.name() + ": healthy again",
                RECOVERY_LIMIT,
                () -> estate.allHealthy() && allDirectorsAnswer(repairMillis));
        recovered = recovered && staysHealthy(scenario);
        long recoveredMillis = recovered ? Math.max(repairMillis, ticker.epochMillis() - stableMillis(scenario)) : -1;
        continueTraffic(PAUSE);
        var run = new FailureScenario.ScenarioRun(scenario, failureMillis, repairMillis, recoveredMillis, note);
        System.out.println(estate.directors().size() + " Directors: " + scenario.name() + ": "
                + (repairMillis - failureMillis) + " ms, then " + (recoveredMillis - repairMillis) + " ms " + note);
        return run;
    }

    private void causeFailure(FailureScenario scenario) {
        try {
            scenario.failure().run();
        } catch (AssertionError timeout) {
            violations.add(scenario.name() + ": " + timeout.getMessage());
        }
    }

    private static long stableMillis(FailureScenario scenario) {
        return scenario.expected().mayLeaveRoster().isEmpty() ? 0 : STABLE_TIME.toMillis();
    }

    /// A cluster that was split into several parts may merge in steps, so it must stay healthy for a while.
    private boolean staysHealthy(FailureScenario scenario) {
        if (scenario.expected().mayLeaveRoster().isEmpty()) {
            return true;
        }
        return await(
                scenario.name() + ": stays healthy",
                RECOVERY_LIMIT,
                () -> estate.allHealthyFor(ticker.epochMillis(), STABLE_TIME));
    }

    private boolean showsEffects(ExpectedEffects expected) {
        return NamespaceEstate.GATEWAYS.stream().allMatch(gateway -> {
            var status = estate.statusRecorder(gateway).latest();
            return status != null && expected.isShownBy(gateway, status);
        });
    }

    /// Whether every Director has answered through every gateway since `sinceMillis`.
    private boolean allDirectorsAnswer(long sinceMillis) {
        return NamespaceEstate.GATEWAYS.stream()
                .allMatch(gateway -> estate.directors().stream()
                        .allMatch(director -> traffic.answeredCount(gateway, director, sinceMillis) >= RESPONSES_MIN));
    }

    private boolean await(String description, Duration limit, BooleanSupplier condition) {
        try {
            Eventually.holds(description, limit, condition);
            return true;
        } catch (AssertionError timeout) {
            NamespaceEstate.GATEWAYS.forEach(gateway -> violations.add(timeout.getMessage() + "; " + gateway + " shows "
                    + estate.statusRecorder(gateway).latest()));
            return false;
        }
    }

    private void continueTraffic(Duration time) {
        long until = ticker.nanos() + time.toNanos();
        Eventually.holds(time + " of traffic", time.plusSeconds(30), () -> ticker.nanos() - until >= 0);
    }
}
