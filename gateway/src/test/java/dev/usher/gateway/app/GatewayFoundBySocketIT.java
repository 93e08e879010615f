package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs commands without a login. The gateway and the commands share a private folder for temporary files, so that the
/// commands find no other gateway's socket.
@Tag("soak")
class GatewayFoundBySocketIT {
    private final Path folder;
    private final List<String> flags;

    GatewayFoundBySocketIT(@TempDir Path folder) {
        this.folder = folder;
        this.flags = List.of("-Xmx192m", "-Djava.io.tmpdir=" + folder);
    }

    @Test
    void anAnswerBeginsWithTheGatewaysNameAndStandardOutputHoldsOnlyTheResult() throws IOException {
        try (var director = StubDirector.answering("one");
                var gateway = startGateway(director.port())) {
            Eventually.holds(
                    "the socket is open",
                    Duration.ofMinutes(2),
                    () -> gateway.output().contains("usher console"));
            var name = "Gateway edge-7, process " + gateway.pid();

            assertThat(run("status", "2>&1")).startsWith(name).contains("LISTENER");
            assertThat(run("drain nobody", "2>&1")).startsWith(name).contains("nobody");
            assertThat(run("console", ">result")).startsWith(name);
            assertThat(result()).startsWith("http://").hasLineCount(1);
            assertThat(run("get cluster main -o json", ">result"))
                    .startsWith(name)
                    .hasLineCount(1);
            assertThat(new JsonObject(result()).getString("name")).isEqualTo("main");
            assertThat(run("describe cluster main", "2>&1"))
                    .contains("Settings")
                    .doesNotContain("no_store");
            assertThat(run("disable cluster main", "2>&1")).contains("no_store", "enabled: false");
            assertThat(run("--complete get cluster m", "2>&1")).isEqualTo("main\n");
        }
    }

    private JavaProcess startGateway(int directorPort) throws IOException {
        var file = Files.writeString(
                folder.resolve("usher.yaml"), """
                version: 1
                gateway: {name: edge-7}
                admin: {address: "127.0.0.1:%d"}
                listeners: [{name: agents, address: "127.0.0.1:0", target: {cluster: main}}]
                clusters: [{name: main, directors: ["127.0.0.1:%d"]}]
                """.formatted(new LocalPorts().findFree(), directorPort));
        return JavaProcess.start(folder.resolve("gateway.log"), flags, Usher.class, "gateway", file.toString());
    }

    /// Runs a command, and returns what it has printed to the streams that `redirection` does not send to a file.
    private String run(String line, String redirection) throws IOException {
        var script = "export XDG_CONFIG_HOME=\"$0\"; exec \"$@\" " + redirection.replace("result", "\"$0/result\"");
        try (var command = JavaProcess.startWithPrefix(
                List.of("sh", "-c", script, folder.toString()),
                Files.createTempFile(folder, "command", ".log"),
                flags,
                Usher.class,
                line.split(" ", -1))) {
            command.exitCode(120);
            return command.output();
        }
    }

    private String result() throws IOException {
        return Files.readString(folder.resolve("result"));
    }
}
