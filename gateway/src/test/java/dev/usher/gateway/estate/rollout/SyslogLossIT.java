package dev.usher.gateway.estate.rollout;

import static dev.usher.gateway.estate.rollout.RolloutEstate.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.estate.rollout.DirectorMachine.Driver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Sends up to 50,000 numbered syslog messages a second through a gateway process while its Directors are killed,
/// frozen, drained and updated, and compares what the Directors recorded with what was sent.
@Tag("soak")
@Isolated
@Tag("devices")
class SyslogLossIT {
    private static final String CLUSTER = "west";
    private static final String CLUSTER_PATH = "/api/v1/clusters/" + CLUSTER;
    /// More than this many new messages show that a Device is heard, or that a Director is in use.
    private static final int PROGRESS_MESSAGES = 500;

    private RolloutEstate estate;
    private List<SyslogDevice> devices;
    private SyslogAudit audit;

    @BeforeEach
    void startEstate(@TempDir Path folder) throws IOException {
        devices = Stream.of(SyslogDevice.Kind.values())
                .map(kind -> new SyslogDevice(kind, folder))
                .toList();
        estate = new RolloutEstate(folder);
        estate.startOneGatewayOnSqlite(
                CLUSTER,
                devices.stream().map(device -> device.listener(CLUSTER)).toArray(String[]::new));
        estate.addCluster(CLUSTER, 3, Driver.COMMAND);
        estate.awaitWhole(CLUSTER);
        audit = new SyslogAudit(estate.machines(CLUSTER), devices);
    }

    @AfterEach
    void closeEstate() throws IOException {
        devices.forEach(SyslogDevice::close);
        estate.close();
    }

    @Test
    void noMessageIsMissingAndNoDeviceIsDisconnected() throws Throwable {
        assertNoLossDuring(() -> {
            killAndRestart(estate.machines(CLUSTER).getFirst());
            freezeAndKill(estate.machines(CLUSTER).getLast());
            drainAndReturn(estate.machines(CLUSTER).get(1));
            reload();
        });
    }

    @Test
    void noMessageIsMissingWhenEveryDirectorIsKilledAndUpdated() throws Throwable {
        assertNoLossDuring(() -> {
            for (var each : estate.machines(CLUSTER)) {
                killAndRestart(each);
            }
            freezeAndContinue(estate.machines(CLUSTER).getFirst());
            rollOut();
        });
    }

    private void assertNoLossDuring(Executable faults) throws Throwable {
        long start = Ticker.system().nanos();
        devices.forEach(SyslogDevice::start);
        awaitProgress("the start");
        var connections = devices.stream().map(SyslogDevice::connections).toList();

        faults.execute();
        devices.forEach(SyslogDevice::pause);

        System.out.println("Sent for " + Duration.ofNanos(Ticker.system().nanos() - start));
        devices.forEach(this::assertAllArrived);
        assertThat(audit.damaged()).isZero();
        assertThat(connections).allSatisfy(ofDevice -> assertThat(ofDevice).hasSize(1));
        assertThat(devices.stream().map(SyslogDevice::connections)).isEqualTo(connections);
    }

    private void killAndRestart(DirectorMachine machine) throws IOException {
        awaitInUse(machine);
        machine.killDirector();
        awaitState(machine, "unhealthy", "withdrawn");
        awaitProgress("kill -9");
        machine.restartDirector();
        awaitState(machine, "healthy");
    }

    private void freezeAndContinue(DirectorMachine machine) {
        freeze(machine);
        machine.signalDirector("CONT");
        awaitState(machine, "healthy");
    }

    /// What the Director's kernel has acknowledged meanwhile is never read.
    private void freezeAndKill(DirectorMachine machine) throws IOException {
        freeze(machine);
        machine.killDirector();
        machine.restartDirector();
        awaitState(machine, "healthy");
    }

    /// The timeout of health checks is short only here, so that a busy machine does not fail the rollout.
    private void freeze(DirectorMachine machine) {
        awaitInUse(machine);
        setHealthTimeout("1s");
        machine.signalDirector("STOP");
        awaitState(machine, "slow");
        awaitProgress("SIGSTOP");
        setHealthTimeout("10s");
    }

    private void setHealthTimeout(String timeout) {
        var response =
                estate.api().patch(CLUSTER_PATH, estate.api().get(CLUSTER_PATH).etag(), """
                {"health": {"interval": "250ms", "timeout": "%s"}}
                """.formatted(timeout));
        assertThat(response.status()).as(response.body()).isEqualTo(200);
    }

