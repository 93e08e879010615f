package dev.usher.membership.config;

import static dev.usher.foundation.configreader.ConfigSection.COMMAND_EXPECTED;
import static dev.usher.foundation.setting.Keys.choice;
import static dev.usher.foundation.setting.Keys.duration;
import static dev.usher.foundation.setting.Keys.path;
import static dev.usher.membership.config.ArgumentPlaceholders.commandKey;

import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// How the sidecar changes the version of its Director: section `update` of its file. *Immutable.*
public sealed interface UpdateDriverSettings {

    /// A program of the operator installs the version and restarts the Director.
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

    Section<Command> COMMAND_KEYS = Section.of(
            Command.class,
            commandKey("command")
                    .required(COMMAND_EXPECTED)
                    .check(UpdateDriverSettings::checkNamesVersion)
                    .doc(
                            "The program that installs `{version}`, restarts the Director and exits with 0. It runs again if the sidecar ends meanwhile. It needs `version_of_director.command`. No shell reads the arguments. In them, `{director}` stands for the Director's name."),
            commandKey("rollback")
                    .doc(
                            "The program that goes back from `{version}` to `{previous_version}`. If it is empty, `command` runs with the old version as `{version}`. Its arguments are read like those of `command`."),
            duration("timeout", "5m", "100ms", "1h")
                    .doc(
                            "How long the program may run. Then it and all that it started get SIGTERM, and SIGKILL 5 seconds later."));

    Section<ReleaseDirectory> RELEASE_KEYS = Section.of(
            ReleaseDirectory.class,
            path("directory")
                    .required()
                    .doc(
                            "The folder that has a folder for each version, and the symbolic link `current` to one of them. The Director's version is the name of its release's folder. Here and in `run`, `{director}` stands for the Director's name."),
            commandKey("run")
                    .required(COMMAND_EXPECTED)
                    .doc(
                            "The Director's program, which is started in the folder of its release and must stay in the foreground."),
            duration("stop_timeout", "30s", "0s", "1h")
                    .doc("How long the Director may take to end after SIGTERM, before it gets SIGKILL."),
            choice("restart", Restart.ALWAYS)
                    .doc(
                            "With `always`, a Director that has ended is started again, after pauses of up to 30 seconds. With `never`, it is started only with the sidecar or by an update."));

    Section<UpdateDriverSettings> KEYS = Section.selectedBy(
                    UpdateDriverSettings.class,
                    choice("driver", Driver.COMMAND)
                            .doc(
                                    "With `command`, a program of yours installs a version and restarts the Director. With `release_dir`, the sidecar runs the Director itself."),
                    update -> update instanceof Command ? Driver.COMMAND : Driver.RELEASE_DIR)
            .variant(Driver.COMMAND, COMMAND_KEYS)
            .variant(Driver.RELEASE_DIR, RELEASE_KEYS);

    private static void checkNamesVersion(List<String> command, Values values) {
        if (!command.isEmpty()
                && command.stream().noneMatch(argument -> argument.contains(ArgumentPlaceholders.VERSION))) {
            values.mistake("command", command + " (expected: {version} in an argument)");
        }
    }
}
