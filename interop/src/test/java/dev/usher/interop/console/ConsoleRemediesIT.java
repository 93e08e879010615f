package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.usher.interop.console.ConsoleLocators.heading;
import static dev.usher.interop.console.ConsoleLocators.link;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import dev.usher.foundation.time.Ticker;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Follows findings to their remedies with nothing but the Overview. Each test has a gateway of its own, because a
/// finding stays for a minute. The pictures are saved in `target/screenshots`.
@Tag("soak")
@Tag("peers")
class ConsoleRemediesIT extends BrowserTestCase {
    private static final String OPEN = "{\"tokens\": {\"enabled\": false}}";

    private final AtomicLong admittedNanos = new AtomicLong(Ticker.system().nanos());
    private final HttpServer first = director();
    private final HttpServer second = director();

    @AutoClose
    private final ConsoleGateway own = new ConsoleGateway();

    /// The Directors together take one request in this time, and refuse the others.
    private volatile long requestNanos;

    ConsoleRemediesIT() throws IOException {}

    @AfterEach
    void stopDirectors() {
        first.stop(0);
        second.stop(0);
    }

    @Test
    void aLockoutNamesItsListAndItsChangeAndIsReverted() {
        createMain(OPEN);
        own.api().post("/devices", """
                {"name": "fw-1", "type": "<img src=x>", "address": "127.0.0.1", "cluster": "main"}""");
        own.api().await("/clusters/main", _ -> own.send("/", "") == 200);
        var form = overview(ConsoleUser.ADMIN);

        try (var _ = agent("")) {
            own.api().patch("/clusters/main", "{\"access\": {\"deny\": [\"127.0.0.0/30\"]}}");
            own.api().patch("/clusters/main", "{\"balancing\": {\"slow_start\": \"5s\"}}");

            var finding = finding(form, "are on the deny list of main");
            assertThat(finding)
                    .containsText(Pattern.compile("The entry 127.0.0.0/30 blocks fw-1 \\(127.0.0.1\\).\\s+"
                            + "script@example.com added it at (\\d+ \\w+ \\d+, )?\\d\\d:\\d\\d\\."));
            assertThat(finding).not().containsText(Pattern.compile("access\\.|usher |acl_denied"));
            assertUsableAndSave(form.page(), "lockout");
            followRunbook(form.page(), finding, "A list refuses senders");
            assertThat(finding(overview(ConsoleUser.READER), "deny list of main")
                            .locator("button"))
                    .hasCount(0);

            form.click("Revert…");
            assertThat(form.dialog()).containsText("Unblocked 127.0.0.0/30");
            form.confirm("Revert");

            form.assertShows("The lists admit fw-1 (127.0.0.1) now.");
            assertThat(own.send("/", "")).isEqualTo(200);
            assertThat(form.button("Revert…")).hasCount(0);
        }
    }

    @Test
    void changesOfTheAllowListAndOfTheNeedForTokensAreReverted() {
        createMain("""
                {"tokens": {"enabled": false}, "restriction": {"enabled": true, "sources": ["127.0.0.0/8", "10.0.0.1"]}}""");
        own.api().await("/clusters/main", _ -> own.send("/", "") == 200);
        var form = overview(ConsoleUser.ADMIN);

        try (var _ = agent("")) {
            own.api().patch("/clusters/main", "{\"access\": {\"restriction\": {\"sources\": [\"10.0.0.1\"]}}}");
            assertThat(finding(form, "are not on the allow-list of main"))
                    .containsText("No entry covers 127.0.0.1. script@example.com changed that list at");
            form.click("Revert…");
            form.confirm("Revert");
            form.assertShows("The lists admit 127.0.0.1 now.");

            own.api().patch("/clusters/main", "{\"access\": {\"tokens\": {\"enabled\": true}}}");
            assertThat(finding(form, "have no token")).containsText("turned on the access tokens of main at");
            form.click("Revert…");
            form.confirm("Revert");
            own.api().await("/clusters/main", _ -> own.send("/", "") == 200);
        }
    }

    @Test
    void whatAnOperatorHasTakenOutReturnsByOneButton() {
        var names = createMain("{\"tokens\": {\"enabled\": true}}");
        var created = own.api().post("/clusters/main/tokens", "{\"name\": \"agents\", \"expires\": \"1_month\"}");
        var token = created.getString("value");
        own.api().post("/clusters/main/tokens/" + created.getString("id") + "/rotate", "{\"overlap\": \"48h\"}");
        own.api().await("/clusters/main", cluster -> cluster.getInteger("directors_up") == 2);
        var form = overview(ConsoleUser.ADMIN);

        try (var _ = agent(token)) {
            own.api().post("/directors/" + names.getFirst() + "/drain", "{}");
            own.api().post("/directors/" + names.getLast() + "/disable", "");
            assertThat(finding(form, "2 of 2 Directors of main are out"))
                    .containsText("script@example.com drained " + names.getFirst() + " at");
            assertThat(finding(form, "expires soon")).not().containsText("usher ");
            assertUsableAndSave(form.page(), "drained");
            form.click("Undrain " + names.getFirst());
            form.click("Enable " + names.getLast());
            own.api().await("/clusters/main", cluster -> cluster.getInteger("directors_up") == 2);

            finding(form, "expires soon").getByText("Extend agents").click();
            form.confirm("Extend token");
            assertThat(form.page().locator(".findings").first()).not().containsText("expires soon");

            own.api().post("/clusters/main/disable", "");
            assertThat(finding(form, "the cluster main is disabled"))
                    .containsText("script@example.com disabled main at");
            form.click("Enable main");
            form.assertShows("The cluster is enabled now.");
        }
    }

