package dev.usher.gateway.control.api.resource.guidance;

import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.json.RecordEncoder.OmittedIfNull;
import dev.usher.gateway.core.model.Permission;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The explanation, advice and actions that the console shows for a finding, as the field `guidance` of the
/// API. Times in its texts are in ISO 8601, which the console rewrites for the reader's time zone. *Immutable.*
///
/// @param cause the finding's cause, or a more exact one where that is known
/// @param detail sentences that say who is affected, and by which list or change; may be empty
/// @param advice the next step in the console's words; may be empty
/// @param cluster the cluster whose console page helps; null if there is no single such cluster
/// @param actions the actions that mend the cause, and that the user may take
/// @param runbook the URL path, at the admin address, of the manual's section about the finding; null for the
///     finding that all is delivered
record Guidance(
        String cause,
        String detail,
        String advice,
        @Nullable String cluster,
        List<Action> actions,
        @Nullable String runbook) {

    /// An action that the console offers to mend the cause of a finding.
    ///
    /// @param name the name of the cluster, Director, Device or token that the action changes
    /// @param id the id of the activity entry to revert, or of the token to extend; null for other kinds
    record Action(
            Kind kind, String name, @OmittedIfNull @Nullable String id) {}

    enum Kind {
        REVERT,
        UNDRAIN,
        ENABLE_DIRECTOR,
        ENABLE_CLUSTER,
        EXTEND_TOKEN
    }

    /// Returns the guidance that follows from the finding alone, without details or actions.
    static Guidance of(ShownFinding finding) {
        return new Guidance(
                finding.cause(),
                "",
                ConsoleWording.of(finding.nextStep()),
                finding.clusters().size() == 1 ? finding.clusters().getFirst() : null,
                List.of(),
                Runbooks.of(finding));
    }

    Guidance withCause(String exact, String ofCluster) {
        return new Guidance(exact, detail, advice, ofCluster, actions, runbook);
    }

    /// Returns a copy with `sentence` appended to the detail.
    Guidance saying(String sentence) {
        return new Guidance(cause, (detail + " " + sentence).strip(), advice, cluster, actions, runbook);
    }

    Guidance advising(String next) {
        return new Guidance(cause, detail, next, cluster, actions, runbook);
    }

    /// Returns a copy with `action` added if `user` has the permission `needed`, and else this guidance.
    Guidance offering(Action action, ApiUser user, Permission needed) {
        var all = Stream.concat(actions.stream(), Stream.of(action)).toList();
        return user.hasPermission(needed) ? new Guidance(cause, detail, advice, cluster, all, runbook) : this;
    }
}
