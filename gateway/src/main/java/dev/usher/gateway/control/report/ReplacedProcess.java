package dev.usher.gateway.control.report;

import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// The process that this one has taken over from, as a source of reports. *Thread-safe;* no method blocks.
public interface ReplacedProcess {

    /// Whether the replaced process still runs, and so may have exchanges with Directors.
    boolean isRunning();

    /// Asks the replaced process for a new report by passing `drains` to its [DirectorReporter#answer], unless
    /// it cannot answer now.
    void askForReport(JsonObject drains);

    /// Returns the last report of the replaced process, as JSON; null before the first.
    @Nullable
    String report();
}
