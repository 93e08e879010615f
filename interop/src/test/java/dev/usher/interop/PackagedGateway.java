package dev.usher.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.core.model.TokenValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Runs `usher gateway` from the [PackagedTree], and calls its management API.
/// Its configuration `gateway.yaml`, its log `gateway.log` and its access log `access.json` are in one folder.
final class PackagedGateway implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration STATE_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration API_TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern CAUSE = Pattern.compile("\"cause\":\"(\\w+)\"");
    private static final int STOP_SECONDS = 60;

    private final HttpClient client = HttpClient.newHttpClient();
    private final TokenValue apiToken = TokenValue.generate(new SecureRandom());
    private final int adminPort = FreePorts.reserveConsecutive(1);
    private final Path folder;
    private ChildJvm process;

    /// Starts a gateway and waits until it is ready.
    ///
    /// @param yaml listeners, clusters and optionally a store
    PackagedGateway(Path folder, String yaml) {
        this.folder = folder;
        configure(yaml);
        this.process = start();
        awaitReady();
    }

    /// Replaces the configuration file, which a running gateway then reads again.
    void configure(String yaml) {
        try {
            Files.writeString(folder.resolve("gateway.yaml"), """
                    version: 1
                    gateway: {name: interop, shutdown: {ready_delay: 0s}}
                    admin:
                      address: 127.0.0.1:%d
                      api_tokens:
                        - name: interop
                          email: interop@example.com
                          digest: "%s"
                          permissions: [CLUSTER_READ, CLUSTER_UPDATE, DEVICE_READ, DIRECTOR_READ, DIRECTOR_UPDATE]
                    log: {access: {format: json, file: access.json}}
                    %s""".formatted(adminPort, apiToken.digest(), yaml));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ChildJvm start() {
        return PackagedTree.startWithFlags(
                folder.resolve("gateway.log"),
                "-Xmx256m -Dio.netty.leakDetection.level=advanced",
                "gateway",
                "--takeover",
                folder.resolve("gateway.yaml").toString());
    }

    private void awaitReady() {
        Eventually.holds("the gateway is ready", START_TIMEOUT, () -> {
            assertThat(process.alive()).as(process.output()).isTrue();
            return ready();
        });
    }

    private boolean ready() {
        try {
            return call("GET", "/readyz", "").statusCode() == 200;
        } catch (UncheckedIOException notListening) {
            return false;
        }
    }

    /// Stops the gateway by SIGTERM, then starts it again and waits until it is ready.
    void restart() {
        assertThat(process.stop(STOP_SECONDS)).as(process.output()).isZero();
        process = start();
        awaitReady();
    }

    /// Starts a process that takes over, and waits until the old one has ended.
    void upgrade() {
        try (var old = process) {
            process = start();
            Eventually.holds("the old process ends", START_TIMEOUT, () -> !old.alive() || !process.alive());
            assertThat(process.alive()).as(process.output()).isTrue();
        }
    }

    /// Drains a Director, and waits until it has nothing in flight.
    ///
    /// @param timeout when requests in flight are ended, as in `1s`
    void drain(String director, String timeout) {
        post("/api/v1/directors/" + director + "/drain", "{\"timeout\": \"" + timeout + "\"}");
        awaitState(director, "drained");
    }

    void undrain(String director) {
        post("/api/v1/directors/" + director + "/undrain", "");
        awaitState(director, "healthy");
    }

    private void post(String path, String json) {
        var response = call("POST", path, json);
        assertThat(response.statusCode()).as(response.body()).isIn(200, 202);
    }

    /// Waits until the management API shows a Director in `state`. Sidecars, which have states too, do not run here.
    void awaitState(String director, String state) {
        var expected = Pattern.compile("\"state\"\\s*:\\s*\"" + state + "\"");
        Eventually.holds(
                director + " is " + state,
                STATE_TIMEOUT,
                () -> expected.matcher(
                                call("GET", "/api/v1/directors/" + director, "").body())
                        .find());
    }

    /// Sends a request to the management API.
    ///
    /// @param json the body; may be empty
    HttpResponse<String> call(String method, String path, String json) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + adminPort + path))
                .timeout(API_TIMEOUT)
                .header("Authorization", "Bearer " + apiToken.reveal())
                .header("Content-Type", "application/json")
                .method(method, json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json))
                .build();
        try {
            return client.send(request, BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Runs a command of `usher` against this gateway, and returns its output.
    String usher(String... arguments) {
        var environment =
                Map.of("USHER_ADMIN_URL", "http://127.0.0.1:" + adminPort, "USHER_API_TOKEN", apiToken.reveal());
        try (var child = PackagedTree.start(Files.createTempFile(folder, "command", ".log"), environment, arguments)) {
            Eventually.holds("the command ends", STATE_TIMEOUT, () -> !child.alive());
            return child.output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The sum of the series whose lines begin with `prefix` and contain `label`.
    long metric(String prefix, String label) {
        return call("GET", "/metrics", "")
                .body()
                .lines()
                .filter(line -> line.startsWith(prefix) && line.contains(label))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /// How many requests the gateway rejected or ended, by cause.
    Map<String, Long> rejections() {
        try {
            return CAUSE.matcher(Files.readString(folder.resolve("access.json")))
                    .results()
                    .collect(Collectors.groupingBy(line -> line.group(1), TreeMap::new, Collectors.counting()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Stops the gateway, and checks that its log has no error, in particular no report of a leaked buffer.
    @Override
    public void close() {
        try (var _ = client;
                var running = process) {
            assertThat(running.stop(STOP_SECONDS)).as(running.output()).isZero();
            assertThat(running.output()).doesNotContain("ERROR", "SEVERE", "LEAK");
        }
    }
}
