package dev.usher.gateway.estate.net;

import java.time.Duration;

/// A failure that a test causes and repairs, with its expected effects.
///
/// @param name as in the failure table of `docs/develop/failure-table.md`
/// @param failure causes the failure
/// @param hold how long the failure lasts once all expected effects were seen
/// @param repair repairs it
record FailureScenario(String name, Step failure, Duration hold, Repair repair, ExpectedEffects expected) {

    static final Duration HOLD = Duration.ofMillis(1_500);

    /// Changes processes or network of the estate.
    interface Step {
        void run();
    }

    /// Repairs a failure and returns a note for the report; may be empty.
    interface Repair {
        String run();
    }

    /// One run of a scenario, with wall-clock times in milliseconds.
    ///
    /// @param failureMillis before the failure
    /// @param repairMillis before the repair
    /// @param recoveredMillis when everything was healthy again; -1 if it never was
    /// @param note of the repair
    record ScenarioRun(
            FailureScenario scenario, long failureMillis, long repairMillis, long recoveredMillis, String note) {}
}
