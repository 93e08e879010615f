package dev.usher.gateway.data.sampling;

import dev.usher.gateway.core.verdict.Finding;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/// Writes one line when the verdict changes, and one a minute while it is bad. *Not thread-safe.*
final class VerdictLog {
    private static final long REPEAT_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int FINDINGS_MAX = 3;

    private final BiConsumer<Level, String> log;
    private Set<String> loggedCauses = Set.of();
    private Set<String> loggedNotes = Set.of();
    private long loggedNanos;

    VerdictLog(BiConsumer<Level, String> log) {
        this.log = log;
    }

    void onVerdict(List<Finding> findings, long nowNanos) {
        logNewNotes(findings);
        var bad = findings.stream()
                .filter(Finding::needsAttention)
                .sorted(Comparator.comparing(each -> each.circumstances().ended()))
                .toList();
        var causes = bad.stream().map(VerdictLog::identity).collect(Collectors.toSet());
        if (causes.equals(loggedCauses) && (bad.isEmpty() || nowNanos - loggedNanos < REPEAT_NANOS)) {
            return;
        }
        loggedCauses = causes;
        loggedNanos = nowNanos;
        var shown = (bad.isEmpty() ? findings : bad)
                .stream()
                        .collect(Collectors.groupingBy(
                                each -> Objects.requireNonNullElse(
                                        each.circumstances().effectOf(),
                                        each.words().cause()),
                                LinkedHashMap::new,
                                Collectors.toList()))
                        .values();
        var more = shown.size() > FINDINGS_MAX ? "; and " + (shown.size() - FINDINGS_MAX) + " more" : "";
        log.accept(
                bad.isEmpty() ? Level.INFO : Level.WARNING,
                shown.stream()
                        .limit(FINDINGS_MAX)
                        .map(VerdictLog::withEffects)
                        .collect(Collectors.joining("; ", "status: ", more)));
    }

    /// Returns the key by which a finding is recognised as already logged. The key is the same for a trouble
    /// that goes on and one that has ended, so that a trouble which comes and goes does not fill the log.
    private static String identity(Finding finding) {
        var subject = finding.subject();
        return finding.state() + " "
                + (subject.code() == null ? finding.words().cause() : subject.code() + " " + subject.listener());
    }

    private static String withEffects(List<Finding> group) {
        return group.stream()
                .sorted(Comparator.comparing(each -> each.circumstances().effectOf() != null))
                .limit(1 + FINDINGS_MAX)
                .map(VerdictLog::quoted)
                .collect(Collectors.joining(" - "));
    }

    private static String quoted(Finding finding) {
        var quote = finding.circumstances().quote();
        var director = Objects.toString(finding.subject().director(), "a Director");
        return quote == null ? finding.text() : finding.text() + ", and " + director + " said: \"" + quote + "\"";
    }

    private void logNewNotes(List<Finding> findings) {
        var notes = findings.stream()
                .filter(each -> each.state() != Finding.State.UPKEEP
                        || (!each.needsAttention() && each.circumstances().effectOf() == null))
                .filter(each -> each.state() == Finding.State.UPKEEP
                        || each.state() == Finding.State.SLOWED
                        || each.state() == Finding.State.UNCHECKED
                                && each.subject().director() != null)
                .toList();
        notes.stream()
                .filter(each -> !loggedNotes.contains(each.words().cause()))
                .forEach(each -> log.accept(
                        Level.INFO,
                        "status: " + each.text() + ". " + each.words().nextStep()));
        loggedNotes = notes.stream().map(each -> each.words().cause()).collect(Collectors.toSet());
    }
}
