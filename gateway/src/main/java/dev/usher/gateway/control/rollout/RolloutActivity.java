package dev.usher.gateway.control.rollout;

import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.rollout.plan.Rollout;
import dev.usher.gateway.control.rollout.plan.RolloutRequest;
import dev.usher.gateway.control.rollout.plan.RolloutStep;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.core.model.ClusterName;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The entries of the activity log about rollouts.
final class RolloutActivity {
    private static final ChangeAuthor USHER = new ChangeAuthor(RolloutRequest.AUTOMATIC, "");

    private RolloutActivity() {}

    static List<ActivityLogEntry> between(ClusterName cluster, @Nullable Rollout before, @Nullable Rollout after) {
        if (after == null || after.equals(before)) {
            return List.of();
        }
        if (before == null || before.number() != after.number()) {
            var user = after.request().user();
            var cause = user.equals(RolloutRequest.AUTOMATIC) ? "by the update settings" : "queued by " + user;
            return List.of(entry(USHER, cluster, "StartedRollout", after, cause));
        }
        var entries = new ArrayList<ActivityLogEntry>();
        if (before.openStep() != null && after.openStep() == null) {
            var step = after.steps().getLast();
            entries.add(entry(USHER, cluster, "EndedRolloutStep", after, describe(step)));
        }
        var intent = after.intent();
        if (intent.isPaused() && !before.intent().isPaused()) {
            entries.add(entry(USHER, cluster, "PausedRollout", after, intent.pauseReason()));
        }
        if (after.hasEnded()) {
            var outcome = withDetail(after.state().label(), after.reason());
            entries.add(entry(USHER, cluster, "EndedRollout", after, outcome));
        }
        return entries;
    }

    static ActivityLogEntry entry(
            ChangeAuthor author, ClusterName cluster, String action, Rollout rollout, String detail) {
        var description = withDetail("rollout " + rollout.number() + " to " + rollout.to(), detail);
        return author.activityEntry("Cluster", cluster.value(), action, description);
    }

    static String describe(RolloutStep step) {
        var change = step.change();
        return withDetail(
                change.director() + " from " + change.from() + " to " + change.to() + ": "
                        + step.state().label(),
                step.problem());
    }

    private static String withDetail(String text, String detail) {
        return detail.isEmpty() ? text : text + "; " + detail;
    }
}
