package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import dev.usher.membership.mesh.TestMeshAuthority;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Changes, disables and deletes clusters in the console.
class ClusterSettingsIT extends BrowserTestCase {

    private static final String DECLARED = """
            clusters:
              - name: declared
                directors:
                  - {name: file-1, address: 127.0.0.1, port: 2, services: {http: 1}}
                  - {name: file-2, address: 127.0.0.1, port: 4, services: {http: 1}}
                  - {name: file-3, address: 127.0.0.1, port: 6, services: {http: 1}}
            """;

    @Test
    void everyFieldSavesAndLeavesOtherSettingsAlone() {
        var path = createCluster("all");
        var before = api().patch(path, """
                {"health": {"healthy_after": 4}, "retry": {"budget_percent": 7},
                 "balancing": {"rebalance": {"percent_per_second": 9}}, "services": {"http": {"protocol": "http1"}},
                 "update": {"mode": "auto", "method": "immediate", "version": "1.0.0", "interval": "45s",
                            "allow_version_skip": true}}""");
        var form = new FormPage(open(path + "/configuration"));
        form.field("Start").selectOption("By schedule");
        form.fill("Version", "", "Schedule", "* * * * * *", "Services of all-2", "http=x");
        form.click("Save 4 changes");
        form.assertError("Version", "Expected");
        form.assertError("Schedule", "30");
        form.assertError("Services of all-2", "Expected");
        form.assertAccessibleAndFitsAPhone();

        form.fill("Version", "1.0.1", "Schedule", "0 2 29 2 *", "Time zone", "Europe/Berlin", "Canaries", "1");
        form.fill("Drain timeout", "11s", "Health timeout", "52s", "Soak", "13s", "Cluster port", "9000");
        form.fill("Service", "http", "Path", "/ready", "Check interval", "3s", "Check timeout", "2s");
        form.fill("Address of all-2", "127.0.0.2", "Port of all-2", "7", "Services of all-2", "http=1, otlp=2");
        form.field("Balancing").selectOption("Round robin");
        form.field("Accept plain text between machines").check();
        form.save(17);

        var after = api().get(path);
        var expected = before.copy().mergeIn(new JsonObject("""
                {"port": 9000, "plaintext": "accepted", "balancing": {"policy": "round_robin"},
                 "health": {"path": "/ready", "interval": "3s", "timeout": "2s"},
                 "update": {"method": "schedule", "version": "1.0.1", "cron": "0 2 29 2 *", "canary": 1, "soak": "13s",
                            "time_zone": "Europe/Berlin", "drain_timeout": "11s", "health_timeout": "52s"}}"""), true);
        for (var key :
                List.of("port", "plaintext", "balancing", "health", "update", "retry", "services", "tls", "access")) {
            assertThat(after.getValue(key)).as(key).isEqualTo(expected.getValue(key));
        }
        assertThat(addresses(after))
                .containsExactly(
                        addresses(before).getFirst(),
                        "127.0.0.2:7 {\"http\":1,\"otlp\":2}",
                        addresses(before).getLast());

        form.field("Start").selectOption("Immediately");
        form.field("Check").selectOption("TCP");
        form.fill("Version", "1.0.0");
        form.save(3);
        assertThat(api().get(path).encode()).contains("\"method\":\"immediate\"", "\"check\":\"tcp\"");
        form.field("Start").selectOption("Only by hand");
        form.save(1);
        assertThat(api().get(path).getValue("update")).isNull();
    }

