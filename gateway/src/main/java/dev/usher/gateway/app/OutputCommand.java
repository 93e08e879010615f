package dev.usher.gateway.app;

import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.membership.address.NameSyntax;
import dev.usher.membership.configreader.DurationAndSizeFormat;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/// A command that prints its result as a table, as JSON or as YAML. Nearly all of them call the management
/// API of a running gateway.
abstract class OutputCommand implements Callable<Integer> {

    enum Format {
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

    final CommandContext context() {
        return ((Usher) spec.root().userObject()).context();
    }

    /// Creates a client for the management API. A missing or malformed variable is reported as wrong usage.
    final AdminApiClient apiClient() {
        try {
            return new AdminApiClient(context().environment());
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    /// Prints a response of the management API. Returns the exit code.
    ///
    /// @param table formats it as text for people
    final int print(JsonObject response, Function<JsonObject, String> table) {
        var out = context().terminal().out();
        out.print(
                switch (format) {
                    case JSON -> response.encodePrettily() + "\n";
                    case YAML -> JsonToYaml.convert(response);
                    case TABLE -> table.apply(response);
                });
        out.flush();
        return 0;
    }

    /// Parses a duration on the command line.
    static final class DurationConverter implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String value) {
            try {
                return DurationAndSizeFormat.parseDuration(value);
            } catch (IllegalArgumentException | ArithmeticException _) {
                throw new TypeConversionException(value + " (expected: a duration such as 500ms, 60s or 5m)");
            }
        }
    }

    /// Parses a name on the command line.
    static final class NameConverter implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            if (!NameSyntax.isValid(value)) {
                throw new TypeConversionException(value + " (expected: " + NameSyntax.EXPECTED + ")");
            }
            return value;
        }
    }
}
