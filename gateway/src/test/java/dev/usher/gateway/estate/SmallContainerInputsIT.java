package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.takeover.CommandSocketClient;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.testkit.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Large requests and dry runs at a gateway that has the heap of a container of 512 MiB.
@Tag("soak")
@Tag("control")
@Timeout(1800)
class SmallContainerInputsIT {
    private final Path folder;
    private final ReplaceableGateway gateway;
    private final LauncherCopy launcher;

    SmallContainerInputsIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        gateway = new ReplaceableGateway(folder);
        launcher = new LauncherCopy(folder);
        gateway.edit("[CLUSTER_READ,", "[CLUSTER_CREATE, DIRECTOR_CREATE, DEVICE_CREATE, CLUSTER_READ,");
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    @Test
    void manyOfTheLargestBodiesAtOnceAreAnsweredOrRefused() throws Exception {
        var values = "{\"name\":[" + "0,".repeat(524_000) + "0]}";
        var cells = "{\"text\":\"" + "a,".repeat(500_000) + "\"}";
        var text = "{\"name\":\"" + "a".repeat(1_048_000) + "\"}";

        try (var _ = start()) {
            assertThat(atOnce(16, () -> post("/clusters?dry_run=true", values))).isSubsetOf(422, 503);
            assertThat(atOnce(16, () -> post("/read-sources", cells))).isSubsetOf(422, 503);
            assertThat(atOnce(200, () -> post("/clusters", text))).isSubsetOf(422, 503);

            assertThat(post("/clusters", text)).isEqualTo(422);
            assertThat(gateway.post(gateway.http)).isEqualTo(200);
        }
    }

    @Test
    void theStoreStopsGrowingWhileTheGatewayCanStillListItAndStartWithIt() throws Exception {
        int director = gateway.freePort();
        try (var _ = start()) {
            int created = 0;
            while (created < 100 && post("/clusters", pool(created, director)) == 201) {
                created++;
            }

            assertThat(created).isBetween(5, 99);
            assertThat(atOnce(16, () -> gateway.api.get("/api/v1/clusters").status()))
                    .contains(200)
                    .isSubsetOf(200, 503);
        }
        try (var _ = start()) {
            assertThat(gateway.api.get("/api/v1/clusters/pool-4").status()).isEqualTo(200);
        }
    }

    /// The last imports are below the size from which a body counts as large.
    @ParameterizedTest
    @ValueSource(strings = {"tokens", "devices"})
    void smallImportsStopWhileTheGatewayCanStillStartWithTheirRows(String kind) throws Exception {
        var path = kind.equals("tokens") ? "/clusters/big/import-tokens" : "/import-devices";
        var pool = "{\"name\": \"big\", \"type\": \"pool\", \"directors\": [\"127.0.0.1:%d\"]}"
                .formatted(gateway.freePort());
        try (var process = start()) {
            assertThat(post("/clusters", pool)).isEqualTo(201);
            int rows = 0;
            int status = 0;
            for (int size : List.of(250, 50)) {
                do {
                    status = post(path, rows(kind, rows, size));
                    rows += status == 200 ? size : 0;
                } while (status == 200);
            }

            assertThat(rows).as(process::output).isBetween(40_000, 70_000);
            assertThat(status).isEqualTo(503);
            assertThat(gateway.post(gateway.http)).isEqualTo(200);
        }
        try (var _ = start()) {
            assertThat(gateway.api.get("/api/v1/clusters/big").status()).isEqualTo(200);
        }
    }

    private static String rows(String kind, int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(i -> kind.equals("tokens")
                        ? "{\"name\":\"t%d\",\"expires\":\"unlimited\",\"digest\":\"sha256:%064x\"}".formatted(i, i)
                        : "{\"name\":\"d%d\",\"type\":\"switch\",\"address\":\"%s\"}"
                                .formatted(i, IpAddress.v4(10 << 24 | i)))
                .collect(Collectors.joining(",", "{\"" + kind + "\":[", "]}"));
    }

    @Test
    void dryRunsOfTheLargestFileTakeTurns() throws Exception {
        var clusters = IntStream.range(0, 25)
                .mapToObj(i -> "  - {name: c%d, directors: ['127.0.0.1:%d'], access: {deny: [%s]}}\n"
                        .formatted(i, gateway.freePort(), sources(i)))
                .collect(Collectors.joining("", "clusters:\n", ""));
        gateway.edit("clusters:\n", clusters);
        var copy = Files.copy(gateway.file, folder.resolve("copy.yaml"));
        var client = new CommandSocketClient(gateway.commandSocket());

        try (var _ = start()) {
            assertThat(atOnce(4, () -> client.preview(copy))).allMatch(answer -> answer.containsKey("changes"));
            assertThat(gateway.post(gateway.http)).isEqualTo(200);
        }
    }

    private JavaProcess start() throws IOException {
        var process = launcher.start("JAVA_TOOL_OPTIONS=-XX:MaxRAM=512m", "gateway", gateway.file.toString());
        try {
            return gateway.awaitServing(process);
        } catch (AssertionError failure) {
            process.close();
            throw failure;
        }
    }

    private int post(String path, String body) {
        return gateway.api.post("/api/v1" + path, body).status();
    }

    private static String pool(int number, int port) {
        return """
                {"name": "pool-%d", "type": "pool", "directors": ["127.0.0.1:%d"], "access": {"deny": [%s]}}""".formatted(number, port, sources(number));
    }

    /// The 10,000 sources that a list may have.
    private static String sources(int number) {
        return IntStream.range(0, 10_000)
                .mapToObj(i -> "\"" + IpAddress.v4(10 << 24 | number << 16 | 2 * i) + "\"")
                .collect(Collectors.joining(","));
    }

    private static <T> List<T> atOnce(int count, Callable<T> call) throws InterruptedException, ExecutionException {
        try (var threads = Executors.newFixedThreadPool(count)) {
            var results = new ArrayList<T>();
            for (var each : threads.invokeAll(Collections.nCopies(count, call))) {
                results.add(each.get());
            }
            return results;
        }
    }
}
