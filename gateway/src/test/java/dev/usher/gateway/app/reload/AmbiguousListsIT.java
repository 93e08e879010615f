package dev.usher.gateway.app.reload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a gateway process does with an ambiguous table in its `sources_file` or `deny_file`.
@Tag("full")
class AmbiguousListsIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String AMBIGUOUS = "IP,Subnet\n127.1.2.3,127.1.0.0/16\n";
    private static final String MISTAKE = ".csv: line 2: column 2 (Subnet) has a further address, 127.1.0.0/16";
    private static final String REMEDY = "delete the others, or move them into the same column";

    private final LocalPorts ports = new LocalPorts();
    private final int port = ports.findFree();
    private final Path folder;

    AmbiguousListsIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void aStartFailsWithTheLineAndTheRemedy() throws IOException {
        writeLists(AMBIGUOUS, AMBIGUOUS);

        try (var gateway = start(1)) {
            assertThat(gateway.process().exitCode(60)).isEqualTo(78);
            assertThat(gateway.process().output()).contains("allowed" + MISTAKE, "denied" + MISTAKE, REMEDY);
        }
    }

    @Test
    void aRunningGatewayKeepsItsLastGoodListsUntilTheFilesAreMended() throws IOException {
        writeLists("127.2.0.0/24\n", "127.2.0.66\n");
        try (var director = StubDirector.answering("a");
                var gateway = start(director.port())) {
            var api = gateway.awaitReady().adminApi();
            Eventually.holds("the first list is in force", LIMIT, () -> isServed("127.2.0.1"));

            writeLists(AMBIGUOUS, AMBIGUOUS);
            Eventually.holds("the watcher refuses both files", LIMIT, () -> {
                var log = gateway.process().output();
                return log.contains("allowed" + MISTAKE) && log.contains("denied" + MISTAKE);
            });
            Eventually.holds(
                    "a finding", LIMIT, () -> api.get("/api/v1/overview").body().contains(MISTAKE));
            assertThat(gateway.process().output()).contains("the last good list stays in force", REMEDY);
            assertFirstListsAreInForce();

            assertThat(gateway.runCommand(
                            "reload", folder.resolve("gateway.yaml").toString()))
                    .isNotZero();
            assertThat(folder.resolve("usher.log")).content().contains(MISTAKE, REMEDY);
            assertFirstListsAreInForce();

            writeLists("IP\n127.1.2.3\n", "");
            Eventually.holds("the mended list is in force", LIMIT, () -> isServed("127.1.2.3"));
            assertThat(isServed("127.1.9.9")).isFalse();
            Eventually.holds(
                    "no finding",
                    LIMIT,
                    () -> !api.get("/api/v1/overview").body().contains(MISTAKE));
        }
    }

    private void assertFirstListsAreInForce() {
        assertThat(isServed("127.2.0.1")).isTrue();
        assertThat(isServed("127.2.0.66")).isFalse();
        assertThat(isServed("127.1.9.9")).isFalse();
    }

    private void writeLists(String allowed, String denied) throws IOException {
        Files.writeString(folder.resolve("allowed.csv"), allowed);
        Files.writeString(folder.resolve("denied.csv"), denied);
    }

    private GatewayProcess start(int directorPort) {
        return GatewayProcess.start(folder, ports, "{ready_delay: 0s}", """
                listeners: [{name: agents, address: '127.0.0.1:%d', target: {cluster: main}}]
                clusters:
                  - name: main
                    directors: ['127.0.0.1:%d']
                    access: {restriction: {enabled: true, sources_file: allowed.csv}, deny_file: denied.csv}
                """.formatted(port, directorPort));
    }

    private boolean isServed(String source) {
        try (var sender = RawClient.connectFrom(source, port)) {
            return sender.get("/").status() == 200;
        } catch (IOException _) {
            return false;
        }
    }
}
