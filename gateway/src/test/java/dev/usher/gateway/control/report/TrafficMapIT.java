package dev.usher.gateway.control.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.json.RecordEncoder;
import dev.usher.gateway.control.report.TrafficMap.Branch;
import dev.usher.gateway.control.report.TrafficMap.Director;
import dev.usher.gateway.control.report.TrafficMap.KnownCluster;
import dev.usher.gateway.control.report.TrafficMap.State;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.status.TrafficHistory;
import dev.usher.gateway.core.verdict.ListenerLinks;
import dev.usher.gateway.core.verdict.SampleFigures;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.testkit.FixedOverview;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The map of two gateways on one store. Each delivers 50 messages a second from `syslog` to `logs` at first.
class TrafficMapIT {
    private static final ClusterName LOGS = new ClusterName("logs");
    private static final State HEALTHY = new State("healthy", "ok", null);
    private static final State DOWN = new State("down", "error", "It does not answer.");

    private final Path file;

    @AutoClose
    private final SqlStore store;

    private final FixedOverview here = new FixedOverview();
    private final FixedOverview there = new FixedOverview();
    private final Map<ClusterName, KnownCluster> clusters = new HashMap<>();
    private final LocalGateway local;
    private final GatewayReportWriter writer;
    private @Nullable Map<String, String> devices = Map.of("0.0.0.7", "fw-7");

    TrafficMapIT(@TempDir Path folder) throws SQLException {
        file = folder.resolve("usher.db");
        store = SqlStore.open(new DatabaseLocation.Sqlite(file), Ticker.system());
        local = gateway("edge-1 a", here);
        writer = new GatewayReportWriter(gateway("edge-2 b", there), store);
        update("update gateway set seen = seen + 600000");
        here.listeners = List.of(new SampleFigures().delivers(100, 3).build());
        here.links = Map.of(SampleFigures.LISTENER, new ListenerLinks(4, true, List.of(), List.of()));
        there.listeners = here.listeners;
        there.links = here.links;
        clusters.put(LOGS, new KnownCluster(HEALTHY, List.of(new Director(new DirectorName("a"), HEALTHY))));
    }

    @Test
    void theGatewaysAddUpAndTheMapCanBeNarrowedToOne() {
        var all = map(null);
        var one = map("edge-2");

        assertThat(all.listeners().getFirst().senders()).isEqualTo(8);
        assertThat(all.links().getFirst().perSecond()).isEqualTo(new MapRate(10_000, 0, 100, 0));
        assertThat(all.clusters().getFirst().delivered().messages()).isEqualTo(100);
        assertThat(one.listeners().getFirst().perSecond().messages()).isEqualTo(50);
        assertThat(one.links().getFirst().perSecond().messages()).isEqualTo(50);
    }

    @Test
    void anOutageAtTheOtherGatewayMarksTheClusterOnlyWhereThatGatewayIsShown() {
        there.listeners = List.of(new SampleFigures()
                .spools(SpoolBacklog.State.HOLDING, 4000, 0)
                .spools(SpoolBacklog.State.HOLDING, 8000, 0)
                .build());
        there.clusters = List.of(SampleFigures.DOWN);
        there.down = List.of(new DirectorName("a"));

        var logs = map(null).clusters().getFirst();

        assertThat(logs.state().state()).isEqualTo("spooling");
        assertThat(logs.directorStates()).isEqualTo(Map.of("down", 1L));
        assertThat(logs.branches())
                .extracting(Branch::kind, Branch::severity, Branch::amount, Branch::bytes, Branch::senders)
                .containsExactly(
                        tuple("spooled", "warning", 80L, 8000L, List.of(new TrafficMap.Sender("0.0.0.7", "fw-7"))));
        assertThat(map("edge-1").clusters().getFirst().state()).isEqualTo(HEALTHY);
        assertThat(map("edge-1").clusters().getFirst().branches()).isEmpty();
    }

    @Test
    void whatOnlyThisGatewaySeesIsNotShownForTheOtherOne() {
        clusters.put(LOGS, new KnownCluster(DOWN, List.of(new Director(new DirectorName("a"), DOWN))));

        assertThat(map(null).clusters().getFirst().state()).isEqualTo(DOWN);
        assertThat(map("edge-2").clusters().getFirst().state()).isEqualTo(HEALTHY);
        assertThat(map("edge-2").clusters().getFirst().directorStates()).containsOnlyKeys("healthy");
    }

