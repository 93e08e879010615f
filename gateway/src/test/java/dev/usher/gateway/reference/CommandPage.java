package dev.usher.gateway.reference;

import static dev.usher.gateway.reference.MarkdownPage.code;
import static dev.usher.gateway.reference.MarkdownPage.codes;
import static dev.usher.gateway.reference.MarkdownPage.link;
import static dev.usher.gateway.reference.MarkdownPage.sentence;

import dev.usher.gateway.app.FlagGroups;
import dev.usher.gateway.upgrade.surface.CommandSurface;
import dev.usher.gateway.upgrade.surface.SurfaceList;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The page of all commands, from their help texts and from the JSON that they printed.
///
/// @param results the exit codes and JSON fields of commands that were run
record CommandPage(SurfaceList results, PageNotes notes) {

    String text() {
        var page = new MarkdownPage(notes);
        var all = CommandSurface.commands();
        var commands = all.stream()
                .skip(1)
                .filter(command -> !command.usageMessage().hidden())
                .toList();
        page.heading(2, "Exit codes");
        page.table(
                List.of("Code", "Meaning"),
                all.getFirst().usageMessage().exitCodeList().keySet().stream()
                        .map(exit -> List.of(exit, notes.required("exit codes", exit)))
                        .toList());
        page.heading(2, "Shared flags");
        page.paragraph(notes.text("shared flags"));
        addArguments(
                page,
                commands.stream()
                        .filter(command -> command.name().equals("get"))
                        .flatMap(command -> command.options().stream())
                        .filter(FlagGroups::isShared));
        page.heading(2, "Commands");
        page.table(
                List.of("Command", "What it does"),
                commands.stream()
                        .map(command -> List.of(
                                link(code(command.qualifiedName()), command.qualifiedName()),
                                sentence(command.usageMessage().description()[0])))
                        .toList());
        commands.forEach(command -> addCommand(page, command));
        return page.text();
    }

    private void addCommand(MarkdownPage page, CommandSpec command) {
        page.heading(3, code(command.qualifiedName()));
        page.paragraph(sentences(command.usageMessage().description()));
        page.paragraph("```\n" + synopsis(command) + "\n```");
        var own = command.options().stream().filter(option -> !option.hidden() && !FlagGroups.isShared(option));
        addArguments(page, Stream.concat(command.positionalParameters().stream(), own));
        var shared = command.options().stream()
                .filter(option -> FlagGroups.isShared(option) && !option.usageHelp() && !option.versionHelp())
                .map(OptionSpec::longestName)
                .sorted()
                .toList();
        if (!shared.isEmpty()) {
            page.paragraph("It takes these " + link("shared flags", "Shared flags") + ": " + codes(shared) + ".");
        }
        page.paragraph(footer(command));
        page.paragraph(notes.optional("commands", command.qualifiedName()));
        var fields = jsonFields(command);
        if (!fields.isEmpty()) {
            page.paragraph("Fields at the top of its JSON output: " + codes(fields) + ".");
        }
    }

    private static String footer(CommandSpec command) {
        var usage = command.usageMessage();
        return usage.footerHeading().contains("Examples")
                ? "```sh\n" + String.join("\n", usage.footer()).stripIndent() + "\n```"
                : sentences(usage.footer());
    }

    /// Empty for commands whose output depends on a `KIND`.
    private List<String> jsonFields(CommandSpec command) {
        if (command.positionalParameters().stream()
                .anyMatch(each -> each.paramLabel().equals("KIND"))) {
            return List.of();
        }
        var fields = new TreeSet<String>();
        results.subjects().stream()
                .filter(subject ->
                        subject.startsWith(command.qualifiedName() + " ") && subject.matches(".* \\$\\.\\w+"))
                .forEach(subject -> fields.add(subject.substring(subject.lastIndexOf('.') + 1)));
        return command.subcommands().isEmpty() ? List.copyOf(fields) : List.of();
    }

    private static String synopsis(CommandSpec command) {
        var custom = command.usageMessage().customSynopsis();
        if (custom.length > 0) {
            return custom[0];
        }
        var words = new ArrayList<>(List.of(command.qualifiedName()));
        for (var parameter : command.positionalParameters()) {
            var label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
            words.add(parameter.required() ? label : "[" + label + "]");
        }
        command.options().stream()
                .filter(OptionSpec::required)
                .forEach(option -> words.add(option.longestName() + " " + option.paramLabel()));
        if (!command.subcommands().isEmpty()) {
            words.add(String.join("|", command.subcommands().keySet()));
        } else if (command.options().stream().anyMatch(option -> !option.usageHelp() && !option.versionHelp())) {
            words.add("[FLAGS]");
        }
        return String.join(" ", words);
    }

    private static void addArguments(MarkdownPage page, Stream<? extends ArgSpec> arguments) {
        page.table(
                List.of("Argument or flag", "Meaning"),
                arguments
                        .map(argument -> List.of(
                                label(argument),
                                sentences(argument.description())
                                        + (argument.isOption() && argument.required() ? " Required." : "")))
                        .toList());
    }

    private static String label(ArgSpec argument) {
        if (argument instanceof OptionSpec option) {
            return code(
                    String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + option.paramLabel() : ""));
        }
        return code(argument.paramLabel());
    }

    private static String sentences(String[] lines) {
        return sentence(Stream.of(lines).map(line -> line.replace("%n", " ")).collect(Collectors.joining(" ")));
    }
}
