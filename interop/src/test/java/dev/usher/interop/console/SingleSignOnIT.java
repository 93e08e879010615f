package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.usher.foundation.time.FreePorts;
import dev.usher.interop.PackagedTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Logs in with Chromium at the npm package `oidc-provider`.
@Tag("full")
class SingleSignOnIT extends BrowserTestCase {

    private static final String PACKAGE = "/opt/usher-tests/oidc-provider/node_modules/oidc-provider";

    private final int providerPort = FreePorts.reserveConsecutive(1);
    private final List<Process> processes = new ArrayList<>();

    @BeforeEach
    void configure() {
        gateway().configureAdmin("""
                oidc: {issuer: "http://localhost:%d", client_id: usher, client_secret: "a+b:c", redirect_url: "%s", \
                scopes: [groups], groups: [{name: ops, permissions: [DEVICE_READ, DEVICE_CREATE]}]}""".formatted(providerPort, api().url()));
    }

    @AfterEach
    void stop() {
        processes.forEach(Process::destroyForcibly);
        gateway().configureAdmin("");
    }

    @Test
    void theConsoleAndTheCommandLogInAndTheExportNamesTheUser(@TempDir Path home) throws Exception {
        startProvider();
        var page = logIn("grace");
        assertThat(page.getByText("Export CSV")).isVisible();

        var login = usher(home, "login", api().url(), "--no-browser");
        var tab = open(page.context(), awaitLine(login, "Log in with").replaceFirst(".* ", ""));
        tab.getByRole(AriaRole.LINK).click();
        assertThat(awaitLine(login, "Logged in")).contains("grace@example.com");
        assertThat(usher(home, "create", "device", "by-sso", "--type", "switch").waitFor())
                .isZero();

        var download = page.waitForDownload(() -> page.getByText("Export CSV").click());
        assertThat(download.suggestedFilename()).isEqualTo("usher-activity.csv");
        assertThat(Files.readString(download.path())).hasLineCount(2).contains("grace@example.com", "by-sso");
    }

    @Test
    @Tag("soak")
    void aGatewayStartsWithoutItsProviderAndRefusesEachFault() throws Exception {
        gateway().whileStopped(() -> {});
        var page = open(anonymous(), "/");
        page.getByText("Use single sign-on").click();
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("local users can log in");
        assertAccessible(page);
        login(gateway(), ConsoleUser.ADMIN);

        startProvider();
        page.getByText("Use single sign-on").click();
        page.waitForURL("**/interaction/*");
        page.navigate("/login?code=a&state=other");
        assertRefused(page, "state");
        for (var fault : List.of("nonce", "audience", "issuer", "signature", "expired")) {
            assertRefused(logIn(fault), fault);
            // A login ends the count of failures, which would delay the sixth.
            assertThat(logIn("grace").getByText("Export CSV")).isVisible();
        }
    }

    private static void assertRefused(Page page, String reason) {
        assertThat(page.getByRole(AriaRole.ALERT).textContent())
                .contains("refused")
                .containsIgnoringCase(reason);
        assertThat(page.request().get("/api/v1/sessions/current").status()).isEqualTo(401);
    }

    private Page logIn(String name) {
        var page = open(anonymous(), "/activity?action=CreatedDevice&object=by-sso");
        page.getByText("Use single sign-on").click();
        page.getByLabel("Name at the provider").fill(name);
        page.keyboard().press("Enter");
        return page;
    }

    private void startProvider() throws Exception {
        var script = "src/test/node/openid-provider.mjs";
        awaitLine(
                start(new ProcessBuilder(
                        "node", script, PACKAGE, Integer.toString(providerPort), api().url() + "/login")),
                "listening");
    }

    private Process usher(Path home, String... arguments) throws IOException {
        var builder = new ProcessBuilder(PackagedTree.launcher().toString());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        return start(builder);
    }

    private Process start(ProcessBuilder builder) throws IOException {
        processes.add(builder.redirectErrorStream(true).start());
        return processes.getLast();
    }

    private static String awaitLine(Process process, String start) throws IOException {
        var before = new ArrayList<String>();
        var output = process.inputReader(StandardCharsets.UTF_8);
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(start)) {
                return line;
            }
            before.add(line);
        }
        throw new AssertionError(before + " (expected: " + start + ")");
    }
}
