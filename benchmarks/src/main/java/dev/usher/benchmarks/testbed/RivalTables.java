package dev.usher.benchmarks.testbed;

import dev.usher.benchmarks.proxy.Candidate;
import dev.usher.benchmarks.report.Estimate;
import dev.usher.benchmarks.report.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The results of [Contest]s, with a row for each workload. *Confined to one thread.*
public final class RivalTables {

    public static final double NO_TARGET = 0;

    private static final double CONTROL_TOLERANCE = 0.03;

    /// The proxies against which a target for Usher's CPU time is judged. It must be met against the better of
    /// those that take part.
    public static final List<String> JUDGES = List.of(Candidate.HAPROXY, Candidate.NGINX);

    private final Findings findings;
    private final List<String> opponents;
    private final Table cpu;
    private @Nullable Table alone;

    public RivalTables(Findings findings, List<String> opponents) {
        this.findings = findings;
        this.opponents = opponents;
        this.cpu = findings.table(
                "Usher's CPU time for a request, and its ratio to that of each proxy which ran beside it.",
                "Workload | Usher, µs | " + String.join(" | ", opponents) + " | Control | Target");
    }

    /// Adds a row with Usher's CPU time for a request, and its ratio to that of each opponent.
    ///
    /// @param target the highest ratio to the better of HAProxy and nginx that meets the target; [#NO_TARGET]
    ///     for none
    public void addCpu(String title, Samples samples, double target) {
        findings.keep(title, samples);
        var cells = new ArrayList<>(List.of(title, samples.median(Contest.CONTROL, Agents.Sample::cpuMicros, 1)));
        opponents.forEach(name ->
                cells.add(cpuRatio(samples, name).map(ratio -> ratio.text(2)).orElse("failed")));
        cells.add(cpuRatio(samples, Contest.CONTROL)
                .map(ratio -> Findings.verdict(ratio.text(2), Math.abs(ratio.median() - 1) <= CONTROL_TOLERANCE))
                .orElse("failed"));
        // A rival that failed may be the better one.
        var met = JUDGES.stream()
                .filter(opponents::contains)
                .allMatch(name -> cpuRatio(samples, name)
                        .filter(ratio -> ratio.median() <= target)
                        .isPresent());
        cells.add(target == NO_TARGET ? "" : Findings.verdict(target, met));
        cpu.row(cells.toArray(String[]::new));
    }

    /// Adds a row each for Usher and `rivals` with the CPU time and the latency from [Contest#roundAlone]. They
    /// stand side by side, because the pauses of Usher's event loops trade one for the other.
    public void addAlone(String title, Samples samples, List<String> rivals) {
        if (alone == null) {
            alone = findings.table(
                    "The CPU time for a request and the latency of each proxy alone on the core.",
                    "Workload | Proxy | CPU, µs | Median, ms | p99, ms");
        }
        for (var proxy :
                Stream.concat(Stream.of(Candidate.USHER), rivals.stream()).toList()) {
            var name = Contest.alone(proxy);
            alone.row(
                    title,
                    proxy,
                    samples.median(name, Agents.Sample::cpuMicros, 1),
                    samples.median(name, Agents.Sample::medianMillis, 2),
                    samples.median(name, Agents.Sample::p99Millis, 1));
        }
    }

    public void addLatency(String title, Samples samples, List<String> rivals) {
        findings.text("p99 in ms with " + title + ": "
                + rivals.stream()
                        .map(name -> "%s beside %s's %s"
                                .formatted(
                                        samples.median(Contest.beside(name), Agents.Sample::p99Millis, 1),
                                        name,
                                        samples.median(name, Agents.Sample::p99Millis, 1)))
                        .collect(Collectors.joining(", and "))
                + ".");
    }

    private static Optional<Estimate> cpuRatio(Samples samples, String opponent) {
        return samples.hasFailed(opponent)
                ? Optional.empty()
                : Optional.of(samples.ratio(Contest.beside(opponent), opponent, Agents.Sample::cpuMicros));
    }
}
