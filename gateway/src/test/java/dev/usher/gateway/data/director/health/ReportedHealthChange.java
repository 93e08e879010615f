package dev.usher.gateway.data.director.health;

import java.util.Collection;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// A change that a health monitor reports, with what it has logged about it.
record ReportedHealthChange(String director, boolean healthy, String reason) {

    private static final Logger LOG = Logger.getLogger(DirectorHealthMonitor.class.getName());
    private static final ThreadLocal<LogRecord> LAST_LINE = new ThreadLocal<>();

    /// A monitor's `onChange`, which runs right after the log line and on the same thread.
    static Runnable addingTo(Collection<ReportedHealthChange> changes) {
        LOG.setLevel(Level.INFO);
        LOG.setFilter(line -> {
            LAST_LINE.set(line);
            return true;
        });
        return () -> {
            var line = LAST_LINE.get();
            var values = line.getParameters();
            changes.add(new ReportedHealthChange(
                    values[0].toString(), line.getLevel().equals(Level.INFO), values[2].toString()));
        };
    }
}
