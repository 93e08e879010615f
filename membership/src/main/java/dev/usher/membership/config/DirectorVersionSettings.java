package dev.usher.membership.config;

import static dev.usher.foundation.setting.Keys.value;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.util.List;

/// Where the Director's version comes from. *Immutable.*
public sealed interface DirectorVersionSettings {

    Key<String> VERSION = value("version", "1..64 printable ASCII characters", DirectorVersionSettings::version)
            .doc("A fixed version. Give either this key or `command`.");
    Key<List<String>> COMMAND = ArgumentPlaceholders.commandKey("command")
            .doc(
                    "A program whose first line of output is the version. It runs at the start, and whenever the Director becomes healthy again. Of a line such as `otelcol version v0.98.0`, rolling updates use the number.");
    Section<DirectorVersionSettings> KEYS =
            Section.of(DirectorVersionSettings.class, VERSION, COMMAND).builtBy(DirectorVersionSettings::build);

    /// The version is in the configuration file.
    record Literal(String version) implements DirectorVersionSettings {}

    /// The version is the first line that a command prints.
    record Command(List<String> command) implements DirectorVersionSettings {
        public Command {
            command = List.copyOf(command);
        }
    }

    /// No version is configured.
    record Unknown() implements DirectorVersionSettings {}

    /// These settings with `{director}` replaced.
    default DirectorVersionSettings forDirector(String director) {
        return this instanceof Command(var command)
                ? new Command(ArgumentPlaceholders.replace(command, ArgumentPlaceholders.DIRECTOR, director))
                : this;
    }

    private static DirectorVersionSettings build(Values values) {
        var version = values.find(VERSION);
        var command = values.get(COMMAND);
        if (version != null && values.has("command")) {
            values.mistake("version", version + " together with command (expected: only one of version and command)");
        }
        if (version != null) {
            return new Literal(version);
        }
        if (values.has("command") && command.isEmpty()) {
            values.mistake("command", "empty (expected: a program and its arguments)");
        }
        return command.isEmpty() ? new Unknown() : new Command(command);
    }

    private static String version(String text) {
        if (!text.matches("[!-~]([ -~]{0,62}[!-~])?")) {
            throw new IllegalArgumentException(text);
        }
        return text;
    }
}
