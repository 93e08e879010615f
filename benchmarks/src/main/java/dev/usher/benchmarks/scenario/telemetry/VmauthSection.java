package dev.usher.benchmarks.scenario.telemetry;

import dev.usher.benchmarks.process.ProcessCost;
import dev.usher.benchmarks.proxy.Candidate;
import dev.usher.benchmarks.proxy.Transport;
import dev.usher.benchmarks.proxy.VmauthCandidate;
import dev.usher.benchmarks.proxy.Workload;
import dev.usher.benchmarks.testbed.Findings;
import dev.usher.benchmarks.testbed.RivalTables;
import dev.usher.benchmarks.testbed.Testbed;
import java.io.IOException;
import java.util.List;

/// The section of `telemetry` that compares Usher with vmauth under workloads of [CurveSection], and measures the
/// memory of vmauth under the workload of the section `memory`.
final class VmauthSection {

    private static final List<Workload> WORKLOADS = List.of(
            Workload.http1(Transport.TLS, 1, 100).atRandom(5000),
            Workload.http1(Transport.TLS, 1, 100).atRandom(500),
            Workload.http1(Transport.TLS, 1, 100).atRandom(100),
            Workload.http1(Transport.TLS, 32, 100).atRandom(500),
            Workload.http1(Transport.TLS, 256, 100).atRandom(150));

    private VmauthSection() {}

    static void run(Testbed testbed, Findings findings) throws IOException, InterruptedException {
        var rows = new RivalSections(testbed, findings, List.of(Candidate.VMAUTH), CurveSection.WINDOW);
        var twins = testbed.warmTwins(testbed.options().lighten(WORKLOADS.getFirst()));
        for (var workload : WORKLOADS) {
            rows.compare(workload, RivalTables.NO_TARGET, twins);
        }
        memory(testbed, findings);
    }

    private static void memory(Testbed testbed, Findings findings) throws IOException, InterruptedException {
        var options = testbed.options();
        var workload = options.lighten(Workload.LARGE_FLEET);
        var vmauth = testbed.checked(VmauthCandidate.startWithDefaultMemory(testbed.inputs(), Candidate.VMAUTH));
        try (var process = vmauth.proxyProcess()) {
            var idle = ProcessCost.mib(process.pid(), "Rss");
            try (var agents = testbed.connectedAgents(vmauth, workload)) {
                agents.measure(options.seconds(20));
                findings.text("vmauth has %s MiB resident after its start, and %s MiB after 20 s of %s."
                        .formatted(
                                Findings.number(idle, 0),
                                Findings.number(ProcessCost.mib(process.pid(), "Rss"), 0),
                                workload.title()));
            }
        }
    }
}
