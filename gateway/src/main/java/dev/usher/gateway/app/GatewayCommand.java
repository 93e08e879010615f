package dev.usher.gateway.app;

import dev.usher.foundation.log.FatalErrors;
import dev.usher.foundation.systemd.SystemdNotifier;
import dev.usher.gateway.app.cli.BaseCommand;
import dev.usher.gateway.app.process.LoggingSetup;
import dev.usher.gateway.app.process.MemoryBudget;
import dev.usher.gateway.app.process.ProgramFingerprint;
import dev.usher.gateway.app.process.SighupHandler;
import dev.usher.gateway.app.process.StartupSockets;
import dev.usher.gateway.app.reload.ConfigurationFileWatcher;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.data.tls.CertificateLoadException;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `usher gateway FILE`: runs a gateway until SIGTERM or a takeover, and reloads its configuration on SIGHUP.
@Command(
        name = "gateway",
        description = {
            "Runs a gateway until SIGTERM or Ctrl-C; requests in flight may then finish.",
            "Changes of FILE are applied automatically, and on SIGHUP."
        })
final class GatewayCommand extends BaseCommand {

    @Parameters(paramLabel = "FILE", description = "The configuration, as in config/gateway.yaml.")
    private Path file = Path.of("");

    @Option(
            names = "--takeover",
            description = "Replaces the gateway that runs with the same name and data_dir, if there is one: gets its"
                    + " listening sockets, and lets it finish its requests. If this start fails, that one goes on.")
    private boolean takeover;

    @Override
    public Integer call() throws IOException {
        var sighup = SighupHandler.install();
        var program = ProgramFingerprint.identify();
        var watcher = new ConfigurationFileWatcher(file);
        var configuration = withWarnings(GatewayConfiguration.load(file));
        LoggingSetup.install(configuration.log().format());
        MemoryBudget.ofThisProcess()
                .checkEventLoops(file, configuration.gateway().eventLoops());
        var systemd = SystemdNotifier.fromEnvironment();
        var startupSockets = StartupSockets.obtain(configuration, takeover, systemd);
        var options = new Gateway.StartOptions(watcher, configuration, startupSockets, this::printFirstUser);
        try {
            var gateway = new Gateway(options, context().ticker());
            // Before a predecessor lets go of its sockets.
            FatalErrors.started();
            sighup.onSignal(gateway::reload);
            new GatewayProcessLifecycle(gateway, options, program, systemd).run();
            return 0;
        } catch (CertificateLoadException problem) {
            err().println(problem.getMessage());
            return BAD_CONFIGURATION;
        }
    }

    /// Prints the first user's password, which is shown nowhere else and never logged.
    private void printFirstUser(String email, String password) {
        out().println("First user: " + email + ", valid until admin.users has a user");
        out().println("Password, shown this once: " + password);
        out().flush();
    }
}
