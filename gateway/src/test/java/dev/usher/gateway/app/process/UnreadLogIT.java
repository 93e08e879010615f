package dev.usher.gateway.app.process;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.JavaProcess;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs processes whose standard output and error are one pipe that is full from their start on.
@Tag("full")
class UnreadLogIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int EXIT_SECONDS = 60;
    private static final int PIPE_BYTES = 64 * 1024;

    private final int port = FreePorts.reserveConsecutive(2);
    private final int adminPort = FreePorts.reserveConsecutive(1);
    private final int directorPort = FreePorts.reserveConsecutive(1);
    private final AdminApi admin = new AdminApi(adminPort, "none");
    private final AdminApi listener = new AdminApi(port, "none");
    private final List<JavaProcess> processes = new ArrayList<>();
    private final StringBuilder output = new StringBuilder();

    @TempDir
    private Path folder = Path.of("");

    private RandomAccessFile pipe;

    @BeforeEach
    void fillPipe() throws Exception {
        pipe = new RandomAccessFile(fifo("output").toFile(), "rw");
        pipe.write("\n".repeat(PIPE_BYTES).getBytes(US_ASCII));
    }

    @AfterEach
    void stop() throws IOException {
        processes.forEach(JavaProcess::close);
        pipe.close();
        admin.close();
        listener.close();
    }

    @Test
    @Tag("soak")
    void trafficHealthChecksReloadsTakeoversAndTheStopGoOn() throws Exception {
        var first = start("gateway", gatewayFile("stdout", directorPort));
        awaitStatus("a Director that is down", 503);
        var director = director(directorPort);
        try {
            awaitStatus("a Director that has returned", 204);

            var file = gatewayFile("stdout", FreePorts.reserveConsecutive(1));
            first.signal("HUP");
            awaitStatus("the Director of the reloaded file", 503);

            var second = start("gateway", file, "--takeover");
            assertThat(first.exitCode(EXIT_SECONDS)).isZero();
            awaitStatus("the successor", 503);
            second.terminate();
            assertThat(second.exitCode(EXIT_SECONDS)).isZero();
        } finally {
            director.stop(0);
        }
    }

    @Test
    @Tag("soak")
    void aReaderThatReturnsGetsWholeLinesAndTheNumberOfDroppedOnes() throws Exception {
        start("gateway", gatewayFile("stdout", directorPort));
        awaitStatus("a Director that is down", 503);
        for (int i = 0; i < 9_000; i++) {
            listener.get("/");
        }
        var dropped = admin.metrics().getOrDefault("usher_access_log_dropped_total", 0.0);
        assertThat(dropped).isPositive();

        awaitOutput(" WARN the access log has dropped " + dropped.longValue() + " lines");

        assertThat(output.toString().strip().lines())
                .allMatch(line -> line.split("\\d{4}-\\d\\d-\\d\\dT", -1).length == 2, "has one time");
        assertThat(admin.metric("usher_process_log_dropped_total")).isZero();
    }

    @Test
    @Tag("soak")
    void anAccessLogThatCannotBeOpenedHoldsUpNeitherTrafficNorTheStop() throws Exception {
        var gateway = start("gateway", gatewayFile(fifo("access").toString(), directorPort));
        awaitOutput(" INFO ");
        awaitStatus("a Director that is down", 503);

        gateway.terminate();

        assertThat(gateway.exitCode(EXIT_SECONDS)).isZero();
        awaitOutput(" WARN the access log has dropped ");
    }

    @Test
    @Tag("soak")
    void aSidecarJoinsAndStops() throws Exception {
        var file = Files.writeString(folder.resolve("sidecar.yaml"), """
                version: 1
                data_dir: data
                cluster:
                  name: it
                  directors:
                    - {name: director-1, address: 127.0.0.1, port: %d, services: {http: %d}}
                    - {name: director-2, address: 127.0.0.1, port: %d, services: {http: 1}}
                    - {name: director-3, address: 127.0.0.1, port: %d, services: {http: 2}}
                probe: {service: http}
                """.formatted(
                        port, directorPort, FreePorts.reserveConsecutive(2), FreePorts.reserveConsecutive(2)));
        var sidecar = start("sidecar", file.toString(), "--director", "director-1");
        Eventually.holds("Hazelcast listens", LIMIT, () -> accepts(port + 1) && accepts(port));

        sidecar.terminate();

        assertThat(sidecar.exitCode(EXIT_SECONDS)).isZero();
    }

    @Test
    void aFailingStartWaitsUntilItsWholeErrorIsRead() throws Exception {
        var keys = IntStream.range(0, 90).mapToObj("key_%02d: 1\n"::formatted);
        var file = Files.writeString(folder.resolve("gateway.yaml"), keys.collect(Collectors.joining()));
        var gateway = start("gateway", file.toString());
        Eventually.holds("the exit has begun", LIMIT, () -> hasThread(gateway, "last-lines"));

        awaitOutput("key_89");

        assertThat(gateway.exitCode(EXIT_SECONDS)).isEqualTo(78);
        assertThat(output.toString().lines().filter(line -> line.contains("key_")))
                .hasSize(90);
    }

    private static boolean hasThread(JavaProcess process, String name) {
        try (var threads = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/task"))) {
            for (var thread : threads) {
                if (Files.readString(thread.resolve("comm")).startsWith(name)) {
                    return true;
                }
            }
        } catch (IOException _) {
            // A thread has ended meanwhile.
        }
        return false;
    }

    private String gatewayFile(String accessLog, int director) throws IOException {
        return Files.writeString(folder.resolve("gateway.yaml"), """
                        version: 1
                        gateway: {name: it, shutdown: {ready_delay: 0s}}
                        admin: {address: "127.0.0.1:%d"}
                        log: {access: {file: "%s"}}
                        listeners: [{name: agents, address: "127.0.0.1:%d", target: {cluster: main}}]
                        clusters: [{name: main, directors: ["127.0.0.1:%d"]}]
                        """.formatted(adminPort, accessLog, port, director))
                .toString();
    }

    private JavaProcess start(String... arguments) {
        var process = JavaProcess.start(folder.resolve("output"), List.of("-Xmx128m"), Usher.class, arguments);
        processes.add(process);
        return process;
    }

    private static HttpServer director(int port) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    private void awaitStatus(String from, int status) {
        Eventually.holds(status + " for " + from, LIMIT, () -> listener.statusOrZero("/") == status);
    }

    /// Reads the pipe until `text` has come.
    private void awaitOutput(String text) {
        Eventually.holds("the output has " + text, LIMIT, () -> {
            try {
                var in = new FileInputStream(pipe.getFD());
                var bytes = new byte[PIPE_BYTES];
                while (in.available() > 0) {
                    output.append(new String(bytes, 0, in.read(bytes), US_ASCII));
                }
                return output.indexOf(text) >= 0;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private Path fifo(String name) throws Exception {
        var path = folder.resolve(name);
        assertThat(new ProcessBuilder("mkfifo", path.toString()).start().waitFor())
                .isZero();
        return path;
    }

    private static boolean accepts(int port) {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
