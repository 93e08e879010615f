package dev.usher.gateway.estate.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.estate.rollout.DirectorMachine.Driver;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Grows a managed cluster with TLS and real sidecars from 3 to 5 to 7, behind two gateways on PostgreSQL, while Agents
/// send with one token. In each phase, the gateway that began it is killed.
@Tag("soak")
@Tag("rollouts")
@Isolated("loads the machine")
class GrowthUnderLoadIT {

    private static final System.Logger LOG = System.getLogger(GrowthUnderLoadIT.class.getName());
    private static final String WEST = "west";
    private static final String PATH = "/api/v1/clusters/west";
    private static final Pattern SIDECAR_QUORUM = Pattern.compile("cluster: (\\d+) of \\d+ present, (\\d+) needed");

    private final RolloutEstate estate;

    GrowthUnderLoadIT(@TempDir Path folder) {
        estate = new RolloutEstate(folder);
    }

    @AfterEach
    void close() throws IOException {
        estate.close();
    }

    @Test
    void nothingIsLostAndTheMajorityHolds() throws Exception {
        estate.startTwoGatewaysOnPostgresql(WEST);
        var enabled = JsonObject.of("enabled", true);
        estate.createCluster(
                WEST,
                estate.addMachines(WEST, 3, Driver.RELEASE_DIR),
                JsonObject.of("tls", enabled, "access", JsonObject.of("tokens", enabled)));
        var token = estate.api()
                .post(PATH + "/tokens", "{\"name\": \"agents\"}")
                .json()
                .getString("value");
        awaitSize(3);

        try (var load = new MixedProtocolLoad(estate.gateways(), WEST, token)) {
            var newcomers = estate.addMachines(WEST, 2, Driver.RELEASE_DIR);
            failWithATakenPort(newcomers);
            growWhileGatewaysAreKilled(newcomers);
            start(estate.addMachines(WEST, 2, Driver.RELEASE_DIR), "10m");
            awaitGrowth("state", "completed");
            awaitSize(7);
            RolloutEstate.await(
                    "all get events",
                    () -> estate.machines(WEST),
                    all -> all.stream().noneMatch(each -> each.events().isEmpty()));

            var lost = load.finish();
            LOG.log(Level.INFO, "3 to 5 to 7: {0}", load);
            estate.machines(WEST).forEach(machine -> machine.events().forEach(lost::remove));
            assertThat(lost).as("lost events").isEmpty();
            assertThat(load.errors()).isEmpty();
        }
        estate.machines(WEST).subList(0, 3).forEach(GrowthUnderLoadIT::assertSidecarKeptTheMajority);
    }

    private void failWithATakenPort(List<JsonObject> newcomers) {
        start(
                List.of(
                        newcomers.getFirst(),
                        newcomers
                                .getLast()
                                .copy()
                                .put("port", estate.gateways().getFirst().controlPort())),
                "30s");

        awaitGrowth("state", "failed");
        awaitGrowth("reason", "west-e has not joined");
        awaitSize(3);
    }

    private void growWhileGatewaysAreKilled(List<JsonObject> newcomers) {
        var first = estate.gateways().getFirst();
        var second = estate.otherThan(first);
        var member = estate.machine("west-a");
        var newcomer = estate.machine("west-e");
        newcomer.setHealthy(DirectorMachine.FIRST_VERSION, false);
        // The gateways take it for connected for some seconds more.
        member.cutOff();
        start(newcomers, "30m");
        first.kill();
        awaitGrowth("state", "preparing");

        member.reconnect();
        awaitGrowth("state", "joining");
        setUpdate(JsonObject.of("mode", "auto", "method", "immediate", "version", "2.5.0"));
        first.recover();
        awaitGrowth("reason", "west-e is unhealthy");
        awaitSize(3);
        assertThat(estate.machine("west-d").events()).isEmpty();
        assertThat(estate.api().get(PATH + "/rollout").json().getString("id"))
                .as("an automatic rollout")
                .isNull();
        setUpdate(null);

        second.kill();
        newcomer.setHealthy(DirectorMachine.FIRST_VERSION, true);
        awaitGrowth("state", "completed");
        first.kill();
        second.recover();
        first.recover();
        awaitSize(5);
    }

    private void setUpdate(@Nullable JsonObject update) {
        var response = estate.api()
                .patch(
                        PATH,
                        estate.api().get(PATH).etag(),
                        JsonObject.of("update", update).encode());
        assertThat(response.status()).as(response.body()).isEqualTo(200);
    }

    private void start(List<JsonObject> newcomers, String timeout) {
        var response = estate.api()
                .post(
                        PATH + "/growth/start",
                        JsonObject.of("directors", newcomers, "timeout", timeout)
                                .encode());
        assertThat(response.status()).as(response.body()).isEqualTo(202);
    }

    private void awaitGrowth(String field, String text) {
        RolloutEstate.await(
                text,
                () -> {
                    estate.gateways().stream()
                            .filter(RestartableGateway::isUp)
                            .forEach(GrowthUnderLoadIT::checkedQuorum);
                    return estate.api().get(PATH + "/growth").json().getJsonObject("growth");
                },
                growth -> String.valueOf(growth.getString(field)).contains(text));
    }

    private void awaitSize(int size) {
        for (var gateway : estate.gateways()) {
            RolloutEstate.await(
                    size + " present",
                    () -> checkedQuorum(gateway),
                    quorum -> quorum.getInteger("have") == size && quorum.getInteger("need") == size / 2 + 1);
        }
        estate.awaitWhole(WEST);
    }

    /// A gateway that has seen the majority must still see it.
    private static JsonObject checkedQuorum(RestartableGateway gateway) {
        var response = RolloutEstate.await("the cluster", () -> gateway.api().get(PATH), each -> each.status() == 200);
        var quorum = response.json().getJsonObject("quorum");
        assertThat(quorum.getBoolean("ok") || quorum.getBoolean("forming"))
                .as("%s at %s", quorum, gateway.name())
                .isTrue();
        return quorum;
    }

    private static void assertSidecarKeptTheMajority(DirectorMachine machine) {
        var majorities = machine.sidecarLog().stream()
                .flatMap(line -> SIDECAR_QUORUM.matcher(line).results())
                .map(match -> Integer.parseInt(match.group(1)) >= Integer.parseInt(match.group(2)))
                .dropWhile(reached -> !reached);
        assertThat(majorities).as("%s", machine.sidecarLog()).containsOnly(true);
    }
}
