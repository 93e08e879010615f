package dev.usher.gateway.estate.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.JavaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Tests a change of the Hazelcast version: its open-source edition has no rolling upgrade, so all sidecars
/// of a cluster must be stopped before the first one starts with the new version.
@Tag("soak")
@Tag("failures")
@Isolated("loads the machine")
class NewVersionIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Path OLDER_HAZELCAST =
            Path.of("target", "older", "hazelcast.jar").toAbsolutePath();
    private static final Path FOLDER = Path.of("target", "namespace-estate", "new-version");
    private static final int EVENTS_MIN = 50;

    @Test
    void aNewHazelcastVersionNeedsARestartOfAllSidecars() {
        assertThat(Files.exists(OLDER_HAZELCAST))
                .as(OLDER_HAZELCAST + " (expected: copied by -Psoak)")
                .isTrue();
        try (var estate = new NamespaceEstate(FOLDER, CoordinationSecurity.PLAINTEXT, 3, 0)) {
            estate.useHazelcast(OLDER_HAZELCAST);
            estate.start();
            Eventually.holds("healthy with the older version", LIMIT, estate::allHealthy);
            try (var traffic = estate.startTraffic()) {
                estate.useHazelcast(null);
                assertSingleSidecarIsRejected(estate, "d2");
                estate.directors().stream()
                        .map(estate::sidecar)
                        .filter(JavaProcess::alive)
                        .forEach(JavaProcess::terminate);
                estate.directors().forEach(director -> estate.sidecar(director).exitCode(60));
                assertAllDirectorsAnswer(estate, traffic);
                estate.directors().forEach(estate::startSidecar);
                Eventually.holds("healthy with the newer version", LIMIT, estate::allHealthy);
                assertAllDirectorsAnswer(estate, traffic);

                var events = traffic.stop();
                var received = estate.receivedEvents();

                assertThat(events).hasSizeGreaterThan(500);
                assertThat(events).allMatch(TimedEvent::ok);
                assertThat(events).allMatch(event -> received.withId(event.id()).size() == 1);
            }
        }
    }

    /// It never joins, and the other members continue without it.
    private static void assertSingleSidecarIsRejected(NamespaceEstate estate, String director) {
        estate.sidecar(director).terminate();
        estate.sidecar(director).exitCode(60);
        int logLength = estate.sidecar(director).output().length();
        estate.startSidecar(director);

        Eventually.holds(
                "the new sidecar logs why it is rejected",
                LIMIT,
                () -> estate.sidecar(director)
                        .output()
                        .substring(logLength)
                        .contains("is not compatible with cluster version"));

        for (var gateway : NamespaceEstate.GATEWAYS) {
            assertThat(estate.statusRecorder(gateway).latest())
                    .returns(2, ObservedClusterStatus::presentCount)
                    .returns(true, ObservedClusterStatus::hasQuorum)
                    .matches(status ->
                            status != null && !status.directorsInRoster().contains(director));
        }
        estate.sidecar(director).kill();
    }

    private static void assertAllDirectorsAnswer(NamespaceEstate estate, TestTraffic traffic) {
        long since = traffic.nowMillis();
        for (var gateway : NamespaceEstate.GATEWAYS) {
            for (var director : List.copyOf(estate.directors())) {
                Eventually.holds(
                        director + " answers through " + gateway,
                        LIMIT,
                        () -> traffic.answeredCount(gateway, director, since) >= EVENTS_MIN);
            }
        }
    }
}
