package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Kills, stops and drains Directors under load for half a minute, and checks that no answered event is
/// lost or doubled. Logs, received events and access log stay in `target/failover`.
@Isolated("loads the machine")
@Tag("failures")
class FailoverIT {

    private static final int AGENT_COUNT = 32;
    private static final int LOG_LINES_MAX = 45;
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    /// The field run has the default policy.
    @Test
    @Tag("soak")
    void noAnsweredEventIsLostOrDoubledWithRoundRobin() throws IOException {
        var policy = "round_robin";
        try (var estate = new TestEstate(emptyFolder(policy), policy);
                var stalls = new SchedulingStalls()) {
            estate.start();
            estate.gateway().awaitReady();
            Eventually.holds(
                    "all Directors are healthy",
                    START_LIMIT,
                    () -> TestEstate.DIRECTORS.stream().allMatch(name -> isHealthy(estate, name)));

            var evidence = runUnderLoad(estate, stalls);

            assertThat(evidence.sent()).hasSizeGreaterThan(5_000);
            assertThat(estate.gateway().process().output()).doesNotContain("ERROR", "LEAK");
            assertLogsAreShort(estate);
        }
    }

    /// Each change is logged once, not once for each attempt: a run with a Director killed, another one
    /// stopped and a sidecar killed makes some twenty lines.
    private static void assertLogsAreShort(TestEstate estate) {
        assertThat(estate.gateway().process().output().lines()).hasSizeLessThan(LOG_LINES_MAX);
        for (var director : TestEstate.DIRECTORS) {
            assertThat(estate.sidecar(director).output().lines()).as(director).hasSizeLessThan(LOG_LINES_MAX);
        }
    }

    private static Path emptyFolder(String name) throws IOException {
        var folder = Files.createDirectories(Path.of("target", "failover", name).toAbsolutePath());
        try (var files = Files.list(folder)) {
            for (var file : files.toList()) {
                Files.delete(file);
            }
        }
        return folder;
    }

    private static boolean isHealthy(TestEstate estate, String name) {
        var director = estate.gateway().adminApi().director(name);
        return "healthy".equals(director.getString("state")) && "connected".equals(director.getString("connection"));
    }

    private static DeliveryAudit.Evidence runUnderLoad(TestEstate estate, SchedulingStalls stalls) {
        var api = estate.gateway().adminApi();
        try (var states = new DirectorStateRecorder(api);
                var load = EventLoad.start(AGENT_COUNT, estate.destination())) {
            var timeline = new FailureScript(estate, load, states).run();
            var sent = load.stop();
            assertThat(api.metric("usher_access_log_dropped_total")).isZero();
            estate.gateway().process().terminate();
            assertThat(estate.gateway().process().exitCode(30)).isZero();
            var received = ReceivedEvents.read(
                    TestEstate.DIRECTORS.stream().collect(Collectors.toMap(Function.identity(), estate::eventsFile)));
            var accessLog = ParsedAccessLog.read(estate.gateway().accessLog());
            var evidence = new DeliveryAudit.Evidence(timeline, sent, received, accessLog, states, stalls);
            var audit = DeliveryAudit.of(evidence);
            System.out.println(new FailoverSummary(evidence, audit, load));
            assertThat(audit.violations().stream().limit(30)).isEmpty();
            return evidence;
        }
    }
}
