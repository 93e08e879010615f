package dev.usher.gateway.app.takeover;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/// Asks the gateway that listens on a [CommandSocket]. Blocks.
public record RunningGateway(Path socket) {

    static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

    /// @param program differs between two installations, even of the same version
    /// @param file its configuration file
    public record Status(long pid, String program, String file) {

        JsonObject toJson() {
            return JsonObject.of("pid", pid, "program", program, "file", file);
        }
    }

    /// Whether a process listens on the socket, even one that hangs.
    public boolean exists() throws IOException {
        try (var connection = CommandConnection.open(socket)) {
            return connection != null;
        }
    }

    public Status status() throws IOException {
        var answer = call("status");
        return new Status(answer.getLong("pid"), answer.getString("program"), answer.getString("file"));
    }

    public ReloadResult reload() throws IOException {
        return ReloadResult.of(call("reload"));
    }

    private JsonObject call(String command) throws IOException {
        try (var connection = CommandConnection.open(socket)) {
            if (connection == null) {
                throw new IOException(socket + ": no gateway listens (expected: one that runs with this"
                        + " gateway.name and gateway.data_dir; to change these, restart it)");
            }
            return connection.call(JsonObject.of("command", command), ANSWER_TIMEOUT);
        }
    }
}
