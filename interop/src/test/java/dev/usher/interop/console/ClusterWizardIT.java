package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.usher.membership.mesh.TestMeshAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Creates clusters in the console.
class ClusterWizardIT extends BrowserTestCase {

    @Test
    void aManagedClusterIsCreatedByKeyboardAlone() {
        fleet().managed("key-1", "key-2", "key-3");
        var form = new FormPage(open("/clusters/new"));
        var keys = form.page().keyboard();

        assertThat(form.field("Cluster name")).isFocused();
        keys.type("keys");
        for (var name : List.of("key-1", "key-2", "key-3")) {
            tabTo(form.field(name), "Space");
        }
        tabTo(form.button("Next"), "Enter");
        assertThat(form.field("Enable TLS")).isFocused();
        assertThat(form.field("Certificate")).hasCount(0);
        tabTo(form.button("Next"), "Enter");
        assertThat(form.field("Enable access restriction")).isFocused();
        keys.press("Space");
        tabTo(form.button("Add CIDR block"), "Enter");
        keys.type("127.0.0.0/8\n");
        assertThat(form.button("Copy")).isFocused();
        keys.press("Enter");
        form.assertShows("Copied");
        var token = String.valueOf(form.page().evaluate("navigator.clipboard.readText()"));
        form.assertShows("- match: {ingest: [otlp_http, ");
        form.assertShows("target: {cluster_of: token, service: http}");
        gateway().route("keys");
        form.assertShows("curl -i");
        form.assertAccessibleAndFitsAPhone();
        tabTo(form.button("I have saved it"), "Enter");
        keys.press("Enter");

        form.assertShows("Cluster Details");
        form.assertNotStored(token);
        api().await("/clusters/keys", _ -> gateway().send("/", token) == 200);
        assertThat(gateway().send("/", "")).isEqualTo(401);
        assertThat(api().get("/clusters/keys").encode()).contains("{\"enabled\":true,\"sources\":[\"127.0.0.0/8\"]}");
        assertThat(api().get("/clusters/keys").encode()).contains("\"fair_share\":true");
    }

    @Test
    @Tag("soak")
    void directorsThatCannotBeSelectedSayWhy() {
        fleet().selfManaged("why-1", "why-2", "why-3");
        api().post("/clusters", """
                {"name": "taken", "directors": [{"name": "why-1"}, {"name": "why-2"}, {"name": "why-3"}]}""");
        var lost = fleet().managed("why-lost", "why-device").getFirst();
        api().post("/devices", "{\"name\": \"switch\", \"type\": \"switch\", \"director\": \"why-device\"}");
        var form = new FormPage(open("/clusters/new"));
        form.page().getByRole(AriaRole.RADIO).first().check();
        assertThat(form.field("why-lost")).isEnabled();

        lost.stopSidecar();

        form.assertDescribed("why-lost", "^Not connected$");
        form.assertDescribed("why-1", "In cluster taken. Self-managed, unlike this cluster");
        form.assertDescribed("why-device", "Configured already.*switch");
        List.of("why-lost", "why-1", "why-device")
                .forEach(name -> assertThat(form.field(name)).isDisabled());
        form.assertShows("Fewer than three Directors");
        form.fill("Cluster name", "TAKEN");
        form.click("Next");
        form.assertError("Cluster name", "unique name");
    }

    @Test
    @Tag("soak")
    void errorsStandAtTheirFieldsAndTheFirstFaultyStepOpens() {
        fleet().managed("err-1", "err-2", "err-3");
        fleet().managed("err-4");
        var form = new FormPage(open("/clusters/new?step=3"));

        form.click("Create cluster");
        form.assertError("Cluster name", "Expected");
        assertThat(form.field("Cluster name")).isFocused();
        form.assertShows("You have chosen 0");
        assertThat(form.field("Port")).hasValue("8081");
        List.of("err-1", "err-2", "err-3", "err-4")
                .forEach(name -> form.field(name).check());
        assertThat(form.field("Address of err-1")).hasValue("127.0.0.1");
        form.fill("Cluster name", "ab", "Port", "70000", "Address of err-1", "no host", "Port of err-2", "x");
        form.click("Next");
        form.assertError("Cluster name", "3 to 64");
        form.assertError("Port", "1 to 6553");
        form.assertError("Address of err-1", "host name");
        form.assertShows("Choose an odd number of Directors, 3 to 15. You have chosen 4.");
        form.fill("Address of err-1", "192.0.2.1");
        form.assertError("Port of err-2", "Expected");
        form.assertAccessibleAndFitsAPhone();

        form.field("err-4").uncheck();
        form.fill("Cluster name", "errors", "Port", "8081", "Port of err-2", "9000", "Port of err-3", "9000");
        form.click("Next");
        form.assertError("Port of err-3", "err-2 of cluster errors uses it");
        form.fill("Port of err-3", "9010");
        form.click("Next");
        assertThat(form.field("Enable TLS")).isFocused();
        form.field("Enable TLS").uncheck();
        form.fill("Service", "other");
        form.click("Next");
        form.assertError("Accept plain text between machines", "Enable TLS, or accept");
        form.assertError("Service", "a service of every Director");

        form.field("Accept plain text between machines").check();
        form.fill("Service", "http");
        form.click("Next");
        assertThat(form.field("Enable access restriction")).isFocused();
        form.field("Enable access restriction").check();
        form.assertShows("nobody can connect");
        form.click("Add range");
        form.click("Add CIDR block");
        form.fill("Source 1", "10.0.0.9-10.0.0.1", "Source 2", "10.0.0.0/33", "Token name", "no name");
        form.click("Create cluster");
        form.assertError("Source 1", "the lower one first");
        form.fill("Source 1", "10.0.0.1-10.0.0.9");
        form.assertError("Source 2", "32");
        form.assertError("Token name", "1 to 64");
        form.assertAccessibleAndFitsAPhone();

        api().post("/devices", "{\"name\": \"late\", \"type\": \"switch\", \"director\": \"err-2\"}");
        form.click("Create cluster");
        form.assertDescribed("err-2", "Configured already");
        assertThat(api().items("/clusters")).isEmpty();
    }

