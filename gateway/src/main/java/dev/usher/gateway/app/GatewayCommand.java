package dev.usher.gateway.app;

import dev.usher.gateway.app.cli.Terminal;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.data.tls.CertificateLoadException;
import dev.usher.membership.time.Ticker;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `usher gateway FILE`: runs a gateway until SIGTERM, and reloads its configuration on SIGHUP.
@Command(
        name = "gateway",
        description = {
            "Runs a gateway until SIGTERM or Ctrl-C; requests in flight may then finish.",
            "Changes of FILE are applied automatically, and on SIGHUP."
        },
        mixinStandardHelpOptions = true)
final class GatewayCommand implements Callable<Integer> {

    private final Terminal terminal;
    private final Ticker ticker;

    @Parameters(paramLabel = "FILE", description = "The configuration, as in config/gateway.yaml.")
    private Path file = Path.of("");

    GatewayCommand(Terminal terminal, Ticker ticker) {
        this.terminal = terminal;
        this.ticker = ticker;
    }

    @Override
    public Integer call() throws InterruptedException {
        var sighup = SighupHandler.install();
        var watcher = new ConfigurationFileWatcher(file);
        var loaded = GatewayConfiguration.load(file);
        loaded.warnings().forEach(warning -> terminal.err().println("warning: " + warning));
        terminal.err().flush();
        LoggingSetup.install(loaded.value().log().format());
        try {
            var gateway = new Gateway(new Gateway.StartOptions(watcher, loaded.value(), this::printFirstUser), ticker);
            sighup.onSignal(gateway::reload);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> shutDown(gateway), "shutdown"));
        } catch (CertificateLoadException problem) {
            terminal.err().println(problem.getMessage());
            return Usher.BAD_CONFIGURATION;
        }
        new CountDownLatch(1).await();
        return 0;
    }

    /// Prints the first user's password, which is shown nowhere else and never logged.
    private void printFirstUser(String email, String password) {
        terminal.out().println("First user: " + email + ", valid until admin.users has a user");
        terminal.out().println("Password, shown this once: " + password);
        terminal.out().flush();
    }

    /// Stops the gateway and exits with code 0, as SIGTERM is no failure.
    private static void shutDown(Gateway gateway) {
        int code = Usher.FAILED;
        try {
            gateway.stop();
            code = 0;
        } finally {
            Runtime.getRuntime().halt(code);
        }
    }
}
