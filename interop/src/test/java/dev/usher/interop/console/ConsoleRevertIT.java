package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.usher.interop.console.ConsoleLocators.row;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A long entry in the activity tab, and its revert.
class ConsoleRevertIT extends BrowserTestCase {

    @Test
    void aLongEntryIsFoldedBehindWhatOpensAccessAndIsRevertedAfterAPreview() {
        api().post("/clusters", """
                {"name": "undo", "directors": ["127.0.0.1:81"],
                 "access": {"tokens": {"enabled": true},
                            "restriction": {"enabled": true, "sources": ["192.0.2.1"]}}}""");
        var blocks = IntStream.range(0, 500)
                .mapToObj(i -> "\"10." + i / 250 + "." + i % 250 + ".0/24\"")
                .collect(Collectors.joining(", "));
        api().patch("/clusters/undo", """
                {"access": {"tokens": {"enabled": false},
                            "restriction": {"sources": [%s, "0.0.0.0/0"]}}}""".formatted(blocks));
        var form = new FormPage(open("/clusters/undo/activity"));
        var page = form.page();

        form.assertShows("Turned access tokens off. Added source 0.0.0.0/0");
        assertThat(page.getByText("10.1.249.0/24")).isHidden();
        form.assertAccessibleAndFitsAPhone();

        form.click("Revert…");
        assertThat(page.locator("dialog")).containsText("Turned access tokens on. Added source 192.0.2.1");
        assertThat(page.locator("dialog")).containsText("would refuse");
        form.assertAccessibleAndFitsAPhone();
        form.click("Revert");

        assertThat(row(page, "Reverts entry")).isVisible();
        row(page, "Turned access tokens off").getByText("Revert…").click();
        form.assertShows("access.tokens.enabled changed since");
    }
}
