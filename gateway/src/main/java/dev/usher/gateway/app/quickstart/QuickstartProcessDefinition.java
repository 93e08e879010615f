package dev.usher.gateway.app.quickstart;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// How one process of a quickstart is started. *Immutable.*
///
/// @param name for example `director-1`
/// @param arguments for the launcher
public record QuickstartProcessDefinition(String name, List<String> arguments) {

    /// The processes that are started first. Sidecars follow when they can enrol.
    public static List<QuickstartProcessDefinition> gatewayAndDirectors(
            QuickstartPorts ports, QuickstartDirectory directory) {
        return Stream.concat(
                        Stream.of(new QuickstartProcessDefinition(
                                "gateway",
                                List.of("gateway", directory.gatewayConfigFile().toString()))),
                        IntStream.rangeClosed(1, QuickstartPorts.DIRECTOR_COUNT)
                                .mapToObj(number -> new QuickstartProcessDefinition(
                                        "director-" + number,
                                        List.of(
                                                "director",
                                                "director-" + number,
                                                "" + ports.director(number),
                                                directory
                                                        .installationDirectory("director-" + number)
                                                        .toString(),
                                                "" + ports.directorSyslog(number)))))
                .toList();
    }

    public static QuickstartProcessDefinition sidecar(QuickstartDirectory directory, int number) {
        return new QuickstartProcessDefinition(
                "sidecar-" + number,
                List.of("sidecar", directory.sidecarConfigFile(number).toString()));
    }

    List<String> command(String launcher) {
        return Stream.concat(Stream.of(launcher), arguments.stream()).toList();
    }

    /// Prefix of the process's variables in `quickstart.env`.
    private String variablePrefix() {
        return "USHER_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /// The process's variables in `quickstart.env`.
    String variables(long pid, QuickstartDirectory directory) {
        var restart = ShellQuoting.quote(directory.restartScriptFile(name).toString());
        return variablePrefix() + "_PID=" + pid + "\n"
                + (name.startsWith("director-")
                        ? variablePrefix() + "_URL=http://127.0.0.1:" + arguments.get(2) + "\n"
                        : "")
                + variablePrefix() + "_RESTART=" + ShellQuoting.quote(restart) + "\n";
    }

    /// Renders a script that starts the process again in the background, writes its new PID to
    /// `quickstart.env` and prints it. The process still ends with the supervisor.
    String restartScript(String launcher, QuickstartDirectory directory) {
        return """
                #!/usr/bin/env bash
                # Starts %1$s of this quickstart again, in the background, and prints its PID. It stops when the quickstart does.
                export USHER_QUICKSTART_LOCK=%2$s
                %3$s </dev/null >>%4$s 2>&1 &
                pid=$!
                env=%5$s
                exec 9<"$0"
                ! command -v flock >/dev/null || flock 9
                umask 077
                sed "s/^%6$s_PID=.*/%6$s_PID=$pid/" "$env" >"$env.$pid" && mv "$env.$pid" "$env"
                echo "$pid"
                """.formatted(
                        name,
                        ShellQuoting.quote(directory.lockFile().toString()),
                        ShellQuoting.quoteAll(command(launcher)),
                        ShellQuoting.quote(directory.processLogFile(name).toString()),
                        ShellQuoting.quote(directory.environmentFile().toString()),
                        variablePrefix());
    }
}
