package dev.usher.benchmarks.scenario.telemetry;

import dev.usher.benchmarks.proxy.Candidate;
import dev.usher.benchmarks.proxy.Transport;
import dev.usher.benchmarks.proxy.Workload;
import dev.usher.benchmarks.report.Estimate;
import dev.usher.benchmarks.report.LineChart;
import dev.usher.benchmarks.testbed.Agents;
import dev.usher.benchmarks.testbed.Contest;
import dev.usher.benchmarks.testbed.Findings;
import dev.usher.benchmarks.testbed.RivalTables;
import dev.usher.benchmarks.testbed.Samples;
import dev.usher.benchmarks.testbed.Testbed;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// The section of `telemetry` that compares the proxies from light traffic to full speed, with random arrivals.
final class CurveSection {

    private static final Workload SMALL = Workload.http1(Transport.TLS, 1, 100);

    /// The length of each measurement window, which is long enough for 400 requests at the lowest rate.
    static final Duration WINDOW = Contest.WINDOW.multipliedBy(2);

    private CurveSection() {}

    static void run(Testbed testbed, Findings findings) throws IOException, InterruptedException {
        var rows = new RivalSections(
                testbed, findings, List.of(Candidate.HAPROXY, Candidate.NGINX, Candidate.FLOOR), WINDOW);
        var twins = testbed.warmTwins(testbed.options().lighten(SMALL.atRandom(5000)));
        var busy = rows.compare(SMALL.atRandom(5000), 0.88, twins);
        var usual = rows.compare(SMALL.atRandom(500), 0.95, twins);
        var light = rows.compare(SMALL.atRandom(100), 1.15, twins);
        rows.compare(Workload.http1(Transport.TLS, 32, 100).atRandom(500), 1, twins);
        rows.compare(Workload.http1(Transport.TLS, 256, 100).atRandom(150), 1, twins);
        var full = rows.compare(SMALL, RivalTables.NO_TARGET, twins);
        for (var rival : List.of(Candidate.HAPROXY, Candidate.NGINX)) {
            findings.text("At full speed, in the row without a rate, Usher relayed %s requests a second beside %s's %s."
                    .formatted(
                            full.median(Contest.beside(rival), Agents.Sample::perSecond, 0),
                            rival,
                            full.median(rival, Agents.Sample::perSecond, 0)));
        }
        var points = List.of(light, usual, busy, full);
        var chart = new LineChart(
                "requests a second (1 KiB, TLS)",
                List.of("100", "500", "5,000", "full speed"),
                List.of(cpuPanel(points), latencyPanel(points)));
        Files.writeString(Files.createDirectories(testbed.options().out()).resolve("curve.svg"), chart.svg());
    }

    private static LineChart.Panel cpuPanel(List<Samples> points) {
        ToDoubleFunction<Agents.Sample> cpu = Agents.Sample::cpuMicros;
        var usher = medians(points, cpu, Contest.beside(Candidate.HAPROXY), Contest.beside(Candidate.NGINX));
        return panel("CPU time for a request, µs", usher, rival -> medians(points, cpu, rival));
    }

    private static LineChart.Panel latencyPanel(List<Samples> points) {
        Function<String, List<Double>> alone = proxy -> medians(points, Agents.Sample::p99Millis, Contest.alone(proxy));
        return panel("p99 of each proxy alone, ms", alone.apply(Candidate.USHER), alone);
    }

    private static LineChart.Panel panel(String title, List<Double> usher, Function<String, List<Double>> ofRival) {
        return new LineChart.Panel(
                title,
                List.of(
                        new LineChart.Line("Usher", usher),
                        new LineChart.Line("HAProxy", ofRival.apply(Candidate.HAPROXY)),
                        new LineChart.Line("nginx", ofRival.apply(Candidate.NGINX))));
    }

    private static List<Double> medians(List<Samples> points, ToDoubleFunction<Agents.Sample> figure, String... names) {
        return points.stream()
                .map(point -> Stream.of(names).flatMapToDouble(name -> Arrays.stream(point.values(name, figure))))
                .map(values -> Estimate.of(values.toArray()).median())
                .toList();
    }
}
