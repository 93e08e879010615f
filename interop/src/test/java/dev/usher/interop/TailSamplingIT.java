package dev.usher.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.protobuf.ByteString;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import dev.usher.interop.SpanLedger.Audit;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Traces of the OpenTelemetry SDKs pass through two gateways, and each reaches one of eight receivers whole.
@Tag("soak")
@Tag("peers")
@Isolated
class TailSamplingIT {
    private static final int RECEIVERS = 8;
    private static final int DRAINED = 1;
    private static final int REJECTING = 2;

    /// The receiver that runs as a process.
    private static final int KILLED = RECEIVERS - 1;

    private static final Duration LINGER = Duration.ofSeconds(2);
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Executor NEW_THREAD = task -> Thread.ofPlatform().start(task);

    private final int firstReceiverPort = FreePorts.reserveConsecutive(2 * RECEIVERS);
    private final int firstGatewayPort = FreePorts.reserveConsecutive(2);
    private final List<TraceReceiver> receivers = new ArrayList<>();
    private final List<PackagedGateway> gateways = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final List<Path> files;
    private final SpanLedger ledger;

    TailSamplingIT(@TempDir Path folder) {
        this.folder = folder;
        files = IntStream.range(0, RECEIVERS)
                .mapToObj(i -> folder.resolve("received-" + i))
                .toList();
        ledger = new SpanLedger(files);
    }

    @AfterEach
    void stop() throws IOException {
        try {
            inParallel(gateways.size(), i -> gateways.get(i).close());
        } finally {
            for (var receiver : receivers) {
                receiver.close();
            }
        }
    }

    @Test
    void tracesStayWholeAndOutlastADrainAndAKill() throws IOException {
        run(Integer.getInteger("tail.traces", 20_000));
    }

    @Test
    void aMillionTracesStayWhole() throws IOException {
        run(Integer.getInteger("tail.traces", 1_000_000));
    }

    private void run(int traces) throws IOException {
        try (var process = startReceiverProcess();
                var senders = new TraceSenders(folder, ledger, firstGatewayPort, firstGatewayPort + 1)) {
            start(KILLED, 2);
            // On a busy machine, a cold receiver may be so slow that a gateway rightly moves its first spans.
            senders.sendRound();
            assertThat(ledger.audit(0, senders.traces()).lost()).isZero();
            awaitHealthy();

            checkSteadyLoad(senders, traces);
            checkExplain(senders);
            checkDrain(senders);
            checkKill(senders, process);
            checkStatusOfRejectedSpans(senders);
        }
    }

    private void checkSteadyLoad(TraceSenders senders, int traces) {
        int first = senders.traces();
        long start = Ticker.system().nanos();
        while (senders.traces() < first + traces) {
            senders.sendRound();
        }
        var took = Duration.ofNanos(Ticker.system().nanos() - start);

        var audit = ledger.audit(first, senders.traces());
        System.out.printf("%d traces in %d ms: %s%n", senders.traces() - first, took.toMillis(), audit);
        assertEachSpanOnce(audit);
        assertThat(audit.split()).isZero();
        assertThat(audit.spans()).isGreaterThan(2 * traces);
        int fairShare = (senders.traces() - first) / RECEIVERS;
        assertThat(audit.shares()).allSatisfy(share -> assertThat(share).isCloseTo(fairShare, withinPercentage(10)));
        assertThat(gateways)
                .allSatisfy(gateway -> assertThat(gateway.metric("usher_trace_spans_total{", "\"delivered\""))
                        .isGreaterThanOrEqualTo(traces));
    }

    private void checkExplain(TraceSenders senders) {
        int first = senders.traces();
        var ids = senders.sendRound();

        inParallel(gateways.size(), i -> {
            int receiver = ledger.audit(first + i, first + i + 1).shares().indexOf(1);
            assertThat(gateways.get(i).usher("explain", "--trace-id", ids.get(i)))
                    .contains("would be served by " + name(receiver));
        });
    }

    private void checkDrain(TraceSenders senders) {
        int first = senders.traces();

        underLoad(senders, () -> {
            inParallel(gateways.size(), i -> gateways.get(i).drain(name(DRAINED), "10m"));
            long quietNanos = Ticker.system().nanos() - receivers.get(DRAINED).lastSpansNanos();
            System.out.printf("drained %d ms after the last spans%n", quietNanos / 1_000_000);
            assertThat(Duration.ofNanos(quietNanos)).isGreaterThanOrEqualTo(LINGER);
        });

        var audit = ledger.audit(first, senders.traces());
        System.out.println("drain: " + audit);
        assertEachSpanOnce(audit);
        assertWholeTracesWithout(DRAINED, senders);
        gateways.forEach(gateway -> gateway.undrain(name(DRAINED)));
    }

