package dev.usher.gateway.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.api.server.TestAdminServer;
import dev.usher.gateway.control.authentication.TestOperators;
import dev.usher.gateway.control.store.StoreCopyFile;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Checks that a secret appears once, in the response to whoever created it, and nowhere else: no log at
/// any level, other response, error, export, store file or store copy.
@Isolated("captures the log of the whole JVM")
class SecretsIT {

    private static final Logger USHER_LOGGER = Logger.getLogger("dev.usher");

    private final Path folder;
    private final StoredTestEstate estate;
    private final TestAdminServer server;
    private final Map<String, String> secrets = new LinkedHashMap<>();
    private final Map<String, String> outputs = new LinkedHashMap<>();
    private final CapturedLog log = new CapturedLog();
    private final @Nullable Level originalLevel = USHER_LOGGER.getLevel();

    SecretsIT(@TempDir Path folder) throws Exception {
        this.folder = folder;
        USHER_LOGGER.setLevel(Level.ALL);
        USHER_LOGGER.addHandler(log);
        estate = new StoredTestEstate(folder).withSampleCluster();
        server = new TestAdminServer(estate);
    }

    @AfterEach
    void close() throws Exception {
        server.close();
        estate.close();
        USHER_LOGGER.removeHandler(log);
        USHER_LOGGER.setLevel(originalLevel);
    }

    @Test
    void secretsAppearOnlyInTheResponseThatCreatesThem() throws Exception {
        login();
        createDirectors();
        createCluster();
        createToken();
        sendMisplacedSecrets();
        readEverything();
        readFiles();
        outputs.put("the log", log.text());

        assertThat(secrets).hasSize(10);
        assertThat(log.text()).isNotEmpty();
        for (var secret : secrets.entrySet()) {
            for (var text : outputs.entrySet()) {
                assertThat(text.getValue().contains(secret.getValue()))
                        .as("%s in %s", secret.getKey(), text.getKey())
                        .isFalse();
            }
        }
    }

    private void login() throws Exception {
        secrets.put("password", TestOperators.PASSWORD);
        secrets.put("mistyped password", "hunter2-and-more");
        for (var password : List.of(TestOperators.PASSWORD, "hunter2-and-more")) {
            var body = new JsonObject().put("email", TestOperators.ADA).put("password", password);
            var response = server.send(server.request("POST", "/sessions", body.encode()));
            outputs.put("login " + response.statusCode(), response.body());
            response.headers()
                    .firstValue("Set-Cookie")
                    .ifPresent(cookie -> secrets.put("session", cookie.replaceAll("^[^=]*=|;.*", "")));
        }
        secrets.put("password in a wrong place", "swordfish-in-the-wrong-place");
        var invalid = "{\"email\": [\"swordfish-in-the-wrong-place\"], \"swordfish-in-the-wrong-place\": 1}";
        var response = server.send(server.request("POST", "/sessions", invalid));
        assertThat(response.statusCode()).isEqualTo(422);
        outputs.put("login with mistakes", response.body());
        secrets.put("API token", "usher_no_such_api_token_but_secret");
        var unauthenticated = server.request("GET", "/clusters", null)
                .header("Authorization", "Bearer usher_no_such_api_token_but_secret");
        outputs.put("an unauthenticated request", server.send(unauthenticated).body());
    }

    private void createDirectors() throws Exception {
        var created = call("POST", "/directors", "{\"name\": \"new-1\", \"type\": \"managed\"}");
        secrets.put("enrolment key", new JsonObject(created.body()).getString("enrolment_key"));
        for (int number = 1; number <= 3; number++) {
            estate.director("tls-" + number, 10 + number);
        }
    }

    private void createCluster() throws Exception {
        var issued = new TestCertificates().issue(folder, "mesh", "localhost");
        var key = Files.readString(issued.key());
        secrets.put("private key", middleLine(key));
        var directors = new JsonArray();
        List.of("tls-1", "tls-2", "tls-3").forEach(name -> directors.add(new JsonObject().put("name", name)));
        var tls = new JsonObject()
                .put("enabled", true)
                .put("certificate", Files.readString(issued.certificate()))
                .put("private_key", key);
        var body = new JsonObject()
                .put("name", "encrypted")
                .put("type", "self_managed")
                .put("directors", directors)
                .put("tls", tls);
        var created = call("POST", "/clusters", body.encode());
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        outputs.put("a new cluster", created.body());
        Files.delete(issued.key());
    }

