package dev.usher.benchmarks.scenario;

import java.io.IOException;

/// The section of `telemetry` about a busy gateway on whose core another one starts. That one is stopped before it
/// takes over, so that all requests are those of the same warm process.
record SuccessorSection(Testbed testbed, BuildComparison builds, SharedInputs build, MixedLoad load) {

    private static final int WINDOW_SECONDS = 5;

    static void run(Testbed testbed, Findings findings) throws IOException, InterruptedException {
        var builds = new BuildComparison(testbed);
        try (var load = MixedLoad.open(testbed)) {
            for (var build : builds.inTurn(0)) {
                new SuccessorSection(testbed, builds, build, load).measure();
            }
        }
        builds.report(
                findings,
                "A warm gateway on one core has " + Workload.FLEET.title() + ", and " + MixedLoad.DATAGRAMS
                        + ". Each window lasts 5 s from the launch of a second process on that core.");
    }

    private void measure() throws IOException, InterruptedException {
        var options = testbed.options();
        var workload = options.lighten(Workload.FLEET);
        var seconds = options.seconds(WINDOW_SECONDS);
        var launcher = GatewayLauncher.configure(build, text -> load.withUdp(text, ""));
        var neighbour = GatewayLauncher.configure(build, "");
        var gateway = launcher.start(Testbed.ONE_CORE);
        try (var process = gateway.proxyProcess();
                var agents = testbed.connectedAgents(gateway, workload)) {
            load.send(agents, workload.rate(), options.quick() ? 1 : 45);
            var cpuBefore = ProcessCost.cpuSeconds(process.pid());
            builds.add(
                    build,
                    "p99 in ms, alone",
                    load.send(agents, workload.rate(), seconds).p99Millis());
            builds.add(
                    build, "% of the core, alone", 100 * (ProcessCost.cpuSeconds(process.pid()) - cpuBefore) / seconds);
            for (var round = 0; round < options.roundsOr(5); round++) {
                beside("a successor", launcher.launch(Testbed.ONE_CORE, "--takeover"), agents, workload);
                beside("a start without a warm-up", neighbour.launch(Testbed.ONE_CORE), agents, workload);
            }
        }
    }

    private void beside(String title, Candidate starting, Agents agents, Workload workload)
            throws IOException, InterruptedException {
        try {
            var outcome = load.send(agents, workload.rate(), testbed.options().seconds(WINDOW_SECONDS));
            starting.proxyProcess().requireRunning();
            builds.add(build, "p99 in ms, beside " + title, outcome.p99Millis());
            builds.add(build, "Failed requests and missing datagrams", outcome.failed() + outcome.missing());
        } finally {
            starting.proxyProcess().close();
        }
    }
}