    /// The receiver stops answering just before its end, so that the kill is sure to hit parts in flight.
    private void checkKill(TraceSenders senders, ChildJvm process) {
        int first = senders.traces();
        long countedBefore = possiblyDuplicated();

        underLoad(senders, () -> {
            process.writeLine("");
            Eventually.holds("the receiver has parts in flight", LIMIT, () -> ledger.unacknowledged(KILLED) > 0);
            process.kill();
            gateways.forEach(gateway -> gateway.awaitState(name(KILLED), "unhealthy"));
        });

        var audit = ledger.audit(first, senders.traces());
        long counted = possiblyDuplicated() - countedBefore;
        System.out.printf(
                "kill: %s, %d unacknowledged, %d possibly duplicated%n", audit, ledger.unacknowledged(KILLED), counted);
        assertThat(audit.lost()).isZero();
        assertThat(audit.changed()).isZero();
        assertThat((long) audit.repeated()).isPositive().isLessThanOrEqualTo(counted);
        assertWholeTracesWithout(KILLED, senders);
    }

    private void checkStatusOfRejectedSpans(TraceSenders senders) {
        receivers.get(REJECTING).rejectSpans();

        Eventually.holds("usher status names the rejected spans", LIMIT, () -> {
            senders.sendRound();
            return gateways.getFirst().usher("status").contains("reject a part of the spans");
        });
    }

    private void assertWholeTracesWithout(int receiver, TraceSenders senders) {
        int first = senders.traces();
        senders.sendRound();

        var audit = ledger.audit(first, senders.traces());
        assertEachSpanOnce(audit);
        assertThat(audit.split()).isZero();
        assertThat(audit.shares().get(receiver)).isZero();
    }

    private static void assertEachSpanOnce(Audit audit) {
        assertThat(List.of(audit.lost(), audit.changed(), audit.repeated()))
                .as(audit.toString())
                .containsOnly(0);
    }

    /// Sends rounds from before `disturbance` begins until it has ended.
    private static void underLoad(TraceSenders senders, Runnable disturbance) {
        senders.sendRound();
        var running = CompletableFuture.runAsync(disturbance, NEW_THREAD);
        do {
            senders.sendRound();
        } while (!running.isDone());
        running.join();
    }

    private long possiblyDuplicated() {
        return gateways.stream()
                .mapToLong(gateway -> gateway.metric("usher_trace_spans_possibly_duplicated_total{", ""))
                .sum();
    }

    /// [PackagedGateway] gives a gateway a heap of 256 MiB, and fails if its log has an error.
    @Test
    void aSmallHeapOutlastsManyHugeExportsAtOnce() throws IOException {
        start(RECEIVERS, 1);
        var gzip = new ByteArrayOutputStream();
        writeZeros(new GZIPOutputStream(gzip));
        var zlib = new ByteArrayOutputStream();
        writeZeros(new DeflaterOutputStream(zlib));
        var honest = gzip.toByteArray();
        var understated = honest.clone();
        Arrays.fill(understated, understated.length - Integer.BYTES, understated.length, (byte) 0);
        int spans = 4_900;
        var large = export(spans);
        ledger.addMade(large);
        var largeBody = large.toByteArray();
        assertThat(largeBody.length).isBetween(19 << 20, 20 << 20);

        try (var client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            assertThat(postAtOnce(client, 32, "gzip", honest)).containsOnly(413);
            assertThat(postAtOnce(client, 32, "gzip", understated)).containsOnly(413);
            assertThat(postAtOnce(client, 32, "deflate", zlib.toByteArray())).containsOnly(413);
            assertThat(postAtOnce(client, 6, "identity", largeBody)).containsOnly(200);
            assertThat(postAtOnce(client, 1, "identity", largeBody)).containsOnly(200);
        }

        var audit = ledger.audit(0, spans);
        assertThat(List.of(audit.lost(), audit.changed())).containsOnly(0);
        assertThat((long) audit.repeated()).isBetween(6L * spans, 6L * spans + possiblyDuplicated());
    }

    private static void writeZeros(OutputStream compressor) throws IOException {
        try (compressor) {
            var zeros = new byte[1 << 20];
            for (int i = 0; i < 64; i++) {
                compressor.write(zeros);
            }
        }
    }

