package dev.usher.gateway.app.client;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;

import dev.usher.membership.time.Ticker;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/// Blocking client for a gateway's management API. *Confined to one thread.*
///
/// Malformed settings cause an IllegalArgumentException whose message is for the operator.
public final class AdminApiClient implements AutoCloseable {

    public static final String URL_VARIABLE = "USHER_ADMIN_URL";
    public static final String TOKEN_VARIABLE = "USHER_API_TOKEN";
    public static final String CA_VARIABLE = "USHER_CA";
    public static final String URL_DEFAULT = "http://127.0.0.1:8480";

    private static final int PAGE_MAX = 500;

    private final URI baseUrl;
    private final Map<String, String> credential;
    private final BlockingHttpClient http;

    /// @param credential the headers that authenticate a request
    /// @param tls null to trust Java's authorities
    public AdminApiClient(URI baseUrl, Map<String, String> credential, @Nullable SSLContext tls) {
        this.baseUrl = baseUrl;
        this.credential = Map.copyOf(credential);
        this.http = new BlockingHttpClient(new SocketConnector(baseUrl, tls), Ticker.system());
    }

    /// Creates a client from environment variables alone.
    public AdminApiClient(Map<String, String> environment) {
        var authorities = environment.getOrDefault(CA_VARIABLE, "");
        this(
                parseUrl(URL_VARIABLE, environment.getOrDefault(URL_VARIABLE, URL_DEFAULT)),
                bearer(TOKEN_VARIABLE, environment.getOrDefault(TOKEN_VARIABLE, "")),
                authorities.isBlank() ? null : trustOnly(CA_VARIABLE, authorities));
    }

    /// The credential for an API token.
    public static Map<String, String> bearer(String setting, String token) {
        if (token.isBlank() || !token.chars().allMatch(character -> character > ' ' && character < 0x7f)) {
            throw new IllegalArgumentException(setting + ": " + (token.isBlank() ? "not set" : "malformed")
                    + " (expected: an API token of the gateway)");
        }
        return Map.of("Authorization", "Bearer " + token);
    }

    /// @param setting the flag or variable that has the URL
    public static URI parseUrl(String setting, String text) {
        try {
            var uri = URI.create(text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
            if (uri.getHost() != null
                    && uri.getPort() <= 0xffff
                    && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
                return uri;
            }
        } catch (IllegalArgumentException _) {
            // Reported below, like every other malformed URL.
        }
        throw new IllegalArgumentException(
                setting + ": " + text + " (expected: http://host:port or https://host:port)");
    }

    /// Trusts the authorities in a file instead of Java's.
    ///
    /// @param setting the flag or variable that names the file
    public static SSLContext trustOnly(String setting, String pemFile) {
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
            context.init(new KeyManager[0], trustManagers.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException | InvalidPathException e) {
            throw new IllegalArgumentException(
                    setting + ": " + pemFile + " (expected: a PEM file with certificates of authorities)", e);
        }
    }

    /// Starts a login session and returns its credential.
    public Map<String, String> logIn(String email, String password) throws IOException {
        var response = exchange("POST", "/sessions", JsonObject.of("email", email, "password", password), null);
        var cookie = response.headers().getOrDefault("set-cookie", "").replaceFirst(";.*", "");
        return Map.of("Cookie", cookie, "X-CSRF-Token", json(response).getString("csrf", ""));
    }

    public JsonObject get(String path) throws IOException {
        return send("GET", path, null, null);
    }

    /// Null if there is no such object.
    public @Nullable JsonObject find(String path) throws IOException {
        try {
            return get(path);
        } catch (AdminApiException e) {
            if (e.status() == 404) {
                return null;
            }
            throw e;
        }
    }

    public String getText(String path) throws IOException {
        return exchange("GET", path, null, null).body();
    }

    public JsonObject delete(String path) throws IOException {
        return send("DELETE", path, null, null);
    }

    public JsonObject post(String path) throws IOException {
        return send("POST", path, null, null);
    }

    public JsonObject post(String path, JsonObject body) throws IOException {
        return send("POST", path, body, null);
    }

    /// @param revision the one that the object must still have
    public JsonObject send(String method, String path, @Nullable JsonObject body, @Nullable Long revision)
            throws IOException {
        return json(exchange(method, path, body, revision));
    }

    /// Reads the first `limit` items of a list, page by page, and returns them as one page. Its
    /// `next_cursor` is null when there are no more.
    public JsonObject getList(String path, int limit) throws IOException {
        var query = path + (path.contains("?") ? "&" : "?") + "limit=";
        var list = get(query + Math.min(limit, PAGE_MAX));
        if (!(list.getValue("items") instanceof JsonArray items)) {
            throw new IOException(baseUrl + ": a list without items (expected: the management API of a gateway)");
        }
        var previous = "";
        while (list.getString("next_cursor") != null && items.size() < limit) {
            var cursor = list.getString("next_cursor");
            // The same cursor again would lead to the same page for ever.
            if (cursor.equals(previous) || !cursor.matches("[A-Za-z0-9_-]+")) {
                throw new IOException("next_cursor: " + escapeLine(cursor) + " (expected: that of another page)");
            }
            previous = cursor;
            var page = get(query + Math.min(limit - items.size(), PAGE_MAX) + "&cursor=" + cursor);
            items.addAll(page.getJsonArray("items"));
            list.put("next_cursor", page.getString("next_cursor"));
        }
        return list;
    }

    /// Closes the connection; a later call opens another.
    @Override
    public void close() {
        http.close();
    }

    public static List<JsonObject> items(JsonObject page) {
        return objects(page, "items");
    }

    /// The objects in the list under `key`; none if there is no list.
    public static List<JsonObject> objects(JsonObject parent, String key) {
        return parent.getValue(key) instanceof JsonArray list
                ? list.stream()
                        .filter(JsonObject.class::isInstance)
                        .map(JsonObject.class::cast)
                        .toList()
                : List.of();
    }

    private HttpResponseReader.Response exchange(
            String method, String path, @Nullable JsonObject body, @Nullable Long revision) throws IOException {
        var headers = new HashMap<>(credential);
        if (body != null) {
            headers.put("Content-Type", "application/json");
        }
        if (revision != null) {
            headers.put("If-Match", "\"" + revision + "\"");
        }
        HttpResponseReader.Response response;
        try {
            response = http.send(
                    method, URI.create(baseUrl + "/api/v1" + path), headers, body == null ? "" : body.encode());
        } catch (IOException e) {
            throw new IOException(baseUrl + ": " + escapeLine(describe(e)), e);
        }
        if (response.status() >= 300) {
            throw new AdminApiException(response.status(), json(response));
        }
        return response;
    }

    private static String describe(IOException problem) {
        return switch (problem) {
            case ConnectException _, UnknownHostException _ ->
                "no gateway answers (give its admin address to usher login, or in " + URL_VARIABLE + ")";
            case SSLHandshakeException e
            when e.getCause() instanceof CertificateException ->
                "its certificate is not trusted (set " + CA_VARIABLE
                        + " to a PEM file with its authority, or --ca-file): " + e.getMessage();
            default -> String.valueOf(problem.getMessage());
        };
    }

    private JsonObject json(HttpResponseReader.Response response) throws AdminApiException {
        try {
            return response.status() == 204 ? new JsonObject() : new JsonObject(response.body());
        } catch (DecodeException _) {
            var detail = baseUrl + ": a response without JSON (expected: the management API of a gateway)";
            throw new AdminApiException(response.status(), JsonObject.of("detail", detail, "code", "not_json"));
        }
    }
}
