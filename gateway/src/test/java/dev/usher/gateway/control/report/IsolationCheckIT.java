package dev.usher.gateway.control.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.publish.SnapshotBuilder;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.StoreSettings;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.testkit.LocalPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two gateways on one store, of which the first has lost all its Directors.
class IsolationCheckIT {
    private static final String MAIN = "127.0.0.1";
    private static final String FALLBACK = "127.0.0.2";
    private static final String COPY = "127.0.0.3";
    private static final String CONFIGURATION = """
            version: 1
            listeners:
              - name: agents
                address: 127.0.0.1:%d
                target: {cluster: main, fallback: {cluster: spare}, copy_to: {cluster: copy}}
            clusters:
              - {name: main, directors: ['127.0.0.1:1'], health: {interval: 500ms}}
              - {name: spare, directors: ['127.0.0.2:1'], health: {check: tcp}}
              - {name: copy, directors: ['127.0.0.3:1']}
            """.formatted(new LocalPorts().findFree());

    private final FakeTicker time = new FakeTicker();

    @AutoClose
    private final Store store;

    private final Path folder;
    private final Node first;
    private final Node second;

    IsolationCheckIT(@TempDir Path folder) {
        this.folder = folder;
        store = SqlStore.open(new StoreSettings.DatabaseLocation.Sqlite(folder.resolve("usher.db")), Ticker.system());
        first = new Node("edge-1 a", Set.of());
        second = new Node("edge-2 b", Set.of(MAIN));
    }

    @Test
    void itIsIsolatedAfter15SecondsUntilItReachesADirector() {
        assertThat(problemAfter(16)).isEmpty();
        assertThat(problemAfter(1)).isEqualTo("gateway edge-1 reaches no Director, but edge-2 does");
        assertThat(first.check.findings()).hasSize(1);
        assertThat(second.check.findings()).isEmpty();

        first.reached = Set.of(COPY);
        assertThat(problemAfter(1)).isNotEmpty();

        first.reached = Set.of(FALLBACK);
        assertThat(problemAfter(1)).isEmpty();
    }

    @Test
    void neitherTheStartNorTheEndOfACommonOutageIsolatesIt() {
        assertThat(problemAfter(14)).isEmpty();

        second.reached = Set.of();
        assertThat(problemAfter(20)).isEmpty();
        assertThat(second.check.problem()).isEmpty();

        second.reached = Set.of(MAIN);
        time.stepWallClock(Duration.ofHours(1));
        assertThat(problemAfter(14)).isEmpty();
    }

    @Test
    void itIsReadyAgainWhenTheOtherIsNot() {
        assertThat(problemAfter(17)).isNotEmpty();

        second.ready = false;

        assertThat(problemAfter(2)).isEmpty();
    }

    @Test
    void itIsReadyAgainWithoutTheStore() {
        assertThat(problemAfter(17)).isNotEmpty();

        store.close();

        assertThat(problemAfter(6)).isEmpty();
    }

    @Test
    void aGatewayWithoutAHeartbeatDoesNotCount() {
        second.alive = false;

        assertThat(problemAfter(20)).isEmpty();
    }

    @Test
    void otherDirectorsInAClusterOfTheSameNameDoNotCount() {
        second.snapshot = snapshot(CONFIGURATION.replace(":1'", ":2'"));

        assertThat(problemAfter(20)).isEmpty();
    }

    @Test
    void aDirectorWithoutChecksDoesNotCountAsReached() {
        first.snapshot = snapshot(CONFIGURATION.replace("check: tcp", "check: none"));
        first.reached = Set.of(FALLBACK);

        assertThat(problemAfter(17)).isNotEmpty();
    }

    @Test
    void rareChecksProlongTheWait() {
        first.snapshot = snapshot(CONFIGURATION.replace("500ms", "10s"));

        assertThat(problemAfter(31)).isEmpty();
        assertThat(problemAfter(1)).isNotEmpty();
    }

    private String problemAfter(int seconds) {
        for (int i = 0; i < seconds; i++) {
            time.advance(Duration.ofSeconds(1));
            second.round();
            first.round();
        }
        return first.check.problem();
    }

    private ConfigurationSnapshot snapshot(String yaml) {
        var file = GatewayConfiguration.parse("usher.yaml", yaml, folder, _ -> null)
                .value();
        return new SnapshotBuilder("").build(file.listeners(), file.clusters(), true);
    }

    private final class Node {
        final String instance;
        final IsolationCheck check;
        ConfigurationSnapshot snapshot = snapshot(CONFIGURATION);
        Set<String> reached;
        boolean ready = true;
        boolean alive = true;

        Node(String instance, Set<String> reached) {
            this.instance = instance;
            this.reached = reached;
            this.check = new IsolationCheck(store, GatewayInstance.parse(instance), time);
        }

        void round() {
            if (alive) {
                store.writeInternalState(transaction -> {
                            transaction.recordHeartbeat(instance, "");
                            return true;
                        })
                        .exceptionally(_ -> false)
                        .join();
            }
            check.check(DirectorReach.of(snapshot, this::status), ready)
                    .handle((_, _) -> true)
                    .join();
        }

        private DirectorStatus status(Director director) {
            boolean up = reached.contains(director.address());
            return new DirectorStatus(
                    director.cluster(),
                    director.name(),
                    up,
                    up ? "healthy" : "unhealthy",
                    "",
                    0,
                    0,
                    0,
                    0,
                    0,
                    DirectorRotationStatus.NOT_CHECKED);
        }
    }
}
