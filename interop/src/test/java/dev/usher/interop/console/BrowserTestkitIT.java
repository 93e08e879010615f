package dev.usher.interop.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.Page;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Uses each part of the browser testkit once, and shows that its checks can fail.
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
                  const {html, render} = await import('/assets/lit-html/lit-html.js');
                  render(html`<p style=${'color: red'}></p>`, document.createElement('div'));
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
                .hasMessageContaining("DARK color-contrast")
                .hasMessageNotContaining("LIGHT");

        page.navigate("/login");
        page.locator("h1").waitFor();
        assertAccessible(page);
    }

    @Test
    void directorsServeAndStop() {
        var directors = fleet().cluster("testkit");
        gateway().route("testkit");
        assertThat(gateway().send("/status/202", "")).isEqualTo(202);

        directors.getFirst().stopServer();
        directors.getFirst().stopSidecar();

        directors.getFirst().awaitConnected(false);
        api().await("/clusters/testkit", cluster -> cluster.getInteger("directors_up") == 2);
    }

    @Test
    void theQuickstartPrintsALoginThatWorks() throws IOException {
        try (var quickstart = new ConsoleQuickstart()) {
            assertThat(quickstart.output())
                    .contains(
                            quickstart.api().url() + "/login?email=admin@example.com",
                            quickstart.variable("USHER_CONSOLE_PASSWORD"));
            assertThat(fetchStatus(open(login(quickstart), "/clusters"), "/clusters/quickstart"))
                    .isEqualTo(200);
        }
    }

    @Test
    void theLargeEstateIsComplete() throws IOException {
        try (var large = LargeEstate.start()) {
            assertThat(large.api().items("/directors?limit=1000")).hasSize(1000);
            assertThat(large.api().items("/clusters")).hasSize(60);
            assertThat(large.api().items("/activity?limit=1").getFirst().getString("description"))
                    .isEqualTo("Change 1000000");
            assertThat(fetchStatus(open(login(large, ConsoleUser.ADMIN), "/clusters"), "/clusters/cluster-60"))
                    .isEqualTo(200);
        }
    }

    private static @Nullable Object fetchStatus(Page page, String path) {
        return page.evaluate("path => fetch('/api/v1' + path).then(response => response.status)", path);
    }
}
