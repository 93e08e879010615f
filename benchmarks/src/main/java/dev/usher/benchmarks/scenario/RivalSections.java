package dev.usher.benchmarks.scenario;

import dev.usher.benchmarks.report.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// The sections of `telemetry` that compare Usher with its rivals and the floor. *Confined to one thread.*
final class RivalSections {

    private static final double NO_TARGET = 0;
    private static final double SHORT_WINDOW_SECONDS = 0.5;
    private static final String HEADINGS =
            "Workload | Log | Usher | HAProxy | nginx | Traefik | Floor | Floor's ratio | Usher's ratio | Target";

    private final Testbed testbed;
    private final TelemetryOptions options;
    private final Findings findings;
    private final Table cpu;

    RivalSections(Testbed testbed, Findings findings) {
        this.testbed = testbed;
        this.options = testbed.options();
        this.findings = findings;
        cpu = findings.table(
                "CPU for a request in µs. Ratios are against the better of HAProxy and nginx. The floor never logs.",
                HEADINGS);
    }

    void small() throws IOException, InterruptedException {
        atFullSpeed(Workload.SMALL, 0.65);
        atFullSpeed(Workload.http1(Transport.TLS, 1, 64), 0.65);
    }

    void large() throws IOException, InterruptedException {
        atFullSpeed(Workload.MEDIUM, 0.7);
        atFullSpeed(Workload.http1(Transport.PLAIN, 256, 32), 0.7);
        atFullSpeed(Workload.http1(Transport.TLS, 256, 32), 0.8);
    }

    void grpc() throws IOException, InterruptedException {
        atFullSpeed(Workload.grpc(256, 32), 0.8);
        atFullSpeed(Workload.grpc(1024, 16), NO_TARGET);
        atFullSpeed(Workload.grpc(4096, 8), NO_TARGET);
    }

    void latency() throws IOException, InterruptedException {
        reportWithLatency(Workload.STEADY, compare(Workload.STEADY, 5, 0.8), NO_TARGET);
    }

    void largeFleet() throws IOException, InterruptedException {
        var agents = options.quick() ? 500 : 5000;
        var workload = Workload.http1(Transport.TLS, 8, agents).at(agents / 2);
        reportWithLatency(workload, compare(workload, 3, 1), NO_TARGET);
    }

    /// The gateway has the core to itself, as it compiles meanwhile. The rivals need no warm-up, and get short windows.
    void firstMinute(boolean accessLog) throws IOException, InterruptedException {

        var launcher = GatewayLauncher.configure(testbed.inputs(), accessLog, "");
        try (var contest = new Contest(testbed, Workload.FLEET)) {
            contest.addRivals(List.of(accessLog));
            var samples = contest.samples();
            for (var round = 0; round < options.roundsOr(3) && !samples.hasFailed(launcher.name()); round++) {
                var gateway = launcher.start(Testbed.ONE_CORE);
                try (var _ = gateway.proxyProcess();
                        var agents = testbed.agents(gateway, Workload.FLEET)) {
                    samples.add(gateway.name(), agents.measure(options.seconds(60)));
                } catch (IOException failure) {
                    samples.fail(gateway.name(), failure);
                }
                contest.round(round, options.seconds(2));
            }
            reportWithLatency(Workload.FLEET, samples, 0.9);
        }
    }

    private void atFullSpeed(Workload workload, double target) throws IOException, InterruptedException {
        report(workload, compare(workload, 5, SHORT_WINDOW_SECONDS), target);
    }

    private Samples compare(Workload workload, int rounds, double seconds) throws IOException, InterruptedException {
        try (var contest = new Contest(testbed, workload)) {
            for (var accessLog : Testbed.LOG_OFF_AND_ON) {
                contest.add(testbed.warmGateway(accessLog, workload));
            }
            contest.addRivals(Testbed.LOG_OFF_AND_ON);
            var logging = testbed.gateway(true).launcher();
            var droppedBefore = logging.droppedLogLines();
            for (var round = 0; round < options.roundsOr(rounds); round++) {
                contest.round(round, options.seconds(seconds));
            }
            var dropped = logging.droppedLogLines() - droppedBefore;
            if (dropped > 0) {
                findings.text(
                        "Usher dropped " + Findings.number(dropped, 0) + " log lines with " + workload.title() + ".");
            }
            return contest.samples();
        }
    }

    private void reportWithLatency(Workload workload, Samples samples, double target) {
        report(workload, samples, target);
        addRows(
                findings.table("p99 in ms, from a request's scheduled start.", HEADINGS),
                workload,
                samples,
                Agents.Sample::p99Millis,
                NO_TARGET);
    }

    private void report(Workload workload, Samples samples, double target) {
        findings.keep(workload.title(), samples);
        addRows(cpu, workload, samples, Agents.Sample::cpuMicros, target);
    }

    static void addRows(
            Table table, Workload workload, Samples samples, ToDoubleFunction<Agents.Sample> figure, double target) {
        for (var accessLog : Testbed.LOG_OFF_AND_ON) {
            if (!samples.includes(Candidate.name(Candidate.USHER, accessLog))) {
                continue;
            }
            var cells = new ArrayList<>(List.of(workload.title(), Findings.onOrOff(accessLog)));
            for (var proxy : List.of(Candidate.USHER, Candidate.HAPROXY, Candidate.NGINX, Candidate.TRAEFIK)) {
                cells.add(samples.median(Candidate.name(proxy, accessLog), figure, 1));
            }
            cells.add(samples.median(Candidate.FLOOR, figure, 1));
            cells.add(samples.againstBetterRival(Candidate.FLOOR, accessLog, figure)
                    .map(floor -> Findings.number(floor.median(), 2))
                    .orElse("none"));
            var ratio = samples.againstBetterRival(Candidate.name(Candidate.USHER, accessLog), accessLog, figure);
            cells.add(ratio.map(usher -> usher.text(2)).orElse("none"));
            cells.add(ratio.filter(_ -> target != NO_TARGET)
                    .map(usher -> Findings.verdict(target, usher.median() <= target))
                    .orElse(""));
            table.row(cells.toArray(String[]::new));
        }
    }
}
