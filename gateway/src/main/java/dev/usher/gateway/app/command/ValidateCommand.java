package dev.usher.gateway.app.command;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigMistake;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings.MinVersion;
import dev.usher.gateway.data.tls.CertificateLoadException;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import dev.usher.membership.config.SidecarSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `usher validate FILE`: prints every mistake in the configuration file of a gateway or a sidecar.
@Command(
        name = "validate",
        description = "Checks the configuration of a gateway or a sidecar, and prints every mistake in it.",
        mixinStandardHelpOptions = true)
public final class ValidateCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "The configuration, as in config/gateway.yaml or sidecar.yaml.")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        var err = spec.commandLine().getErr();
        try {
            var loaded = GatewayConfiguration.load(file);
            loaded.warnings().forEach(warning -> err.println("warning: " + warning));
            var configuration = loaded.value();
            var problems = new ArrayList<>(certificateProblems(configuration));
            problems.addAll(PathCheck.problems(configuration));
            if (!problems.isEmpty()) {
                return report(problems);
            }
            for (var listener : configuration.listeners()) {
                for (var cluster : configuration.clustersNotInFile(listener)) {
                    err.println("warning: listener " + listener.name() + " has a route to cluster " + cluster
                            + ", which is not in this file: unless the store has it, requests get 503");
                }
            }
            spec.commandLine()
                    .getOut()
                    .println(
                            file + ": valid (" + count(configuration.listeners().size(), "listener") + ", "
                                    + count(configuration.clusters().size(), "cluster") + ")");
            return 0;
        } catch (ConfigException mistakes) {
            return isSidecarFile(mistakes) ? validateSidecar() : report(mistakes);
        }
    }

    /// A sidecar's file has `data_dir` at the top, and `cluster` or `gateways`.
    private static boolean isSidecarFile(ConfigException asGateway) {
        var keys = asGateway.mistakes().stream().map(ConfigMistake::path).toList();
        return keys.contains("data_dir") && (keys.contains("cluster") || keys.contains("gateways"));
    }

    private int validateSidecar() {
        try {
            var loaded = SidecarSettings.read(file);
            loaded.warnings().forEach(warning -> spec.commandLine().getErr().println("warning: " + warning));
            var problems = PathCheck.problems(loaded.value());
            if (!problems.isEmpty()) {
                return report(problems);
            }
            spec.commandLine().getOut().println(file + ": valid (for sidecars)");
            return 0;
        } catch (ConfigException mistakes) {
            return report(mistakes);
        }
    }

    private int report(List<String> problems) {
        var err = spec.commandLine().getErr();
        problems.forEach(err::println);
        err.println(file + ": " + count(problems.size(), "mistake"));
        return ExitCodes.BAD_CONFIGURATION;
    }

    private int report(ConfigException mistakes) {
        var err = spec.commandLine().getErr();
        err.println(mistakes.getMessage());
        err.println(file + ": " + count(mistakes.mistakes().size(), "mistake"));
        return ExitCodes.BAD_CONFIGURATION;
    }

    /// What is wrong with the certificates and keys of listeners, management API and control channel, and with the
    /// gateway's client certificate.
    private static List<String> certificateProblems(GatewayConfiguration configuration) {
        var all = new ArrayList<ListenerTlsSettings>();
        configuration.listeners().stream()
                .map(ListenerSettings::tls)
                .filter(Objects::nonNull)
                .forEach(all::add);
        var control = configuration.control();
        Stream.of(
                        configuration.admin().tls(),
                        control == null ? null : control.tls(),
                        configuration.gateway().clientCertificate())
                .filter(Objects::nonNull)
                .map(files -> new ListenerTlsSettings(List.of(files), MinVersion.TLS_1_2))
                .forEach(all::add);
        var problems = new ArrayList<String>();
        for (var tls : all) {
            try {
                ReloadableCertificates.check(tls);
            } catch (CertificateLoadException e) {
                problems.addAll(e.problems());
            }
        }
        return problems;
    }

    private static String count(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
