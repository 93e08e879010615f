package dev.usher.benchmarks.scenario;

/// The settings of HAProxy or nginx that depend on the workload. *Immutable.*
///
/// @param streaming whether HAProxy splices bodies, and nginx forwards them before they are complete
record Tuning(int bufferKib, boolean streaming, boolean accessLog) {

    static final Tuning SMALL_REQUESTS = new Tuning(16, false, false);

    /// The best settings that [TuningSection] found.
    static Tuning best(String proxy, Workload workload, boolean accessLog) {
        if (workload.kib() < 16) {
            return new Tuning(16, false, accessLog);
        }
        return new Tuning(workload.kib() < 64 ? 64 : 256, true, accessLog);
    }
}
