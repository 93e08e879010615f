package dev.usher.gateway.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.api.server.TestAdminServer;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.testkit.RawClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.SocketException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Sends hostile names, query values, cursors, paths and headers: they must find nothing else, change
/// nothing, and be rejected or matched literally.
@Tag("soak")
@Isolated("captures the log of the whole JVM")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HostileInputIT {

    private static final ActivityLogEntry.Query NEWEST = new ActivityLogEntry.Query(
            Set.of("Cluster", "Director", "Device"), "", "", "", 0, Long.MAX_VALUE, Long.MAX_VALUE, 500);

    private final CapturedLog log = new CapturedLog();
    private final StoredTestEstate estate;
    private final TestAdminServer server;
    private int devices;

    HostileInputIT(@TempDir Path folder) throws Exception {
        Logger.getLogger("").addHandler(log);
        estate = new StoredTestEstate(folder).withSampleCluster();
        server = new TestAdminServer(estate);
        server.call("POST", "/devices", "all", "{\"name\": \"fw-1\", \"type\": \"firewall\"}");
        server.call("POST", "/clusters/made/tokens", "all", "{\"name\": \"branch\"}");
    }

    /// Clients must not be able to fill the log with stack traces.
    @AfterEach
    void logsNoException() {
        var logged = log.exceptions.stream().distinct().toList();
        log.exceptions.clear();
        assertThat(logged).isEmpty();
    }

    @AfterAll
    void close() throws Exception {
        server.close();
        estate.close();
        Logger.getLogger("").removeHandler(log);
        logsNoException();
    }

    private static final class CapturedLog extends Handler {

        private final Queue<String> messages = new ConcurrentLinkedQueue<>();
        private final Queue<String> exceptions = new ConcurrentLinkedQueue<>();

        @Override
        public void publish(LogRecord record) {
            messages.add(new SimpleFormatter().formatMessage(record));
            if (record.getThrown() != null) {
                exceptions.add(record.getLoggerName() + ": " + record.getMessage() + ": " + record.getThrown());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    static Stream<String> hostileTexts() {
        return Stream.of(
                "'",
                "\"",
                "' or '1'='1",
                "fw-1' or 1=1 --",
                "fw-1'; drop table device; --",
                "fw-1\" union select * from session --",
                "%",
                "_",
                "%' escape '!",
                "\\",
                "\0",
                "fw-1\0",
                "fw-1\r\nX-Injected: yes",
                "\r\n\r\nHTTP/1.1 200 OK",
                "../../sessions",
                "..",
                "fw-1/../fw-2",
                "\u202efw-1",
                "ｆw-1",
                "fw-1\u2028",
                "\ud83d\ude00",
                "${jndi:ldap://127.0.0.1/a}",
                "{0}",
                "{{7*7}}",
                "<script>alert(1)</script>",
                "-1",
                "x".repeat(1000));
    }

    /// All stored rows, and the activity log.
    private record StoreContent(List<?> rows, List<ActivityLogEntry.SavedEntry> log) {
        static StoreContent of(ReadTransaction transaction) {
            return new StoreContent(
                    List.of(
                            transaction.directors(),
                            transaction.clusters(),
                            transaction.tokens(),
                            transaction.devices()),
                    transaction.activity(NEWEST).entries());
        }
    }

    private StoreContent storeContent() {
        return estate.storeDependencies().store().read(StoreContent::of).join();
    }

    @ParameterizedTest
    @MethodSource("hostileTexts")
    void hostileNamesAreNotFound(String text) throws Exception {
        var before = storeContent();
        var name = encoded(text);
        for (var operation : server.operations()) {
            if (operation.path().contains("{")) {
                var path = operation
                        .path()
                        .replaceAll("\\{\\w+}", name.replace("\\", "\\\\").replace("$", "\\$"));
                var body = operation.limits().bodyBytesMax() == 0 ? null : "{}";

                var response = server.callWithRevision(1, operation.method().name(), path, body);

                assertRejected(operation.method() + " " + path, response);
            }
        }
        assertThat(storeContent()).isEqualTo(before);
    }

    /// A request for a token must not reach its cluster.
    @ParameterizedTest
    @ValueSource(strings = {"..", ".", "%2e%2e", "%2E.", "x/../..", "../../made"})
    void dotSegmentsDoNotReachAnotherPath(String text) throws Exception {
        var before = storeContent();

        var response = server.callWithRevision(1, "DELETE", "/clusters/made/tokens/" + text, null);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(new JsonObject(response.body()).getString("code")).isEqualTo("bad_path");
        assertThat(storeContent()).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("hostileTexts")
    void hostileQueryValuesMatchOnlyThemselves(String text) throws Exception {
        var before = storeContent();
        for (var operation : server.operations()) {
            if (operation.method().equals(HttpMethod.GET) && !operation.path().contains("{id}")) {
                for (var parameter : operation.limits().queryParameters()) {
                    var path = operation.path().replace("{name}", "made") + "?" + parameter + "=" + encoded(text);

                    var response = server.call("GET", path, "all", null);

                    if (response.statusCode() == 200) {
                        assertFound(path, parameter, text, response);
                    } else {
                        assertRejected(path, response);
                    }
                }
            }
        }
        assertThat(storeContent()).isEqualTo(before);
    }

    /// A value that is a valid cursor returns the entries after it, as for any permitted user.
    private static void assertFound(String path, String parameter, String text, HttpResponse<String> response) {
        var freeText = "search cluster director device listener user names text object action request_id cursor token";
        assertThat(freeText.split(" ", -1)).as(path).contains(parameter);
        if (path.startsWith("/activity/export")) {
            assertThat(response.body().lines()).as(path).allMatch(line -> line.contains(text));
        } else if (!parameter.equals("cursor")) {
            assertThat(new JsonObject(response.body()).getJsonArray("items"))
                    .as(path)
                    .allMatch(item -> item.toString().contains(text));
        }
    }

    @ParameterizedTest
    @MethodSource("hostileTexts")
    void hostileNamesCannotBeCreated(String hostile) throws Exception {
        // Spaces and invisible characters around a value are dropped, so they must stand within the name.
        var text = hostile.matches("(?s)[\\s\\p{Cf}].*|.*\\p{Z}") ? hostile + hostile : hostile;
        var before = storeContent();
        var device = new JsonObject().put("name", text).put("type", text).put("cluster", text);
        var token = new JsonObject().put("name", text).put("expires", text);
        var director = new JsonObject().put("name", text).put("type", "managed").put("address", text);

        assertRejected("device", server.call("POST", "/devices", "all", device.encode()));
        assertRejected(
                "change",
                server.callWithRevision(
                        1,
                        "PATCH",
                        "/devices/fw-1",
                        new JsonObject().put("type", "a" + text + "\nb").encode()));
        assertRejected("token", server.call("POST", "/clusters/made/tokens", "all", token.encode()));
        assertRejected("director", server.call("POST", "/directors", "all", director.encode()));
        assertRejected(
                "cluster",
                server.call(
                        "POST",
                        "/clusters",
                        "all",
                        new JsonObject().put("name", text).encode()));
        assertRejected("no JSON", server.call("POST", "/devices", "all", text));
        assertThat(storeContent()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"9223372036854775808", "-1", "1 or 1=1", "1\0", "\u0661", "1e3", "0x1", ""})
    void forgedCursorsRevealNothing(String text) throws Exception {
        var cursor = Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));

        var response = server.call("GET", "/activity?cursor=" + cursor, "only-DEVICE_READ", null);

        assertThat(response.statusCode()).as(response.body()).isIn(200, 400);
        if (response.statusCode() == 200) {
            assertThat(new JsonObject(response.body()).getJsonArray("items"))
                    .allMatch(item -> "Device".equals(((JsonObject) item).getString("object_type")));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/devices/..%2f..%2fsessions",
                "/devices/%2e%2e/nothing",
                "/devices/fw-1%00",
                "/devices/fw-1%2f",
                "/devices/fw-1;a=b",
                "/devices/%c0%ae%c0%ae",
                "/devices/%ff",
                "/devices/%",
                "/devices/%zz",
                "/clusters/made/tokens/..%2f..%2f..%2fdevices%2ffw-1",
                "/clusters/made%2ftokens/x"
            })
    void encodedPathsDoNotReachOtherObjects(String path) throws Exception {
        var before = storeContent();
        for (var method : List.of("GET", "DELETE", "PATCH")) {
            var status = raw(method, path, "If-Match: \"1\"\r\nContent-Type: application/json\r\n", "{}");

            assertThat(status).as(method + " " + path).isBetween(400, 499);
        }
        assertThat(storeContent()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "If-Match: \"1\" \"2\"\r\n",
                "If-Match: \"1\r\n \"\r\n",
                "If-Match: W/\"1\"\r\n",
                "If-Match: 1' or 1=1\r\n",
                "If-Match: \"99999999999999999999\"\r\n",
                "If-Match: \"1\"\r\nIf-Match: \"2\"\r\nBad Name: x\r\n",
                "If-Match: \"1\"\r\nX: a\0b\r\n",
                "If-Match: \"2\"\r\nUser-Agent: a\rb\r\n"
            })
    void malformedHeadersDeleteNothing(String headers) throws Exception {
        var before = storeContent();

        var status = raw("DELETE", "/devices/fw-1", headers, "");

        assertThat(status).isBetween(400, 499);
        assertThat(storeContent()).isEqualTo(before);
    }

    /// The client is a trusted proxy here, and can send any address.
    @ParameterizedTest
    @ValueSource(strings = {"x", "'; drop table activity; --", "1.2.3.4\tforged", "<b>", "1.2.3.0/24"})
    void activityLogIgnoresInvalidForwardedAddresses(String forwarded) throws Exception {
        var device = new JsonObject().put("name", "from-" + ++devices).put("type", "firewall");

        var response = server.send(server.request("POST", "/devices", device.encode())
                .header("Authorization", "Bearer all")
                .header("User-Agent", "a\" b")
                .header("X-Forwarded-For", forwarded));

        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(storeContent().log().getFirst().entry().userIp()).isEqualTo("127.0.0.1");
    }

    @Test
    void rejectsLoginsWithLineBreaks() throws Exception {
        var form = new JsonObject()
                .put("email", "ada@example.com\r\n2026-01-01 INFO forged")
                .put("password", "'; drop table session; --");

        var response = server.send(
                server.request("POST", "/sessions", form.encode()).header("User-Agent", "x' or 1=1 \u00a0"));

        assertThat(response.statusCode()).isBetween(400, 499);
        assertThat(response.body()).doesNotContain("forged");
    }

    @Test
    void everyOperationLimitsItsBody() throws Exception {
        var before = storeContent();
        int checked = 0;
        for (var operation : server.operations()) {
            int limit = operation.limits().bodyBytesMax();
            if (limit > 0) {
                var path = operation.path().replaceAll("\\{\\w+}", "made");

                var response = server.callWithRevision(1, operation.method().name(), path, "x".repeat(limit + 1));

                assertThat(response.statusCode())
                        .as(operation.method() + " " + path)
                        .isEqualTo(413);
                assertThat(new JsonObject(response.body()).getString("code")).isEqualTo("body_too_large");
                checked++;
            }
        }
        assertThat(checked).isGreaterThan(10);
        assertThat(storeContent()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*",
                "devices",
                "http://b/api/v1/devices",
                "//b/devices",
                "/api/v1/devices?search=%",
                "/%",
                "/?%g0"
            })
    void rejectsMalformedRequestTargets(String target) throws Exception {
        try (var client = RawClient.connect(server.port())) {
            var response = client.send("GET " + target + " HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer all\r\n\r\n")
                    .reply();

            assertThat(response.status()).isBetween(400, 499);
        }
    }

    /// [#logsNoException] checks the result.
    @Test
    void incompleteBodyLogsNoException() throws Exception {
        try (var client = RawClient.connect(server.port())) {
            client.send("POST /api/v1/sessions HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
                            + "Content-Length: 100\r\n\r\n{")
                    .halfClose();

            assertThat(client.socket().getInputStream().readAllBytes()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/metrics", "/assets/main.js"})
    void closesAConnectionThatPipelinesTooManyRequests(String path) throws Exception {
        var rest = " HTTP/1.1\r\nHost: a\r\n\r\n";
        var requests = ("GET /metrics" + rest + "GET " + path + rest).repeat(1000);
        try (var client = RawClient.connect(server.port())) {
            assertThat(client.send(requests).readToEnd().split("HTTP/1.1 200", -1).length)
                    .isLessThan(2000);
        } catch (SocketException _) {
            // A close with unread requests resets the connection.
        }
        assertThat(raw("GET", "/devices", "", "")).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET /metrics HTTP/1.1\r\nHost: a\r\n\r\n"})
    void malformedChunkClosesTheConnection(String earlierRequest) throws Exception {
        try (var client = RawClient.connect(server.port())) {
            client.send(earlierRequest + "POST /api/v1/sessions HTTP/1.1\r\nHost: a\r\n"
                    + "Transfer-Encoding: chunked\r\n\r\nzz\r\n");

            assertThat(client.readToEnd()).doesNotContain("HTTP/1.1 500");
        }
        assertThat(raw("GET", "/devices", "", "")).isEqualTo(200);
    }

    @Test
    void logsTheEmailAddressOfKnownAccountsOnly() throws Exception {
        for (var email : List.of("My@Passw0rd.x", "ada@example.com")) {
            var form = new JsonObject().put("email", email).put("password", "wrong");
            server.send(server.request("POST", "/sessions", form.encode()));
        }

        assertThat(log.messages)
                .noneMatch(message -> message.contains("Passw0rd"))
                .contains("login of an unknown account from 127.0.0.1 rejected")
                .contains("login of ada@example.com from 127.0.0.1 rejected");
    }

    @Test
    void rejectsTwoHostHeaders() throws Exception {
        assertThat(raw("GET", "/devices", "Host: b\r\n", "")).isEqualTo(400);
    }

    @Test
    void rejectsTooLongPathsAndHeaders() throws Exception {
        assertThat(raw("GET", "/devices/" + "x".repeat(100_000), "", "")).isEqualTo(414);
        assertThat(raw("GET", "/devices", "X: " + "x".repeat(100_000) + "\r\n", ""))
                .isEqualTo(431);
    }

    /// Sends the request as it is, even if an HTTP client would not.
    private int raw(String method, String path, String headers, String body) throws Exception {
        try (var client = RawClient.connect(server.port())) {
            return client.send(method + " /api/v1" + path + " HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer all\r\n"
                            + headers + "Content-Length: " + body.length() + "\r\n\r\n" + body)
                    .reply()
                    .status();
        }
    }

    private static void assertRejected(String description, HttpResponse<String> response) {
        assertThat(response.statusCode())
                .as(description + ": " + response.body())
                .isBetween(400, 499);
        assertThat(response.headers().firstValue("X-Injected")).as(description).isEmpty();
        if (!response.body().isEmpty()) {
            var problem = new JsonObject(response.body());
            assertThat(problem.getString("code")).as(description).isNotBlank();
            assertThat(problem.getString("detail")).as(description).isNotBlank();
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
