package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.regex.Pattern;

/// Operates the forms, menus and dialogs of a page by their exact labels.
record FormPage(Page page) {

    Locator role(AriaRole role, String name) {
        return page.getByRole(role, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    Locator field(String label) {
        return page.getByLabel(label, new Page.GetByLabelOptions().setExact(true))
                .and(page.locator("input, select, textarea"));
    }

    Locator button(String label) {
        return role(AriaRole.BUTTON, label);
    }

    Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }

    Locator row(String name) {
        return page.getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHas(role(AriaRole.ROWHEADER, name)));
    }

    void fill(String... labelsAndValues) {
        for (int i = 0; i < labelsAndValues.length; i += 2) {
            field(labelsAndValues[i]).fill(labelsAndValues[i + 1]);
        }
    }

    /// Of two buttons with this label, clicks the one in the dialog.
    void click(String label) {
        button(label).last().click();
    }

    void choose(String menu, String item) {
        click(menu);
        role(AriaRole.MENUITEM, item).click();
    }

    /// Clicks a button of the dialog, and waits until that has closed.
    void confirm(String label) {
        click(label);
        assertThat(dialog()).hasCount(0);
    }

    /// Saves the settings of a cluster, and waits until none is unsaved.
    void save(int changes) {
        click("Save " + changes + (changes == 1 ? " change" : " changes"));
        assertThat(button("Discard")).hasCount(0);
    }

    /// Clicks the button, and returns what it has put on the clipboard.
    String copy(String label) {
        click(label);
        assertShows("Copied");
        return String.valueOf(page.evaluate("navigator.clipboard.readText()"));
    }

    void assertShows(String text) {
        assertThat(page.locator("body")).containsText(text);
    }

    void assertDescribed(String label, String text) {
        assertThat(field(label)).hasAccessibleDescription(Pattern.compile(text));
    }

    void assertError(String label, String text) {
        assertThat(field(label)).hasAttribute("aria-invalid", "true");
        assertDescribed(label, text);
    }

    /// A failure does not print the secret.
    void assertNotStored(String secret) {
        var stored = page.evaluate("JSON.stringify([sessionStorage, localStorage, document.cookie, history.state,"
                + " navigation.entries().map(e => e.url), performance.getEntries().map(e => e.name)])");
        assertThat(String.valueOf(stored).contains(secret))
                .as("a URL or the storage has the secret")
                .isFalse();
    }

    void assertAccessibleAndFitsAPhone() {
        BrowserTestCase.assertAccessible(page);
        var size = requireNonNull(page.viewportSize());
        page.setViewportSize(390, 800);
        assertThat(page.evaluate("Math.max(0, ...[...document.querySelectorAll('html, dialog')]"
                        + ".map(e => e.scrollWidth - e.clientWidth))"))
                .as("pixels of horizontal overflow")
                .isEqualTo(0);
        page.setViewportSize(size.width, size.height);
    }
}
