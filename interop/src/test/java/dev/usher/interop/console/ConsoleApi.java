package dev.usher.interop.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/// Calls the management API with all permissions. Paths are below `/api/v1`; a refusal fails the test.
///
/// @param url the admin address, as in `http://127.0.0.1:8480`
record ConsoleApi(String url, String token) {

    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    JsonObject get(String path) {
        return json(call("GET", path, ""));
    }

    List<JsonObject> items(String path) {
        return get(path).getJsonArray("items").stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    JsonObject post(String path, String body) {
        return json(call("POST", path, body));
    }

    JsonObject patch(String path, String body) {
        return change("PATCH", path, body);
    }

    JsonObject put(String path, String body) {
        return change("PUT", path, body);
    }

    JsonObject delete(String path) {
        return change("DELETE", path, "");
    }

    /// Reads `path` until its answer meets the condition.
    void await(String path, Predicate<JsonObject> condition) {
        try {
            Eventually.holds(path + " is as expected", TIMEOUT, () -> condition.test(get(path)));
        } catch (AssertionError timeout) {
            throw new AssertionError(path + " stays " + get(path), timeout);
        }
    }

    /// Returns the response, whatever its status.
    HttpResponse<String> call(String method, String path, String body) {
        return send(request(method, path, body));
    }

    static HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return CLIENT.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Changes the current revision.
    private JsonObject change(String method, String path, String body) {
        var request = request(method, path, body);
        call("GET", path, "").headers().firstValue("ETag").ifPresent(tag -> request.header("If-Match", tag));
        return json(send(request));
    }

    private HttpRequest.Builder request(String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create(url + "/api/v1" + path))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body));
    }

    private static JsonObject json(HttpResponse<String> response) {
        assertThat(response.statusCode())
                .as("%s: %s", response, response.body())
                .isBetween(200, 299);
        return response.body().isEmpty() ? new JsonObject() : new JsonObject(response.body());
    }

    @Override
    public String toString() {
        return url;
    }
}