    @Test
    @Tag("soak")
    void weightsAndHashingAreSavedAndTheClustersPageShowsTheWeightInForce() {
        var path = createCluster("weights");
        var form = new FormPage(open(path + "/configuration"));
        form.field("Balancing").selectOption("Consistent hash");
        form.field("Fair shares").uncheck();
        form.fill("Hash on", "header:x-tenant", "Slow start", "30s", "Weight of weights-2", "25");
        form.assertAccessibleAndFitsAPhone();
        form.save(5);

        var saved = api().get(path);
        assertThat(saved.getJsonObject("balancing").encode()).contains("consistent_hash", "header:x-tenant", "30s");
        assertThat(saved.getJsonObject("balancing").getBoolean("fair_share")).isFalse();
        assertThat(saved.getJsonArray("directors").getJsonObject(1).getInteger("weight"))
                .isEqualTo(25);
        // In a slow start it is less.
        var weight = new Locator.FilterOptions().setHasText(Pattern.compile("^ *([0-9]+ of )?25"));
        open(path).locator("tr:has-text('weights-2') td").filter(weight).waitFor();
    }

    @Test
    void certificatesAreSavedAndTheKeyIsNeverShown() throws IOException {
        var path = createCluster("pem");
        var authority = new TestMeshAuthority();
        var own = authority.issue(Instant.EPOCH, Instant.parse("2090-01-01T00:00:00Z"), "usher://pem/gateway/edge-1");
        var certificate = TestMeshAuthority.pem(own.chain().getFirst());
        var ca = TestMeshAuthority.pem(authority.certificate());
        var next = TestMeshAuthority.pem(new TestMeshAuthority().certificate());
        var form = new FormPage(open(path + "/configuration"));

        form.field("Enable TLS").check();
        form.fill("Certificate", certificate, "Certificate authority", ca, "Also trusted", next);
        form.fill("Private key", TestMeshAuthority.pem(new JcaPKCS8Generator(own.key(), null)));
        form.save(5);

        assertThat(form.field("Private key")).isEmpty();
        form.assertDescribed("Certificate", "Valid until 1 Jan 2090");
        var tls = api().get(path).getJsonObject("tls");
        assertThat(tls.getString("ca") + tls.getString("also_trusted")).isEqualToIgnoringWhitespace(ca + next);
        form.fill("Certificate", "");
        form.click("Save 1 change");
        form.assertError("Certificate", "Expected");
        form.click("Discard");
        form.fill("Also trusted", "");
        form.save(1);
        assertThat(api().get(path).getJsonObject("tls")).isEqualTo(tls.putNull("also_trusted"));
    }

    @Test
    @Tag("soak")
    void anImportedTokenIsCountedEditedAndRotated() {
        var guid = "B5A79AAD-D822-46CC-80D1-819F80D7BFB0";
        var path = createCluster("hec");
        api().patch(path, "{\"access\": {\"tokens\": {\"enabled\": true}}}");
        gateway().route("hec");
        var page = open(path + "/access");
        var form = new FormPage(page);

        form.click("Import…");
        form.fill(
                "Names and digests",
                "name,digest,attributes\noffice,a6988e09e34553cd67da5ff2252bf767ad679629dbf077823a4a14e0eff0803f,tenant='acme',");
        form.confirm("Import tokens");
        form.click("Edit office");
        form.fill("Bytes a second", "1MiB");
        form.confirm("Save");
        form.click("Rotate office");
        form.confirm("Rotate office");
        var next = form.copy("Copy");
        form.click("I have saved it");

        api().await(path, _ -> gateway().send("/", next) == 200);
        assertThat(gateway().send("/", guid)).isEqualTo(200);
        page.reload();
        List.of("1 request", "tenant=acme", "At most 1MiB a second", "Rotated; used by 127.0.0.1")
                .forEach(form::assertShows);
        screenshot(page, "tokens");
        form.assertAccessibleAndFitsAPhone();
    }

