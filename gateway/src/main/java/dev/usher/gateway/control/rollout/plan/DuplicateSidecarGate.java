package dev.usher.gateway.control.rollout.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Holds a rollout while two sidecars share a Director's key, as nothing shows on which machine the Director runs.
final class DuplicateSidecarGate {
    private DuplicateSidecarGate() {}

    /// Why the rollout waits for one of these Directors; null if it does not.
    static @Nullable String reason(List<ObservedDirector> directors) {
        for (var director : directors) {
            if (!director.duplicateSidecars().isEmpty()) {
                return "the sidecars at " + director.duplicateSidecars() + " share the key of " + director.name();
            }
        }
        return null;
    }
}
