package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What must be in sight, also with long names and lists.
@Tag("soak")
class ConsoleLayoutIT extends BrowserTestCase {

    @Test
    void aFailedUpdateBeginsWithItsCauseAndShowsTheDirectors() {
        fleet().cluster("broken");
        var form = new FormPage(open("/clusters/broken"));

        api().post("/clusters/broken/rollout/start", "{\"version\": \"1.0.99\"}");

        form.assertShows("to 1.0.99 has failed");
        assertThat(form.row("broken-3")).isInViewport();
        assertThat(form.page().locator("pre:has-text('no such package')")).isInViewport();
        assertThat(form.page().locator("main"))
                .containsText(Pattern.compile("no such package.*Next step.*Directors updated", Pattern.DOTALL));
        form.assertAccessibleAndFitsAPhone();
    }

    @Test
    void longNamesPushNothingOutOfTheWindow() {
        var name = "production_europe_west_frankfurt_security_operations_centre_0001";
        var cluster = "/clusters/" + name;
        api().post("/clusters", "{\"name\": \"%s\", \"directors\": [\"127.0.0.1:81\"]}".formatted(name));
        api().post("/devices", """
                {"name": "%1$s", "type": "%1$s", "cluster": "%1$s",
                 "address": "2001:db8:1111:2222:3333:4444:5555:6666"}""".formatted(name));
        var token = api().post(cluster + "/tokens", "{\"name\": \"%s\", \"expires\": \"unlimited\"}".formatted(name));
        api().post(cluster + "/tokens/" + token.getValue("id") + "/rotate", "{}");
        gateway().route(name);
        var page = open("/");

        for (var path : List.of(
                cluster + "/access",
                cluster,
                cluster + "/activity",
                "/clusters",
                "/directors",
                "/devices",
                "/activity",
                "/gateways/edge-1")) {
            page.navigate(path);
            assertThat(page.locator("main")).containsText(name);
            for (int width : List.of(1360, 1280, 1024, 390)) {
                page.setViewportSize(width, 800);
                assertThat(page.locator("html").evaluate("e => e.scrollWidth - e.clientWidth"))
                        .as("overflow of %s at %d px", path, width)
                        .isEqualTo(0);
            }
        }
    }
}
