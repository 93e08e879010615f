package dev.usher.benchmarks.scenario;

import dev.usher.benchmarks.report.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Tries settings of HAProxy and nginx, from which [Tuning#best] is chosen.
final class TuningSection {

    private TuningSection() {}

    static void run(Testbed testbed, Findings findings) throws IOException, InterruptedException {
        var table = findings.table(
                "CPU for a request in µs, by the size of the buffer.",
                "Workload | Proxy | Splicing or streaming | 16 KiB | 64 KiB | 128 KiB | 512 KiB");
        var workloads = testbed.inputs().protocol() == HttpProtocol.HTTP2
                ? List.of(Workload.grpc(256, 32), Workload.grpc(4096, 8))
                : List.of(
                        Workload.MEDIUM,
                        Workload.http1(Transport.PLAIN, 256, 32),
                        Workload.http1(Transport.TLS, 256, 32));
        for (var workload : workloads) {
            compare(testbed, table, workload, Candidate.HAPROXY, workload.transport() == Transport.PLAIN);
            compare(testbed, table, workload, Candidate.NGINX, workload.protocol() == HttpProtocol.HTTP1);
        }
    }

    private static void compare(Testbed testbed, Table table, Workload workload, String proxy, boolean hasModes)
            throws IOException, InterruptedException {
        var modes = hasModes ? List.of(false, true) : List.of(false);
        var sizes = List.of(16, 64, 128, 512);
        try (var contest = new Contest(testbed, workload)) {
            for (var streaming : modes) {
                for (var kib : sizes) {
                    contest.addRival(proxy, proxy + kib + streaming, new Tuning(kib, streaming, false));
                }
            }
            for (var round = 0; round < testbed.options().roundsOr(5); round++) {
                contest.round(round, testbed.options().seconds(0.6));
            }
            for (var streaming : modes) {
                var cells =
                        new ArrayList<>(List.of(workload.title(), proxy, hasModes ? Findings.onOrOff(streaming) : ""));
                sizes.forEach(kib ->
                        cells.add(contest.samples().median(proxy + kib + streaming, Agents.Sample::cpuMicros, 1)));
                table.row(cells.toArray(String[]::new));
            }
        }
    }
}
