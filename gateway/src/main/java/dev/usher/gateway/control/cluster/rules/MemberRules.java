package dev.usher.gateway.control.cluster.rules;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.Coordination;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.DirectorName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How Directors join, change in and leave a stored cluster. `ClusterRules.memberRules` chooses the rules of a type.
/// *Immutable.*
public interface MemberRules {

    /// Reads the `directors` of a new cluster whose other keys gave `settings`.
    ClusterRequestBody readNew(ConfigSection section, ClusterSettings settings, ValidationContext context);

    /// Reads the `directors` of a change whose other keys made `given` of `before`.
    ClusterRequestBody readChange(
            ConfigSection section, ClusterSettings before, ClusterSettings given, ValidationContext context);

    /// Checks what a standalone Director needs to join, beyond being free.
    void checkCandidate(
            ValidationContext context, DirectorRow director, String path, RuleViolationCollector violations);

    /// Checks the Directors of a new cluster.
    void checkNew(ValidationContext context, ClusterRequestBody body, RuleViolationCollector violations);

    /// Checks the `enabled` of each Director in a change.
    void checkEnabled(ValidationContext context, ClusterRequestBody body, RuleViolationCollector violations);

    /// Checks who is a member after a change, and returns them.
    List<DirectorSettings> directorsAfter(
            ValidationContext context,
            ClusterSettings before,
            ClusterRequestBody body,
            RuleViolationCollector violations);

    /// The rows of Directors for a valid request that creates `cluster`.
    MemberChanges rowsOfNew(ValidationContext context, ClusterRequestBody body, ClusterRow cluster);

    /// The rows of Directors for a valid request that leads to `after`.
    MemberChanges rowsOfChange(ValidationContext context, ClusterRequestBody body, ClusterSettings after, long now);

    /// The members of a new cluster, for the activity log; `names` lists them.
    String describe(String names, Coordination coordination);

    /// What an operator can do to get a member out.
    String howToLeave();

    /// What is expected in place of enabling or disabling one member of a stored cluster; null if that is allowed.
    @Nullable
    String setEnabledProblem(ClusterSettings cluster, DirectorRow member, boolean enabled);

    /// A member's own `enabled` where a request can set it and its disabled cluster hides it; otherwise null.
    @Nullable
    Boolean hiddenEnabled(ValidationContext context, ClusterSettings cluster, DirectorName member);
}