    private void createToken() throws Exception {
        var created = new JsonObject(
                call("POST", "/clusters/made/tokens", "{\"name\": \"branch\"}").body());
        secrets.put("token", created.getString("value"));
        var dryRun = call("POST", "/clusters/made/tokens?dry_run=true", "{\"name\": \"other\"}");
        assertThat(new JsonObject(dryRun.body()).containsKey("value")).isFalse();
        outputs.put(
                "revoking",
                call("DELETE", "/clusters/made/tokens/" + created.getString("id"), null)
                        .body());
    }

    /// Sends secrets in requests that are rejected.
    private void sendMisplacedSecrets() throws Exception {
        var other = new TestCertificates().issue(folder, "other", "localhost");
        var key = Files.readString(other.key());
        secrets.put("key of another certificate", middleLine(key));
        Files.delete(other.key());
        var tls = new JsonObject().put("private_key", key);
        var rejected = call(
                "PATCH", "/clusters/encrypted", new JsonObject().put("tls", tls).encode());
        assertThat(rejected.statusCode()).isEqualTo(422);
        outputs.put("a key of another certificate", rejected.body());
        secrets.put("value that nobody may choose", "usher_a_value_that_somebody_chose");
        var chosenValue = "{\"name\": \"mine\", \"value\": \"usher_a_value_that_somebody_chose\"}";
        var rejectedToken = call("POST", "/clusters/made/tokens", chosenValue);
        assertThat(rejectedToken.statusCode()).isEqualTo(422);
        outputs.put("a chosen value", rejectedToken.body());
    }

    private void readEverything() throws Exception {
        for (var path : List.of(
                "/status",
                "/clusters",
                "/clusters/encrypted",
                "/clusters/encrypted/config",
                "/clusters/encrypted/access-restriction",
                "/clusters/made/tokens",
                "/directors",
                "/directors/new-1",
                "/director-candidates",
                "/devices",
                "/activity?limit=500")) {
            var response = call("GET", path, null);
            assertThat(response.statusCode()).as(path).isEqualTo(200);
            outputs.put(path, response.body());
        }
    }

    private void readFiles() throws Exception {
        var storeDependencies = estate.storeDependencies();
        var copyCache = storeDependencies.copyCache();
        copyCache.updateFromStore(
                storeDependencies.store().read(copyCache::readAllRows).join());
        var location = new DatabaseLocation.Sqlite(folder.resolve("usher.db"));
        new StoreCopyFile(folder.resolve("copy.json"), location).write(Objects.requireNonNull(copyCache.current()));
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                outputs.put(file.toString(), new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
            }
        }
        assertThat(outputs.keySet()).anyMatch(name -> name.endsWith("usher.db"));
    }

    /// A line from the middle of a PEM, enough to recognise it.
    private static String middleLine(String pem) {
        var lines = pem.strip().lines().toList();
        return lines.get(lines.size() / 2);
    }

    private HttpResponse<String> call(String method, String path, @Nullable String body) throws Exception {
        return server.send(server.request(method, path, body)
                .header("Authorization", "Bearer all")
                .header("If-Match", "*"));
    }

    /// Captures log records of every level.
    private static final class CapturedLog extends Handler {

        private final Queue<String> lines = new ConcurrentLinkedQueue<>();
        private final SimpleFormatter formatter = new SimpleFormatter();

        CapturedLog() {
            setLevel(Level.ALL);
        }

        @Override
        public void publish(LogRecord record) {
            lines.add(formatter.format(record));
        }

        @Override
        public void flush() {
            // Nothing is buffered.
        }

        @Override
        public void close() {
            // Nothing to close.
        }

        String text() {
            return String.join("", lines);
        }
    }
}
