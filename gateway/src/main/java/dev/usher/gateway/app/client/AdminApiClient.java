package dev.usher.gateway.app.client;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;

/// HTTP client for a gateway's management API. `USHER_ADMIN_URL` and `USHER_API_TOKEN` give the address and
/// the API token. `USHER_CA` names a PEM file with the authorities to trust instead of Java's.
public final class AdminApiClient {

    public static final String URL_VARIABLE = "USHER_ADMIN_URL";
    public static final String TOKEN_VARIABLE = "USHER_API_TOKEN";
    public static final String CA_VARIABLE = "USHER_CA";

    private static final int PAGE_MAX = 500;
    private static final int RESPONSE_BYTES_MAX = 16 * 1024 * 1024;

    private final URI baseUrl;
    private final String token;
    private final HttpClient client;

    /// Creates a client from environment variables.
    ///
    /// @throws IllegalArgumentException when one is missing or malformed; its message is for the operator
    public AdminApiClient(Map<String, String> environment) {
        token = environment.getOrDefault(TOKEN_VARIABLE, "");
        if (token.isBlank() || !token.chars().allMatch(character -> character > ' ' && character < 0x7f)) {
            throw new IllegalArgumentException(TOKEN_VARIABLE + ": " + (token.isBlank() ? "not set" : "malformed")
                    + " (expected: an API token of the gateway)");
        }
        baseUrl = parseUrl(environment.getOrDefault(URL_VARIABLE, "http://127.0.0.1:8480"));
        var builder =
                HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).version(HttpClient.Version.HTTP_1_1);
        var authorities = environment.getOrDefault(CA_VARIABLE, "");
        if ("https".equals(baseUrl.getScheme()) && !authorities.isBlank()) {
            builder.sslContext(trustOnly(authorities));
        }
        client = builder.build();
    }

    private static SSLContext trustOnly(String pemFile) {
        try (var in = Files.newInputStream(Path.of(pemFile))) {
            var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                trusted.setCertificateEntry(Integer.toString(trusted.size()), certificate);
            }
            if (trusted.size() == 0) {
                throw new IOException("no certificate in it");
            }
            var trustManagers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trustManagers.init(trusted);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trustManagers.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException | InvalidPathException e) {
            throw new IllegalArgumentException(
                    CA_VARIABLE + ": " + pemFile + " (expected: a PEM file with certificates of authorities)", e);
        }
    }

    public JsonObject get(String path) throws IOException, InterruptedException {
        return send(request(path));
    }

    public JsonObject delete(String path) throws IOException, InterruptedException {
        return send(request(path).DELETE());
    }

    public JsonObject post(String path) throws IOException, InterruptedException {
        return send(request(path).POST(BodyPublishers.noBody()));
    }

    public JsonObject post(String path, JsonObject body) throws IOException, InterruptedException {
        return send(
                request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(body.encode())));
    }

    /// Reads the first `limit` items of a list, page by page, and returns them as one page. Its
    /// `next_cursor` is null when there are no more.
    public JsonObject getList(String path, int limit) throws IOException, InterruptedException {
        var list = get(path + "?limit=" + Math.min(limit, PAGE_MAX));
        var items = list.getJsonArray("items");
        var previous = "";
        while (list.getString("next_cursor") != null && items.size() < limit) {
            var cursor = list.getString("next_cursor");
            // The same cursor again would lead to the same page for ever.
            if (cursor.equals(previous) || !cursor.matches("[A-Za-z0-9_-]+")) {
                throw new IOException("next_cursor: " + escapeLine(cursor) + " (expected: that of another page)");
            }
            previous = cursor;
            var page = get(path + "?limit=" + Math.min(limit - items.size(), PAGE_MAX) + "&cursor=" + cursor);
            items.addAll(page.getJsonArray("items"));
            list.put("next_cursor", page.getString("next_cursor"));
        }
        return list;
    }

    private static URI parseUrl(String text) {
        try {
            var uri = URI.create(text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
            if (uri.getHost() != null && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
                return uri;
            }
        } catch (IllegalArgumentException _) {
            // Reported below, like every other malformed URL.
        }
        throw new IllegalArgumentException(
                URL_VARIABLE + ": " + text + " (expected: http://host:port or https://host:port)");
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(baseUrl + "/api/v1" + path))
                .timeout(Duration.ofSeconds(30))
                .header("Accept", "application/json")
                .header("Authorization", "Bearer " + token);
    }

    private JsonObject send(HttpRequest.Builder request) throws IOException, InterruptedException {
        try {
            return read(
                    client.send(request.build(), BodyHandlers.limiting(BodyHandlers.ofString(), RESPONSE_BYTES_MAX)));
        } catch (ConnectException e) {
            throw new IOException(
                    baseUrl + ": no gateway answers (set " + URL_VARIABLE + " to a gateway's admin address)", e);
        } catch (SSLHandshakeException e) {
            throw new IOException(
                    baseUrl + ": its certificate is not trusted (set " + CA_VARIABLE
                            + " to a PEM file with its authority): " + e.getMessage(),
                    e);
        }
    }

    private JsonObject read(HttpResponse<String> response) throws IOException {
        try {
            var body = new JsonObject(response.body());
            if (response.statusCode() < 300) {
                return body;
            }
            throw new AdminApiException(response.statusCode(), formatProblem(response.statusCode(), body), null);
        } catch (DecodeException e) {
            throw new AdminApiException(
                    response.statusCode(),
                    baseUrl + ": status " + response.statusCode()
                            + " without JSON (expected: the management API of a gateway)",
                    e);
        }
    }

    private static String formatProblem(int status, JsonObject problem) {
        return escapeLine(problem.getString("detail", "The gateway answered with status " + status + "."))
                + problem.getJsonArray("errors", new JsonArray()).stream()
                        .map(JsonObject.class::cast)
                        .filter(error -> !Objects.equals(error.getString("detail"), problem.getString("detail")))
                        .map(error ->
                                "\n  " + escapeLine(error.getString("pointer") + ": " + error.getString("detail")))
                        .collect(Collectors.joining())
                + " [" + status + " " + problem.getString("code", "?") + "]";
    }
}
