package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.DirectorName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two gateways on one store, with a fake clock.
class SightingExchangeIT {
    private static final DirectorName DIRECTOR = new DirectorName("d1");
    private static final Map<DirectorName, String> BOTH = Map.of(DIRECTOR, "10.0.0.1 and 10.0.0.2");
    private static final SidecarSighting FIRST = new SidecarSighting(DIRECTOR, "key", 1, "10.0.0.1", "10.0.0.9");
    private static final SidecarSighting SECOND = new SidecarSighting(DIRECTOR, "key", -2, "10.0.0.2", "10.0.0.9");

    private final FakeTicker time = new FakeTicker();
    private final BlockingQueue<Runnable> eventLoop = new LinkedBlockingQueue<>();
    private final SqlStore store;
    private final List<SightingExchange> gateways;

    SightingExchangeIT(@TempDir Path folder) {
        store = SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("db")), Ticker.system());
        gateways = List.of(
                new SightingExchange(GatewayInstance.parse("a"), store, eventLoop::add, time),
                new SightingExchange(GatewayInstance.parse("b"), store, eventLoop::add, time));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void bothGatewaysWarnOfClonesThatEachReachOnlyOne() throws InterruptedException {
        run(20, List.of(Set.of(FIRST), Set.of()));

        run(7, List.of(Set.of(FIRST), Set.of(SECOND)));
        assertThat(run(20, List.of(Set.of(FIRST), Set.of(SECOND)))).containsOnly(BOTH);

        run(2, List.of(Set.of(FIRST), Set.of()));
        assertThat(run(1, List.of(Set.of(FIRST), Set.of()))).allMatch(Map::isEmpty);
    }

    @Test
    void clonesThatReachBothGatewaysAreNamedOnce() throws InterruptedException {
        var atOtherGateway = Set.of(
                new SidecarSighting(DIRECTOR, "key", 1, "10.0.0.1", "10.0.0.8"),
                new SidecarSighting(DIRECTOR, "key", -2, "10.0.0.2", "10.0.0.8"));

        assertThat(run(10, List.of(Set.of(FIRST, SECOND), atOtherGateway)).getLast())
                .isEqualTo(BOTH);
    }

    @Test
    void aRestartIsNoCloneEvenIfADeadGatewayStillListsTheFormerProcess() throws InterruptedException {
        run(5, List.of(Set.of(FIRST), Set.of(FIRST)));

        assertThat(run(2, List.of(Set.of(FIRST, SECOND), Set.of(FIRST)))).allMatch(Map::isEmpty);
        assertThat(run(20, List.of(Set.of(SECOND)))).allMatch(Map::isEmpty);
    }

    @Test
    void neitherASecondAddressNorASuccessorIsAClone() throws InterruptedException {
        var moved = new SidecarSighting(DIRECTOR, "key", 1, "10.0.0.2", "10.0.1.9");
        var successor = new SidecarSighting(DIRECTOR, "new", 3, "10.0.0.3", "10.0.0.9");

        assertThat(run(20, List.of(Set.of(FIRST, moved), Set.of(moved, successor))))
                .allMatch(Map::isEmpty);
    }

    @Test
    void clonesOfARunningMachineDifferByTheirAddressesAtOneGateway() throws InterruptedException {
        var clone = new SidecarSighting(DIRECTOR, "key", 1, "10.0.0.2", "10.0.0.9");

        assertThat(run(20, List.of(Set.of(FIRST), Set.of(clone)))).allMatch(Map::isEmpty);
        assertThat(run(8, List.of(Set.of(FIRST, clone), Set.of())).getLast()).isEqualTo(BOTH);
    }

    /// What each gateway says in each round of 2 s.
    ///
    /// @param connected the sidecars of each gateway that runs
    private List<Map<DirectorName, String>> run(int rounds, List<Set<SidecarSighting>> connected)
            throws InterruptedException {
        var results = new ArrayList<Map<DirectorName, String>>();
        for (int round = 0; round < rounds; round++) {
            time.advance(Duration.ofSeconds(2));
            for (int i = 0; i < connected.size(); i++) {
                var sidecars = connected.get(i);
                results.add(gateways.get(i).tick(() -> sidecars));
                Objects.requireNonNull(eventLoop.poll(1, TimeUnit.MINUTES)).run();
            }
        }
        return results;
    }
}
