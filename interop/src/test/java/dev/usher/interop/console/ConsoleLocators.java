package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Clock;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;

/// Finds parts of the console by role and text, and waits for its event stream.
final class ConsoleLocators {

    private ConsoleLocators() {}

    static Locator button(Page page, String name) {
        return named(page, AriaRole.BUTTON, name);
    }

    static Locator link(Page page, String name) {
        return named(page, AriaRole.LINK, name);
    }

    static Locator heading(Page page, String name) {
        return named(page, AriaRole.HEADING, name);
    }

    static Locator rowNames(Page page) {
        return page.getByRole(AriaRole.ROWHEADER);
    }

    static Locator row(Page page, String text) {
        return page.locator("tbody tr").filter(new Locator.FilterOptions().setHasText(text));
    }

    static Locator fact(Page page, String label) {
        return page.locator("dt:text-is('" + label + "') + dd");
    }

    static void choose(Page page, String menu, String item) {
        button(page, menu).click();
        named(page, AriaRole.MENUITEM, item).click();
    }

    /// Checks the page with axe, and that neither it nor its dialog is wider than a phone.
    static void assertUsable(Page page) {
        BrowserTestCase.assertAccessible(page);
        var size = requireNonNull(page.viewportSize());
        page.setViewportSize(390, size.height);
        assertThat(page.locator("html, dialog").evaluateAll("all => all.some(e => e.scrollWidth > e.clientWidth)"))
                .as("overflow at %s", page.url())
                .isEqualTo(false);
        page.setViewportSize(size.width, size.height);
    }

    /// The pages of this context poll only when a test advances their clock.
    static BrowserContext withPausedClock(BrowserContext context) {
        context.clock().install(new Clock.InstallOptions().setTime("2030-01-01T11:00:00Z"));
        context.clock().pauseAt("2030-01-01T12:00:00Z");
        return context;
    }

    /// Waits for the next sign of life of the event stream.
    static void awaitTick(Page page) {
        page.evaluate("""
                () => {
                  window.ticked = false;
                  window.events ??= new BroadcastChannel('usher-events');
                  events.onmessage = ({data}) => (ticked ||= data === 'tick');
                }""");
        page.waitForCondition(() -> Boolean.TRUE.equals(page.evaluate("ticked")));
    }

    private static Locator named(Page page, AriaRole role, String name) {
        return page.getByRole(role, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
