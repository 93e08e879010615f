package dev.usher.foundation.probe;

/// Counts consecutive results that oppose the current health, and changes the health at the configured
/// thresholds. *Immutable.*
///
/// `unhealthyAfter` failures in a row change it to DOWN, `healthyAfter` successes in a row to UP. While it
/// is UNKNOWN one success is enough, so that a start need not wait.
///
/// @param opposingResults number of latest results in a row that oppose `health`
public record HealthThresholdCounter(ProbedHealth health, int opposingResults) {

    /// The state before the first check.
    public static final HealthThresholdCounter INITIAL = new HealthThresholdCounter(ProbedHealth.UNKNOWN, 0);

    /// The state after one more check.
    public HealthThresholdCounter withResult(boolean ok, ProbeIntervalAndThresholds schedule) {
        var reported = ok ? ProbedHealth.UP : ProbedHealth.DOWN;
        if (health == reported) {
            return new HealthThresholdCounter(health, 0);
        }
        var successesNeeded = health == ProbedHealth.UNKNOWN ? 1 : schedule.healthyAfter();
        return opposingResults + 1 >= (ok ? successesNeeded : schedule.unhealthyAfter())
                ? new HealthThresholdCounter(reported, 0)
                : new HealthThresholdCounter(health, opposingResults + 1);
    }

    /// Whether the next check must follow at once: the last one failed, and the target is not known to be
    /// down. A target that is down is checked at the interval.
    public boolean needsImmediateCheck() {
        return health != ProbedHealth.DOWN && opposingResults > 0;
    }
}
