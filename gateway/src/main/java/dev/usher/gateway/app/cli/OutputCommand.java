package dev.usher.gateway.app.cli;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;
import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeText;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.configreader.UnclearValueException;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/// A command that prints its result as a table, as JSON or as YAML.
@Command(mixinStandardHelpOptions = true)
public abstract class OutputCommand implements Callable<Integer> {

    public enum Format {
        TABLE,
        JSON,
        YAML
    }

    @Spec
    protected CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "table (default), json or yaml.")
    protected Format format = Format.TABLE;

    protected final CommandEnvironment context() {
        return ((CommandEnvironment.Provider) spec.root().userObject()).context();
    }

    /// Prints a line for people on standard error, so that scripts get only the result.
    final void note(String line) {
        context().terminal().err().println(escapeLine(line));
    }

    final ParameterException wrongUsage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /// Prints a response of the management API. Returns the exit code.
    ///
    /// @param table formats it as text for people
    protected final int print(JsonObject response, Function<JsonObject, String> table) {
        var out = context().terminal().out();
        out.print(escapeText(
                switch (format) {
                    case JSON -> response.encodePrettily() + "\n";
                    case YAML -> JsonToYaml.convert(response);
                    case TABLE -> table.apply(response);
                }));
        out.flush();
        return 0;
    }

    /// Parses a duration on the command line.
    public static final class DurationConverter implements ITypeConverter<Duration> {
        private static final String EXPECTED = " (expected: a duration such as 500ms, 60s or 5m)";

        @Override
        public Duration convert(String value) {
            try {
                return DurationAndSizeFormat.parseDuration(TypedText.strip(value));
            } catch (UnclearValueException unclear) {
                throw new TypeConversionException(value + ": " + unclear.getMessage() + EXPECTED);
            } catch (IllegalArgumentException | ArithmeticException | DateTimeException _) {
                throw new TypeConversionException(value + EXPECTED);
            }
        }
    }

    /// Parses a name on the command line.
    public static final class NameConverter implements ITypeConverter<String> {
        @Override
        public String convert(String typed) {
            var value = TypedText.strip(typed);
            if (!NameSyntax.isValid(value)) {
                throw new TypeConversionException(value + " (expected: " + NameSyntax.EXPECTED + ")");
            }
            return value;
        }
    }
}
