package dev.usher.gateway.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.ChangeResult.Done;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ClusterOverrideRow;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.control.token.AccessTokenLifecycle;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ManagementMode;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs random operations on a real store and on a simple model. Each must succeed or fail in both; after
/// it both must have the same state, and the activity log one more entry exactly if something changed. A
/// failure shows the seed, which replays the run, and the number of the operation.
class RandomClusterEditsIT {

    private static final int OPERATIONS = 1500;
    private static final int LIMIT_SECONDS = 120;
    private static final ChangeAuthor AUTHOR = new ChangeAuthor("ops@example.com", "192.0.2.7");
    private static final Set<String> TYPES = Set.of("Cluster", "Director", "Device");

    private static final String YAML = """
            version: 1
            listeners:
              - {name: agents, address: "127.0.0.1:0", target: {cluster: declared, service: http}}
            clusters:
              - name: declared
                access: {tokens: {enabled: true, list: [
                  {name: t-0, digest: "sha256:%s", expires: unlimited},
                  {name: t-1, digest: "sha256:%s", expires: unlimited}]}}
                directors:
                  - {name: y-1, address: 127.0.1.1, services: {http: 80}}
                  - {name: y-2, address: 127.0.1.2, services: {http: 80}}
                  - {name: y-3, address: 127.0.1.3, services: {http: 80}}
            """.formatted("ab".repeat(32), "cd".repeat(32));

