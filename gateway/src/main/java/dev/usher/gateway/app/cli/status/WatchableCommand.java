package dev.usher.gateway.app.cli.status;

import dev.usher.gateway.app.cli.api.ApiCommand;
import dev.usher.gateway.app.cli.api.OwnGatewayChoice;
import dev.usher.gateway.app.client.ControlCharacterEscaper;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import picocli.CommandLine.Option;

/// A command that prints the present figures of the gateways, once or every two seconds.
abstract class WatchableCommand extends ApiCommand {
    private static final String CLEAR_SCREEN = "\u001b[H\u001b[J";
    private static final int FAILED_POLLS_MAX = 150;

    @Option(
            names = {"-w", "--watch"},
            description = "Prints again every 2 s, until Ctrl-C; JSON as one line each time.")
    private boolean watch;

    abstract JsonObject read() throws IOException;

    abstract String text(JsonObject figures);

    int exitCode(JsonObject figures) {
        return 0;
    }

    @Override
    public final Integer call() throws IOException, InterruptedException {
        var figures = read();
        if (!watch) {
            print(figures, this::text);
            return exitCode(figures);
        }
        printAgain(figures);
        int failures = 0;
        while (!out().checkError()) {
            context().sleeper().sleep(ListenerLastMinute.STEP);
            try {
                printAgain(read());
                failures = 0;
            } catch (IOException problem) {
                if (!WaitCommand.isOutage(problem) || ++failures > FAILED_POLLS_MAX) {
                    throw problem;
                }
                if (failures == 1) {
                    note(problem.getMessage() + "; the figures above are old, trying again");
                }
            }
        }
        return 0;
    }

    /// Reports a missing gateway or login as a failure instead of as wrong usage. A script must not take a
    /// gateway that has died for a mistake of its own.
    @Override
    public final void onNoAccess(String address) throws IOException {
        throw new IOException(address + ": no gateway of yours answers on a local socket, and you are not logged in"
                + " (expected: a running gateway, usher login, or an API token in USHER_API_TOKEN)"
                + OwnGatewayChoice.adviceOnOtherUsers(spec));
    }

    final JsonObject get(String path) throws IOException {
        return apiClient().get(path);
    }

    private void printAgain(JsonObject figures) {
        if (format == Format.JSON) {
            out().println(ControlCharacterEscaper.escapeLine(figures.encode()));
            return;
        }
        if (format == Format.YAML) {
            out().print("---\n");
        } else if (context().terminal().console() == null) {
            out().print("\n");
        } else {
            out().print(CLEAR_SCREEN);
            out().flush();
            nameOwnGateway();
        }
        print(figures, this::text);
    }
}
