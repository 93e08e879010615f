package dev.usher.membership.config;

import dev.usher.foundation.configreader.ConfigSection;
import java.util.List;

/// Where the Director's version comes from. *Immutable.*
public sealed interface DirectorVersionSettings {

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

    static DirectorVersionSettings read(ConfigSection section) {
        var version = section.optional("version", "1..64 printable ASCII characters", DirectorVersionSettings::version);
        var command = section.command("command", DirectorVersionSettings::argument);
        section.rejectUnknownKeys();
        if (version != null && section.hasValue("command")) {
            section.addMistake(
                    "version", version + " together with command (expected: only one of version and command)");
        }
        if (version != null) {
            return new Literal(version);
        }
        if (section.hasValue("command") && command.isEmpty()) {
            section.addMistake("command", "empty (expected: a program and its arguments)");
        }
        return command.isEmpty() ? new Unknown() : new Command(command);
    }

    private static String version(String text) {
        if (!text.matches("[!-~]([ -~]{0,62}[!-~])?")) {
            throw new IllegalArgumentException(text);
        }
        return text;
    }

    static String argument(String text) {
        if (text.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(text);
        }
        return text;
    }
}
