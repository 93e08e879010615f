package dev.usher.gateway.control.condition;

import dev.usher.gateway.control.condition.Condition.Severity;
import dev.usher.gateway.control.condition.Condition.State;
import dev.usher.gateway.core.model.DirectorName;

/// Warns of sidecars that share a key. A Director or cluster that has a state of its own keeps that, as alerts ask for
/// it, and its reason tells of the sidecars.
final class DuplicateSidecarRule {
    private DuplicateSidecarRule() {}

    static Condition apply(Condition own, DirectorName director, String addresses) {
        var reason = "The sidecars at " + addresses + " share the key of " + director + ".";
        if (own.severity() == Severity.OK) {
            return State.DUPLICATE_SIDECAR.warning(reason);
        }
        var severity = own.needsAttention() ? own.severity() : Severity.WARNING;
        return new Condition(own.state(), severity, own.reason() + " " + reason, own.sinceEpochMillis());
    }
}
