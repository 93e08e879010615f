package dev.usher.benchmarks.scenario;

import dev.usher.benchmarks.report.Estimate;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// The sections of `telemetry` about a new process: its memory, its first seconds, and a takeover.
final class StartSections {

    private static final double COLD_RATIO_MAX = 1.3;
    private static final int P99_MILLIS_MAX = 25;
    private static final List<String> MEMORY_FIELDS = List.of("Pss", "Rss", "Anonymous");

    private StartSections() {}

    /// Must run while no other gateway does, which would share pages and so lower the PSS.
    static void memory(Testbed testbed, Findings findings) throws IOException, InterruptedException {
        var table = findings.table(
                "MiB of a gateway with two cores and the access log on, as the median of a reading each second from 15 to 29 s after it is ready.",
                "Store | PSS | RSS | Anonymous | Target for PSS");
        for (var store : List.of(false, true)) {
            var launcher = GatewayLauncher.configure(testbed.inputs(), true, store ? "store:\n" : "");
            var readings = new double[MEMORY_FIELDS.size()][testbed.options().roundsOr(3)];
            for (var round = 0; round < readings[0].length; round++) {
                try (var process = launcher.start("0,1").proxyProcess()) {
                    Thread.sleep((long) (testbed.options().seconds(15) * 1000));
                    var seconds =
                            readEachSecond(process.pid(), testbed.options().quick() ? 1 : 15);
                    for (var field = 0; field < readings.length; field++) {
                        readings[field][round] = Estimate.of(seconds[field]).median();
                    }
                }
            }
            var pss = Estimate.of(readings[0]);
            var target = store ? 120 : 80;
            table.row(
                    store ? "SQLite" : "none",
                    pss.text(0),
                    Estimate.of(readings[1]).text(0),
                    Estimate.of(readings[2]).text(0),
                    Findings.verdict(target, pss.median() <= target));
        }
        findings.text("The first round creates the store, and the others open it.");
    }

    /// A single compilation can add a tenth for some seconds.
    private static double[][] readEachSecond(long pid, int count) throws IOException, InterruptedException {
        var readings = new double[MEMORY_FIELDS.size()][count];
        for (var second = 0; second < count; second++) {
            for (var field = 0; field < readings.length; field++) {
                readings[field][second] = ProcessCost.mib(pid, MEMORY_FIELDS.get(field));
            }
            Thread.sleep(Duration.ofSeconds(1));
        }
        return readings;
    }

    static void cold(Testbed testbed, Findings findings) throws IOException, InterruptedException {
        var table = findings.table(
                "The first 5 s at full speed after `/readyz` passes, against a warm gateway right afterwards.",
                "Workload | Log | Cold, CPU µs | Warm, CPU µs | Ratio | Target | Cold p99, ms | Warm p99, ms | Target");
        for (var workload : List.of(Workload.SMALL, Workload.MEDIUM)) {
            for (var accessLog : Testbed.LOG_OFF_AND_ON) {
                var samples = coldAndWarm(testbed, workload, accessLog);
                findings.keep(Candidate.name(workload.title(), accessLog), samples);
                var ratio = samples.ratio("cold", "warm", Agents.Sample::cpuMicros);
                var p99 = samples.estimate("cold", Agents.Sample::p99Millis);
                table.row(
                        workload.title(),
                        Findings.onOrOff(accessLog),
                        samples.median("cold", Agents.Sample::cpuMicros, 1),
                        samples.median("warm", Agents.Sample::cpuMicros, 1),
                        ratio.text(2),
                        Findings.verdict(COLD_RATIO_MAX, ratio.median() <= COLD_RATIO_MAX),
                        p99.text(1),
                        samples.median("warm", Agents.Sample::p99Millis, 1),
                        Findings.verdict(P99_MILLIS_MAX, p99.median() < P99_MILLIS_MAX));
            }
        }
    }

    private static Samples coldAndWarm(Testbed testbed, Workload workload, boolean accessLog)
            throws IOException, InterruptedException {
        var samples = new Samples();
        var options = testbed.options();
        var launcher = GatewayLauncher.configure(testbed.inputs(), accessLog, "");
        try (var warm = testbed.agents(testbed.warmGateway(accessLog, workload), workload)) {
            for (var round = 0; round < options.roundsOr(3); round++) {
                var gateway = launcher.start(Testbed.ONE_CORE);
                try (var _ = gateway.proxyProcess();
                        var cold = testbed.agents(gateway, workload)) {
                    samples.add("cold", cold.measure(options.seconds(5)));
                }
                samples.add("warm", warm.resume(options.seconds(1)));
            }
        }
        return samples;
    }

    static void takeover(Testbed testbed, Findings findings) throws IOException, InterruptedException {
        var workload = Workload.MEDIUM.at(500);
        var table = findings.table(
                "p99 in ms with " + workload.title() + ". Both processes share one core, and no request may fail.",
                "Log | Before | From the successor's start until 3 s after the old process has ended | Target");
        for (var accessLog : Testbed.LOG_OFF_AND_ON) {
            var samples = new Samples();
            testbed.warmGateway(accessLog, workload);
            for (var round = 0; round < testbed.options().roundsOr(3); round++) {
                var old = testbed.gateway(accessLog).running();
                try (var process = old.proxyProcess();
                        var agents = testbed.agents(old, workload)) {
                    samples.add("before", agents.resume(testbed.options().seconds(2)));
                    agents.begin(120, workload.rate());
                    testbed.takeOver(accessLog);
                    awaitEnd(process, testbed.gateway(accessLog).running().proxyProcess());
                    samples.add("across", agents.stop());
                }
            }
            findings.keep(Candidate.name(workload.title(), accessLog), samples);
            var p99 = samples.estimate("across", Agents.Sample::p99Millis);
            table.row(
                    Findings.onOrOff(accessLog),
                    samples.estimate("before", Agents.Sample::p99Millis).text(1),
                    p99.text(1),
                    Findings.verdict(P99_MILLIS_MAX, p99.median() < P99_MILLIS_MAX));
        }
        findings.text("The successor of one round is the old process of the next.");
    }

    private static void awaitEnd(ChildProcess old, ChildProcess successor) throws InterruptedException {
        for (var poll = 0; old.isRunning(); poll++) {
            successor.requireRunning();
            if (poll == 1000) {
                throw new IllegalStateException("old gateway: running after 100 s (expected: taken over)");
            }
            Thread.sleep(100);
        }
        Thread.sleep(Duration.ofSeconds(3));
    }
}
