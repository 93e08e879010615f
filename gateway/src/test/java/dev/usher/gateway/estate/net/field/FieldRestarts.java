package dev.usher.gateway.estate.net.field;

import static dev.usher.gateway.estate.net.field.FieldInstallation.await;

import dev.usher.gateway.estate.net.field.FieldEvent.Kind;
import java.time.Duration;

/// Restarts Directors as an operator does, while Agents have slow requests in flight. *Thread-safe.*
final class FieldRestarts {
    /// Longer than a gateway needs to find a Director unhealthy, or to follow a drain.
    private static final int REQUEST_MILLIS = 4000;

    /// Refuses as a closed port does. A real close would also reset the handshakes that are on their way from a distant
    /// gateway, and no proxy may repeat the requests that follow those.
    private static final String CLOSE_PORTS = """
            nft 'add table ip stop
                 add chain ip stop input { type filter hook input priority 0; }
                 add rule ip stop input tcp dport { %d, %d } tcp flags == syn reject with tcp reset'
            """.formatted(FieldCollector.AGENTS_PORT, FieldCollector.OTLP_PORT);

    /// Has the Director killed, and ends before it is back, so only the command protects the traffic.
    private static final String RESTART = "cd \"$0\" && touch restart && while [ -e restart ]; do sleep 0.2; done";

    private final FieldInstallation installation;
    private final FieldHistory history;

    FieldRestarts(FieldInstallation installation, FieldHistory history) {
        this.installation = installation;
        this.history = history;
    }

    /// Nobody drains the Director. Its stop begins just after a slow request has arrived, unless it gets none.
    void stopGracefully(FieldDirector director, Kind kind) {
        long slowSince = FieldClock.now() + FieldExcuses.SLACK;
        director.begin(kind, REQUEST_MILLIS);
        boolean busy = FieldClock.await(Duration.ofSeconds(15), () -> director.lastRequestAt() > slowSince);

        long from = FieldClock.now();
        if (kind == Kind.STOP_CLOSING_PORTS) {
            installation.network.run(director.name, CLOSE_PORTS);
        }
        director.beginStop(kind);
        await(director.name + " has stopped", () -> !director.isStopping());

        director.end(kind);
        if (kind == Kind.STOP_CLOSING_PORTS) {
            installation.network.run(director.name, "nft delete table ip stop");
        }
        await(director.name + " runs again", director::isListening);
        history.add(kind, director.name, busy ? "" : "idle", from);
    }

    void runRollout(FieldGateway gateway) {
        long from = FieldClock.now();
        installation.directors.forEach(director -> director.begin(Kind.ROLLOUT_RUN, REQUEST_MILLIS));
        var folder = gateway.folder.resolveSibling("{name}").toString();
        try (var command = gateway.startClient(
                installation.launcher, "rollout", "run", "west", "--soak", "5s", "--", "sh", "-c", RESTART, folder)) {
            int exitCode = command.exitCode(900);
            if (exitCode != 0) {
                // The command leaves the Director at which it has failed to the operator.
                FieldInstallation.HOSTS.forEach(
                        host -> installation.insist("POST", "/directors/" + host + "/undrain", "{}"));
            }
            history.add(
                    Kind.ROLLOUT_RUN,
                    "",
                    (exitCode == 0 ? "completed" : "exit code " + exitCode) + " at " + gateway.name,
                    from);
        } finally {
            installation.directors.forEach(director -> director.end(Kind.ROLLOUT_RUN));
        }
    }
}
