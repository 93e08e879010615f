package dev.usher.gateway.app.command;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigMistake;
import dev.usher.gateway.app.cli.base.BaseCommand;
import dev.usher.gateway.app.reload.SourceFileNotes;
import dev.usher.gateway.control.issuer.IssuerFiles;
import dev.usher.gateway.core.config.ClosedRoutes;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.DirectorAuthorities;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings.MinVersion;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.data.server.LinuxOnlySettings;
import dev.usher.gateway.data.tls.CertificateLoadException;
import dev.usher.gateway.data.tls.CertificateWarnings;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import dev.usher.membership.config.SidecarSettings;
import io.netty.channel.epoll.Epoll;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `usher validate FILE`: prints every mistake in the configuration file of a gateway or a sidecar.
@Command(
        name = "validate",
        description = "Checks the configuration of a gateway or a sidecar, and prints every mistake in it.")
public final class ValidateCommand extends BaseCommand {

    @Parameters(paramLabel = "FILE", description = "The configuration, as in config/gateway.yaml or sidecar.yaml.")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        try {
            return validateGatewayOrSidecar();
        } catch (ConfigException mistakes) {
            return reportMistakes(mistakes.getMessage(), mistakes.mistakes().size());
        }
    }

    private int validateGatewayOrSidecar() {
        try {
            return validate(withWarnings(GatewayConfiguration.loadToRun(file, IssuerFiles::problems)));
        } catch (ConfigException mistakes) {
            if (!isSidecarFile(mistakes)) {
                throw mistakes;
            }
            return report(PathCheck.problems(withWarnings(SidecarSettings.read(file))), "for sidecars");
        }
    }

    private int validate(GatewayConfiguration configuration) {
        SourceFileNotes.of(configuration.clusters()).forEach(note -> err().println("note: " + note));
        var store = configuration.store();
        if (store != null && store.databaseLocation() instanceof DatabaseLocation.Postgresql database) {
            database.notesOnImpliedChecks().forEach(note -> err().println("note: " + note));
        }
        for (var implied : configuration.impliedInForce()) {
            err().println("note: " + implied.key() + ": missing, so the list is in force, whereas 0.7.0 ignores it."
                    + " Write true or false, and both releases agree.");
        }
        var now = Instant.ofEpochMilli(context().ticker().epochMillis());
        ClosedRoutes.notes(configuration, now).forEach(note -> err().println("note: " + note));
        IngestOnlyNotes.of(configuration).forEach(note -> err().println("note: " + note));
        ClosedRoutes.warnings(configuration, now).forEach(warning -> err().println("warning: " + warning));
        noteScrapesOfAdminAddress(configuration);
        var problems = certificateProblems(configuration);
        problems.addAll(PathCheck.problems(configuration));
        for (var listener : configuration.listeners()) {
            var problem = LinuxOnlySettings.problem(listener);
            if (problem != null && !Epoll.isAvailable()) {
                problems.add("listener " + listener.name() + ": " + problem);
            }
        }
        if (problems.isEmpty()) {
            for (var listener : configuration.listeners()) {
                for (var cluster : configuration.clustersNotInFile(listener)) {
                    err().println("note: listener " + listener.name() + " has a route to cluster " + cluster
                            + ", which is not in this file: unless the store has it, requests get 503");
                }
            }
        }
        var listeners = count(configuration.listeners().size(), "listener");
        return report(
                problems, listeners + ", " + count(configuration.clusters().size(), "cluster"));
    }

    /// Says what scrapers need if other machines can reach the admin address, unless the file gives them an
    /// address with a token.
    private void noteScrapesOfAdminAddress(GatewayConfiguration configuration) {
        var admin = configuration.admin();
        var metrics = configuration.metrics();
        boolean reachable =
                !admin.address().isLoopback() || !admin.trustedProxies().isEmpty();
        if (reachable && (metrics == null || metrics.tokenFile() == null)) {
            err().println("note: to scrape /metrics at admin.address, another machine needs an entry of"
                    + " admin.api_tokens with the role viewer; or set metrics.address and metrics.token_file");
        }
    }

    /// Whether the mistakes found by reading the file as a gateway's show that it is a sidecar's file, which
    /// has `data_dir` at the top, and `cluster` or `gateways`.
    private static boolean isSidecarFile(ConfigException asGateway) {
        var keys = asGateway.mistakes().stream().map(ConfigMistake::path).toList();
        return keys.contains("data_dir") && (keys.contains("cluster") || keys.contains("gateways"));
    }

    private int report(List<String> problems, String content) {
        if (!problems.isEmpty()) {
            return reportMistakes(String.join("\n", problems), problems.size());
        }
        out().println(file + ": valid (" + content + ")");
        return 0;
    }

    private int reportMistakes(@Nullable String lines, int count) {
        err().println(lines);
        err().println(file + ": " + count(count, "mistake"));
        return BAD_CONFIGURATION;
    }

    /// Returns the problems of the certificates and keys of listeners, management API and control channel, and
    /// of the gateway's client certificate. It prints the warnings about them on standard error.
    private List<String> certificateProblems(GatewayConfiguration configuration) {
        var now = Instant.ofEpochMilli(context().ticker().epochMillis());
        var problems = new ArrayList<String>();
        var warnings = new LinkedHashSet<String>();
        BiConsumer<ListenerTlsSettings, CertificateWarnings.Side> check = (tls, side) -> {
            try {
                warnings.addAll(ReloadableCertificates.check(tls, side, now));
            } catch (CertificateLoadException e) {
                problems.addAll(e.problems());
            }
        };
        var control = configuration.control();
        Stream.of(
                        configuration.listeners().stream()
                                .map(ListenerSettings::tls)
                                .filter(Objects::nonNull),
                        alone(configuration.admin().tls()),
                        alone(control == null ? null : control.tls()))
                .flatMap(Function.identity())
                .forEach(tls -> check.accept(tls, CertificateWarnings.Side.SERVER));
        alone(configuration.gateway().clientCertificate())
                .forEach(tls -> check.accept(tls, CertificateWarnings.Side.CLIENT));
        warnings.addAll(CertificateWarnings.ofAuthorities(DirectorAuthorities.of(configuration.clusters()), now));
        warnings.forEach(warning -> err().println("warning: " + warning));
        return problems;
    }

    private static Stream<ListenerTlsSettings> alone(@Nullable CertificateFileSettings files) {
        return files == null ? Stream.empty() : Stream.of(new ListenerTlsSettings(List.of(files), MinVersion.TLS_1_2));
    }

    private static String count(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
