package dev.usher.gateway.control.store.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.BlockedEventLoopDetector;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Measures how a busy management API slows down the data plane of its gateway, with 1,000 Directors, 60
/// clusters and 1,000,000 activity log entries. Rounds without and with API load alternate; it prints their
/// medians.
@Tag("soak")
@Isolated("asserts times")
@Tag("control")
class ManagementLoadIT {

    private static final int ROUNDS = 5;
    private static final Duration ROUND_DURATION = Duration.ofSeconds(8);
    private static final int API_CLIENTS = 4;
    private static final Duration BLOCKED_MIN = Duration.ofMillis(10);
    private static final long REQUEST_INTERVAL_NANOS = 5_000_000;
    private static final List<String> API_PATHS = List.of(
            "/api/v1/clusters?limit=60",
            "/api/v1/directors?limit=100",
            "/api/v1/directors/d7",
            "/api/v1/activity?limit=100",
            "/api/v1/activity?text=nowhere");

    private final Ticker ticker = Ticker.system();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final LocalPorts ports = new LocalPorts();
    private final int listenerPort = ports.findFree();
    private final List<StubDirector> directors = IntStream.rangeClosed(1, 3)
            .mapToObj(number -> StubDirector.answering("main-" + number))
            .toList();

    @TempDir
    private Path folder = Path.of("");

    @Test
    void aBusyApiDoesNotBlockTheEventLoops() throws Exception {
        fillStore();
        try (var gateway =
                GatewayProcess.start(folder, ports, "{ready_delay: 0s}", yaml()).awaitReady()) {
            var quiet = new ArrayList<long[]>();
            var busy = new ArrayList<long[]>();
            var apiNanos = new TreeMap<String, List<Long>>();
            assertThat(recordedMethods(gateway)).containsExactlyInAnyOrder("runTask", "handle");
            measureTrafficWithApiLoad(gateway, new TreeMap<>());
            var detector = BlockedEventLoopDetector.start(gateway.process(), folder.resolve("loops.jfr"), BLOCKED_MIN);
            for (int round = 0; round < ROUNDS; round++) {
                quiet.add(measureTraffic(ROUND_DURATION));
                busy.add(measureTrafficWithApiLoad(gateway, apiNanos));
            }

            var blocked = detector.stop();
            var answers = apiNanos.values().stream().mapToInt(List::size).sum();
            System.out.println("data plane, ms: p50, p99, longest (medians of " + ROUNDS + " rounds)");
            System.out.println("  quiet " + medians(quiet));
            System.out.println("  busy  " + medians(busy));
            apiNanos.forEach((path, nanos) -> System.out.println("  GET " + path + ": " + nanos.size() + " answers, "
                    + percentiles(nanos.stream().mapToLong(each -> each).toArray())));
            System.out.println("event loops blocked for " + BLOCKED_MIN.toMillis() + " ms: " + blocked.size()
                    + " times in " + answers + " answers");
            blocked.forEach(one -> System.out.println("  " + one));
            // An event loop sometimes has to wait for a CPU, because the clients of this test use them too.
            assertThat(blocked.stream()
                            .filter(one -> one.durationMillis() - one.gcPauseMillis() >= BLOCKED_MIN.toMillis()))
                    .hasSizeLessThanOrEqualTo(2 * ROUNDS);
            assertThat(apiNanos.keySet()).containsExactlyInAnyOrderElementsOf(API_PATHS);
        } finally {
            directors.forEach(StubDirector::close);
        }
    }

    /// Names of the methods that the detector records if every duration counts; shows that it works.
    private Set<String> recordedMethods(GatewayProcess gateway) throws Exception {
        var detector = BlockedEventLoopDetector.start(gateway.process(), folder.resolve("all.jfr"), Duration.ZERO);
        measureTrafficWithApiLoad(gateway, new TreeMap<>());
        return detector.stop().stream()
                .map(BlockedEventLoopDetector.BlockingTask::method)
                .collect(Collectors.toSet());
    }

