package dev.usher.gateway.data.relay.http.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.PROTOBUF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.data.relay.exportsplit.SenderCompression;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.traces.ExportBodies;
import dev.usher.gateway.testkit.traces.TraceBatches;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Trace exports at a whole gateway with a heap of 256 MiB.
@Tag("soak")
class SmallHeapIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int DELIVERIES = 20;

    private final Samplers samplers = new Samplers(3);
    private final int port = new LocalPorts().findFree();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private long pauseNanos;

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void stop() {
        client.shutdownNow();
        samplers.close();
    }

    @Test
    void theWindowsOfZstdStayWithinTheHeap() throws IOException {
        var body = SenderCompression.ZSTD_STREAM.body(PROTOBUF, export(6));
        // The window's descriptor, for 8 MiB.
        body[5] = 0x68;
        try (var gateway = start("-XX:MaxDirectMemorySize=2g", "")) {
            var replies =
                    IntStream.range(0, 60).mapToObj(_ -> post(body, "zstd")).toList();

            assertThat(replies).map(CompletableFuture::join).contains(200).isSubsetOf(200, 503);
            assertThat(post(body, "zstd").join()).isEqualTo(200);
            assertThat(gateway.output()).doesNotContain("OutOfMemoryError", "Java heap space", "export_size");
        }
    }

    @Test
    void anExportSizeBeyondTheMemoryIsNamedAtTheStartAndEndsIn413() throws IOException {
        try (var gateway = start("-XX:MaxDirectMemorySize=256m", ", gzip: false")) {
            assertThat(post(ExportBodies.gzip(export(45)), "gzip").join()).isEqualTo(413);
            assertThat(post(export(39), "identity").join()).isEqualTo(200);
            assertThat(gateway.output()).containsOnlyOnce("traces.export_size").contains("64MiB", "39MiB");
        }
    }

    /// The work is compared by CPU time, which other programs on the machine do not change. For the same reason, a
    /// refused sender waits for as long as five deliveries take, which is about a second on an idle machine.
    @Test
    void twentySendersOfLargeExportsGetNearlyAsMuchDoneAsOne() throws IOException {
        var body = ExportBodies.gzip(export(16));
        try (var gateway = start("-XX:MaxDirectMemorySize=192m", "")) {
            long startNanos = Ticker.system().nanos();
            cpuOfDeliveries(gateway, body, 1);
            pauseNanos = (Ticker.system().nanos() - startNanos) / DELIVERIES * 5;

            var alone = cpuOfDeliveries(gateway, body, 1);
            var together = cpuOfDeliveries(gateway, body, 20);

            assertThat(together).isLessThan(alone.multipliedBy(4).dividedBy(3));
        }
    }

    /// Returns the gateway's CPU time for each delivered export, while so many senders post `body` again and again,
    /// and pause after a refusal.
    private Duration cpuOfDeliveries(JavaProcess gateway, byte[] body, int senders) {
        var process = ProcessHandle.of(gateway.pid()).orElseThrow();
        var before = process.info().totalCpuDuration().orElseThrow();
        var delivered = new AtomicInteger();
        Stream.generate(() -> send(body, delivered, 100))
                .limit(senders)
                .toList()
                .forEach(CompletableFuture::join);
        assertThat(delivered).hasValueGreaterThanOrEqualTo(DELIVERIES);
        return process.info().totalCpuDuration().orElseThrow().minus(before).dividedBy(delivered.get());
    }

    private CompletableFuture<?> send(byte[] body, AtomicInteger delivered, int attempts) {
        if (attempts == 0 || delivered.get() >= DELIVERIES) {
            return CompletableFuture.completedFuture(0);
        }
        return post(body, "gzip").thenCompose(status -> {
            samplers.forget();
            delivered.addAndGet(status == 200 ? 1 : 0);
            var pause = CompletableFuture.delayedExecutor(status == 200 ? 0 : pauseNanos, TimeUnit.NANOSECONDS);
            return CompletableFuture.runAsync(() -> {}, pause).thenCompose(_ -> send(body, delivered, attempts - 1));
        });
    }

    /// Messages of protobuf that follow each other are one message.
    private static byte[] export(int mebibytes) {
        var piece = TraceBatches.realistic(new Random(1), 100).toByteArray();
        var bytes = new ByteArrayOutputStream();
        while (bytes.size() < mebibytes << 20) {
            bytes.writeBytes(piece);
        }
        return bytes.toByteArray();
    }

    private CompletableFuture<Integer> post(byte[] body, String encoding) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/traces"))
                .headers("content-type", "application/x-protobuf", "content-encoding", encoding)
                .timeout(LIMIT)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode)
                .exceptionally(_ -> 0);
    }

    private JavaProcess start(String directMemory, String moreKeys) throws IOException {
        var file = Files.writeString(folder.resolve("gateway.yaml"), """
                version: 1
                admin: {address: "127.0.0.1:%d"}
                listeners: [{name: agents, address: "127.0.0.1:%d", target: {cluster: main}}]
                clusters: [{name: main, directors: %s, %s, services: {default: {traces: {export_size: 64MiB%s}}}}]
                """.formatted(
                new LocalPorts().findFree(), port, Samplers.addresses(samplers.all), TraceSplitIT.BALANCING, moreKeys));
        // The second compiler's CPU time would count as that of the exports.
        var options = List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", directMemory);
        var gateway = JavaProcess.start(folder.resolve("log"), options, Usher.class, "gateway", file.toString());
        Eventually.holds("the gateway serves", LIMIT, () -> {
            assertThat(gateway.alive()).as(gateway::output).isTrue();
            return post(new byte[0], "identity").join() == 200;
        });
        return gateway;
    }
}
