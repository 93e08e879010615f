package dev.usher.gateway.core.config.process;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.DurationAndSizeFormat;
import java.time.Duration;

/// Timeouts of operators' login sessions.
///
/// @param idle ends a session after this time without a request
/// @param absolute ends a session after this time in any case
public record LoginSessionSettings(Duration idle, Duration absolute) {

    private static final Duration MIN = Duration.ofMinutes(1);

    static LoginSessionSettings read(ConfigSection section) {
        var idle = section.duration("idle", Duration.ofMinutes(30), MIN, Duration.ofDays(1));
        var absolute = section.duration("absolute", Duration.ofHours(12), MIN, Duration.ofDays(7));
        if (idle.compareTo(absolute) > 0) {
            section.addMistake(
                    "idle",
                    DurationAndSizeFormat.format(idle) + " (expected: at most absolute, "
                            + DurationAndSizeFormat.format(absolute) + ")");
        }
        section.rejectUnknownKeys();
        return new LoginSessionSettings(idle, absolute);
    }
}
