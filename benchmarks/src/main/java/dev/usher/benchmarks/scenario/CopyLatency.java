package dev.usher.benchmarks.scenario;

import com.sun.net.httpserver.HttpServer;
import dev.usher.benchmarks.load.Latencies;
import dev.usher.benchmarks.load.LoadTarget;
import dev.usher.benchmarks.load.OpenLoop;
import dev.usher.benchmarks.report.Estimate;
import dev.usher.benchmarks.report.Machine;
import dev.usher.benchmarks.report.Report;
import dev.usher.benchmarks.report.Table;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;

/// Runs the scenario `copies`: the latency of requests whose copy is in trouble. One gateway has a listener for each
/// kind of copy, so all share its compiled code.
public final class CopyLatency {

    private static final List<String> KINDS = List.of("none", "healthy", "dead", "hung", "slow");
    private static final int RATE = Integer.getInteger("copies.rate", 2000);
    private static final int CONNECTIONS = 16;
    private static final Duration WINDOW = Duration.ofMillis(700);
    private static final int BACKLOG = 1024;

    private CopyLatency() {}

    /// Takes `--home DIR --out DIR [--quick] [--rounds N]` from `benchmarks/bin/copies`.
    public static void main(String[] args) throws IOException, InterruptedException {
        var options = Options.parse(args);
        Comparison.requireCores();
        var machine = Machine.detect(options.home(), DirectorProcess.machineCores());
        try (var directory = TemporaryDirectory.create("copies");
                var directors = DirectorProcess.start(directory.folder(), 3, HttpProtocol.HTTP1)) {
            var inputs =
                    SharedInputs.prepare(options.home(), directory.folder(), HttpProtocol.HTTP1, directors.firstLine());
            var ports = HeldPorts.reserve(KINDS.size());
            var targets = List.of(
                    0,
                    inputs.directorPorts().getFirst(),
                    HeldPorts.reserve(1).getFirst(),
                    serve(Duration.ofHours(1)),
                    serve(Duration.ofSeconds(10).dividedBy(RATE)));
            var usher = UsherCandidate.start(
                    inputs, CoreAssignment.PROXY, Candidate.USHER, text -> withCopies(text, ports, targets));
            try (var _ = usher.proxyProcess();
                    var check = new CorrectnessCheck(inputs);
                    var load = new OpenLoop(inputs.request().bytes())) {
                check.await(usher);
                new Wrk(inputs.folder(), inputs.request(), CONNECTIONS).run(Transport.PLAIN, ports.get(1), 10);
                round(load, ports);
                var rounds = new ArrayList<List<Latencies>>();
                while (rounds.size() < options.runLength().rounds()) {
                    rounds.add(round(load, ports));
                }
                var report = report(rounds, machine);
                report.write(options.out());
                System.out.println(report.markdown());
            }
        }
        System.exit(0);
    }

    /// Returns the port of a server that answers one request in each `interval`.
    private static int serve(Duration interval) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
        server.setExecutor(Executors.newSingleThreadExecutor());
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                LockSupport.parkNanos(interval.toNanos());
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
        return server.getAddress().getPort();
    }

    private static String withCopies(String configuration, List<Integer> ports, List<Integer> targets) {
        var listeners = new StringBuilder("listeners:\n");
        var clusters = new StringBuilder();
        for (int i = 0; i < KINDS.size(); i++) {
            var kind = KINDS.get(i);
            var copy = i == 0 ? "" : ", copy_to: {cluster: " + kind + ", service: http}";
            listeners.append("  - {name: %s, address: '127.0.0.1:%d', target: {cluster: benchmark, service: http%s}}\n"
                    .formatted(kind, ports.get(i), copy));
            if (i > 0) {
                clusters.append("  - {name: %s, directors: ['127.0.0.1:%d']}\n".formatted(kind, targets.get(i)));
            }
        }
        return configuration.replace("listeners:\n", listeners) + clusters;
    }

    private static List<Latencies> round(OpenLoop load, List<Integer> ports) throws InterruptedException {
        var windows = new ArrayList<Latencies>();
        for (int port : ports) {
            windows.add(load.run(LoadTarget.plain(port), CONNECTIONS, RATE, WINDOW));
        }
        return windows;
    }

    private static Report report(List<List<Latencies>> rounds, Machine machine) {
        var table = new Table("copy", "p50 µs", "p99 µs", "p99 of none", "failed");
        var data = new JsonObject();
        for (int i = 0; i < KINDS.size(); i++) {
            var p99 = column(rounds, i, Latencies::p99);
            table.row(
                    KINDS.get(i),
                    Estimate.of(column(rounds, i, Latencies::p50)).text(0),
                    Estimate.of(p99).text(0),
                    Estimate.ofRatios(p99, column(rounds, 0, Latencies::p99)).text(2),
                    Long.toString((long) Arrays.stream(column(rounds, i, Latencies::failures))
                            .sum()));
            data.put(KINDS.get(i), Arrays.stream(p99).boxed().toList());
        }
        var method = """
                %d requests of 1 KiB a second in %d interleaved rounds. Each figure is the median with its 95 %% interval. `slow` answers a tenth of that rate,
                and goes on with its backlog during the other windows.
                """.formatted(RATE, rounds.size());
        return new Report("copies", "What a copy adds to the latency", method, table.toString(), machine, data);
    }

    private static double[] column(List<List<Latencies>> rounds, int kind, ToDoubleFunction<Latencies> figure) {
        return rounds.stream().map(round -> round.get(kind)).mapToDouble(figure).toArray();
    }
}
