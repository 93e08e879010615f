package dev.usher.gateway.estate.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Tests the permanent loss of two of three Directors.
@Tag("soak")
@Tag("failures")
@Isolated("loads the machine")
class LostMajorityIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Path FOLDER = Path.of("target", "namespace-estate", "lost-majority");
    private static final Set<String> LOST = Set.of("d2", "d3");
    private static final List<String> REPAIRED = List.of("d1", "d4", "d5");

    @Test
    void aNewConfigurationRestoresTheQuorum() {
        try (var estate = new NamespaceEstate(FOLDER, CoordinationSecurity.PLAINTEXT, 3, 2)) {
            estate.start();
            Eventually.holds("all Directors are healthy", LIMIT, estate::allHealthy);
            try (var traffic = estate.startTraffic()) {
                long failureMillis = traffic.nowMillis();
                LOST.forEach(director -> {
                    estate.director(director).kill();
                    estate.sidecar(director).kill();
                });
                awaitAtAllGateways(
                        estate,
                        "no quorum, and one healthy Director",
                        status ->
                                !status.hasQuorum() && status.healthyDirectors().equals(Set.of("d1")));
                assertAnswers(traffic, "d1");

                estate.configure(REPAIRED);
                long repairMillis = traffic.nowMillis();
                List.of("d4", "d5").forEach(estate::startDirector);
                List.of("d4", "d5").forEach(estate::startSidecar);
                estate.sidecar("d1").terminate();
                assertThat(estate.sidecar("d1").exitCode(60)).isZero();
                estate.startSidecar("d1");
                for (var gateway : NamespaceEstate.GATEWAYS) {
                    restart(estate, gateway);
                }
                Eventually.holds("three Directors are healthy again", LIMIT, estate::allHealthy);
                REPAIRED.forEach(director -> assertAnswers(traffic, director));

                var events = traffic.stop();
                var received = estate.receivedEvents();
                assertThat(events.stream().filter(event -> !event.ok()))
                        .as("only events in flight at the killed Directors, or sent to a restarting gateway, may fail")
                        .allMatch(
                                event -> event.endMillis() < failureMillis + 3_000 || event.atMillis() > repairMillis);
                assertThat(events.stream().filter(TimedEvent::ok))
                        .allMatch(event -> received.withId(event.id()).size() == 1);
            }
        }
    }

    /// Restarts one gateway, while the other one serves.
    private static void restart(NamespaceEstate estate, String gateway) {
        estate.gateway(gateway).terminate();
        assertThat(estate.gateway(gateway).exitCode(60)).isZero();
        estate.startGateway(gateway);
        Eventually.holds(gateway + " shows the new cluster", LIMIT, () -> {
            var status = estate.statusRecorder(gateway).latest();
            return status != null
                    && status.allHealthy()
                    && status.directorsInRoster().equals(Set.copyOf(REPAIRED));
        });
    }

    private static void awaitAtAllGateways(
            NamespaceEstate estate, String description, Predicate<ObservedClusterStatus> condition) {
        Eventually.holds(
                description,
                LIMIT,
                () -> NamespaceEstate.GATEWAYS.stream().allMatch(gateway -> {
                    var status = estate.statusRecorder(gateway).latest();
                    return status != null && condition.test(status);
                }));
    }

    private static void assertAnswers(TestTraffic traffic, String director) {
        long since = traffic.nowMillis();
        NamespaceEstate.GATEWAYS.forEach(gateway -> Eventually.holds(
                director + " answers through " + gateway,
                LIMIT,
                () -> traffic.answeredCount(gateway, director, since) >= 20));
    }
}
