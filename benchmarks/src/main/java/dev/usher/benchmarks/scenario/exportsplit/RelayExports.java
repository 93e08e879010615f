package dev.usher.benchmarks.scenario.exportsplit;

import dev.usher.benchmarks.director.SpanSinks;
import dev.usher.benchmarks.load.TraceLoad;
import dev.usher.benchmarks.load.TraceLoad.Exports;
import dev.usher.benchmarks.load.TraceLoad.Wire;
import dev.usher.benchmarks.process.ChildProcess;
import dev.usher.benchmarks.process.CoreAssignment;
import dev.usher.benchmarks.process.CpuMeter;
import dev.usher.benchmarks.process.HeldPorts;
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
import dev.usher.benchmarks.report.Estimate;
import dev.usher.benchmarks.report.Machine;
import dev.usher.benchmarks.report.Report;
import dev.usher.benchmarks.report.Table;
import dev.usher.gateway.testkit.traces.TraceBatches;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the scenario `tenants`: what splitting a relay's gzipped exports by tenant costs a whole gateway, beside a real
/// Collector that only receives and exports them. *Confined to one thread.*
public final class RelayExports {
    private static final String NAMESPACE = "k8s.namespace.name";
    private static final int DIRECTORS = 3;
    private static final int RESOURCES = 100;
    private static final int USUAL_SPANS = 10;
    private static final int FACTOR = 10;
    private static final int RATE = 20;
    private static final int DIFFERENT_EXPORTS = 4;
    private static final int START_SECONDS_MAX = 30;
    private static final Duration WINDOW = Duration.ofSeconds(1);
    private static final String USHER = "Usher";
    private static final String COLLECTOR = "Collector";

    /// One measured workload.
    ///
    /// @param spans the number of spans in each export
    private record Row(int tenants, int spans, int perSecond, Exports exports) {
        String name() {
            return tenants + (tenants == 1 ? " tenant, " : " tenants, ") + spans + " spans";
        }
    }

    /// A program that receives the exports and passes them on.
    private record Receiver(String name, long pid, TraceLoad load) {}

    private final List<Row> rows = new ArrayList<>();
    private final Map<String, List<Double>> cpuMicros = new LinkedHashMap<>();

    private RelayExports(int rate) {
        for (int tenants : List.of(1, 10, 100)) {
            rows.add(row(tenants, USUAL_SPANS, rate));
            rows.add(row(tenants, FACTOR * USUAL_SPANS, Math.max(1, rate / FACTOR)));
        }
    }

    private static Row row(int tenants, int spansOfEach, int perSecond) {
        var random = new Random(1);
        var bodies = Stream.generate(() -> export(random, tenants, spansOfEach))
                .limit(DIFFERENT_EXPORTS)
                .map(Wire.GRPC_GZIP::body)
                .toList();
        return new Row(tenants, RESOURCES * spansOfEach, perSecond, new Exports(Wire.GRPC_GZIP, true, 1, bodies));
    }

    private static byte[] export(Random random, int tenants, int spansOfEach) {
        var export = TraceBatches.ofServices(random, RESOURCES, spansOfEach).toBuilder();
        for (int i = 0; i < RESOURCES; i++) {
            for (var each :
                    export.getResourceSpansBuilder(i).getResourceBuilder().getAttributesBuilderList()) {
                if (each.getKey().equals(NAMESPACE)) {
                    each.getValueBuilder().setStringValue("team-" + i % tenants);
                }
            }
        }
        return export.build().toByteArray();
    }

    /// Runs the scenario with the arguments `--home DIR --out DIR [--collector PROGRAM] [--quick] [--rounds N]
    /// [--warm-up SECONDS]`, which `benchmarks/bin/tenants` passes.
    public static void main(String[] args) throws IOException, InterruptedException {
        var others = new ArrayList<String>();
        Path collector = null;
        for (var remaining = new ArrayDeque<>(List.of(args)); !remaining.isEmpty(); ) {
            var option = remaining.remove();
            if (option.equals("--collector")) {
                collector = Path.of(Options.value(remaining, option)).toAbsolutePath();
            } else {
                others.add(option);
            }
        }
        Comparison.requireCores();
        run(Options.parse(others.toArray(String[]::new)), collector, RATE);
        System.exit(0);
    }

    /// Runs the scenario and writes its report. Throws if a request fails, or if the Directors count more or fewer
    /// spans than were sent.
    ///
    /// @param collector the program of an OpenTelemetry Collector; null to measure only the gateway
    /// @param rate the number of exports of the usual size that are sent each second
    public static void run(Options options, @Nullable Path collector, int rate)
            throws IOException, InterruptedException {
        var scenario = new RelayExports(rate);
        var vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        try (var temporary = TemporaryDirectory.create("tenants");
                var directors = DirectorProcess.start(temporary.folder(), DIRECTORS, HttpProtocol.HTTP1)) {
            var inputs =
                    SharedInputs.prepare(options.home(), temporary.folder(), HttpProtocol.HTTP1, directors.firstLine());
            var sinks = new SpanSinks(vertx, DIRECTORS);
            var token = inputs.request().token();
            int port = HeldPorts.reserve(1).getFirst();
            var gateway =
                    UsherCandidate.start(inputs, CoreAssignment.PROXY, Candidate.USHER, text -> asRelay(text, sinks));
            try (var process = gateway.proxyProcess();
                    var correctness = new CorrectnessCheck(inputs);
                    var rival = collector == null ? null : startCollector(collector, temporary.folder(), port, sinks)) {
                correctness.await(gateway);
                var receivers = new ArrayList<Receiver>();
                receivers.add(new Receiver(USHER, process.pid(), new TraceLoad(vertx, gateway.plainPort(), token)));
                if (rival != null) {
                    awaitListening(rival, port);
                    receivers.add(new Receiver(COLLECTOR, rival.pid(), new TraceLoad(vertx, port, token)));
                }
                scenario.measure(options.runLength(), receivers, sinks);
            }
        } finally {
            vertx.close().await();
        }
        var machine = Machine.detect(options.home(), DirectorProcess.machineCores());
        var report = scenario.report(options.runLength(), machine, collector != null);
        report.write(options.out());
        System.out.println(report.markdown());
    }

