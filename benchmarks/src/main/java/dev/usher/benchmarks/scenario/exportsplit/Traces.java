package dev.usher.benchmarks.scenario.exportsplit;

import dev.usher.benchmarks.director.SpanSinks;
import dev.usher.benchmarks.load.Latencies;
import dev.usher.benchmarks.load.LoadTarget;
import dev.usher.benchmarks.load.OpenLoop;
import dev.usher.benchmarks.load.TraceLoad;
import dev.usher.benchmarks.load.TraceLoad.Exports;
import dev.usher.benchmarks.load.TraceLoad.Wire;
import dev.usher.benchmarks.micro.TraceSplitBenchmark;
import dev.usher.benchmarks.process.CoreAssignment;
import dev.usher.benchmarks.process.CpuMeter;
import dev.usher.benchmarks.process.TemporaryDirectory;
import dev.usher.benchmarks.proxy.Candidate;
import dev.usher.benchmarks.proxy.Comparison;
import dev.usher.benchmarks.proxy.CorrectnessCheck;
import dev.usher.benchmarks.proxy.DirectorProcess;
import dev.usher.benchmarks.proxy.HttpProtocol;
import dev.usher.benchmarks.proxy.Options;
import dev.usher.benchmarks.proxy.RunLength;
import dev.usher.benchmarks.proxy.SharedInputs;
import dev.usher.benchmarks.proxy.UsherCandidate;
import dev.usher.benchmarks.report.Machine;
import dev.usher.gateway.testkit.traces.TraceBatches;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;

/// Runs the scenario `traces`: what splitting trace exports costs a whole gateway, and how long a large export delays
/// other requests. *Confined to one thread.*
public final class Traces {

    static final int DIRECTORS = 8;

    private static final Rates RATES = new Rates(300, 2000);
    private static final Rates QUICK_RATES = new Rates(100, 2000);
    private static final int DIFFERENT_BATCHES = 100;
    private static final int LARGE_BYTES_MAX = 20 << 20;
    private static final int SMALL_CONNECTIONS = 16;
    private static final int INFLATIONS = 400;
    private static final Duration WINDOW = Duration.ofSeconds(1);

    private final Map<String, Exports> rows = new LinkedHashMap<>();
    private final TraceSplitBenchmark inflating = new TraceSplitBenchmark();
    private final Candidate gateway;
    private final SpanSinks sinks;
    private final TraceLoad load;
    private final Exports large;
    private final int largeSpans;
    private final Rates rates;

    /// The numbers of span batches and of small requests that are sent each second. A run fails on a machine
    /// that cannot keep up with these rates.
    public record Rates(int batches, int smallRequests) {}

    private Traces(Candidate gateway, SpanSinks sinks, TraceLoad load, Rates rates) {
        this.rates = rates;
        this.gateway = gateway;
        this.sinks = sinks;
        this.load = load;
        var whole = batches(DIFFERENT_BATCHES, TraceBatches.SPANS);
        var eighths = batches(DIFFERENT_BATCHES * DIRECTORS, TraceBatches.SPANS / DIRECTORS);
        for (var wire : Wire.values()) {
            var bodies = whole.stream().map(wire::body).toList();
            rows.put(TracesReport.split(wire), new Exports(wire, true, 1, bodies));
            rows.put(TracesReport.unsplit(wire), new Exports(wire, false, 1, bodies));
            if (wire != Wire.GRPC_GZIP) {
                var small = eighths.stream().map(wire::body).toList();
                rows.put(TracesReport.eighths(wire), new Exports(wire, false, DIRECTORS, small));
            }
        }
        // Concatenated protobuf messages form one valid message.
        var joined = new ByteArrayOutputStream();
        var count = 0;
        while (joined.size() + whole.get(count).length <= LARGE_BYTES_MAX) {
            joined.writeBytes(whole.get(count++));
        }
        large = new Exports(Wire.GRPC_GZIP, true, 1, List.of(Wire.GRPC_GZIP.body(joined.toByteArray())));
        largeSpans = count * TraceBatches.SPANS;
    }

    /// Runs the scenario with the arguments `--home DIR --out DIR [--quick] [--rounds N] [--warm-up SECONDS]`,
    /// which `benchmarks/bin/traces` passes.
    public static void main(String[] args) throws IOException, InterruptedException, DataFormatException {
        var options = Options.parse(args);
        Comparison.requireCores();
        run(options, List.of(args).contains("--quick") ? QUICK_RATES : RATES);
        System.exit(0);
    }