    /// An export with one span of about 4 KiB in each trace.
    private static ExportTraceServiceRequest export(int spans) {
        var random = new Random(1);
        var name = "x".repeat(4_096);
        var scope = ScopeSpans.newBuilder();
        for (int trace = 0; trace < spans; trace++) {
            var id = new byte[16];
            random.nextBytes(id);
            var number = AnyValue.newBuilder().setIntValue((long) trace * SpanLedger.NUMBERS_PER_TRACE);
            scope.addSpans(Span.newBuilder()
                    .setTraceId(ByteString.copyFrom(id))
                    .setSpanId(ByteString.copyFrom(id, 0, 8))
                    .setName(name)
                    .addAttributes(KeyValue.newBuilder().setKey("number").setValue(number)));
        }
        return ExportTraceServiceRequest.newBuilder()
                .addResourceSpans(ResourceSpans.newBuilder().addScopeSpans(scope))
                .build();
    }

    /// Sends the copies at once, then repeats one at a time those that got 503, and returns the last statuses.
    private List<Integer> postAtOnce(HttpClient client, int copies, String encoding, byte[] body) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + firstGatewayPort + "/v1/traces"))
                .timeout(LIMIT)
                .header("Content-Type", "application/x-protobuf")
                .header("Content-Encoding", encoding)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        var responses = Collections.nCopies(copies, request).stream()
                .map(each -> client.sendAsync(each, HttpResponse.BodyHandlers.discarding()))
                .toList();
        var statuses = new ArrayList<Integer>();
        responses.forEach(response -> statuses.add(response.join().statusCode()));
        System.out.printf("%d bodies of %d bytes, %s: %s%n", copies, body.length, encoding, statuses);
        Eventually.holds("no export is left with 503", LIMIT, () -> {
            statuses.replaceAll(status -> status != 503
                    ? status
                    : client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                            .join()
                            .statusCode());
            return !statuses.contains(503);
        });
        return statuses;
    }

    private ChildJvm startReceiverProcess() {
        return new ChildJvm(
                folder.resolve("receiver.log"),
                List.of(
                        "-Xmx96m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TraceReceiver.class.getName(),
                        Integer.toString(firstReceiverPort + 2 * KILLED),
                        files.get(KILLED).toString()));
    }

    private void start(int receiversInThisJvm, int gatewayCount) throws IOException {
        for (int i = 0; i < receiversInThisJvm; i++) {
            receivers.add(new TraceReceiver(firstReceiverPort + 2 * i, files.get(i)));
        }
        for (int i = 0; i < gatewayCount; i++) {
            Files.createDirectory(folder.resolve("gateway-" + i));
        }
        inParallel(
                gatewayCount,
                i -> gateways.add(new PackagedGateway(folder.resolve("gateway-" + i), yaml(firstGatewayPort + i))));
        awaitHealthy();
    }

    private void awaitHealthy() {
        for (var gateway : gateways) {
            IntStream.range(0, RECEIVERS).forEach(i -> gateway.awaitState(name(i), "healthy"));
        }
    }

    private static void inParallel(int count, IntConsumer task) {
        CompletableFuture.allOf(IntStream.range(0, count)
                        .mapToObj(i -> CompletableFuture.runAsync(() -> task.accept(i), NEW_THREAD))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private static String name(int receiver) {
        return "sampler-" + receiver;
    }

    private String yaml(int port) {
        var yaml = new StringBuilder("""
                listeners:
                  - name: agents
                    address: 127.0.0.1:%d
                    routes:
                      - {match: {path_prefix: /v1/}, target: {cluster: samplers, service: otlp_http}}
                      - {target: {cluster: samplers, service: otlp_grpc}}
                clusters:
                  - name: samplers
                    type: pool
                    balancing: {policy: consistent_hash, hash_on: trace_id, drain_linger: %ds}
                    health: {check: grpc, service: otlp_grpc, timeout: 5s}
                    directors:
                """.formatted(port, LINGER.toSeconds()));
        for (int i = 0; i < RECEIVERS; i++) {
            int grpcPort = firstReceiverPort + 2 * i;
            yaml.append("      - {name: %s, address: 127.0.0.1, services: {otlp_grpc: %d, otlp_http: %d}}\n"
                    .formatted(name(i), grpcPort, grpcPort + 1));
        }
        return yaml.toString();
    }
}
