package dev.usher.gateway.core.config.process;

import dev.usher.foundation.configreader.ConfigSection;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Formats of the process log and the access log, and the access log's file.
///
/// @param accessLog null for no access log
public record LogSettings(Format format, @Nullable AccessLogSettings accessLog) {

    public enum Format {
        TEXT,
        JSON
    }

    /// Where and how the access log is written.
    ///
    /// @param file null for standard output
    public record AccessLogSettings(Format format, @Nullable Path file) {}

    private enum AccessFormat {
        TEXT,
        JSON,
        OFF
    }

    private static final String STDOUT = "stdout";

    public static LogSettings read(ConfigSection section) {
        var format = section.choice("format", Format.TEXT);
        var access = section.section("access", LogSettings::readAccess);
        section.rejectUnknownKeys();
        return new LogSettings(format, access.get().log);
    }

    /// Wraps settings that may be null, as a section's reader must not return null.
    private record OptionalAccessLog(@Nullable AccessLogSettings log) {}

    private static OptionalAccessLog readAccess(ConfigSection section) {
        var format = section.choice("format", AccessFormat.TEXT);
        var name = section.string("file", STDOUT);
        var stdout = name.equalsIgnoreCase(STDOUT) || name.equals("-");
        if (name.matches("(?i)stderr|off|none|false")) {
            section.addMistake(
                    "file", name + " (expected: stdout, ./" + name + " for a file of that name, or format: off)");
        }
        var file = stdout ? null : section.path("file").orNull();
        section.rejectUnknownKeys();
        return new OptionalAccessLog(
                switch (format) {
                    case TEXT -> new AccessLogSettings(Format.TEXT, file);
                    case JSON -> new AccessLogSettings(Format.JSON, file);
                    case OFF -> null;
                });
    }
}
