package dev.usher.benchmarks.scenario;

import dev.usher.benchmarks.report.Estimate;
import dev.usher.benchmarks.report.Machine;
import dev.usher.benchmarks.report.Report;
import dev.usher.benchmarks.report.Table;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;

/// Runs the scenario `features`: what rate limits, tracing and the history of `explain` add to the CPU time of a
/// request.
public final class FeatureCosts {
    private static final String RATES = "connections_per_second: 10000000, connections_per_second_per_source: 10000000,"
            + " requests_per_second_per_source: 10000000, requests_per_second_per_token: 10000000, ";

    private FeatureCosts() {}

    /// Takes `--home DIR --out DIR [--quick] [--rounds N]` from `benchmarks/bin/features`.
    public static void main(String[] args) throws IOException, InterruptedException {
        var options = Options.parse(args);
        Comparison.requireCores();
        var machine = Machine.detect(options.home(), DirectorProcess.machineCores(), "haproxy", "wrk");
        try (var comparison = Comparison.start(options, "features", HttpProtocol.HTTP1, false)) {
            var inputs = comparison.inputs();
            var tracing = "tracing: {endpoint: 'http://127.0.0.1:"
                    + inputs.directorPorts().getFirst() + "', sample_ratio: ";
            comparison.addUsher("usher-limits", text -> text.replace("limits: {", "limits: {" + RATES));
            comparison.addUsher("usher-no-history", text -> text.replace("shutdown:", "explain_history: 0, shutdown:"));
            comparison.addUsher("usher-tracing-1-percent", text -> text + tracing + "0.01}\n");
            comparison.addUsher("usher-tracing-all", text -> text + tracing + "1}\n");
            var wrk = new Wrk(inputs.folder(), inputs.request(), InterleavedRounds.CONNECTIONS);
            var rounds = new InterleavedRounds(comparison.proxies(), options.runLength(), wrk);
            rounds.warmUp(Transport.PLAIN);
            var report = report(rounds.closed(Transport.PLAIN), options.runLength(), machine);
            report.write(options.out());
            System.out.println(report.markdown());
        }
        System.exit(0);
    }

    private static Report report(List<WindowSample> samples, RunLength runLength, Machine machine) {
        var table = new Table("", "CPU µs/request", "of usher");
        var baseline = cpuMicros(samples, Candidate.USHER);
        samples.stream().map(WindowSample::candidate).distinct().forEach(name -> {
            var own = cpuMicros(samples, name);
            table.row(
                    name,
                    Estimate.of(own).text(2),
                    Estimate.ofRatios(own, baseline).text(3));
        });
        var method = """
                Plain HTTP/1.1 as in [http1](http1.md), with allow-list and tokens, and without an access log: %d interleaved rounds of %d s after %d s of
                warm-up. Each figure is the median with its 95 %% interval; a ratio is taken within each round. `usher` has the defaults, so it keeps the
                history of `explain`. `usher-limits` has all four rates of a plain listener, so high that nothing is refused. With tracing, a Director
                takes the spans, and their export counts as the gateway's CPU time.
                """.formatted(runLength.rounds(), runLength.windowSeconds(), runLength.warmUpSeconds());
        var data = JsonObject.of(
                "samples", samples.stream().map(WindowSample::json).toList());
        return new Report("features", "What limits, tracing and explain cost", method, table.toString(), machine, data);
    }

    private static double[] cpuMicros(List<WindowSample> samples, String candidate) {
        return samples.stream()
                .filter(sample -> sample.candidate().equals(candidate))
                .mapToDouble(WindowSample::cpuMicros)
                .toArray();
    }
}