    private final ExpectedClusterState model = new ExpectedClusterState();
    private final Map<String, String> ids = new HashMap<>();
    private long logEntries;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 3, 4})
    @Tag("soak")
    void moreSeedsMatchTheModelToo(long seed) {
        randomEditsMatchTheModelAndAreAllLogged(seed);
    }

    @ParameterizedTest
    @ValueSource(longs = 2)
    void randomEditsMatchTheModelAndAreAllLogged(long seed) {
        try (var store = SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), Ticker.system())) {
            var run = new Run(store, new Random(seed));
            for (int number = 0; number < OPERATIONS; number++) {
                run.runStep("seed " + seed + ", operation " + number);
            }
            assertThat(run.succeeded).isBetween(OPERATIONS / 10, OPERATIONS * 9 / 10);
        }
    }

    /// All rows at one moment.
    ///
    /// @param lastEntryId of the activity log
    private record StoredState(
            List<DirectorRow> directors,
            List<ClusterRow> clusters,
            List<DeviceRow> devices,
            List<TokenRow> tokens,
            List<ClusterOverrideRow> overrides,
            List<TokenRow> revoked,
            long lastEntryId) {

        static StoredState of(ReadTransaction records) {
            var log = records.activity(
                            new ActivityLogEntry.Query(TYPES, "", "", "", 0, Long.MAX_VALUE, Long.MAX_VALUE, 1))
                    .entries();
            return new StoredState(
                    records.directors(),
                    records.clusters(),
                    records.devices(),
                    records.tokens(),
                    records.overrides(),
                    records.revokedTokens().stream()
                            .filter(TokenRow::revokesDeclaredToken)
                            .toList(),
                    log.isEmpty() ? 0 : log.getFirst().id());
        }
    }

    private record OperationResult(boolean succeeded, boolean changed) {}

    private final class Run {

        private final Store store;
        private final Random random;
        private final DirectorEditor directors;
        private final ClusterEditor clusters;
        private final DeviceEditor devices;
        private final AccessTokenLifecycle tokens;
        private int succeeded;
        private String operation = "";

        Run(Store store, Random random) {
            this.store = store;
            this.random = random;
            var declared = DeclaredClustersAndListeners.of(
                    GatewayConfiguration.parse("gateway.yaml", YAML, Path.of("."), _ -> null)
                            .value());
            directors = new DirectorEditor(store, () -> declared, _ -> true, Ticker.system(), random);
            clusters = new ClusterEditor(
                    store, SecretEncryptor.of(SecretEncryptor.newKey()), () -> declared, _ -> true, Ticker.system());
            devices = new DeviceEditor(store, () -> declared, Ticker.system());
            tokens = new AccessTokenLifecycle(
                    store,
                    () -> new AccessTokenLifecycle.DeclaredConfiguration(declared.clusters(), Set.of()),
                    Ticker.system(),
                    random);
            declared.clusters()
                    .getFirst()
                    .access()
                    .tokens()
                    .list()
                    .forEach(token -> ids.put(
                            ExpectedClusterState.DECLARED + "/" + token.name(), AccessTokenLifecycle.id(token)));
        }

        void runStep(String description) {
            boolean dryRun = random.nextInt(10) == 0;
            int kind = random.nextInt(17);
            var result = dryRun ? null : runOperation(kind);
            if (result != null) {
                succeeded += result.succeeded ? 1 : 0;
                logEntries += result.changed ? 1 : 0;
            } else {
                operation = "dry run";
                await(clusters.create(AUTHOR, body(cluster(), managed(), directorNames()), true));
                await(directors.delete(AUTHOR, new DirectorName(director()), null, true));
            }
            compare(await(store.read(StoredState::of)), description + " (" + operation + ")");
        }

        private OperationResult runOperation(int kind) {
            return switch (kind) {
                case 0, 1 -> createDirector(random.nextInt(30) == 0 ? "ab" : director(), managed());
                case 2 -> deleteDirector(director());
                case 3 -> enableDirector(director(), random.nextBoolean());
                case 4, 5 -> createCluster(cluster(), managed(), directorNames());
                case 6 -> changeClusterPort(cluster(), 8081 + random.nextInt(3));
                case 7 -> enableCluster(cluster(), random.nextBoolean());
                case 8 -> deleteCluster(cluster());
                case 9 -> createDevice(device(), orNull(director()), orNull(cluster()));
                case 10 -> assignDevice(device(), orNull(director()), orNull(cluster()));
                case 11 -> deleteDevice(device());
                case 12 -> createToken(cluster(), "t-" + random.nextInt(3));
                case 13 -> revokeToken(cluster(), "t-" + random.nextInt(3));
                case 14 -> enableCluster(ExpectedClusterState.DECLARED, random.nextBoolean());
                case 15 -> revokeToken(ExpectedClusterState.DECLARED, "t-" + random.nextInt(2));
                default -> editDeclaredCluster();
            };
        }

        private OperationResult createDirector(String name, boolean managed) {
            operation = "create Director " + name;
            int number = name.charAt(name.length() - 1);
            var json = """
                    {"name": "%s", "type": "%s", "address": "127.0.0.%d", "port": 9100, "services": {"http": 80}}
                    """.formatted(name, managed ? "managed" : "self_managed", number);
            return check(model.createDirector(name, managed), directors.create(AUTHOR, json, false));
        }

        private OperationResult deleteDirector(String name) {
            operation = "delete Director " + name;
            return check(model.deleteDirector(name), directors.delete(AUTHOR, new DirectorName(name), null, false));
        }

        private OperationResult enableDirector(String name, boolean enabled) {
            operation = (enabled ? "enable Director " : "disable Director ") + name;
            var director = new DirectorName(name);
            return check(
                    model.enableDirector(name, enabled),
                    enabled
                            ? directors.enable(AUTHOR, director, null, false)
                            : directors.disable(AUTHOR, director, null, false));
        }

        private OperationResult createCluster(String name, boolean managed, List<String> directorNames) {
            operation = "create cluster " + name + " of " + directorNames;
            return check(
                    model.createCluster(name, managed, directorNames),
                    clusters.create(AUTHOR, body(name, managed, directorNames), false));
        }

        private OperationResult changeClusterPort(String name, int port) {
            operation = "change port of cluster " + name + " to " + port;
            return check(
                    model.changeClusterPort(name, port),
                    clusters.update(AUTHOR, new ClusterName(name), null, "{\"port\": " + port + "}", false));
        }

        private OperationResult enableCluster(String name, boolean enabled) {
            operation = (enabled ? "enable cluster " : "disable cluster ") + name;
            var cluster = new ClusterName(name);
            return check(
                    model.enableCluster(name, enabled),
                    enabled
                            ? clusters.enable(AUTHOR, cluster, null, false)
                            : clusters.disable(AUTHOR, cluster, null, false));
        }

        private OperationResult deleteCluster(String name) {
            operation = "delete cluster " + name;
            return check(model.deleteCluster(name), clusters.delete(AUTHOR, new ClusterName(name), null, false));
        }

        private OperationResult editDeclaredCluster() {
            var name = ExpectedClusterState.DECLARED;
            return switch (random.nextInt(4)) {
                case 0 -> createCluster(name, managed(), directorNames());
                case 1 -> changeClusterPort(name, 8082);
                case 2 -> deleteCluster(name);
                default -> createToken(name, "t-3");
            };
        }

        private OperationResult createDevice(String name, @Nullable String director, @Nullable String cluster) {
            operation = "create Device " + name + " at " + director + ", " + cluster;
            var json =
                    "{\"name\": \"" + name + "\", \"type\": \"firewall\", " + assignmentJson(director, cluster) + "}";
            return check(model.createDevice(name, director, cluster), devices.create(AUTHOR, json, false));
        }

        private OperationResult assignDevice(String name, @Nullable String director, @Nullable String cluster) {
            operation = "assign Device " + name + " to " + director + ", " + cluster;
            return check(
                    model.assignDevice(name, director, cluster),
                    devices.update(AUTHOR, name, null, "{" + assignmentJson(director, cluster) + "}", false));
        }

        private OperationResult deleteDevice(String name) {
            operation = "delete Device " + name;
            return check(model.deleteDevice(name), devices.delete(AUTHOR, name, null, false));
        }

        private OperationResult createToken(String cluster, String name) {
            operation = "create token " + cluster + "/" + name;
            var result = tokens.create(AUTHOR, new ClusterName(cluster), "{\"name\": \"" + name + "\"}", false);
            if (await(result) instanceof Done<AccessTokenLifecycle.CreatedToken> done) {
                ids.put(cluster + "/" + name, done.value().token().id());
            }
            return check(model.createToken(cluster, name), result);
        }

        private OperationResult revokeToken(String cluster, String name) {
            operation = "revoke token " + cluster + "/" + name;
            var id = model.tokens.containsKey(cluster + "/" + name) || cluster.equals(ExpectedClusterState.DECLARED)
                    ? ids.getOrDefault(cluster + "/" + name, "")
                    : "none";
            return check(model.revokeToken(cluster, name), tokens.revoke(AUTHOR, new ClusterName(cluster), id, false));
        }

        private OperationResult check(boolean expected, CompletableFuture<? extends ChangeResult<?>> pending) {
            var result = await(pending);
            assertThat(result instanceof Done<?>)
                    .as("%s: %s", operation, result)
                    .isEqualTo(expected);
            return new OperationResult(expected, result instanceof Done<?> done && done.changed());
        }

        private String director() {
            return "d-" + (char) ('A' + random.nextInt(9));
        }

        private String cluster() {
            return "cluster-" + random.nextInt(2);
        }

        private String device() {
            return "device-" + random.nextInt(3);
        }

        private boolean managed() {
            return random.nextInt(5) == 0;
        }

        private @Nullable String orNull(String name) {
            return random.nextBoolean() ? name : null;
        }

        /// Mostly three different Directors that exist.
        private List<String> directorNames() {
            int count = random.nextInt(4) == 0 ? random.nextInt(6) : 3;
            var existing = model.directors.keySet().stream().collect(Collectors.toList());
            if (existing.size() < count || random.nextInt(6) == 0) {
                return IntStream.range(0, count).mapToObj(_ -> director()).toList();
            }
            Collections.shuffle(existing, random);
            return existing.subList(0, count);
        }
    }

    private void compare(StoredState records, String description) {
        var directors = new TreeMap<String, ExpectedClusterState.Director>();
        records.directors()
                .forEach(row -> directors.put(
                        row.name().value(),
                        new ExpectedClusterState.Director(
                                row.type() == ManagementMode.MANAGED,
                                row.enabled(),
                                row.enabledBeforeClusterDisabled())));
        assertThat(directors).as(description).isEqualTo(model.directors);
        var clusters = new TreeMap<String, ExpectedClusterState.Cluster>();
        records.clusters()
                .forEach(row -> clusters.put(
                        row.name().value(),
                        new ExpectedClusterState.Cluster(
                                row.settings().type() == ManagementMode.MANAGED,
                                row.settings().enabled(),
                                row.directors().stream()
                                        .map(DirectorSettings::name)
                                        .map(DirectorName::value)
                                        .toList(),
                                row.settings().coordination().port())));
        assertThat(clusters).as(description).isEqualTo(model.clusters);
        var devices = new TreeMap<String, ExpectedClusterState.Device>();
        records.devices()
                .forEach(row -> devices.put(
                        row.name(),
                        new ExpectedClusterState.Device(textOrNull(row.director()), textOrNull(row.cluster()))));
        assertThat(devices).as(description).isEqualTo(model.devices);
        assertThat(records.tokens().stream()
                        .map(RandomClusterEditsIT::tokenPath)
                        .collect(Collectors.toSet()))
                .as(description)
                .isEqualTo(model.tokens.keySet());
        assertThat(records.overrides().stream().allMatch(ClusterOverrideRow::enabled))
                .as(description)
                .isEqualTo(model.declaredEnabled);
        assertThat(records.revoked().stream()
                        .map(RandomClusterEditsIT::tokenPath)
                        .collect(Collectors.toSet()))
                .as(description)
                .isEqualTo(model.revoked);
        assertThat(records.lastEntryId()).as(description).isEqualTo(logEntries);
    }

    private static String tokenPath(TokenRow token) {
        return token.cluster() + "/" + token.name();
    }

    private static @Nullable String textOrNull(@Nullable Object name) {
        return name == null ? null : name.toString();
    }

    private static String assignmentJson(@Nullable String director, @Nullable String cluster) {
        return "\"director\": " + quoted(director) + ", \"cluster\": " + quoted(cluster);
    }

    private static String quoted(@Nullable String name) {
        return name == null ? "null" : '"' + name + '"';
    }

    private static String body(String name, boolean managed, List<String> directorNames) {
        var list = directorNames.stream()
                .map(director -> "{\"name\": \"" + director + "\"}")
                .collect(Collectors.joining(", "));
        return "{\"name\": \"" + name + "\", \"type\": \"" + (managed ? "managed" : "self_managed")
                + "\", \"directors\": [" + list + "]}";
    }

    private static <T> T await(CompletableFuture<T> answer) {
        return answer.orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS).join();
    }
}
