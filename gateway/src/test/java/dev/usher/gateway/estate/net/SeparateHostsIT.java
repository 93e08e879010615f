package dev.usher.gateway.estate.net;

import static dev.usher.gateway.estate.net.SeparateHostsCluster.objects;
import static dev.usher.gateway.estate.net.SharedAddressEstate.LIMIT;
import static dev.usher.gateway.estate.net.SharedAddressEstate.MACHINES;
import static dev.usher.gateway.estate.net.SharedAddressEstate.other;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.estate.net.SharedAddressDirector.Defect;
import dev.usher.gateway.estate.net.SharedAddressLedger.Protocol;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests a cluster on separate hosts, under numbered traffic through the shipped keepalived files.
@Isolated("asserts times")
@Tag("soak")
@Tag("failures")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SeparateHostsIT {
    private static final String ROLLOUT = SeparateHostsCluster.PATH + "/rollout";
    private static final Duration PROMISE = Duration.ofSeconds(45);

    private static SeparateHostsCluster cluster;
    private static SharedAddressEstate estate;

    private int firstEvent;

    @BeforeAll
    static void open(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
        cluster = new SeparateHostsCluster(folder);
        estate = cluster.estate;
        cluster.start();
    }

    @AfterAll
    static void close() throws IOException {
        cluster.close();
    }

    @BeforeEach
    void repair() {
        estate.network.removeDropRules();
        cluster.awaitWhole();
    }

    @Test
    @Order(1)
    void aGoodVersionIsJudgedByTheOtherGatewaysTrafficAndLosesNothing() {
        var rollout = rollOut(Defect.NONE);

        assertThat(rollout.getString("state")).as(rollout::encode).isEqualTo("completed");
        assertThat(objects(rollout, "steps")).noneMatch(step -> step.getBoolean("checks_only"));
        assertThat(versions()).containsOnly(SeparateHost.versionWith(Defect.NONE));
        assertThat(estate.ledger.totals(Protocol.HTTP, firstEvent).failures()).isZero();
        assertThat(Protocol.values())
                .allMatch(protocol -> estate.ledger.totals(protocol, firstEvent).duplicated() == 0);
    }

    @ParameterizedTest
    @CsvSource({"NEVER_ANSWERS, requests at", "ANSWERS_500, requests at", "NO_SYSLOG_PORT, syslog"})
    @Order(2)
    void aBadVersionIsRolledBackAtTheFirstDirector(Defect defect, String reason) {
        var before = versions();

        var rollout = rollOut(defect);

        assertThat(rollout.getString("reason")).as(rollout::encode).contains(reason);
        assertThat(objects(rollout, "steps"))
                .map(step -> step.getString("state"))
                .filteredOn(state -> !"cancelled".equals(state))
                .containsExactly("failed", "done");
        assertThat(versions()).isEqualTo(before);
    }

    @Test
    @Order(3)
    void theGatewayWithoutTheAddressShowsTheDevicesAsActive() {
        var master = estate.awaitPair();
        try (var load = startLoad()) {
            cluster.await(
                    other(master),
                    "/device-accounts?state=active",
                    page -> objects(page, "items").stream()
                            .anyMatch(item ->
                                    master.equals(item.getJsonObject("account").getString("gateway"))));
            settle(load);
        }
    }

    @Test
    @Order(4)
    void neitherACommonOutageNorItsEndMovesTheAddress() {
        try (var load = startLoad()) {
            var before = keepalivedStates();

            cluster.isolate(MACHINES);
            throughout(PROMISE, () -> assertThat(keepalivedStates()).isEqualTo(before));
            repair();

            settle(load);
            assertThat(keepalivedStates()).isEqualTo(before);
        }
    }

    @Test
    @Order(5)
    void aReplacedMachineThatBootsAgainLeavesItsSuccessorInRotation() throws IOException {
        try (var load = startLoad();
                var old = cluster.replace("host3")) {
            cluster.awaitWhole();
            int afterReplacement = estate.ledger.next();

            var refused = old.startSidecar();
            Eventually.holds("it logs why", LIMIT, () -> {
                assertWhole();
                return refused.output().contains("stays out of its cluster");
            });

            throughout(PROMISE, SeparateHostsIT::assertWhole);
            settle(load);
            assertThat(estate.ledger.totals(Protocol.UDP, afterReplacement).lost())
                    .isZero();
        }
    }

    /// Last, as the store does not return.
    @Test
    @Order(6)
    void withoutTheStoreAnIsolatedGatewayIsReady() {
        var master = estate.awaitPair();
        var before = estate.states(master);
        cluster.isolate(List.of(other(master)));
        Eventually.holds(
                "it is not ready", PROMISE, () -> estate.state(other(master)).equals("FAULT"));
        assertThat(estate.run(other(master), "curl -s http://127.0.0.1:8480/readyz?verbose"))
                .contains("reaches no Director, but another one does");

        cluster.postgresql.kill();

        assertThat(estate.awaitPair()).isEqualTo(master);
        assertThat(estate.states(master)).isEqualTo(before);
    }

    /// A drain keeps the rollout waiting until all traffic is at the gateway that does not coordinate.
    private JsonObject rollOut(Defect defect) {
        cluster.post("/directors/host1/drain", "{}");
        cluster.post(
                ROLLOUT + "/start",
                JsonObject.of("version", SeparateHost.versionWith(defect), "soak", "12s", "drain_timeout", "15s")
                        .encode());
        var coordinator = cluster.await("one", ROLLOUT, status -> status.getValue("coordinator") != null)
                .getString("coordinator");
        cluster.moveAddressFrom(coordinator);
        try (var load = startLoad()) {
            cluster.post("/directors/host1/undrain", "{}");
            var rollout = cluster.await("one", ROLLOUT, status -> status.getValue("ended_at") != null);
            settle(load);
            assertThat(lost(Protocol.UDP)).isZero();
            return rollout;
        }
    }

    private SharedAddressLoad startLoad() {
        var master = estate.awaitPair();
        int first = estate.ledger.next();
        var load = new SharedAddressLoad(estate, SharedAddressEstate.ADDRESS);
        estate.awaitServedBy(master, first);
        firstEvent = estate.ledger.next();
        return load;
    }

    /// Ends the load, and waits for the spools. Datagrams have none, so faults may lose them.
    private void settle(SharedAddressLoad load) {
        load.finish();
        try {
            Eventually.holds("syslog has arrived", LIMIT, () -> lost(Protocol.SYSLOG_TCP) == 0);
        } finally {
            Stream.of(Protocol.values())
                    .forEach(each -> System.out.println(each + ": " + estate.ledger.totals(each, firstEvent)));
        }
        assertThat(lost(Protocol.HTTP)).isZero();
        assertThat(lost(Protocol.GRPC)).isZero();
    }

    private long lost(Protocol protocol) {
        return estate.ledger.totals(protocol, firstEvent).lost();
    }

    private static void assertWhole() {
        assertThat(MACHINES)
                .map(machine -> cluster.get(machine, SeparateHostsCluster.PATH))
                .allMatch(SeparateHostsCluster::isWhole);
    }

    private static List<String> versions() {
        return cluster.hosts.values().stream().map(SeparateHost::version).toList();
    }

    private static List<List<String>> keepalivedStates() {
        return MACHINES.stream().map(estate::states).toList();
    }

    private static void throughout(Duration time, Runnable assertion) {
        long start = Ticker.system().nanos();
        Eventually.holds("the time has passed", LIMIT, () -> {
            assertion.run();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
            return Ticker.system().nanos() - start >= time.toNanos();
        });
    }
}
