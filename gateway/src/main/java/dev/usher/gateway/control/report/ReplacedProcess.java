package dev.usher.gateway.control.report;

import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// The process that this one has taken over from, as a source of reports. *Thread-safe;* no method blocks.
public interface ReplacedProcess {

    /// Whether it may still have exchanges with Directors.
    boolean isRunning();

    /// False for release 0.5.0 and earlier ones.
    boolean canReport();

    /// Passes `drains` to its [DirectorReporter#answer], unless it cannot answer now.
    void askForReport(JsonObject drains);

    /// Its last answer; null before the first.
    @Nullable
    String report();
}
