package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.core.status.ExclusionReason;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An enabled cluster to which a route leads. *Immutable.*
///
/// @param fallback the service that gets traffic in its place now; else null
/// @param checked false with `health.check: none`
public record ClusterFigures(
        ClusterName name,
        List<DirectorStatus> directors,
        @Nullable String fallback,
        boolean checked) {
    /// Leaves out those that wait for their first check, or stand by.
    List<DirectorStatus> out() {
        return directors.stream()
                .filter(each -> isOutOnPurpose(each)
                        || !(each.healthy()
                                || each.servesWhileSlow()
                                || each.rotation().reason() == ExclusionReason.NOT_CHECKED)
                        || each.rotation().reason() == ExclusionReason.WITHDRAWN)
                .sorted(Comparator.comparing(ClusterFigures::isOutOnPurpose))
                .toList();
    }

    boolean hasNoDirector() {
        return out().size() == directors.size();
    }

    static boolean isOutOnPurpose(DirectorStatus director) {
        var reason = director.rotation().reason();
        return reason == ExclusionReason.DISABLED || reason == ExclusionReason.DRAINING;
    }
}
