package dev.usher.gateway.app;

import dev.usher.gateway.app.takeover.CommandSocket;
import dev.usher.gateway.app.takeover.RunningGateway;
import dev.usher.gateway.app.takeover.SocketHandover;
import dev.usher.membership.systemd.SystemdNotifier;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Joins a started [Gateway] to the machine: its command socket, systemd, the process that it replaces and the one
/// that replaces it. *Thread-safe.*
final class GatewayService implements SocketHandover.Observer {

    /// For closing the store, the logs and the event loops.
    private static final Duration CLOSE_TIME = Duration.ofSeconds(30);

    private final Gateway gateway;
    private final GatewayInheritance inheritance;
    private final SystemdNotifier systemd;
    private final CommandSocket commandSocket;
    private final CompletableFuture<Void> replaced = new CompletableFuture<>();

    /// Whether another process goes on serving the sockets after this one.
    private volatile boolean othersServe;

    private volatile int exitCode;

    /// @param program what [InstalledProgram#identify] said when the process started
    GatewayService(Gateway gateway, Gateway.StartOptions options, String program, SystemdNotifier systemd) {
        this.gateway = gateway;
        this.inheritance = options.inheritance();
        this.systemd = systemd;
        this.othersServe = inheritance.predecessor() != null;
        this.commandSocket = new CommandSocket(
                CommandSocket.pathOf(options.configuration().gateway()),
                new RunningGateway.Status(
                        ProcessHandle.current().pid(),
                        program,
                        options.fileWatcher().file().toAbsolutePath().toString()),
                () -> gateway.reload().join(),
                new SocketHandover(inheritance.sockets(), systemd, this));
    }

    /// Returns when another process has taken over. Until then only a signal ends this one.
    ///
    /// @throws IOException when the process that this one was to replace goes on
    void run() throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::shutDown, "shutdown"));
        var predecessor = inheritance.predecessor();
        if (predecessor != null) {
            exitCode = Usher.FAILED;
            predecessor.replace();
            exitCode = 0;
            othersServe = false;
        }
        commandSocket.open();
        systemd.ready(ProcessHandle.current().pid());
        replaced.join();
    }

    @Override
    public void onBegun() {
        Optional.ofNullable(gateway.storeCopyWriter()).ifPresent(StoreCopyWriter::pause);
    }

    @Override
    public void onFailed() {
        Optional.ofNullable(gateway.storeCopyWriter()).ifPresent(StoreCopyWriter::resume);
    }

    @Override
    public void onReplaced() {
        othersServe = true;
        replaced.complete(null);
    }

    /// Stops the gateway, and sets the exit code: SIGTERM is no failure.
    private void shutDown() {
        int code = Usher.FAILED;
        try {
            commandSocket.close();
            if (othersServe) {
                gateway.giveWay();
            } else {
                systemd.stopping(gateway.stopLimit().plus(CLOSE_TIME));
            }
            gateway.stop();
            code = exitCode;
        } finally {
            Runtime.getRuntime().halt(code);
        }
    }
}