    @Test
    void theClusterShowsWhoIsHeldBack() {
        createMain("{\"tokens\": {\"enabled\": true}}");
        var heavy = tokenOf("heavy", "<b>acme</b>");
        var light = tokenOf("light", "corner-shop");
        own.api().await("/clusters/main", _ -> own.send("/", heavy) == 200 && own.send("/", light) == 200);
        requestNanos = Duration.ofMillis(25).toNanos();
        var form = overview(ConsoleUser.ADMIN);

        var agents = IntStream.range(0, 13)
                .mapToObj(i -> agent(i == 0 ? light : heavy))
                .toList();
        try {
            assertThat(finding(form, "the tenant <b>acme</b> must wait")).isVisible();
            assertUsableAndSave(form.page(), "flooded");
            form.page().navigate("/clusters/main");

            var rows = form.page().locator("table[aria-label=Tenants] tbody tr");
            assertThat(rows).containsText(new Pattern[] {
                Pattern.compile("<b>acme</b>\\s+Held back\\s*[1-9]"),
                Pattern.compile("corner-shop\\s+Not held back\\s*[1-9]")
            });
            rows.last().scrollIntoViewIfNeeded();
            assertUsableAndSave(form.page(), "tenants");
        } finally {
            agents.forEach(SteadySender::close);
        }
    }

    @Test
    void aRolloutAsksForNothing() throws IOException {
        try (var fleet = new DirectorFleet(own)) {
            fleet.cluster("north");
            own.route("north");
            var form = overview(ConsoleUser.ADMIN);

            own.api().post("/clusters/north/rollout/start", "{\"version\": \"1.0.1\"}");

            var finding = finding(form, "a rollout of 1.0.1 is running in north");
            assertThat(finding).containsText("0 of 3 Directors are updated, and it is the turn of north-");
            assertThat(form.page().locator(".findings .notice")).hasCount(2);
            assertThat(form.page().locator(".findings button")).hasCount(0);
            assertUsableAndSave(form.page(), "rollout");
            form.page().close();
        }
    }

    /// Returns the names of its Directors.
    private List<String> createMain(String access) {
        var ports = List.of(first.getAddress().getPort(), second.getAddress().getPort());
        own.api().post("/clusters", """
                {"name": "main", "directors": ["127.0.0.1:%d", "127.0.0.1:%d"], "access": %s,
                 "health": {"service": "http"}}""".formatted(ports.getFirst(), ports.getLast(), access));
        own.route("main");
        return ports.stream().map(port -> "main-127.0.0.1-" + port).toList();
    }

    private String tokenOf(String name, String tenant) {
        var body = JsonObject.of("name", name, "expires", "unlimited", "attributes", JsonObject.of("tenant", tenant));
        return own.api().post("/clusters/main/tokens", body.encode()).getString("value");
    }

    private HttpServer director() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(hasRoom() ? 200 : 503, -1);
            }
        });
        server.start();
        return server;
    }

    /// A token bucket for five requests.
    private boolean hasRoom() {
        long now = Ticker.system().nanos();
        long cost = requestNanos;
        long before = admittedNanos.getAndUpdate(last -> last - now > 0 ? last : Math.max(last, now - 5 * cost) + cost);
        return cost == 0 || before - now <= 0;
    }

    /// @param token empty for none
    private SteadySender agent(String token) {
        return new SteadySender("agent", text -> {
            var request = HttpRequest.newBuilder(URI.create(own.agentUrl() + "/v1/logs"))
                    .POST(HttpRequest.BodyPublishers.ofString(text.repeat(100)));
            try {
                ConsoleApi.send(token.isEmpty() ? request : request.header("Authorization", "Bearer " + token));
            } catch (UncheckedIOException _) {
                // A list that refuses the address closes its connection.
            }
        });
    }

    private FormPage overview(ConsoleUser user) {
        return new FormPage(open(login(own, user), "/overview"));
    }

    private static Locator finding(FormPage form, String text) {
        return form.page()
                .locator(".findings .notice")
                .filter(new Locator.FilterOptions().setHasText(text))
                .first();
    }

    private static void followRunbook(Page page, Locator finding, String title) {
        var manual = page.waitForPopup(() -> finding.getByText("Runbook").click());
        assertThat(heading(manual, title)).isInViewport();
        assertUsableAndSave(manual, "runbook");
        link(manual, "Manual").click();
        link(manual, "Console").last().click();
        manual.waitForCondition(() -> Boolean.TRUE.equals(manual.evaluate("document.images[0]?.naturalWidth > 0")));
        manual.close();
    }
}
