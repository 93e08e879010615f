package dev.usher.membership.config;

import static dev.usher.foundation.setting.Keys.value;

import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Where the Director's version comes from. With neither a version nor a command it is unknown. *Immutable.*
public record DirectorVersionSettings(@Nullable String version, List<String> command) {

    static final Section<DirectorVersionSettings> KEYS = Section.of(
                    DirectorVersionSettings.class,
                    value("version", "1..64 printable ASCII characters", DirectorVersionSettings::parseVersion)
                            .doc("A fixed version. Give either this key or `command`."),
                    ArgumentPlaceholders.commandKey("command")
                            .doc(
                                    "A program whose first line of output is the version. It runs at the start, and whenever the Director becomes healthy again. Of a line such as `otelcol version v0.98.0`, rolling updates use the number."))
            .check(DirectorVersionSettings::check);

    public DirectorVersionSettings {
        command = List.copyOf(command);
    }

    /// These settings with `{director}` replaced.
    public DirectorVersionSettings forDirector(String director) {
        return new DirectorVersionSettings(
                version, ArgumentPlaceholders.replace(command, ArgumentPlaceholders.DIRECTOR, director));
    }

    private void check(Values values) {
        if (version != null && values.has("command")) {
            values.mistake("version", version + " together with command (expected: only one of version and command)");
        } else if (values.has("command") && command.isEmpty()) {
            values.mistake("command", "empty (expected: a program and its arguments)");
        }
    }

    private static String parseVersion(String text) {
        if (!text.matches("[!-~]([ -~]{0,62}[!-~])?")) {
            throw new IllegalArgumentException(text);
        }
        return text;
    }
}
