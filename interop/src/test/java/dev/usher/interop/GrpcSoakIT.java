package dev.usher.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FreePorts;
import io.grpc.Status;
import io.grpc.testing.integration.TestServiceClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// gRPC calls for a long time, while Directors are drained, killed and started again. A drain costs no call, and a kill
/// only those in flight at that Director. The calls come from gRPC's own case `rpc_soak` and from [GrpcLoad], whose
/// endless stream ends at the deadline of a drain.
@Isolated
@Tag("soak")
@Tag("peers")
class GrpcSoakIT {

    private static final Duration CALL_INTERVAL = Duration.ofMillis(100);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(60);
    private static final int CALLERS = 6;

    private final int gatewayPort = FreePorts.reserveConsecutive(1);
    private final List<Integer> directorPorts = IntStream.range(0, 3)
            .map(_ -> FreePorts.reserveConsecutive(1))
            .boxed()
            .toList();

    @TempDir
    private Path folder = Path.of("");

    private List<ChildJvm> directors = List.of();

    @AfterEach
    void stopDirectors() {
        directors.forEach(ChildJvm::close);
    }

    @Test
    void aMinuteOfDrainsAndKillsCostsOnlyTheCallsInFlight() {
        drainAndKillDuring(600);
    }

    private void drainAndKillDuring(int soakCalls) {
        directors =
                new ArrayList<>(directorPorts.stream().map(this::startDirector).toList());
        try (var gateway = new PackagedGateway(folder, yaml())) {
            for (int director = 0; director < directors.size(); director++) {
                gateway.awaitState("director-" + director, "healthy");
            }
            try (var load = new GrpcLoad(gatewayPort, CALLERS);
                    var soakCase = startSoakCase(soakCalls)) {
                int rounds = disturb(gateway, load, soakCase);
                report(load, rounds);
                System.out.printf("rpc_soak: %d calls, %d failed%n", soakCalls, failedCalls(soakCase));
                assertThat(soakCase.output())
                        .contains("soak test ran: %d / %d iterations. total failures: %d."
                                .formatted(soakCalls, soakCalls, failedCalls(soakCase)));
            }
        }
    }

    /// The endless stream keeps each old process until its `drain_timeout`, and is then opened again.
    @Test
    void fiveUpgradesOfTheGatewayCostNoCall() {
        directors = directorPorts.stream().map(this::startDirector).toList();
        try (var gateway = new PackagedGateway(folder, yaml())) {
            for (int director = 0; director < directors.size(); director++) {
                gateway.awaitState("director-" + director, "healthy");
            }
            try (var load = new GrpcLoad(gatewayPort, CALLERS)) {
                for (int upgrade = 0; upgrade < 5; upgrade++) {
                    gateway.upgrade();
                    load.awaitProgress();
                }
                System.out.printf("5 upgrades: %d unary calls%n", load.successfulCalls());
                assertThat(load.failedCalls()).isEmpty();
                assertThat(load.endedStreams())
                        .hasSize(5)
                        .allMatch(status -> status.getCode() == Status.Code.UNAVAILABLE);
            }
        }
    }

    /// Drains and kills one Director after the other.
    ///
    /// @return the number of drains, and of kills
    private int disturb(PackagedGateway gateway, GrpcLoad load, ChildJvm soakCase) {
        load.awaitProgress();
        int rounds = 0;
        while (soakCase.alive()) {
            long failedBefore = failedCalls(soakCase);
            var drained = "director-" + rounds % directors.size();
            gateway.drain(drained, "1s");
            load.awaitProgress();
            gateway.undrain(drained);
            load.awaitProgress();
            assertThat(failedCalls(soakCase)).as("failed calls after a drain").isEqualTo(failedBefore);

            // Another one, as the drain has moved the stream away from the first.
            int victim = (rounds + 1) % directors.size();
            load.whileKilling(directors.get(victim)::kill);
            gateway.awaitState("director-" + victim, "unhealthy");
            directors.set(victim, startDirector(directorPorts.get(victim)));
            gateway.awaitState("director-" + victim, "healthy");
            load.awaitProgress();
            assertThat(failedCalls(soakCase)).as("failed calls after a kill").isLessThanOrEqualTo(failedBefore + 1);
            rounds++;
        }
        return rounds;
    }

    private static void report(GrpcLoad load, int rounds) {
        var failedCalls = load.failedCalls();
        var endedStreams = load.endedStreams();
        System.out.printf(
                "%d drains and kills: %d unary calls, %d failed; %d answers on streams, %d of which ended: %s%n",
                rounds,
                load.successfulCalls(),
                failedCalls.size(),
                load.pings(),
                endedStreams.size(),
                endedStreams.stream().collect(Collectors.groupingBy(Status::toString, Collectors.counting())));

        assertThat(failedCalls).allMatch(GrpcLoad.FailedCall::duringKill);
        assertThat(failedCalls).allMatch(call -> call.status().getCode() == Status.Code.UNAVAILABLE);
        // A caller has one call in flight. If a second one fails after the same kill, it was sent to a dead Director.
        var callersByKill = new HashSet<String>();
        assertThat(failedCalls).allMatch(call -> callersByKill.add(call.kill() + " " + call.caller()));
        assertThat(endedStreams).allMatch(status -> status.getCode() == Status.Code.UNAVAILABLE);
        assertThat(endedStreams).hasSizeLessThanOrEqualTo(2 * rounds);
    }

    /// It makes one call at a time, with about 300 kB each way.
    private ChildJvm startSoakCase(int soakCalls) {
        return new ChildJvm(
                folder.resolve("rpc_soak.log"),
                List.of(
                        "-Xmx128m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TestServiceClient.class.getName(),
                        "--server_host=127.0.0.1",
                        "--server_port=" + gatewayPort,
                        "--use_okhttp=true",
                        "--use_tls=false",
                        "--test_case=rpc_soak",
                        "--soak_iterations=" + soakCalls,
                        "--soak_max_failures=" + soakCalls,
                        "--soak_min_time_ms_between_rpcs=" + CALL_INTERVAL.toMillis(),
                        "--soak_per_iteration_max_acceptable_latency_ms=" + CALL_TIMEOUT.toMillis(),
                        "--soak_overall_timeout_seconds=" + 3 * CALL_TIMEOUT.toSeconds()));
    }

    private static long failedCalls(ChildJvm soakCase) {
        return soakCase.output()
                .lines()
                .filter(line -> line.contains(" failed: Status"))
                .count();
    }

    private ChildJvm startDirector(int port) {
        return new ChildJvm(
                folder.resolve("director-" + port + ".log"),
                List.of(
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        GrpcTestDirector.class.getName(),
                        Integer.toString(port)));
    }

    private String yaml() {
        var yaml = new StringBuilder("""
                listeners:
                  - name: agents
                    address: 127.0.0.1:%d
                    target: {cluster: local, service: grpc}
                clusters:
                  - name: local
                    health: {check: grpc, service: grpc, timeout: 5s}
                    directors:
                """.formatted(gatewayPort));
        for (int i = 0; i < directorPorts.size(); i++) {
            yaml.append("      - {name: director-%d, address: 127.0.0.1, port: %d, services: {grpc: %d}}\n"
                    .formatted(i, FreePorts.reserveConsecutive(2), directorPorts.get(i)));
        }
        return yaml.toString();
    }
}
