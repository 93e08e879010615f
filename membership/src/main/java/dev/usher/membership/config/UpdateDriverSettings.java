package dev.usher.membership.config;

import dev.usher.foundation.configreader.ConfigSection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// How the sidecar changes the version of its Director: section `update` of its file. *Immutable.*
public sealed interface UpdateDriverSettings {

    /// A program of the operator installs the version and restarts the Director.
    ///
    /// @param rollback empty if `command` is also the way back
    record Command(List<String> command, List<String> rollback, Duration timeout) implements UpdateDriverSettings {
        public Command {
            command = List.copyOf(command);
            rollback = List.copyOf(rollback);
        }
    }

    /// The sidecar runs the Director itself, from one of the folders in `directory`.
    record ReleaseDirectory(Path directory, List<String> run, Duration stopTimeout, Restart restart)
            implements UpdateDriverSettings {
        public ReleaseDirectory {
            run = List.copyOf(run);
        }
    }

    enum Driver {
        COMMAND,
        RELEASE_DIR
    }

    /// Whether a Director that has ended by itself is started again.
    enum Restart {
        ALWAYS,
        NEVER
    }

    static UpdateDriverSettings read(ConfigSection section) {
        var driver = section.choice("driver", Driver.COMMAND);
        return switch (driver) {
            case COMMAND -> readCommand(section);
            case RELEASE_DIR -> readReleaseDirectory(section);
        };
    }

    private static Command readCommand(ConfigSection section) {
        var command = readArguments(section, "command", true);
        var rollback = readArguments(section, "rollback", false);
        var timeout = section.duration("timeout", Duration.ofMinutes(5), Duration.ofMillis(100), Duration.ofHours(1));
        section.rejectUnknownKeys();
        if (!command.isEmpty()
                && command.stream().noneMatch(argument -> argument.contains(ArgumentPlaceholders.VERSION))) {
            section.addMistake("command", command + " (expected: {version} in an argument)");
        }
        return new Command(command, rollback, timeout);
    }

    private static ReleaseDirectory readReleaseDirectory(ConfigSection section) {
        var directory = section.path("directory");
        var run = readArguments(section, "run", true);
        var stopTimeout = section.duration("stop_timeout", Duration.ofSeconds(30), Duration.ZERO, Duration.ofHours(1));
        var restart = section.choice("restart", Restart.ALWAYS);
        section.rejectUnknownKeys();
        return new ReleaseDirectory(directory.get(), run, stopTimeout, restart);
    }

    private static List<String> readArguments(ConfigSection section, String key, boolean required) {
        var arguments = section.command(key, DirectorVersionSettings::argument);
        if (required && section.count(key) == 0) {
            section.addMistake(key, "missing (expected: a program and its arguments)");
        }
        return arguments;
    }
}
