package dev.usher.gateway.core.config.process;

import static dev.usher.foundation.setting.Keys.duration;

import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.time.Duration;

/// Timeouts of operators' login sessions.
public record LoginSessionSettings(Duration idle, Duration absolute) {

    static final Section<LoginSessionSettings> KEYS = Section.of(
                    LoginSessionSettings.class,
                    duration("idle", "30m", "1m", "1d").doc("A login session ends after this time without a request."),
                    duration("absolute", "12h", "1m", "7d")
                            .doc("A login session ends this long after the login, even if it is in use."))
            .check(LoginSessionSettings::check);

    private void check(Values values) {
        if (idle.compareTo(absolute) > 0) {
            values.mistake(
                    "idle",
                    DurationAndSizeFormat.format(idle) + " (expected: at most absolute, "
                            + DurationAndSizeFormat.format(absolute) + ")");
        }
    }
}