    @Test
    @Tag("soak")
    void anIssuerIsAddedEditedAndRemoved() {
        var path = createCluster("jwt");
        var page = open(path + "/access");
        var form = new FormPage(page);

        form.click("Add issuer…");
        form.fill("Issuer name", "prod", "Issuer URL", "https://127.0.0.1:1", "Audience", "usher");
        form.click("Add issuer");
        form.assertError("Subjects", "Expected");
        form.assertAccessibleAndFitsAPhone();
        form.fill(
                "Subjects",
                "system:serviceaccount:*:otel-agent\n<b>",
                "Attributes from claims",
                "tenant=/kubernetes.io/namespace");
        form.fill("Audience claim", "client_id", "Subject claim", "azp", "Proxy", "http://ada:secret@127.0.0.1:1");
        form.confirm("Add issuer");
        form.click("Edit issuer prod");
        form.fill("Fixed attributes", "region=eu");
        form.confirm("Save");
        form.assertShows("Every request needs a valid token");

        List.of("otel-agent, <b>", "region=eu, tenant from /kubernetes.io/namespace")
                .forEach(form::assertShows);
        form.assertShows("in client_id, through http://(not shown)@127.0.0.1:1");
        form.assertShows("subject from azp");
        screenshot(page, "issuers");
        form.assertAccessibleAndFitsAPhone();
        form.click("Remove issuer prod");
        form.confirm("Remove prod");
        form.assertShows("There is no issuer yet.");
    }

    @Test
    void aTokenIsShownOnceAndWorksUntilItIsRevoked() {
        var path = createCluster("tok");
        var form = new FormPage(open(path + "/access"));
        form.click("Turn on…");
        form.assertShows("Without a valid token, every request is refused.");
        form.save(1);
        gateway().route("tok");
        form.click("Create token");
        form.fill("Token name", "office", "Only from these sources", "nowhere", "Only on these listeners", "agents");
        form.click("Create token");
        form.assertError("Only from these sources", "expected an IP address");
        form.assertAccessibleAndFitsAPhone();
        form.fill("Only from these sources", "127.0.0.1 10.0.0.0 / 255.0.0.0");
        form.confirm("Create token");

        var token = form.copy("Copy");

        api().await(path, _ -> gateway().send("/", token) == 200);
        assertThat(form.row("office")).containsText("Listener agents; sources in 127.0.0.1 and 10.0.0.0/8");
        form.role(AriaRole.LINK, "Cluster Details").click(); // Playwright declines to leave.
        form.assertAccessibleAndFitsAPhone();
        form.click("I have saved it");
        assertThat(form.field("Token office")).hasCount(0);
        form.assertNotStored(token);
        form.click("Restrict access…");
        form.click("Save 1 change");
        assertThat(form.dialog()).containsText("This would refuse 1 sender");
        assertThat(form.dialog()).containsText("token office");
        screenshot(form.page(), "lockout");
        form.assertAccessibleAndFitsAPhone();
        assertThat(gateway().send("/", token)).isEqualTo(200);
        form.confirm("Save anyway");
        api().await(path, _ -> gateway().send("/", token) == 403);
        api().patch(path, "{\"access\": {\"restriction\": {\"enabled\": false}}}");
        api().await(path, _ -> gateway().send("/", token) == 200);
        form.click("Revoke office");
        assertThat(form.dialog()).containsText("Revoked token");
        form.confirm("Revoke office");
        assertThat(form.row("office")).containsText("Revoked on");
        assertThat(gateway().send("/", token)).isEqualTo(401);
        form.click("Restrict access…");
        assertThat(form.field("Enable access restriction")).isFocused();
        assertThat(form.button("Add address")).isVisible();
        form.save(1);
        api().await(path, _ -> gateway().send("/", "") == 403);
    }