    /// Runs the scenario and writes its report. Throws if a request fails, or if the Directors count more or
    /// fewer spans than were sent.
    public static void run(Options options, Rates rates) throws IOException, InterruptedException, DataFormatException {
        var results = new TracesReport(options.runLength(), rates);
        var vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        try (var temporary = TemporaryDirectory.create("traces");
                var directors = DirectorProcess.start(temporary.folder(), DIRECTORS, HttpProtocol.HTTP1)) {
            var inputs =
                    SharedInputs.prepare(options.home(), temporary.folder(), HttpProtocol.HTTP1, directors.firstLine());
            var sinks = new SpanSinks(vertx, DIRECTORS);
            var gateway = UsherCandidate.start(
                    inputs, CoreAssignment.PROXY, Candidate.USHER, text -> withSinks(text, "trace_id", sinks.ports()));
            try (var _ = gateway.proxyProcess();
                    var correctness = new CorrectnessCheck(inputs);
                    var small = new OpenLoop(inputs.request().bytes())) {
                var traces = new Traces(
                        gateway,
                        sinks,
                        new TraceLoad(
                                vertx, gateway.plainPort(), inputs.request().token()),
                        rates);
                correctness.await(gateway);
                correctness.check(gateway);
                traces.measureCpu(options.runLength(), results);
                traces.measureLatency(
                        options.runLength(), small, inputs.directorPorts().getFirst(), results);
            }
        } finally {
            vertx.close().await();
        }
        var report = results.report(Machine.detect(options.home(), DirectorProcess.machineCores()));
        report.write(options.out());
        System.out.println(report.markdown());
    }

    /// Returns the configuration `text` with consistent hashing on `hashOn`, and with services that send OTLP
    /// exports to the span sinks at `ports`. Other requests keep their Directors in another process, so that
    /// they never wait for a sink's event loop.
    static String withSinks(String text, String hashOn, List<Integer> ports) {
        var hashed = text.replace("policy: least_requests", "policy: consistent_hash, hash_on: '" + hashOn + "'")
                .replace("    directors:", "    type: pool\n    directors:")
                .replaceAll(", port: \\d+", "");
        // The parts are plain, because their compression would hide the cost of the split.
        var plain = ", traces: {gzip: false}";
        var http = UsherCandidate.withService(
                hashed, "otlp", "protocol: http1" + plain, "match: {ingest: otlp_http}", ports);
        return UsherCandidate.withService(http, "grpc", "protocol: h2c" + plain, "match: {ingest: otlp_grpc}", ports);
    }

    private static List<byte[]> batches(int count, int spans) {
        var random = new Random(1);
        return Stream.generate(() -> TraceBatches.realistic(random, spans).toByteArray())
                .limit(count)
                .toList();
    }

    private void measureCpu(RunLength length, TracesReport results) throws DataFormatException {
        var warmUpRounds = Math.ceilDiv(length.warmUpSeconds(), rows.size());
        for (var round = -warmUpRounds; round < length.rounds(); round++) {
            var order = List.copyOf(rows.entrySet());
            for (var row : round % 2 == 0 ? order : order.reversed()) {
                var meter = CpuMeter.start(gateway.proxyProcess().pid());
                var batches = load.send(row.getValue(), rates.batches(), WINDOW);
                var byCompiler = meter.nanosBy("Compiler");
                requireArrived(sinks, (long) batches * TraceBatches.SPANS);
                if (round >= 0) {
                    results.addCpu(row.getKey(), byCompiler.getOrDefault(false, 0L) / 1e3 / batches);
                    results.addCompilerNanos(byCompiler.getOrDefault(true, 0L));
                }
            }
            if (round >= 0) {
                results.addCpu(TracesReport.INFLATING, inflateMicros());
            }
        }
    }

    private double inflateMicros() throws DataFormatException {
        var threads = ManagementFactory.getThreadMXBean();
        var start = threads.getCurrentThreadCpuTime();
        for (var left = INFLATIONS; left > 0; left--) {
            inflating.inflateAlone();
        }
        return (threads.getCurrentThreadCpuTime() - start) / 1e3 / INFLATIONS;
    }

    private void measureLatency(RunLength length, OpenLoop small, int directorPort, TracesReport results)
            throws InterruptedException {
        var window = Duration.ofSeconds(length.openLoopWindowSeconds());
        besideLarge(small, gateway.plainPort(), window);
        for (var round = 0; round < TracesReport.latencyRounds(length); round++) {
            results.addLatency("through the gateway, alone", sendSmall(small, gateway.plainPort(), window));
            results.addLatency("through the gateway, beside exports", besideLarge(small, gateway.plainPort(), window));
            results.addLatency("direct, beside exports", besideLarge(small, directorPort, window));
        }
    }

    /// Returns the latencies of small requests to `port` while the gateway gets one large export each second.
    /// The small requests begin half a second after the first export, so all further exports fall into their
    /// window.
    private Latencies besideLarge(OpenLoop small, int port, Duration window) throws InterruptedException {
        var exports = CompletableFuture.supplyAsync(() -> load.send(large, 1, window.plusSeconds(1)));
        var latencies = sendSmall(small, port, window);
        requireArrived(sinks, (long) exports.join() * largeSpans);
        return latencies;
    }

    private Latencies sendSmall(OpenLoop small, int port, Duration window) throws InterruptedException {
        var latencies = small.run(LoadTarget.plain(port), SMALL_CONNECTIONS, rates.smallRequests(), window);
        if (latencies.failures() > 0) {
            throw new IllegalStateException("small requests: " + latencies.failures() + " failed (expected: 0)");
        }
        return latencies;
    }

    static void requireArrived(SpanSinks sinks, long sent) {
        var arrived = sinks.takeCount();
        if (arrived != sent) {
            throw new IllegalStateException("spans: " + arrived + " arrived (expected: " + sent + ")");
        }
    }
}