    @Test
    void aRefusalBranchesOffWhereItHappensAndNamesSendersOnlyToThoseWhoMaySeeThem() {
        here.listeners = List.of(new SampleFigures()
                .fails(new Trouble(false, "acl_denied", TrafficUnit.MESSAGES, LOGS), true, 0, 3)
                .build());
        there.listeners = List.of(new SampleFigures()
                .fails(new Trouble(false, "no_healthy_director", TrafficUnit.MESSAGES, LOGS), true, 0, 3)
                .build());

        var map = map(null);

        assertThat(List.of(
                        map.listeners().getFirst().branches(),
                        map.clusters().getFirst().branches()))
                .allSatisfy(branches -> assertThat(branches)
                        .extracting(Branch::kind, Branch::perSecond, Branch::amount)
                        .containsExactly(tuple("refused", 20.0, 120L)));
        assertThat(map.links().getFirst().perSecond().messages()).isEqualTo(20);
        assertThat(RecordEncoder.encode(map).encode()).contains("0.0.0.7", "fw-7");
        devices = null;
        assertThat(RecordEncoder.encode(map(null)).encode()).doesNotContain("0.0.0.7", "fw-7");
    }

    @Test
    void anOverviewThatWasStoredWithoutAMapCountsUpToItsListeners() throws SQLException {
        there.listeners = here.listeners;
        writer.writeIfDue().join();
        update("delete from gateway_overview where part = 'map'");

        var map = map(null);

        assertThat(map.listeners().getFirst().perSecond().messages()).isEqualTo(100);
        assertThat(map.links().getFirst().perSecond().messages()).isEqualTo(50);
    }

    @Test
    void aLargeInstallationShowsTroubleFirstAndThenTheBusiestAndFoldsTheRest() {
        var listeners = new ArrayList<>(here.listeners);
        IntStream.range(0, 20)
                .forEach(i ->
                        listeners.add(new SampleFigures().delivers(2 * i, 3).build(new ListenerName("l-" + i))));
        here.listeners = listeners;
        IntStream.range(0, 300)
                .forEach(i -> clusters.put(
                        new ClusterName("c-" + i), new KnownCluster(i == 299 ? DOWN : HEALTHY, List.of())));
        var pool = IntStream.range(0, 64)
                .mapToObj(i -> new Director(new DirectorName("d-" + i), i == 63 ? DOWN : HEALTHY))
                .toList();
        clusters.put(LOGS, new KnownCluster(HEALTHY, pool));

        var map = map(null);

        assertThat(map.listeners()).map(each -> each.name().value()).containsExactly("syslog", "l-19", "l-18");
        assertThat(map.otherListeners())
                .extracting(TrafficMap.Rest::count, TrafficMap.Rest::idle)
                .containsExactly(18, 1L);
        assertThat(map.clusters()).map(each -> each.name().value()).containsExactly("c-299", "logs", "c-0");
        assertThat(map.otherClusters().count()).isEqualTo(298);
        assertThat(map.clusters().get(1).directors()).hasSize(6).startsWith(pool.getLast());
        assertThat(map.clusters().get(1).directorStates()).isEqualTo(Map.of("down", 1L, "healthy", 63L));
        assertThat(map.links()).map(link -> link.perSecond().messages()).containsExactly(100.0, 19.0, 18.0, 153.0);
    }

    @Test
    void aDisabledClusterThatRefusesItsSendersComesBeforeOneWithAWarning() {
        here.listeners = List.of(new SampleFigures()
                .fails(new Trouble(false, "cluster_disabled", TrafficUnit.MESSAGES, LOGS), true, 0, 3)
                .build());
        clusters.put(LOGS, new KnownCluster(new State("disabled", "inactive", null), List.of()));
        clusters.put(new ClusterName("audit"), new KnownCluster(new State("degraded", "warning", null), List.of()));

        var map = map(null);

        assertThat(map.clusters()).map(each -> each.name().value()).containsExactly("logs", "audit");
    }

    private TrafficMap map(@Nullable String gateway) {
        writer.writeIfDue().join();
        return TrafficMap.of(
                EstateOverviews.withMap(local).join(),
                new TrafficMap.Inventory(clusters, devices),
                new TrafficMap.Query(gateway, 3, false, List.of(), List.of()));
    }

    private LocalGateway gateway(String instance, FixedOverview overview) {
        store.writeInternalState(transaction -> {
                    transaction.recordHeartbeat(instance, "");
                    return 0;
                })
                .join();
        return new LocalGateway(
                GatewayInstance.parse(instance),
                store,
                () -> FixedOverview.emptyReport("1"),
                () -> TrafficHistory.empty(0),
                overview,
                new FakeTicker());
    }

    private void update(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
    }
}