    private void drainAndReturn(DirectorMachine machine) {
        estate.awaitWhole(CLUSTER);
        awaitInUse(machine);
        var path = "/api/v1/directors/" + machine.name();
        post(path + "/drain", "{\"timeout\": \"10m\"}");
        awaitState(machine, "drained");
        long recorded = audit.recordedBy(machine);
        awaitProgress("the drain");
        assertThat(audit.recordedBy(machine))
                .as("messages at the drained Director")
                .isEqualTo(recorded);
        post(path + "/undrain", "{}");
        awaitInUse(machine);
    }

    private void reload() {
        estate.gateways().getFirst().reload(text -> text.replace("token: as_cluster", "token: not_required"));
        await(
                "the file is applied",
                () -> metric("usher_config_reloads_total{result=\"applied\"}"),
                count -> count > 0);
        awaitProgress("the reload");
    }

    /// A planned change needs no second delivery.
    private void rollOut() {
        estate.awaitWhole(CLUSTER);
        var resent = resentCounts();
        var version = estate.addRelease(CLUSTER);
        post(CLUSTER_PATH + "/rollout/start", """
                {"version": "%s", "drain_timeout": "10m", "health_timeout": "10m", "soak": "0s"}
                """.formatted(version));
        var status = await(
                "the rollout has ended",
                () -> new ObservedRollout(
                        estate.api().get(CLUSTER_PATH + "/rollout").json()),
                ObservedRollout::hasEnded);
        assertThat(status.state()).as("%s", status).isEqualTo("completed");
        assertThat(estate.machines(CLUSTER))
                .extracting(DirectorMachine::runningVersion)
                .containsOnly(version);
        awaitProgress("the rollout");
        assertThat(resentCounts()).as("messages sent again").isEqualTo(resent);
    }

    private List<Long> resentCounts() {
        return devices.stream()
                .map(device -> frames(device, "possibly_duplicated"))
                .toList();
    }

    /// `loggen` reports only twice a second, so the gateway's count stands for the last messages.
    private void assertAllArrived(SyslogDevice device) {
        var arrived = await(device.name() + " has no missing message", () -> audit.of(device), seen -> {
            int sent = Math.max(device.reportedCount(), Math.toIntExact(frames(device, "received")));
            return seen.missingOf(Math.max(sent, seen.end())) == 0;
        });
        long counted = frames(device, "possibly_duplicated");
        System.out.printf("%s: %s, %,d counted as possibly duplicated%n", device.name(), arrived, counted);
        assertThat(arrived.duplicates()).as("duplicates of " + device.name()).isLessThanOrEqualTo(counted);
        for (var outcome : List.of("possibly_lost", "dropped", "truncated")) {
            assertThat(frames(device, outcome))
                    .as(outcome + " of " + device.name())
                    .isZero();
        }
    }

    /// Waits until messages have arrived that each Device had not yet reported.
    private void awaitProgress(String after) {
        var goals = devices.stream()
                .map(device -> Math.max(device.reportedCount(), audit.of(device).end()) + PROGRESS_MESSAGES)
                .toList();
        for (var device : devices) {
            await(device.name() + " is heard after " + after, () -> audit.of(device), seen -> {
                device.assertRunning();
                return seen.end() > goals.get(devices.indexOf(device));
            });
        }
    }

    private void awaitInUse(DirectorMachine machine) {
        long goal = audit.recordedBy(machine) + PROGRESS_MESSAGES;
        await(machine.name() + " gets messages", () -> audit.recordedBy(machine), count -> count > goal);
    }

    private void awaitState(DirectorMachine machine, String... states) {
        await(
                machine.name() + " is " + String.join(" or ", states),
                () -> estate.api().director(machine.name()),
                director -> List.of(states).contains(director.getString("state")));
    }

    private void post(String path, String body) {
        var response = estate.api().post(path, body);
        assertThat(response.status()).as(response.body()).isBetween(200, 202);
    }

    private long frames(SyslogDevice device, String outcome) {
        return metric("usher_frames_total{direction=\"in\",listener=\"%s\",outcome=\"%s\"}"
                .formatted(device.name(), outcome));
    }

    private long metric(String name) {
        return Objects.requireNonNull(estate.api().metric(name), name).longValue();
    }
}
