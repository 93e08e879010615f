package dev.usher.gateway.control.api.chaos;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.JavaProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Runs [ApiServerProcess] in a child process that tests can kill and restart, and sends requests to it.
/// *Confined to one thread.*
final class KillableApiServer implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Pattern PORT = Pattern.compile(Pattern.quote(ApiServerProcess.READY_PREFIX) + "(\\d+)\\.");
    private static final List<String> JVM_FLAGS = List.of("-Xmx128m");

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path folder;
    private JavaProcess process;
    private int starts;
    private String url;

    /// @param store the value of `store` in the configuration file
    KillableApiServer(Path folder, String store) throws IOException {
        this.folder = folder;
        Files.writeString(configFile(), configuration(store));
        this.process = startProcess();
        this.url = awaitUrl();
    }

    private static String configuration(String store) {
        return """
                version: 1
                store: %s
                listeners:
                  - {name: agents, address: "127.0.0.1:0", target: {cluster: declared, service: http}}
                clusters:
                  - name: declared
                    access: {tokens: {enabled: true, list: [
                      {name: t-0, digest: "sha256:%s", expires: unlimited},
                      {name: t-1, digest: "sha256:%s", expires: unlimited}]}}
                    directors:
                      - {name: y-1, address: 127.0.1.1, services: {http: 80}}
                      - {name: y-2, address: 127.0.1.2, services: {http: 80}}
                      - {name: y-3, address: 127.0.1.3, services: {http: 80}}
                """.formatted(store, "ab".repeat(32), "cd".repeat(32));
    }

    private Path configFile() {
        return folder.resolve("gateway.yaml");
    }

    private JavaProcess startProcess() {
        var log = folder.resolve("log-" + starts++);
        return JavaProcess.start(
                log, JVM_FLAGS, ApiServerProcess.class, configFile().toString());
    }

    private String awaitUrl() {
        Eventually.holds("the API accepts requests", TIMEOUT, () -> {
            if (!process.alive()) {
                throw new AssertionError(process.output());
            }
            return PORT.matcher(process.output()).find();
        });
        var port = PORT.matcher(process.output());
        if (!port.find()) {
            throw new AssertionError(process.output());
        }
        return "http://127.0.0.1:" + port.group(1) + "/api/v1/";
    }

    void kill() {
        process.kill();
    }

    /// Starts a new process after [#kill].
    void restart() {
        process = startProcess();
        url = awaitUrl();
    }

    JsonObject getJson(String path) {
        return new JsonObject(getResponse(path).body());
    }

    HttpResponse<String> getResponse(String path) {
        return send("GET", path, null, null)
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /// The whole activity log, oldest first, each entry as `Director d-1 CreatedDirector`.
    List<String> activityLog() {
        var entries = new ArrayList<String>();
        String cursor = null;
        do {
            var page = getJson("activity?limit=500" + (cursor == null ? "" : "&cursor=" + cursor));
            page.getJsonArray("items").forEach(item -> entries.add(format((JsonObject) item)));
            cursor = page.getString("next_cursor");
        } while (cursor != null);
        return entries.reversed();
    }

    /// The newest activity log entry; empty if there is none.
    String newestLogEntry() {
        var items = getJson("activity?limit=1").getJsonArray("items");
        return items.isEmpty() ? "" : format(items.getJsonObject(0));
    }

    private static String format(JsonObject entry) {
        return entry.getString("object_type") + " " + entry.getString("object") + " " + entry.getString("action");
    }

    /// @param path below `/api/v1/`
    /// @param ifMatch value of the `If-Match` header; null to send none
    CompletableFuture<HttpResponse<String>> send(
            String method, String path, @Nullable String body, @Nullable String ifMatch) {
        var publisher = body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body);
        var request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + ApiServerProcess.TOKEN)
                .method(method, publisher);
        if (body != null) {
            request.header("Content-Type", "application/json");
        }
        if (ifMatch != null) {
            request.header("If-Match", ifMatch);
        }
        return client.sendAsync(request.build(), BodyHandlers.ofString());
    }

    @Override
    public void close() {
        client.shutdownNow();
        process.close();
    }

    /// Creates the folder `name` in `folder`.
    static Path createFolder(Path folder, String name) {
        try {
            return Files.createDirectory(folder.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