    @Test
    @Tag("soak")
    void theSecondOfTwoEditorsSeesWhatChangedAndLosesNothing() {
        var path = createCluster("two");
        api().patch(path, "{\"access\": {\"restriction\": {\"enabled\": true, \"sources\": [\"10.0.0.1\"]}}}");
        var first = new FormPage(open(ConsoleUser.SECOND_ADMIN, path + "/access"));
        var second = new FormPage(open(path + "/access"));
        second.click("Edit sources");
        second.click("Add address");
        second.fill("Source 2", "10.0.0.3");

        first.click("Edit sources");
        first.fill("Source 1", "10.0.0.2");
        first.save(1);

        assertThat(second.row("Sources")).containsText("10.0.0.2 added, 10.0.0.1 removed");
        second.assertShows(ConsoleUser.SECOND_ADMIN.email());
        assertThat(second.field("Source 2")).hasValue("10.0.0.3");
        second.assertAccessibleAndFitsAPhone();
        second.click("Merge both");

        second.page().route("**/api/v1" + path, route -> {
            if (route.request().method().equals("PATCH")) {
                api().patch(path, "{\"access\": {\"tokens\": {\"enabled\": true}}}");
            }
            route.resume();
        });
        second.page().waitForResponse(response -> response.status() == 412, () -> second.click("Save 1 change"));
        assertThat(second.row("Access tokens")).containsText("on");
        second.click("Merge both");
        second.save(1);

        assertThat(api().get(path).getJsonObject("access")).isEqualTo(new JsonObject("""
                {"restriction": {"enabled": true, "sources": ["10.0.0.2", "10.0.0.3"]}, "deny": [],
                 "tokens": {"enabled": true, "issuers": []}}"""));
        assertThat(first.row("10.0.0.3")).containsText("Single address");
        first.assertAccessibleAndFitsAPhone();
    }

    @Test
    void theActivityLogHasASentenceForEachChangeAndFoldsMany() {
        var path = createCluster("log");
        api().patch(path, """
                {"port": 9000, "access": {"tokens": {"enabled": true}, "restriction": {"sources": ["10.0.0.1"]}}}""");
        api().patch(path, """
                {"update": {"mode": "auto", "method": "immediate", "version": "1.0.0", "soak": "7s"}}""");
        api().patch(path, "{\"services\": {\"http\": {\"tls\": {\"enabled\": true}}}}");
        var form = new FormPage(open(path + "/activity"));
        var soak = form.page().getByText("Set update.soak to 7s");

        form.assertShows("Changed port from 8081 to 9000");
        form.assertShows("Added source 10.0.0.1");
        form.assertShows("Turned access tokens on");
        form.assertShows("Set services.http.tls.enabled to true");
        form.assertShows("settings in update");
        assertThat(soak).isHidden();
        form.assertAccessibleAndFitsAPhone();
        form.fill("Search activity", "soak");
        assertThat(soak).isVisible();
    }

    @Test
    @Tag("soak")
    void aSessionThatEndsLosesNothingTyped() {
        var path = createCluster("end");
        var form = new FormPage(open(path + "/access"));
        form.click("Turn on…");
        form.click("Create token");
        form.fill("Token name", "half-typed");

        form.page().context().clearCookies();
        form.assertShows("Your session has ended");
        form.fill("Password", ConsoleUser.PASSWORD);
        form.click("Log in");

        assertThat(form.field("Token name")).hasValue("half-typed");
        form.confirm("Create token");
        form.save(1);
        assertThat(api().get(path).encode()).contains("\"tokens\":{\"enabled\":true,");
    }

    @Test
    void aClusterOfTheFileIsReadOnly() {
        gateway().declare(DECLARED);
        for (var tab : List.of("configuration", "access")) {
            var form = new FormPage(open("/clusters/declared/" + tab));

            form.assertShows("Change it there.");
            assertThat(form.page().locator("form :is(input, select, textarea, button):enabled:not([readonly])"))
                    .hasCount(0);
            form.click("Actions");
            assertThat(form.page().getByRole(AriaRole.MENU)).containsText("Disable cluster");
            assertThat(form.page().getByRole(AriaRole.MENU)).not().containsText(Pattern.compile("Delete|Download"));
        }
    }

