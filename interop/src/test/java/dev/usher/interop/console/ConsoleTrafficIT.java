package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.usher.interop.console.ConsoleLocators.assertUsable;
import static dev.usher.interop.console.ConsoleLocators.button;
import static dev.usher.interop.console.ConsoleLocators.fact;
import static dev.usher.interop.console.ConsoleLocators.link;
import static dev.usher.interop.console.ConsoleLocators.row;
import static dev.usher.interop.console.ConsoleLocators.rowNames;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Health and traffic of running Directors, in lists and details.
@Tag("soak")
@Tag("peers")
class ConsoleTrafficIT extends BrowserTestCase {

    @Test
    void aDegradedClusterComesFirstButNoRowJumps() {
        fleet().cluster("calm");
        var directors = fleet().cluster("shaky");
        api().await("/clusters?state=healthy", list -> list.getInteger("total") == 2);
        var page = open("/clusters");
        assertThat(page.getByRole(AriaRole.COLUMNHEADER))
                .containsText(new String[] {"Name", "Health", "Directors", "Version", "Type", "Status", "Actions"});
        assertThat(row(page, "shaky").getByRole(AriaRole.CELL))
                .containsText(new String[] {"Healthy", "3 up", "1.0.0", "Managed", "Enabled"});

        directors.getLast().stopServer();

        assertThat(row(page, "shaky")).containsText("2 up 1 down");
        assertThat(row(page, "shaky")).containsText("shaky-3 is down");
        assertThat(link(page, "1 needs attention")).isVisible();
        assertThat(rowNames(page)).hasText(new String[] {"calm", "shaky"});
        assertUsable(page);
        button(page, "Sort again").click();
        assertThat(rowNames(page)).hasText(new String[] {"shaky", "calm"});

        link(page, "Directors 1 to look at").click();
        assertThat(rowNames(page).first()).hasText("shaky-3");
        assertThat(row(page, "shaky-3")).containsText(Pattern.compile("Down\\s+since"));
        link(page, "1 needs attention").click();
        assertThat(rowNames(page)).hasCount(1);
    }

    @Test
    void detailsShowSettingsDirectorsAndTraffic() {
        fleet().cluster("busy");
        gateway().route("busy");
        var page = open("/clusters/busy");
        assertThat(page.locator("h1")).containsText("busy");
        assertThat(fact(page, "Type")).hasText("Managed");
        assertThat(fact(page, "Port")).hasText("8081");
        assertThat(fact(page, "Status")).hasText("Enabled");
        var address = "127.0.0.1:" + api().get("/directors/busy-1").getInteger("port");
        assertThat(row(page, "busy-1").getByRole(AriaRole.CELL))
                .containsText(new String[] {"Healthy", "Sidecar online", address, "1.0.0"});

        assertThat(gateway().send("/status/500", "")).isEqualTo(500);
        assertThat(gateway().send("/status/500", "")).isEqualTo(500);
        sendUntilFiguresShow(page);
        assertThat(figure(page, "Failures")).hasText("2");

        figure(page, "Latency").click();
        assertThat(page).hasURL("/clusters/busy?chart=latency");
        var chart = page.getByLabel("Latency since");
        chart.press("ArrowLeft");
        assertThat(chart.locator("dt")).containsText(new String[] {"busy-1", "busy-2", "busy-3"});
        assertUsable(page);

        link(page, "busy-1").click();
        assertThat(fact(page, "Address")).hasText(address);
        assertThat(fact(page, "Cluster")).hasText("busy");
        sendUntilFiguresShow(page);
        assertUsable(page);

        page.navigate("/clusters");
        assertThat(row(page, "busy")).containsText("2 failed in 15 min");

        page.waitForCondition(() -> gateway().send("/status/500", "") == 500
                && row(page, "busy").innerText().contains("Requests failing"));
        gateway().route("busy", "htp");
        assertThat(row(page, "busy"))
                .containsText("routes to the service htp, which no Director has. They have: http.");
        page.waitForCondition(() -> gateway().log().contains("no Director of cluster busy has, and answer 503: [htp]"));
        gateway().route("misspelt");
        assertThat(page.getByText("There is no cluster misspelt.")).isVisible();
    }

    private void sendUntilFiguresShow(Page page) {
        page.waitForCondition(() -> gateway().send("/", "") == 200
                && List.of("Requests/s", "Latency", "Connections").stream()
                        .allMatch(label -> figure(page, label).innerText().matches(".*[1-9].*")));
    }

    private static Locator figure(Page page, String label) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(label))
                .locator("strong");
    }
}
