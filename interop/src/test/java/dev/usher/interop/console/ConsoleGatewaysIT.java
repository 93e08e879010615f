package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.usher.interop.console.ConsoleLocators.assertUsable;
import static dev.usher.interop.console.ConsoleLocators.link;
import static dev.usher.interop.console.ConsoleLocators.row;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.model.TokenValue;
import java.security.SecureRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The view of gateways and listeners, and the form that explains traffic.
class ConsoleGatewaysIT extends BrowserTestCase {
    @Test
    void aRefusalIsCountedAtItsListenerAndExplained() {
        assertThat(gateway().send("/lost", "")).isEqualTo(503);
        var page = open("/gateways");
        var form = new FormPage(page);
        assertThat(row(page, "edge-1")).containsText("Running");

        screenshot(page, "gws");
        link(page, "edge-1").click();
        assertThat(row(page, "Everything")).containsText("none / http No such cluster");
        assertThat(row(page, "unknown_cluster")).containsText(Pattern.compile("[1-9]"));
        assertUsable(page);

        screenshot(page, "gw");
        link(page, "Explain the last refusals").click();
        assertThat(page.locator("summary").first()).containsText("GET /lost from 127.0.0.1 on agents");

        form.field("Question").selectOption("hypothetical");
        form.fill("Source address", "nowhere");
        form.click("Explain");
        form.assertError("Source address", "Expected an IP address");

        var secret = TokenValue.generate(new SecureRandom()).reveal();
        form.fill("Source address", "127.0.0.9", "Token", secret);
        form.click("Explain");
        form.assertError("Token", "never by its value");
        form.assertNotStored(secret);

        form.fill("Token", "");
        form.click("Explain");
        assertThat(page).hasURL("/explain?scope=hypothetical&listener=agents&source=127.0.0.9");
        page.reload();
        form.assertShows("Would be refused: unknown_cluster");
        assertThat(form.row("Route")).containsText("Refused");
        screenshot(page, "explain");
        assertUsable(page);
    }
}
