package dev.usher.gateway.app.cli;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;

import dev.usher.foundation.configreader.ConfigMistakeWording;
import dev.usher.gateway.app.client.AdminApiException;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// Formats wrong usage and refusals of the API in terms of the command that was typed.
public final class CommandErrors {

    /// Flags that are not named like their key of the API, by the start of the JSON pointer.
    private static final Map<String, String> FLAGS = Map.ofEntries(
            Map.entry("/tls/certificate", "--tls-certificate"),
            Map.entry("/tls/private_key", "--tls-key"),
            Map.entry("/tls/ca", "--tls-ca"),
            Map.entry("/access/restriction", "--allow"),
            Map.entry("/health/service", "--health-service"),
            Map.entry("/health/check", "--health-check"),
            Map.entry("/health/path", "--health-path"),
            Map.entry("/services", "--service"),
            Map.entry("/sources", "--source"),
            Map.entry("/listeners", "--listener"),
            Map.entry("/text", "--search"));

    private static final Pattern KEY = Pattern.compile("(?<![\\w.-])([a-z_]+): (accepted|true)?");

    private CommandErrors() {}

    /// Prints the mistake, and one line on what to do. Returns the exit code.
    public static int printWrongUsage(ParameterException problem) {
        var command = problem.getCommandLine();
        var message = String.valueOf(problem.getMessage())
                .replaceFirst("^Invalid value for (?:option '([^']+)'[^:]*|positional [^(]*\\((\\w+)\\)):", "$1$2:");
        var hint = "";
        // A mistyped flag explains more than the required flag that is missing because of it.
        if (!command.getUnmatchedArguments().isEmpty()) {
            var word = command.getUnmatchedArguments().getFirst().replaceFirst("=.*", "");
            boolean flag = word.startsWith("-");
            var known = flag
                    ? command.getCommandSpec().optionsMap().keySet()
                    : command.getSubcommands().keySet();
            var nearest = ConfigMistakeWording.nearest(word, known);
            message =
                    word + (flag ? ": unknown flag" : known.isEmpty() ? ": unexpected argument" : ": unknown command");
            hint = nearest == null ? "" : "Did you mean " + nearest + "? ";
        }
        command.getErr().println(escapeLine(message));
        command.getErr().println(hint + "See '" + command.getCommandSpec().qualifiedName() + " --help'.");
        return BaseCommand.USAGE;
    }

    public static String describeUnreadable(Exception problem) {
        return "a response that this command cannot read (expected: the management API of a gateway) ["
                + problem.getClass().getSimpleName() + "]";
    }

    public static String describe(AdminApiException refusal, CommandSpec command) {
        return refusal.describe(reason -> describe(reason, command))
                + (refusal.code().equals("session_unknown") ? "\nLog in again with 'usher login'." : "");
    }

    private static String describe(AdminApiException.Reason reason, CommandSpec command) {
        var argument = argument(reason.pointer(), command);
        var text = KEY.matcher(argument == null ? reason.detail() : reason.problem())
                .replaceAll(key -> {
                    var flag = argument("/" + key.group(1), command);
                    return flag == null
                            ? key.group()
                            : flag + (key.group(2) != null ? "" : key.start() == 0 ? ": " : " ");
                });
        return switch (reason.code()) {
            case "plaintext_not_accepted" ->
                "--plaintext: " + text.replace("tls,", "--tls-certificate with --tls-key,");
            case "address_missing" -> "--directors: an address is " + text + "; set it with 'usher edit director'";
            case "cluster_not_found", "cluster_unknown" ->
                text.replaceFirst("^(\\S+) \\(expected: the name of a cluster\\)", "There is no cluster named $1.");
            case "director_in_cluster" ->
                text.replaceFirst("by editing cluster ([^)]+)", "with 'usher edit cluster $1'");
            default -> argument == null ? text : argument + ": " + text;
        };
    }

    /// The flag or parameter that gave the value at `pointer`.
    private static @Nullable String argument(String pointer, CommandSpec command) {
        var key = pointer.replaceFirst("/([^/]*).*", "$1");
        var flag = FLAGS.entrySet().stream()
                .filter(entry -> pointer.startsWith(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("--" + key.replace('_', '-'));
        var option = command.optionsMap().get(flag);
        return option != null && !option.versionHelp()
                ? flag
                : command.positionalParameters().stream()
                        .map(ArgSpec::paramLabel)
                        .filter(key::equalsIgnoreCase)
                        .findFirst()
                        .orElse(null);
    }
}
