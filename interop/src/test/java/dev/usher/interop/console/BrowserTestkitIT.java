package dev.usher.interop.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.Page;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Shows that the checks of the browser testkit can fail.
class BrowserTestkitIT extends BrowserTestCase {

    @Test
    void usersHaveTheirOwnPermissions() {
        assertThat(fetchStatus(open(ConsoleUser.READER, "/clusters"), "/clusters"))
                .isEqualTo(200);
        assertThat(fetchStatus(open(ConsoleUser.DIRECTOR_READER, "/directors"), "/clusters"))
                .isEqualTo(403);
    }

    @Test
    void pageErrorsAndPolicyViolationsFailATest() {
        var page = open(anonymous(), "/login");

        page.evaluate("""
                async () => {
                  document.body.setAttribute('style', 'color: red');
                  setTimeout(() => { throw new Error('on purpose'); });
                  await new Promise(done => setTimeout(done));
                }""");

        assertThatThrownBy(browser()::closeContexts).hasMessageContainingAll("on purpose", "inline style");
    }

    @Test
    void axeChecksBothThemes() {
        var page = anonymous().newPage();
        page.setContent("""
                <html lang="en"><title>A page</title><main><h1>A heading</h1></main>
                <style>@media (prefers-color-scheme: dark) { h1 { color: #eee } }</style>""");

        assertThatThrownBy(() -> assertAccessible(page))
                .hasMessageContainingAll("DARK", "color-contrast")
                .hasMessageNotContaining("LIGHT");

        page.navigate("/login");
        page.locator("h1").waitFor();
        assertAccessible(page);
    }

    private static @Nullable Object fetchStatus(Page page, String path) {
        return page.evaluate("path => fetch('/api/v1' + path).then(response => response.status)", path);
    }
}