    @Test
    @Tag("soak")
    void aReloadKeepsEverythingButThePrivateKey() throws IOException {
        var credentials = TestMeshAuthority.selfSigned(
                "CN=own", TestMeshAuthority.keyPair("EC"), Instant.EPOCH, Instant.parse("2090-01-01T00:00:00Z"));
        var certificate = TestMeshAuthority.pem(credentials.chain().getFirst());
        var key = TestMeshAuthority.pem(new JcaPKCS8Generator(credentials.key(), null));
        var otherKey = TestMeshAuthority.pem(
                new JcaPKCS8Generator(TestMeshAuthority.keyPair("EC").getPrivate(), null));
        var form = selfManagedAtSecondStep("own");
        form.click("Next");
        form.assertError("Certificate", "PEM");
        form.assertError("Private key", "PEM");
        form.assertAccessibleAndFitsAPhone();
        form.fill("Certificate", certificate, "Private key", otherKey);
        form.click("Next");
        form.assertError("Private key", "certificate");
        form.fill("Private key", key);
        form.click("Next");
        assertThat(form.field("Expiration")).hasValue("3_months");
        form.field("Expiration").selectOption("Unlimited");
        form.assertNotStored(key.lines().toList().get(1));

        form.page().reload();

        form.click("Create cluster");
        assertThat(form.field("Private key")).isFocused();
        assertThat(form.field("Private key")).isEmpty();
        assertThat(form.field("Certificate")).hasValue(certificate);
        form.fill("Private key", key);
        form.click("Next");
        form.click("Create cluster");
        form.click("I have saved it");
        var download = form.page().waitForDownload(() -> form.click("Download config"));
        assertThat(Files.readString(download.path())).contains("own-1", "own-3").doesNotContain("PRIVATE KEY");
        assertThat(api().get("/clusters/own").getJsonObject("tls").getString("certificate"))
                .isEqualToIgnoringWhitespace(certificate);
        assertThat(api().items("/clusters/own/tokens").getFirst().getString("expires_at"))
                .isNull();
        form.page().reload();
        form.click("Create pool");
        assertThat(form.field("Cluster name")).isEmpty();
    }

    @Test
    @Tag("soak")
    void aTokenThatFailedIsTriedAgain() {
        var form = selfManagedAtSecondStep("retry");
        form.field("Enable TLS").uncheck();
        form.click("Next");
        form.page()
                .route(
                        "**/tokens",
                        route -> {
                            route.fetch(); // The gateway creates it, and its answer is lost.
                            route.abort();
                        },
                        new Page.RouteOptions().setTimes(1));

        form.click("Create cluster");
        form.assertShows("The cluster requires a token, and you have none yet.");
        assertThat(form.button("Try again")).isFocused();
        form.click("Try again");
        form.assertError("Token name", "unique name");
        form.fill("Token name", "second");
        form.click("Try again");

        assertThat(form.field("Token second")).not().isEmpty();
    }

    @Test
    @Tag("soak")
    void theLastScreenFollowsTheRoutesAndTheTraffic() {
        gateway().routes("""
                {target: {cluster_of: token, service: absent}}, {target: {cluster: other, service: http}}, \
                {target: {cluster_of: token, service: http}}""");
        var form = selfManagedAtSecondStep("last");
        form.field("Enable TLS").uncheck();
        form.click("Next");
        form.click("Create cluster");
        form.assertShows("No listener reaches last yet");
        var token = form.field("Token agents").inputValue();

        gateway().routes("{match: {host: logs.example, path_prefix: /eu/}, target: {cluster: last, service: http}}");
        form.assertShows("endpoint: " + gateway().agentUrl().replace("127.0.0.1", "logs.example") + "/eu");
        gateway().routes("{match: {ingest: otlp_grpc}, target: {cluster_of: token, service: http}}");
        form.assertShows("otlp_grpc:");
        form.assertShows("Waiting for the first request");

        gateway().route("last");
        api().await("/clusters/last", _ -> gateway().send("/status/500", token) == 500);
        assertThat(gateway().send("/", "")).isEqualTo(401);
        form.assertShows("Senders reach the cluster, but fail.");
        assertThat(gateway().send("/", token)).isEqualTo(200);
        form.assertShows("Receiving. The Directors got 1 request.");
    }

    private FormPage selfManagedAtSecondStep(String name) {
        var directors = fleet().selfManaged(name + "-1", name + "-2", name + "-3");
        var form = new FormPage(open("/clusters/new"));
        form.fill("Cluster name", name);
        assertThat(form.page().getByLabel("Self-managed")).isChecked();
        directors.forEach(director -> form.field(director.name()).check());
        form.click("Next");
        assertThat(form.field("Enable TLS")).isFocused();
        return form;
    }

    private static void tabTo(Locator target, String thenPress) {
        var keys = target.page().keyboard();
        for (int i = 0; i < 15 && target.and(target.page().locator(":focus")).count() == 0; i++) {
            keys.press("Tab");
        }
        assertThat(target).isFocused();
        keys.press(thenPress);
    }
}
