package dev.usher.gateway.estate.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.estate.ParsedAccessLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Runs [FailureScenarios] under traffic and checks that each has only its expected effects. The logs of
/// all processes stay in `target/namespace-estate`. Needs root.
@Tag("failures")
@Isolated("asserts times")
class NamespaceEstateIT {

    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    /// Takes four minutes.
    @Test
    @Tag("soak")
    void everyFailureHasOnlyItsExpectedEffects() {
        int size = Integer.getInteger("estate.directors", 5);
        var folder = Path.of("target", "namespace-estate", Integer.toString(size));
        try (var estate = new NamespaceEstate(folder, CoordinationSecurity.TLS, size, 0)) {
            estate.start();
            Eventually.holds(
                    "all Directors stay healthy",
                    START_LIMIT,
                    () -> estate.allHealthyFor(Ticker.system().epochMillis(), ScenarioRunner.STABLE_TIME));
            try (var traffic = estate.startTraffic()) {
                var runner = new ScenarioRunner(estate, traffic);
                var scenarios = new FailureScenarios(estate).all();
                var runs = runner.runAll(scenarios);
                var events = traffic.stop();
                NamespaceEstate.GATEWAYS.forEach(
                        gateway -> estate.gateway(gateway).terminate());
                NamespaceEstate.GATEWAYS.forEach(
                        gateway -> assertThat(estate.gateway(gateway).exitCode(60))
                                .as(gateway)
                                .isZero());
                var findings = FailureFindings.of(new FailureFindings.Evidence(
                        size,
                        runs,
                        events,
                        estate.receivedEvents(),
                        NamespaceEstate.GATEWAYS.stream()
                                .collect(Collectors.toMap(
                                        Function.identity(), name -> ParsedAccessLog.read(estate.accessLog(name)))),
                        NamespaceEstate.GATEWAYS.stream()
                                .collect(Collectors.toMap(Function.identity(), estate::statusRecorder))));
                System.out.println(new FailureTable(findings));

                assertThat(runner.violations()).isEmpty();
                assertThat(findings.violations()).isEmpty();
                assertThat(runs).hasSameSizeAs(scenarios).isNotEmpty();
            }
        }
    }
}