    @Test
    @Tag("soak")
    void enablingRestoresEachDirector() {
        var path = createCluster("off", "off-2");
        var form = new FormPage(open(path));

        form.choose("Actions", "Disable cluster…");
        form.assertShows("Its 3 Directors are disabled too");
        form.confirm("Disable off");
        assertThat(form.row("off-1")).containsText("Disabled");
        form.choose("Actions", "Enable cluster");

        assertThat(form.row("off-1")).not().containsText("Disabled");
        assertThat(form.row("off-2")).containsText("Disabled");
        form.role(AriaRole.LINK, "Cluster Configuration").click();
        form.field("Enable off-2").check();
        form.save(1);
        assertThat(api().get("/directors/off-2").getBoolean("enabled")).isTrue();
    }

    @Test
    @Tag("soak")
    void driftShowsForEachDirectorWithTheFileThatEndsIt() throws IOException {
        var path = createCluster("old");
        var form = new FormPage(open(path + "/configuration"));
        form.fill("Path", "/ready");
        form.save(1);

        form.role(AriaRole.LINK, "Cluster Details").click();

        form.assertShows("Revision 2 on 0 of 3 Directors");
        List.of("old-1", "old-2", "old-3")
                .forEach(name -> assertThat(form.row(name)).containsText("Outdated"));
        assertThat(form.button("Download revision 2")).isVisible();
        var download = form.page().waitForDownload(() -> form.choose("Actions", "Download config"));
        assertThat(Files.readString(download.path())).contains("revision: 2", "/ready");
    }

    @Test
    @Tag("soak")
    void deletionListsTheDevicesInTheWayAndMovesThem() {
        var path = createCluster("gone");
        gateway().declare(DECLARED);
        for (var name : List.of("firewall", "switch")) {
            api().post(
                            "/devices",
                            JsonObject.of("name", name, "type", name, "cluster", "gone")
                                    .encode());
        }
        var form = new FormPage(open(path));

        form.choose("Actions", "Delete cluster…");
        assertThat(form.dialog().getByRole(AriaRole.LINK)).hasText(new String[] {"firewall", "switch"});
        form.assertAccessibleAndFitsAPhone();
        form.role(AriaRole.LINK, "switch").click();
        form.row("switch").getByRole(AriaRole.LINK).click();
        form.choose("Actions", "Delete cluster…");
        form.field("Move to").selectOption("declared");
        api().patch(path, "{\"port\": 9000}");
        form.click("Move 2 Devices");
        form.assertShows("Traffic will not move to declared");
        form.assertShows("Its 3 Directors become standalone");
        assertThat(form.button("Cancel")).isFocused();
        form.assertAccessibleAndFitsAPhone();
        api().patch(path, "{\"port\": 9002}");
        form.click("Delete gone");
        form.assertShows("Not deleted: somebody has changed gone");
        form.confirm("Delete gone");

        assertThat(form.row("declared")).isVisible();
        assertThat(form.row("gone")).hasCount(0);
        assertThat(api().items("/devices?cluster=declared")).hasSize(2);
        assertThat(api().items("/directors?installation_type=standalone")).hasSize(3);
    }

    /// Returns the path of a new self-managed cluster. Its sidecars never get its file, which makes it cheap.
    private String createCluster(String name, String... disabledDirectors) {
        var directors = fleet().selfManaged(name + "-1", name + "-2", name + "-3").stream()
                .map(director -> JsonObject.of("name", director.name()))
                .toList();
        for (var director : disabledDirectors) {
            api().post("/directors/" + director + "/disable", "");
        }
        api().post("/clusters", "{\"name\": \"%s\", \"directors\": %s}".formatted(name, directors));
        return "/clusters/" + name;
    }

    private static List<String> addresses(JsonObject cluster) {
        return cluster.getJsonArray("directors").stream()
                .map(JsonObject.class::cast)
                .map(each -> each.getString("address") + ":" + each.getValue("port") + " " + each.getValue("services"))
                .toList();
    }
}
