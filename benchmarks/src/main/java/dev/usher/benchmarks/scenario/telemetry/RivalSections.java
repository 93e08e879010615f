package dev.usher.benchmarks.scenario.telemetry;

import dev.usher.benchmarks.process.ChildProcess;
import dev.usher.benchmarks.proxy.Candidate;
import dev.usher.benchmarks.proxy.Transport;
import dev.usher.benchmarks.proxy.Tuning;
import dev.usher.benchmarks.proxy.Workload;
import dev.usher.benchmarks.testbed.Contest;
import dev.usher.benchmarks.testbed.Findings;
import dev.usher.benchmarks.testbed.RivalTables;
import dev.usher.benchmarks.testbed.Samples;
import dev.usher.benchmarks.testbed.TelemetryOptions;
import dev.usher.benchmarks.testbed.Testbed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The sections of `telemetry` that compare a warm gateway with other proxies, and with the minimal relay
/// `floor.c`. Their rates leave room on one core for two proxies. *Confined to one thread.*
final class RivalSections {

    private static final List<String> OPPONENTS =
            List.of(Candidate.HAPROXY, Candidate.NGINX, Candidate.TRAEFIK, Candidate.FLOOR);

    /// The proxies that also run alone on the core, which gives their own latency.
    private static final List<String> TIMED_ALONE = List.of(Candidate.HAPROXY, Candidate.NGINX, Candidate.VMAUTH);

    private final Testbed testbed;
    private final TelemetryOptions options;
    private final RivalTables tables;
    private final List<String> opponents;
    private final Duration window;

    RivalSections(Testbed testbed, Findings findings) {
        this(testbed, findings, OPPONENTS, Contest.WINDOW);
    }

    RivalSections(Testbed testbed, Findings findings, List<String> opponents, Duration window) {
        this.opponents = opponents;
        this.window = window;
        this.testbed = testbed;
        this.options = testbed.options();
        this.tables = new RivalTables(findings, opponents);
    }

    void small() throws IOException, InterruptedException {
        compare(Workload.SMALL.at(5000), 0.8);
        compare(Workload.http1(Transport.TLS, 1, 64).at(5000), 0.8);
    }

    void large() throws IOException, InterruptedException {
        compare(Workload.MEDIUM.at(2000), 0.8);
        compare(Workload.http1(Transport.PLAIN, 256, 32).at(800), 0.52);
        compare(Workload.http1(Transport.TLS, 256, 32).at(500), 0.73);
    }

    void grpc() throws IOException, InterruptedException {
        compare(Workload.grpc(1, 64).at(3000), RivalTables.NO_TARGET);
        compare(Workload.grpc(256, 32).at(400), 0.85);
        compare(Workload.grpc(4096, 8).at(25), RivalTables.NO_TARGET);
    }

    void largeFleet() throws IOException, InterruptedException {
        compare(Workload.LARGE_FLEET, 0.8);
    }

    private void compare(Workload usual, double target) throws IOException, InterruptedException {
        compare(usual, target, testbed.warmTwins(options.lighten(usual)));
    }

    /// Measures the two gateways in `twins` beside each opponent with the workload `usual`, and then Usher and the
    /// opponents in [#TIMED_ALONE] each alone. Adds the results to the tables, and returns the samples.
    ///
    /// @param target the highest ratio of Usher's CPU time to that of HAProxy and nginx that meets the target
    Samples compare(Workload usual, double target, List<Candidate> twins) throws IOException, InterruptedException {
        var workload = options.lighten(usual);
        var seconds = options.seconds(window.toMillis() / 1e3);
        var timedAlone = opponents.stream().filter(TIMED_ALONE::contains).toList();
        var rivals = new ArrayList<ChildProcess>();
        try (var contest = testbed.contest(twins, workload)) {
            for (var name : opponents) {
                try {
                    var rival = testbed.rival(name, name, workload, Tuning.best(name, workload));
                    rivals.add(rival.proxyProcess());
                    contest.add(name, testbed.connectedAgents(rival, workload));
                } catch (IOException | RuntimeException failure) {
                    contest.samples().fail(name, failure);
                }
            }
            testbed.warmUpContest(contest, twins, workload);
            for (var round = 0; round < options.roundsOr(6); round++) {
                contest.round(round, seconds);
                testbed.emptyLogs();
            }
            for (var round = 0; round < options.roundsOr(3); round++) {
                contest.roundAlone(round, timedAlone, seconds);
                testbed.emptyLogs();
            }
            testbed.requireWholeLogs();
            tables.addCpu(workload.title(), contest.samples(), target);
            tables.addAlone(workload.title(), contest.samples(), timedAlone);
            tables.addLatency(workload.title(), contest.samples(), timedAlone);
            return contest.samples();
        } finally {
            rivals.forEach(ChildProcess::terminate);
            rivals.forEach(ChildProcess::close);
        }
    }
}