    private static String asRelay(String text, SpanSinks sinks) {
        var relays = text.replace(
                "expires: unlimited",
                "expires: unlimited, attributes: {tenant: own}, tenant_from: " + NAMESPACE + ", tenants: ['team-*']");
        var header = "headers: {set: {X-Scope-OrgID: {token_attribute: tenant}}}";
        return UsherCandidate.withService(
                relays.replace("services: {http: {protocol", "services: {http: {" + header + ", protocol"),
                "grpc",
                "protocol: h2c, " + header,
                "match: {ingest: otlp_grpc}",
                sinks.ports());
    }

    /// Starts a Collector without processors. It has no queue, so that it answers when a Director has, as the
    /// gateway does. Its exporter compresses with gzip by default.
    private static ChildProcess startCollector(Path program, Path folder, int port, SpanSinks sinks)
            throws IOException {
        var configuration = """
                receivers: {otlp: {protocols: {grpc: {endpoint: "127.0.0.1:%d", max_recv_msg_size_mib: 20}}}}
                exporters:
                  otlp_grpc: {endpoint: "127.0.0.1:%d", tls: {insecure: true}, sending_queue: {enabled: false}}
                service:
                  telemetry: {metrics: {level: none}}
                  pipelines: {traces: {receivers: [otlp], exporters: [otlp_grpc]}}
                """.formatted(port, sinks.ports().getFirst());
        var file = Files.writeString(folder.resolve("collector.yaml"), configuration);
        return ChildProcess.start(
                folder, "collector", CoreAssignment.PROXY, List.of(program.toString(), "--config", file.toString()));
    }

    private static void awaitListening(ChildProcess process, int port) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            process.requireRunning();
            try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return;
            } catch (IOException refused) {
                if (attempt == START_SECONDS_MAX) {
                    throw refused;
                }
                Thread.sleep(Duration.ofSeconds(1));
            }
        }
    }

    private void measure(RunLength length, List<Receiver> receivers, SpanSinks sinks) {
        for (int round = -Math.ceilDiv(length.warmUpSeconds(), rows.size()); round < length.rounds(); round++) {
            if (round == 0) {
                cpuMicros.clear();
            }
            for (var row : round % 2 == 0 ? rows : rows.reversed()) {
                for (var receiver : round % 2 == 0 ? receivers : receivers.reversed()) {
                    var meter = CpuMeter.start(receiver.pid);
                    int sent = receiver.load.send(row.exports, row.perSecond, WINDOW);
                    long nanos = meter.nanosBy("Compiler").getOrDefault(false, 0L);
                    cpuMicros
                            .computeIfAbsent(key(receiver.name, row), _ -> new ArrayList<>())
                            .add(nanos / 1e3 / sent);
                    Traces.requireArrived(sinks, (long) sent * row.spans);
                }
            }
        }
    }

    private Report report(RunLength length, Machine machine, boolean withCollector) {
        var method = """
                One gateway with one event loop runs on core 0, with allow-list and tokens, and without TLS and access log. The load and three Directors share core 1.
                Each export has %d resources, and comes by gRPC with gzip. The gateway splits it by `%s`, and compresses the parts. %s
                Each row has 1 s in each of %d rounds, after at least %d s of warm-up. CPU is that of all threads but the JIT compilers.
                Each figure is a median with its 95 %% interval, or with the range of fewer than six rounds. The Directors counted every span that was sent.
                """.formatted(
                        RESOURCES,
                        NAMESPACE,
                        withCollector
                                ? "A Collector on the same core receives it, and exports it unsplit with gzip."
                                : "No Collector was measured.",
                        length.rounds(),
                        length.warmUpSeconds());
        var cpu = new Table("Export", "gzipped KB", "Usher, CPU µs", "Collector, CPU µs", "ratio");
        for (var row : rows) {
            var own = samples(USHER, row);
            cpu.row(
                    row.name(),
                    Integer.toString(row.exports.bodies().getFirst().length() / 1000),
                    Estimate.of(own).text(0),
                    withCollector ? Estimate.of(samples(COLLECTOR, row)).text(0) : "-",
                    withCollector
                            ? Estimate.ofRatios(own, samples(COLLECTOR, row)).text(2)
                            : "-");
        }
        var growth = new Table("Usher's CPU for", "divided by that for", "ratio");
        for (int i = 0; i < rows.size(); i += 2) {
            var ratio = Estimate.ofRatios(samples(USHER, rows.get(i + 1)), samples(USHER, rows.get(i)));
            growth.row(rows.get(i + 1).name(), rows.get(i).name(), ratio.text(1));
        }
        var data = JsonObject.of("cpu_micros", cpuMicros);
        return new Report("tenants", "Splitting exports by tenant", method, cpu + "\n" + growth, machine, data);
    }

    private static String key(String receiver, Row row) {
        return receiver + ", " + row.name();
    }

    private double[] samples(String receiver, Row row) {
        return Objects.requireNonNull(cpuMicros.get(key(receiver, row))).stream()
                .mapToDouble(Double::doubleValue)
                .toArray();
    }
}
