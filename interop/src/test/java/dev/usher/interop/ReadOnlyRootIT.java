package dev.usher.interop;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the packaged gateway as a container without volumes does: the root, `/tmp` and the folder of the configuration
/// are read-only. Each test has a mount namespace of its own.
class ReadOnlyRootIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /// Its first argument is `ro` or `rw`, for `/dev/shm`. Container engines leave that folder writable.
    private static final String MAKE_READ_ONLY = """
            set -e
            mount -t tmpfs -o "$0,noexec" tmpfs /dev/shm
            for folder in /tmp /var/tmp; do mount --bind $folder $folder; done
            for folder in /tmp /var/tmp /; do mount -o remount,bind,ro $folder; done
            cd /
            exec "$@"
            """;

    private final HttpServer director =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final int port = FreePorts.reserveConsecutive(1);

    @TempDir
    private Path folder = Path.of("");

    ReadOnlyRootIT() throws IOException {
        director.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        director.start();
    }

    @AfterEach
    void stopDirector() {
        director.stop(0);
    }

    @Test
    void aGatewayServesAlthoughNoFolderIsWritable() throws IOException {
        var file = Files.writeString(folder.resolve("usher.yaml"), """
                version: 1
                gateway: {shutdown: {ready_delay: 0s}}
                admin: {address: "127.0.0.1:0"}
                listeners: [{name: agents, address: "127.0.0.1:%d", target: {cluster: main}}]
                clusters: [{name: main, directors: ["127.0.0.1:%d"]}]
                """.formatted(
                        port, director.getAddress().getPort()));

        try (var gateway = start("ro", "gateway " + file)) {
            awaitDelivery(gateway);

            assertThat(gateway.stop(60)).as(gateway::output).isZero();
            assertThat(gateway.output())
                    .contains("commands need a login", "a writable gateway.data_dir")
                    .doesNotContain("ERROR");
        }
    }

    @Test
    void theOneLineStartServesAndCommandsFindItInAContainersSharedMemory() {
        try (var gateway = start("rw", oneLineStart())) {
            awaitDelivery(gateway);
            Eventually.holds(
                    "the gateway has started", LIMIT, () -> gateway.output().contains(" started;"));

            var command = List.of("nsenter", "--mount", "--target=" + gateway.pid(), launcher(), "get", "clusters");
            try (var get = ChildJvm.ofCommand(folder.resolve("get.log"), command, Map.of())) {
                Eventually.holds("the command ends", LIMIT, () -> !get.alive());
                assertThat(get.output()).contains("collectors");
            }
        }
    }

    @Test
    void theOneLineStartSaysWhatItNeedsIfNoFolderIsWritable() {
        try (var gateway = start("ro", oneLineStart())) {
            Eventually.holds("the gateway ends", LIMIT, () -> !gateway.alive());

            assertThat(gateway.output()).contains("java.io.tmpdir: /tmp (expected: a writable folder");
        }
    }

    private String oneLineStart() {
        return "gateway --admin 127.0.0.1:0 --listen 127.0.0.1:%d --to 127.0.0.1:%d"
                .formatted(port, director.getAddress().getPort());
    }

    private ChildJvm start(String sharedMemory, String arguments) {
        var command = new ArrayList<>(List.of("unshare", "--mount", "sh", "-c", MAKE_READ_ONLY, sharedMemory));
        command.add(launcher());
        command.addAll(List.of(arguments.split(" ", -1)));
        // With these variables, the launcher asks Java for its heap, and bash acts like the versions before 5.1,
        // which need a temporary file for every here-string.
        var environment = Map.of("BASH_COMPAT", "50", "JAVA_TOOL_OPTIONS", "-XX:MaxRAM=1g");
        return ChildJvm.ofCommand(folder.resolve("gateway.log"), command, environment);
    }

    private static String launcher() {
        return PackagedTree.launcher().toString();
    }

    private void awaitDelivery(ChildJvm gateway) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/logs"))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        try (var client = HttpClient.newHttpClient()) {
            Eventually.holds("a request is delivered", LIMIT, () -> {
                assertThat(gateway.alive()).as(gateway::output).isTrue();
                return client.sendAsync(request, BodyHandlers.discarding())
                        .handle((response, failure) -> failure == null && response.statusCode() == 204)
                        .join();
            });
        }
        assertThat(gateway.output()).doesNotContain("here-document");
    }
}
