package dev.usher.foundation.probe;

/// Health of a target, as the checks so far say.
public enum ProbedHealth {
    /// Not enough checks yet.
    UNKNOWN,
    /// Answers in time.
    UP,
    /// Answers, but later than the timeout of a check.
    SLOW,
    /// Has stopped answering, for less than the silence timeout.
    SILENT,
    /// Refuses, says that it is unhealthy, or has not answered for the silence timeout.
    DOWN
}
