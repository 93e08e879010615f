package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.usher.interop.console.ConsoleLocators.assertUsable;
import static dev.usher.interop.console.ConsoleLocators.awaitTick;
import static dev.usher.interop.console.ConsoleLocators.choose;
import static dev.usher.interop.console.ConsoleLocators.heading;
import static dev.usher.interop.console.ConsoleLocators.link;
import static dev.usher.interop.console.ConsoleLocators.row;
import static dev.usher.interop.console.ConsoleLocators.withPausedClock;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.net.URLEncoder;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Login, logout, addresses without a page, the first steps, and what all pages have in common.
class ConsoleNavigationIT extends BrowserTestCase {

    @Test
    void loginLeadsToTheRequestedPageAndLogoutEndsAllTabs() {
        var page = open(anonymous(), "/directors?status=enabled");
        assertThat(page.getByLabel("E-mail")).isFocused();
        page.keyboard().insertText(ConsoleUser.ADMIN.email());
        page.getByLabel("Password").fill("not the password");
        page.keyboard().press("Enter");
        assertThat(page.getByLabel("Password")).hasAttribute("aria-invalid", "true");
        assertUsable(page);

        page.getByLabel("Password").fill(ConsoleUser.PASSWORD);
        page.keyboard().press("Enter");
        assertThat(heading(page, "Directors")).isVisible();
        assertThat(page).hasURL("/directors?status=enabled");

        var other = open(page.context(), "/activity");
        choose(other, "Account admin@example.com", "Log out");
        assertThat(other).hasURL("/login");
        assertThat(heading(other, "Log in to Usher")).isVisible();
        assertThat(page.getByText("Your session has ended")).isVisible();
        assertThat(page.getByLabel("Password")).isEmpty();
        assertThat(page.getByLabel("Password")).isFocused();
    }

    @Test
    void aSessionThatCannotBeCheckedIsNoLogout() {
        var context = login(gateway(), ConsoleUser.ADMIN);
        context.route("**/sessions/current", Route::abort);
        var page = open(context, "/directors");
        assertThat(page.getByText("The gateway does not answer. Trying again.")).isVisible();

        context.unrouteAll();
        assertThat(heading(page, "Directors")).isVisible();
    }

    @Test
    void addressesWithoutAPageLeadBackToTheOverview() {
        var page = login(gateway(), ConsoleUser.ADMIN).newPage();
        for (var path : List.of("/clusters/absent/nothing", "/directors/absent", "/clusters/absent")) {
            page.navigate(path);
            assertThat(heading(page, "Not found")).isVisible();
        }
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("There is no cluster called absent.");
        assertUsable(page);

        link(page, "Go to the overview").click();
        assertThat(heading(page, "Overview")).isVisible();
    }

    @Test
    @Tag("soak")
    void emptyListsOfferTheNextStep() {
        var page = open("/directors");
        assertThat(page.getByText("There is no Director yet")).isVisible();
        assertThat(link(page, "Add Director")).isVisible();

        link(page, "Clusters").click();
        var step = page.locator("[aria-current=step]");
        assertThat(step).containsText("3 Directors to go");
        assertThat(link(page, "Add Director")).isVisible();
        fleet().managed("first-1", "first-2");
        fleet().selfManaged("first-other");
        assertThat(row(page, "first-other")).containsText("Connected");
        assertThat(step).containsText("1 Director to go");
        assertThat(link(page, "Create cluster")).hasCount(0);

        fleet().managed("first-3");
        assertThat(step).containsText("Create cluster");
        assertUsable(page);
    }

    @Test
    void everyEntryOfTheNavigationIsInSightAtEveryWidth() {
        var page = open("/activity");
        var entries =
                page.getByRole(AriaRole.BANNER).getByRole(AriaRole.NAVIGATION).getByRole(AriaRole.LINK);
        assertThat(entries).hasCount(8);

        for (int width : List.of(390, 320, 641, 901)) {
            page.setViewportSize(width, 800);
            for (var entry : entries.all()) {
                assertThat(entry).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
            }
        }
    }

    @Test
    void theThemeFollowsTheSystem() {
        var page = open(anonymous(), "/login");
        var lightText = "h1 => getComputedStyle(h1).color.match(/\\d+/)[0] > 128";
        assertThat(page.locator("h1").evaluate(lightText)).isEqualTo(false);

        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        assertThat(page.locator("h1").evaluate(lightText)).isEqualTo(true);
    }

    @Test
    @Tag("soak")
    void aLostStreamShowsTheAgeOfTheDataUntilItIsBack() {
        var page = open(withPausedClock(login(gateway(), ConsoleUser.ADMIN)), "/directors");
        var freshness = page.getByRole(AriaRole.BANNER).getByRole(AriaRole.STATUS);
        awaitTick(page);
        assertThat(freshness).hasText("Live from edge-1");

        gateway().whileFrozen(() -> {
            page.clock().runFor(5000);
            assertThat(freshness).containsText("Data from 12:00:00");
        });
        page.clock().resume();
        assertThat(freshness).hasText("Live from edge-1");

        gateway().whileStopped(() -> {
            assertThat(freshness).containsText("Data from");
            assertUsable(page);
            assertThat(page.getByText("There is no Director yet")).isVisible();
        });
        awaitTick(page);
        assertThat(freshness).hasText("Live from edge-1");
    }

    @Test
    void aRestoredDatabaseIsAnnounced() {
        var context = login(gateway(), ConsoleUser.ADMIN);
        var restored = "\"restored_at\": \"2030-01-01T11:30:00Z\"";
        context.route(
                "**/api/v1/status",
                route -> {
                    var response = route.fetch();
                    var body = response.text().replaceFirst("\"restored_at\" *: *null", restored);
                    route.fulfill(
                            new Route.FulfillOptions().setResponse(response).setBody(body));
                },
                new BrowserContext.RouteOptions().setTimes(1));

        var page = open(withPausedClock(context), "/directors");

        assertThat(page.getByText("tokens that were revoked since the backup work again"))
                .isVisible();
    }

    @Test
    void markupInNamesAndDescriptionsIsShownAsText() throws SQLException {
        var markup = "\"'><img src=x onerror=alert(1)>&amp;";
        // The API refuses such names, so they are written into the store.
        try (var store = DriverManager.getConnection("jdbc:sqlite:" + gateway().database());
                var insert = store.prepareStatement("""
                        insert into activity (id, user_name, user_ip, object_type, object, action, description, search, created)
                        values (-1, ?1, '192.0.2.1', 'Device', ?1, 'CreatedDevice', ?2, 'hostile', unixepoch() * 1000)""")) {
            insert.setString(1, markup);
            insert.setString(2, markup + "w".repeat(300));
            insert.executeUpdate();
        }

        var page = open("/activity?text=hostile");
        // The long description is folded, and so has the markup twice.
        assertThat(page.getByRole(AriaRole.TABLE).getByText(markup)).hasCount(4);
        assertUsable(page);
        link(page, markup).first().click();
        assertThat(page).hasURL("/activity?text=hostile&user=" + URLEncoder.encode(markup, UTF_8));
        assertThat(page.getByRole(AriaRole.COMBOBOX).last()).hasValue(markup);
        assertThat(page.locator("main img")).hasCount(0);

        page.navigate("/activity?text=" + URLEncoder.encode(markup, UTF_8));
        assertThat(page.getByText("No entry matches “" + markup + "”")).isVisible();
        assertThat(page.getByRole(AriaRole.SEARCHBOX)).hasValue(markup);
    }
}
