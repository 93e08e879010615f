package dev.usher.gateway.control.api.resource.session;

import static dev.usher.gateway.control.authentication.TestOperators.ADA;
import static dev.usher.gateway.control.authentication.TestOperators.BOB;
import static dev.usher.gateway.control.authentication.TestOperators.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.api.server.TestAdminServer;
import dev.usher.gateway.control.authentication.OperatorAccounts;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.testkit.RawClient;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SessionsIT {

    private final TestAdminServer server;

    SessionsIT() throws Exception {
        server = new TestAdminServer();
    }

    @AfterEach
    void close() throws Exception {
        server.close();
    }

    @Test
    void loginSetsAnHttpOnlyCookie() throws Exception {
        var response = login(ADA, PASSWORD);

        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(response.headers().firstValue("Set-Cookie").orElse(""))
                .matches("usher_session=[A-Za-z0-9_-]{43}; Path=/; HttpOnly; SameSite=Strict");
        var body = new JsonObject(response.body());
        assertThat(body.getString("email")).isEqualTo(ADA);
        assertThat(body.getJsonArray("permissions")).hasSize(Permission.values().length);
        assertThat(body.getString("csrf")).hasSize(43);
        assertThat(Instant.parse(body.getString("expires_at")).toEpochMilli())
                .isEqualTo(server.time.epochMillis() + Duration.ofMinutes(30).toMillis());
    }

    @Test
    void loginsAndSessionsGet503WhileTheUsersAreUnknown() throws Exception {
        var login = login(ADA, PASSWORD);

        server.logins().replaceAccounts(OperatorAccounts.unknown(null));

        assertProblem(login(ADA, PASSWORD), 503, "store_unreachable");
        assertProblem(send("GET", "/sessions/current", login, "", null), 503, "store_unreachable");
    }

    @Test
    void sessionLastsUntilLogout() throws Exception {
        var login = login(ADA, PASSWORD);

        var current = send("GET", "/sessions/current", login, "", null);
        assertThat(current.statusCode()).isEqualTo(200);
        assertThat(new JsonObject(current.body()).getString("csrf")).isEqualTo(csrf(login));

        var logout = send("DELETE", "/sessions/current", login, csrf(login), null);
        assertThat(logout.statusCode()).isEqualTo(204);
        assertThat(logout.headers().firstValue("Set-Cookie").orElse("")).contains("usher_session=;", "Max-Age=0");
        assertProblem(send("GET", "/sessions/current", login, "", null), 401, "session_unknown");
    }

    @Test
    void requestsOfAnIdlePageDoNotKeepASessionAlive() throws Exception {
        var cookie = login(ADA, PASSWORD).headers().firstValue("Set-Cookie").orElseThrow();
        var idle = server.request("GET", "/sessions/current", null)
                .header("Cookie", cookie.split(";", 2)[0])
                .header("X-Usher-Idle", "true");

        server.time.advance(Duration.ofMinutes(20));
        assertThat(server.send(idle).statusCode()).isEqualTo(200);
        server.time.advance(Duration.ofMinutes(20));
        assertProblem(server.send(idle), 401, "session_unknown");
    }

    @Test
    void failedLoginDoesNotRevealWhetherTheUserExists() throws Exception {
        var wrongPassword = login(ADA, "wrong");
        var wrongAddress = login("eve@example.com", PASSWORD);

        assertProblem(wrongPassword, 401, "login_refused");
        assertThat(wrongAddress.body()).isEqualTo(wrongPassword.body());
        assertThat(wrongAddress.statusCode()).isEqualTo(wrongPassword.statusCode());
    }

    @Test
    void throttlesRepeatedFailedLogins() throws Exception {
        for (int i = 0; i < 5; i++) {
            assertProblem(login(ADA, "wrong"), 401, "login_refused");
        }

        var response = login(ADA, PASSWORD);

        assertProblem(response, 429, "too_many_attempts");
        assertThat(response.headers().firstValue("Retry-After")).contains("2");
    }

    @Test
    void rejectsChangesWithoutTheCsrfToken() throws Exception {
        var login = login(ADA, PASSWORD);

        assertProblem(send("POST", "/directors/director-1/drain", login, "", null), 403, "csrf");
        assertProblem(send("POST", "/directors/director-1/drain", login, "wrong", null), 403, "csrf");
        assertProblem(send("DELETE", "/sessions/current", login, "", null), 403, "csrf");
        assertThat(send("POST", "/directors/director-1/drain", login, csrf(login), null)
                        .statusCode())
                .isEqualTo(202);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://evil.example.com", "null", "http://127.0.0.1:1", "http://127.0.0.1.evil.example.com"})
    void rejectsChangesFromOtherOrigins(String origin) throws Exception {
        var login = login(ADA, PASSWORD);

        assertProblem(send("POST", "/directors/director-1/drain", login, csrf(login), origin), 403, "csrf");
        var foreignLogin =
                server.request("POST", "/sessions", loginBody(ADA, PASSWORD)).header("Origin", origin);
        assertProblem(server.send(foreignLogin), 403, "csrf");
    }

    @Test
    void acceptsChangesFromItsOwnOrigin() throws Exception {
        var login = login(ADA, PASSWORD);

        assertThat(send("POST", "/directors/director-1/drain", login, csrf(login), "http://127.0.0.1:" + server.port())
                        .statusCode())
                .isEqualTo(202);
    }

    @Test
    void sessionHasThePermissionsOfItsUser() throws Exception {
        var login = login(BOB, "bob's " + PASSWORD);

        assertThat(send("GET", "/clusters", login, "", null).statusCode()).isEqualTo(200);
        assertProblem(send("GET", "/directors", login, "", null), 403, "permission_missing");
        assertProblem(send("POST", "/directors/director-1/drain", login, csrf(login), null), 403, "permission_missing");
    }

    @Test
    void apiTokensNeedNoCsrfToken() throws Exception {
        var request =
                server.request("POST", "/directors/director-1/drain", null).header("Authorization", "Bearer all");

        assertThat(server.send(request).statusCode()).isEqualTo(202);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "[]",
                "{\"email\": \"ada@example.com\"}",
                "{\"email\": \"hidden\", \"password\": 7}",
                "{\"email\": \"ada@example.com\", \"password\": \"hidden\", \"admin\": true}"
            })
    void errorsDoNotRepeatTheLoginBody(String body) throws Exception {
        var response = server.send(server.request("POST", "/sessions", body));

        assertProblem(response, 422, "invalid_body");
        assertThat(response.body()).doesNotContain("hidden");
    }

    @Test
    void rejectsTooLargeLoginBodies() throws Exception {
        assertProblem(login(ADA, "x".repeat(LoginRequestBody.BODY_BYTES_MAX)), 413, "body_too_large");
    }

    /// Only 127.0.0.1 is a trusted proxy.
    @Test
    void plainHttpRefusesLoginsForForeignHostNames() throws Exception {
        for (var host : new String[] {"evil.example:8480", "localhost.evil.example", "127.0.0.1.evil.example"}) {
            assertThat(loginFrom("127.0.0.2", host)).contains("HTTP/1.1 403", "foreign_host", "admin.trusted_proxies");
        }
        for (var host : new String[] {"LocalHost:1", "usher.localhost", "127.0.0.1:8480", "[::1]:8480"}) {
            assertThat(loginFrom("127.0.0.2", host)).startsWith("HTTP/1.1 201");
        }
        assertThat(loginFrom("127.0.0.1", "usher.example")).startsWith("HTTP/1.1 201");
    }

    private String loginFrom(String source, String host) throws Exception {
        var body = new JsonObject().put("email", ADA).put("password", PASSWORD).encode();
        try (var client = RawClient.connectFrom(source, server.port())) {
            return client.send("POST /api/v1/sessions HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n"
                            + "Content-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                    .readToEnd();
        }
    }

    private HttpResponse<String> login(String email, String password) throws Exception {
        return server.send(server.request("POST", "/sessions", loginBody(email, password)));
    }

    private static String loginBody(String email, String password) {
        return new JsonObject().put("email", email).put("password", password).encode();
    }

    private HttpResponse<String> send(
            String method, String path, HttpResponse<String> login, String csrf, @Nullable String origin)
            throws Exception {
        var cookie = login.headers().firstValue("Set-Cookie").orElse("").split(";", 2)[0];
        var request = server.request(method, path, null).header("Cookie", cookie);
        if (!csrf.isEmpty()) {
            request.header("X-CSRF-Token", csrf);
        }
        if (origin != null) {
            request.header("Origin", origin);
        }
        return server.send(request);
    }

    private static String csrf(HttpResponse<String> login) {
        return new JsonObject(login.body()).getString("csrf");
    }

    private static void assertProblem(HttpResponse<String> response, int status, String code) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(new JsonObject(response.body()).getString("code")).isEqualTo(code);
    }
}
