package dev.usher.gateway.app.process;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;
import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLines;

import dev.usher.foundation.log.FatalErrors;
import dev.usher.gateway.core.config.process.LogSettings;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.temporal.ChronoUnit;
import java.util.logging.ConsoleHandler;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// Configures the process log: one line for each event on standard error, as text or JSON.
public final class LoggingSetup {

    private static final Logger ROOT = Logger.getLogger("");
    /// The parent logger of Usher's own classes. It is held in a field, as the JDK keeps only weak references to
    /// loggers and would lose the level.
    private static final Logger OURS = Logger.getLogger("dev.usher");

    /// Hazelcast's logger, which is limited to errors. Hazelcast's clients log a warning with a stack trace for
    /// each connection that ends, and the roster watcher logs what matters of that. The field keeps the logger's
    /// level from being garbage-collected.
    private static final Logger HAZELCAST = Logger.getLogger("com.hazelcast");

    /// The logger of OpenTelemetry's exporter, which is turned off. It would log a stack trace for each export that
    /// fails; the span queue logs one line instead.
    private static final Logger SPAN_EXPORTER = Logger.getLogger("io.opentelemetry.exporter");

    private LoggingSetup() {}

    /// Replaces the JDK's log handlers by one that writes to standard error in `format`. It logs Usher's own events
    /// from INFO on, and those of libraries from WARNING on.
    public static void install(LogSettings.Format format) {
        for (var handler : ROOT.getHandlers()) {
            ROOT.removeHandler(handler);
        }
        var handler = new ConsoleHandler();
        handler.setLevel(Level.ALL);
        handler.setFormatter(formatter(format));

        handler.setFilter(LoggingSetup::screen);
        ROOT.addHandler(handler);
        ROOT.setLevel(Level.WARNING);
        OURS.setLevel(Level.INFO);
        HAZELCAST.setLevel(Level.SEVERE);
        SPAN_EXPORTER.setLevel(Level.OFF);
    }

    /// Mutes or unmutes the whole process log. While it is muted, events are discarded, and no logged error ends
    /// the start.
    public static void setMuted(boolean muted) {
        for (var handler : ROOT.getHandlers()) {
            handler.setLevel(muted ? Level.OFF : Level.ALL);
        }
    }

    private static boolean screen(LogRecord event) {
        // Event loops and timers only log what their tasks throw, so the start would go on without the task's work.
        // Buffers can run out by traffic alone.
        if (event.getThrown() instanceof Error error && !(error instanceof OutOfMemoryError)) {
            FatalErrors.endIfStarting(error);
        }
        // Anybody can cause this line, and Vert.x logs it before it hands the connection over.
        return !String.valueOf(event.getMessage()).startsWith("HTTP/2 client preface string");
    }

    /// Returns a formatter that writes each event as one line, even if its message has untrusted text with line
    /// breaks. In the text format, a stack trace follows on further lines.
    public static Formatter formatter(LogSettings.Format format) {
        return new Formatter() {
            @Override
            public String format(LogRecord event) {
                var time = event.getInstant().truncatedTo(ChronoUnit.MILLIS).toString();
                int severity = event.getLevel().intValue();
                var level = severity >= Level.SEVERE.intValue()
                        ? "ERROR"
                        : severity >= Level.WARNING.intValue() ? "WARN" : "INFO";
                var stack = new StringWriter();
                if (event.getThrown() != null) {
                    event.getThrown().printStackTrace(new PrintWriter(stack));
                }
                if (format == LogSettings.Format.TEXT) {
                    return time + " " + level + " " + escapeLine(formatMessage(event)) + "\n"
                            + escapeLines(stack.toString());
                }
                var line = new JsonObject()
                        .put("time", time)
                        .put("level", level)
                        .put("logger", event.getLoggerName())
                        .put("message", formatMessage(event));
                return (event.getThrown() == null ? line : line.put("stack", stack.toString())).encode() + "\n";
            }
        };
    }

    /// Log manager that keeps its handlers until the process ends.
    ///
    /// The JDK's own removes them in a shutdown hook, which runs beside ours, so that the gateway's
    /// shutdown would not be logged. Public, as the JDK creates it by the class name that the main class sets.
    public static final class LoggingUntilExit extends LogManager {

        /// Does nothing, so that the handlers stay.
        @Override
        public void reset() {}
    }
}
