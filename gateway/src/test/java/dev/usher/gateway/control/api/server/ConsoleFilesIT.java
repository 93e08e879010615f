package dev.usher.gateway.control.api.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.core.exchange.RejectionCause;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The console's files, and the compression of files and API responses.
@Tag("quick")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleFilesIT {

    private static final String MODULE = "/assets/main.js";

    private final HttpClient client = HttpClient.newHttpClient();
    private final TestAdminServer server;

    ConsoleFilesIT() throws Exception {
        server = new TestAdminServer();
    }

    @AfterAll
    void stop() throws Exception {
        client.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/login?email=a@b",
                "/clusters",
                "/clusters/a.js/access",
                "/directors/new",
                "/devices",
                "/activity"
            })
    void everyViewIsThePageUnderTheStrictPolicy(String path) throws Exception {
        var response = get(path, "Accept", "*/*");

        assertThat(header(response, "Content-Type")).isEqualTo("text/html; charset=utf-8");
        assertThat(new String(response.body(), UTF_8)).contains("<html");
        assertThat(header(response, "Content-Security-Policy"))
                .contains("default-src 'self';", "frame-ancestors 'none'", "base-uri 'none'", "form-action 'self'");
        assertThat(header(response, "X-Content-Type-Options")).isEqualTo("nosniff");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/assets/",
                "/assets/ConsoleFile.class",
                "/assets/..%2Fapi/openapi.yaml",
                "/assets/views/login.js",
                "/manual/docs/absent.md",
                "/manual/pom.xml",
                "/manual/docs",
                "/clustersx"
            })
    void servesNothingElse(String path) throws Exception {
        assertThat(get(path, "Accept", "*/*").statusCode()).isEqualTo(404);
    }

    @Test
    void theScriptAndTheApiDescriptionHaveTheValidSizesOfACluster() throws Exception {
        assertThat(get(MODULE, "Accept", "*/*").body())
                .asString(UTF_8)
                .contains("SIZE = { rule: 'an odd number', min: 3, max: 15 };")
                .contains("MAJORITIES = { 3: 2, 5: 3, 7: 4, 9: 5, 11: 6, 13: 7, 15: 8 };");
        assertThat(get("/api/v1/openapi.yaml", "Authorization", "Bearer all").body())
                .asString(UTF_8)
                .contains("Needs an odd number of 3 to 15 Directors of the type");
    }

    @Test
    void theScriptHasWordsForEveryCause() throws Exception {
        var script = new String(get(MODULE, "Accept", "*/*").body(), UTF_8);

        assertThat(RejectionCause.values()).allMatch(cause -> script.contains("  " + cause.code() + ": '"));
    }

    @Test
    void everyLinkOfTheManualLeadsToAServedPageAndAnchor() throws Exception {
        var pages = new HashMap<String, String>();
        var links = new ArrayDeque<>(List.of("/manual"));
        while (!links.isEmpty()) {
            var link = links.remove().split("#", 2);
            if (!pages.containsKey(link[0])) {
                var response = get(link[0], "Accept", "*/*");
                assertThat(response.statusCode()).as(link[0]).isEqualTo(200);
                var text = new String(response.body(), UTF_8);
                pages.put(link[0], text);
                Pattern.compile("(?:href|src)=\"(/manual[^\"]*|#[^\"]*)\"")
                        .matcher(text)
                        .results()
                        .forEach(found -> links.add((found.group(1).startsWith("#") ? link[0] : "") + found.group(1)));
            }
            assertThat(link.length == 1 || pages.getOrDefault(link[0], "").contains(" id=\"" + link[1] + '"'))
                    .as(String.join("#", link))
                    .isTrue();
        }

        assertThat(pages).containsKeys("/manual/CHANGELOG.md", "/manual/docs/pictures/wizard.png");
        assertThat(pages.get("/manual/docs/operate/runbooks.md")).contains("<title>Runbooks – Usher", "<table");
        assertThat(pages.get("/manual/docs/recipes/senders.md")).contains("&lt;match **&gt;");
    }

    @Test
    void anUnchangedFileIsNotSentAgain() throws Exception {
        var first = get(MODULE, "Accept", "*/*");
        var tag = header(first, "ETag");

        assertThat(header(first, "Cache-Control")).isEqualTo("no-cache");
        assertThat(get(MODULE, "If-None-Match", tag).statusCode()).isEqualTo(304);
        assertThat(get("/", "If-None-Match", tag).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {MODULE, "/api/v1/directors"})
    void compressesForClientsThatAcceptIt(String path) throws Exception {
        var plain = get(path, "Authorization", "Bearer all", "Accept-Encoding", "br, gzip;q=0.0");
        var gzipped = get(path, "Authorization", "Bearer all", "Accept-Encoding", "br, gzip");

        assertThat(header(gzipped, "Content-Encoding")).isEqualTo("gzip");
        assertThat(new GZIPInputStream(new ByteArrayInputStream(gzipped.body())))
                .hasBinaryContent(plain.body());
    }

    @Test
    void operationsThatReturnSecretsAreNeverCompressed() {
        assertThat(server.operations())
                .filteredOn(ApiOperation::isCompressible)
                .extracting(operation -> operation.method() + " " + operation.path())
                .contains("GET /clusters")
                .doesNotContain(
                        "POST /sessions",
                        "GET /sessions/current",
                        "POST /directors",
                        "POST /directors/{name}/enrolment-key",
                        "POST /clusters/{name}/tokens");
    }

    private HttpResponse<byte[]> get(String path, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path));
        return client.send(
                request.timeout(Duration.ofMinutes(1)).headers(headers).build(), BodyHandlers.ofByteArray());
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }
}
