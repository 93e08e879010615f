package dev.usher.gateway.upgrade.surface;

import dev.usher.foundation.configreader.DurationAndSizeFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Finds the changes of one [SurfaceList] that break a program written against a release. Additions break none, unless
/// they are required. *Confined to one thread.*
public record SurfaceComparison(SurfaceList released, SurfaceList current) {

    /// The inputs without which the subject is refused. This set may only shrink.
    private static final String REQUIRES = "requires";

    private static final Set<String> GROWING_SETS = Set.of("values", "always", "labels", "permissions");
    private static final Set<String> RANGES = Set.of("range", "length");

    public List<BreakingChange> breakingChanges() {
        var changes = new ArrayList<BreakingChange>();
        for (var subject : released.subjects()) {
            if (current.has(subject)) {
                var aspects = new TreeSet<>(released.aspects(subject));
                aspects.add(REQUIRES);
                aspects.stream()
                        .filter(aspect -> !isKept(subject, aspect))
                        .forEach(aspect -> changes.addAll(changesOf(subject, aspect)));
            } else {
                changes.add(new BreakingChange(subject, subject + ": gone"));
            }
        }
        return changes;
    }

    private List<BreakingChange> changesOf(String subject, String aspect) {
        var description = "%s: %s is [%s] (expected: [%s], as released)"
                .formatted(subject, aspect, current.value(subject, aspect), released.value(subject, aspect));
        if (!GROWING_SETS.contains(aspect)) {
            return List.of(new BreakingChange(subject, description));
        }
        return released.members(subject, aspect).stream()
                .filter(member -> !current.members(subject, aspect).contains(member))
                .map(member -> new BreakingChange(subject + " " + member, description))
                .toList();
    }

    private boolean isKept(String subject, String aspect) {
        var before = released.value(subject, aspect);
        var now = current.value(subject, aspect);
        if (aspect.equals(REQUIRES)) {
            return released.members(subject, aspect).containsAll(current.members(subject, aspect));
        }
        if (GROWING_SETS.contains(aspect) || (aspect.equals("type") && subject.contains(" request "))) {
            return current.members(subject, aspect).containsAll(released.members(subject, aspect));
        }
        if (aspect.equals("type") && !now.isEmpty()) {
            // A response may stop using one of its types, such as null.
            return released.members(subject, aspect).containsAll(current.members(subject, aspect));
        }
        if (RANGES.contains(aspect)) {
            return now.isEmpty() || (bound(now, 0) <= bound(before, 0) && bound(now, 1) >= bound(before, 1));
        }
        return now.equals(before);
    }

    /// One end of a range such as `1..100`, `10ms..5m`, `1KiB..1MiB` or `..64`.
    private static long bound(String range, int index) {
        var text = range.split("\\.\\.", -1)[index];
        if (text.isEmpty()) {
            return index == 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
        }
        if (text.matches("-?\\d+")) {
            return Long.parseLong(text);
        }
        return text.endsWith("B")
                ? DurationAndSizeFormat.parseSize(text)
                : DurationAndSizeFormat.parseDuration(text).toMillis();
    }
}
