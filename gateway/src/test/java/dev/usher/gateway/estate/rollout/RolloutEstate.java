package dev.usher.gateway.estate.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.estate.rollout.DirectorMachine.Driver;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.BreakableTcpProxy;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestPostgresql;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Gateways, their store, and managed clusters, for one [RolloutScenario] after another. *Confined to the test's
/// thread.*
final class RolloutEstate implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(2);

    private final Path folder;
    private final List<RestartableGateway> gateways = new ArrayList<>();
    private final Map<RestartableGateway, BreakableTcpProxy> storeLinks = new HashMap<>();
    private final Map<String, List<DirectorMachine>> clusters = new HashMap<>();
    private @Nullable TestPostgresql postgresql;
    private int releases;

    RolloutEstate(Path folder) {
        this.folder = folder;
        new TestCertificates().issue(folder, "control", "127.0.0.1");
    }

    void startOneGatewayOnSqlite(String cluster, String... otherListeners) throws IOException {
        startGateway("edge-1", "sqlite:usher.db", List.of(cluster), otherListeners)
                .recover();
    }

    void startTwoGatewaysOnPostgresql(String... clusterNames) throws IOException, SQLException {
        postgresql = TestPostgresql.start();
        var database = postgresql.createDatabase();
        for (var name : List.of("edge-1", "edge-2")) {
            var link = BreakableTcpProxy.to(database.port());
            var url = TestPostgresql.url(database).replace(":" + database.port(), ":" + link.port());
            storeLinks.put(startGateway(name, url, List.of(clusterNames)), link);
        }
        gateways.forEach(RestartableGateway::recover);
    }

    private RestartableGateway startGateway(
            String name, String url, List<String> clusterNames, String... otherListeners) throws IOException {
        var home = Files.createDirectories(folder.resolve(name));
        gateways.add(new RestartableGateway(home, url, clusterNames, List.of(otherListeners)));
        return gateways.getLast();
    }

    void addCluster(String cluster, int size, Driver driver) throws IOException {
        createCluster(cluster, addMachines(cluster, size, driver), JsonObject.of());
    }

    /// Starts standalone Directors that are meant for `cluster`, and returns their entries for a request.
    List<JsonObject> addMachines(String cluster, int count, Driver driver) throws IOException {
        var machines = clusters.computeIfAbsent(cluster, _ -> new ArrayList<>());
        int first = machines.size();
        for (int index = first; index < first + count; index++) {
            var name = cluster + "-" + (char) ('a' + index);
            machines.add(new DirectorMachine(folder.resolve(cluster).resolve(name), gateways));
            machines.getLast().start(api(), driver);
        }
        for (var machine : machines) {
            await(machine.name() + " is connected", () -> api().director(machine.name()), RolloutEstate::isConnected);
        }
        return machines.stream()
                .skip(first)
                .map(machine -> JsonObject.of("name", machine.name()))
                .toList();
    }

    void createCluster(String cluster, List<JsonObject> members, JsonObject otherKeys) {
        var body = new JsonObject("""
                {"name": "%s", "type": "managed", "directors": %s, "balancing": {"policy": "round_robin"},
                 "health": {"interval": "250ms", "timeout": "10s"}}
                """.formatted(cluster, members));
        var created = api().post("/api/v1/clusters", body.mergeIn(otherKeys).encode());
        assertThat(created.status()).as(created.body()).isEqualTo(201);
    }

    /// Waits until all gateways see each Director healthy, with its sidecar, and at the version that it runs.
    void awaitWhole(String cluster) {
        for (var gateway : gateways) {
            await(
                    cluster + " is whole at " + gateway.name(),
                    () -> gateway.directors(cluster),
                    directors -> !directors.isEmpty() && directors.stream().allMatch(this::isWhole));
        }
    }

    private boolean isWhole(JsonObject director) {
        var sidecar = director.getJsonObject("sidecar");
        return isConnected(director)
                && "healthy".equals(director.getString("state"))
                && sidecar != null
                && "healthy".equals(sidecar.getString("state"))
                && machine(director.getString("name")).runningVersion().equals(director.getString("version"));
    }

    static boolean isConnected(JsonObject director) {
        return "connected".equals(director.getString("connection"));
    }

    /// Returns the first value that meets the condition; a timeout reports the last one.
    static <T> T await(String description, Supplier<T> source, Predicate<T> condition) {
        long start = Ticker.system().nanos();
        var value = source.get();
        while (!condition.test(value)) {
            if (Ticker.system().nanos() - start > LIMIT.toNanos()) {
                throw new AssertionError("not within " + LIMIT + ": " + description + "; last seen: " + value);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            value = source.get();
        }
        return value;
    }

    /// Gives the machines of a cluster a new release: 2.5.0, then 2.5.1 and so on.
    String addRelease(String cluster) {
        var version = "2.5." + releases++;
        machines(cluster).forEach(machine -> machine.addRelease(version));
        return version;
    }

    /// The API of a gateway that is up.
    AdminApi api() {
        return gateways.stream()
                .filter(RestartableGateway::isUp)
                .findFirst()
                .orElseThrow()
                .api();
    }

    /// Makes [#api] use this gateway while it is up.
    void prefer(RestartableGateway gateway) {
        Collections.swap(gateways, 0, gateways.indexOf(gateway));
    }

    List<RestartableGateway> gateways() {
        return List.copyOf(gateways);
    }

    RestartableGateway otherThan(RestartableGateway gateway) {
        return gateways.get(1 - gateways.indexOf(gateway));
    }

    List<DirectorMachine> machines(String cluster) {
        return Objects.requireNonNull(clusters.get(cluster));
    }

    DirectorMachine machine(String name) {
        return clusters.values().stream()
                .flatMap(List::stream)
                .filter(machine -> machine.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /// Lines such as `west-a down 2.4.0` and `west-a up 2.5.0`, in the order in which the Directors wrote them.
    List<String> lifecycle(String cluster) {
        return EstateFiles.lines(folder.resolve(cluster).resolve("lifecycle"));
    }

    TestPostgresql postgresql() {
        return Objects.requireNonNull(postgresql);
    }

    BreakableTcpProxy storeLink(RestartableGateway gateway) {
        return Objects.requireNonNull(storeLinks.get(gateway));
    }

    /// Ends the faults that a failed test has left.
    void repair() {
        if (postgresql != null) {
            postgresql.startServer();
        }
        storeLinks.values().forEach(BreakableTcpProxy::resume);
        gateways.forEach(RestartableGateway::recover);
        clusters.values().stream().flatMap(List::stream).forEach(machine -> {
            machine.reconnect();
            machine.startSidecar();
        });
    }

    @Override
    public void close() throws IOException {
        gateways.forEach(RestartableGateway::close);
        clusters.values().forEach(machines -> machines.forEach(DirectorMachine::close));
        storeLinks.values().forEach(BreakableTcpProxy::close);
        if (postgresql != null) {
            postgresql.close();
        }
    }
}
