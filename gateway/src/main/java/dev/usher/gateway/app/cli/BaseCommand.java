package dev.usher.gateway.app.cli;

import dev.usher.foundation.configreader.LoadedConfig;
import dev.usher.gateway.app.client.ControlCharacterEscaper;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// What all commands have: `--help`, their surroundings, and the exit codes besides 0.
@Command(mixinStandardHelpOptions = true)
public abstract class BaseCommand implements Callable<Integer> {
    public static final int FAILED = 1;
    public static final int USAGE = 2;
    public static final int BAD_CONFIGURATION = 78;

    @Spec
    protected CommandSpec spec = CommandSpec.create();

    /// A command that only groups subcommands. Without one, it lists them on standard error, and exits as for any wrong
    /// usage.
    @Command(synopsisSubcommandLabel = "COMMAND")
    public abstract static class Group extends BaseCommand {
        @Override
        public final Integer call() {
            spec.commandLine().usage(err());
            return USAGE;
        }
    }

    /// The top command overrides this, and the others get it from there.
    protected CommandEnvironment context() {
        return ((BaseCommand) spec.root().userObject()).context();
    }

    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /// Prints a line for people on standard error, so that scripts get only the result.
    final void note(String line) {
        err().println(ControlCharacterEscaper.escapeLine(line));
    }

    /// Prints the warnings about a file, and returns what it has.
    protected final <T> T withWarnings(LoadedConfig<T> loaded) {
        loaded.warnings().forEach(warning -> err().println("warning: " + warning));
        err().flush();
        return loaded.value();
    }

    protected final ParameterException wrongUsage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
