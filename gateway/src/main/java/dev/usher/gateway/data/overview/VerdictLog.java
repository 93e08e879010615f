package dev.usher.gateway.data.overview;

import dev.usher.gateway.core.verdict.Finding;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/// Writes one line when the verdict changes, and one a minute while it is bad. *Not thread-safe.*
final class VerdictLog {
    private static final long REPEAT_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int FINDINGS_MAX = 3;

    private final BiConsumer<Level, String> log;
    private Set<String> loggedCauses = Set.of();
    private List<Finding> loggedCloses = List.of();
    private long loggedNanos;

    VerdictLog(BiConsumer<Level, String> log) {
        this.log = log;
    }

    void onVerdict(List<Finding> findings, long nowNanos) {
        logNewUnusualCloses(findings);
        var bad = findings.stream().filter(Finding::needsAttention).toList();
        var causes = bad.stream()
                .map(each -> each.state() + " " + each.words().cause())
                .collect(Collectors.toSet());
        if (causes.equals(loggedCauses) && (bad.isEmpty() || nowNanos - loggedNanos < REPEAT_NANOS)) {
            return;
        }
        loggedCauses = causes;
        loggedNanos = nowNanos;
        var shown = bad.isEmpty() ? findings : bad;
        var more = shown.size() > FINDINGS_MAX ? "; and " + (shown.size() - FINDINGS_MAX) + " more" : "";
        log.accept(
                bad.isEmpty() ? Level.INFO : Level.WARNING,
                shown.stream()
                        .limit(FINDINGS_MAX)
                        .map(Finding::text)
                        .collect(Collectors.joining("; ", "status: ", more)));
    }

    private void logNewUnusualCloses(List<Finding> findings) {
        var closes = findings.stream()
                .filter(each -> each.state() == Finding.State.UNCHECKED
                        && each.subject().director() != null)
                .toList();
        closes.stream()
                .filter(each -> !loggedCloses.contains(each))
                .forEach(each -> log.accept(
                        Level.INFO,
                        "status: " + each.text() + ". " + each.words().nextStep()));
        loggedCloses = closes;
    }
}