    /// Sends requests through the gateway at fixed intervals. Returns how long after its due time each was
    /// answered.
    private long[] measureTraffic(Duration time) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + listenerPort + "/"))
                .timeout(Duration.ofSeconds(20))
                .build();
        var times = new ArrayList<Long>();
        long began = ticker.nanos();
        for (long due = began; due - began < time.toNanos(); due += REQUEST_INTERVAL_NANOS) {
            for (long left = due - ticker.nanos(); left > 0; left = due - ticker.nanos()) {
                LockSupport.parkNanos(left);
            }
            assertThat(client.send(request, BodyHandlers.ofString()).statusCode())
                    .isEqualTo(200);
            times.add(ticker.nanos() - due);
        }
        return times.stream().mapToLong(each -> each).toArray();
    }

    private long[] measureTrafficWithApiLoad(GatewayProcess gateway, Map<String, List<Long>> apiNanos)
            throws Exception {
        var stop = new AtomicBoolean();
        try (var threads = Executors.newFixedThreadPool(API_CLIENTS)) {
            Callable<Map<String, List<Long>>> apiClient = () -> callApi(gateway, stop);
            var all = IntStream.range(0, API_CLIENTS)
                    .mapToObj(_ -> threads.submit(apiClient))
                    .toList();
            var times = measureTraffic(ROUND_DURATION);
            stop.set(true);
            for (var one : all) {
                one.get()
                        .forEach((path, nanos) -> apiNanos.computeIfAbsent(path, _ -> new ArrayList<>())
                                .addAll(nanos));
            }
            return times;
        }
    }

    private Map<String, List<Long>> callApi(GatewayProcess gateway, AtomicBoolean stop) {
        var times = new TreeMap<String, List<Long>>();
        for (int count = 0; !stop.get(); count++) {
            var path = API_PATHS.get(count % API_PATHS.size());
            long began = ticker.nanos();
            assertThat(gateway.adminApi().get(path).status()).as(path).isEqualTo(200);
            times.computeIfAbsent(path, _ -> new ArrayList<>()).add(ticker.nanos() - began);
        }
        return times;
    }

    private static String medians(List<long[]> rounds) {
        var medians = new ArrayList<String>();
        for (double fraction : new double[] {0.5, 0.99, 1}) {
            var each = rounds.stream()
                    .mapToLong(times -> percentile(times, fraction))
                    .sorted()
                    .toArray();
            medians.add(millis(each[each.length / 2]));
        }
        return String.join(", ", medians);
    }

    private static String percentiles(long[] nanos) {
        return "p50 " + millis(percentile(nanos, 0.5)) + ", p99 " + millis(percentile(nanos, 0.99)) + ", longest "
                + millis(percentile(nanos, 1));
    }

    private static long percentile(long[] nanos, double fraction) {
        var sorted = nanos.clone();
        Arrays.sort(sorted);
        return sorted[(int) Math.min(sorted.length - 1, Math.round(sorted.length * fraction))];
    }

    private static String millis(long nanos) {
        return "%.2f".formatted(nanos / 1e6);
    }

    /// The Directors of these clusters do not exist; their health is checked once a minute.
    private void fillStore() throws SQLException {
        var file = folder.resolve("usher.db");
        try (var store = SqlStore.open(new SqliteDatabase(file), ticker, (_, _) -> {})) {
            StoreTestCase.get(store.read(records -> records.directors().size()));
        }
        var options = "{\"configuration\":1,\"health\":{\"check\":\"tcp\",\"service\":\"http\",\"interval\":\"1m\"}}";
        var services = "{\"http\":9}";
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            run(
                    connection,
                    1_000,
                    "director",
                    "'d' || i, 'MANAGED', '127.0.0.1', 8081, '" + services + "', 1, null, 0, 1, 1, null");
            run(
                    connection,
                    60,
                    "cluster",
                    "'c' || i, 'MANAGED', 8081, 1, 0, 1, '', '', '', 0, '[]', 0, '" + options + "', 1, 1, '', null");
            run(
                    connection,
                    900,
                    "member",
                    "'c' || (1 + i % 60), i, 'd' || i, '127.0.0.1', 8081, 100, '" + services + "', '', null");
            run(
                    connection,
                    1_000_000,
                    "activity",
                    "i + 10, 'a@b', '::1', 'Director', 'd' || (i % 1000), 'UpdatedDirector', "
                            + "'text ' || i, 'text ' || i, i");
        }
    }

    private static void run(Connection connection, int rows, String table, String values) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("insert into " + table
                    + " with recursive n(i) as (select 1 union all select i + 1 from n where i < " + rows + ") select "
                    + values + " from n");
        }
    }

    private String yaml() {
        var directorsYaml = new StringBuilder();
        directors.forEach(director ->
                directorsYaml.append("      - {name: %s, address: 127.0.0.1, port: %d, services: {http: %d}}\n"
                        .formatted(director.name(), ports.findConsecutive(2), director.port())));
        return """
                store: {url: "sqlite:usher.db"}
                listeners:
                  - {name: agents, address: "127.0.0.1:%d", target: {cluster: main, service: http}}
                clusters:
                  - name: main
                    health: {check: tcp, service: http}
                    directors:
                %s""".formatted(listenerPort, directorsYaml);
    }
}
