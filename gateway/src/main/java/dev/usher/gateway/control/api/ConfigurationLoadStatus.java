package dev.usher.gateway.control.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// When the active configuration was loaded, and why a later one was not.
///
/// @param loadedEpochMillis when the active one was loaded
/// @param reloadProblem why the last reload failed, or why changed certificates are not in use; null if neither
public record ConfigurationLoadStatus(
        long loadedEpochMillis, @Nullable String reloadProblem) {

    /// Ends a problem that is no mistake, but a change that a running gateway cannot apply.
    public static final String NEEDS_NEW_PROCESS = " (needs a new process)";

    /// With `others` as the problem, if it has none of its own.
    public ConfigurationLoadStatus orProblems(List<String> others) {
        return reloadProblem != null || others.isEmpty()
                ? this
                : new ConfigurationLoadStatus(loadedEpochMillis, String.join("\n", others));
    }
}
