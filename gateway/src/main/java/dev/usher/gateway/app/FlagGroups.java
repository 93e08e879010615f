package dev.usher.gateway.app;

import dev.usher.gateway.app.cli.api.ApiCommand;
import dev.usher.gateway.app.cli.base.OutputCommand;
import dev.usher.gateway.app.setup.InitCommand;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Lists the flags in a command's help by job, and last those that many commands share.
public final class FlagGroups {
    private record Job(String heading, String flags) {}

    /// The headings under which the help of `usher gateway` and `usher init` groups their flags. Each command
    /// lists only the flags that it has.
    private static final List<Job> GATEWAY_JOBS = List.of(
            new Job("Senders", "--listen --protocol --syslog --allow --ingest --path-prefix --expires"),
            new Job("TLS from senders", "--host --tls-certificate --tls-key --tls-client-ca"),
            new Job(
                    "Directors",
                    "--to --discover --otlp-grpc-port --director-protocol --director-framing --source-address --hash-on"),
            new Job("TLS to Directors", "--to-tls --to-ca --to-server-name"),
            new Job("Requests to Directors", "--to-host --to-header --response-timeout"),
            new Job("Health checks", "--health-check --health-path --health-port"),
            new Job("Spool", "--spool --spool-size"),
            new Job("The gateway itself", "--store --admin --dir --print --takeover"));

    private FlagGroups() {}

    /// Makes the help of `command` and of all its subcommands list their flags in groups. Call it after the
    /// subcommands were added.
    static void register(CommandLine command) {
        var spec = command.getCommandSpec();
        spec.usageMessage()
                .sortOptions(false)
                .abbreviateSynopsis(spec.options().stream().noneMatch(OptionSpec::required));
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, FlagGroups::render);
        command.getSubcommands().values().forEach(FlagGroups::register);
    }

    private static String render(Help help) {
        var command = help.commandSpec();
        var shared = command.options().stream().filter(FlagGroups::isShared).toList();
        var remaining = new ArrayList<>(command.options());
        remaining.removeAll(shared);
        var text = new StringBuilder();
        boolean describesGateway =
                command.userObject() instanceof GatewayCommand || command.userObject() instanceof InitCommand;
        for (var job : describesGateway ? GATEWAY_JOBS : List.<Job>of()) {
            var flags = Stream.of(job.flags.split(" "))
                    .map(command::findOption)
                    .filter(Objects::nonNull)
                    .toList();
            remaining.removeAll(flags);
            text.append(section(help, job.heading, flags));
        }
        return text + section(help, "Flags", remaining) + section(help, "Shared flags", shared);
    }

    public static boolean isShared(OptionSpec flag) {
        return flag.usageHelp()
                || flag.versionHelp()
                || (flag.userObject() instanceof Field field
                        && List.of(ApiCommand.class, OutputCommand.class).contains(field.getDeclaringClass()));
    }

    private static String section(Help help, String heading, List<OptionSpec> flags) {
        return flags.isEmpty()
                ? ""
                : help.createHeading("%n" + heading + ":%n") + help.optionListExcludingGroups(flags);
    }
}
