package dev.usher.interop.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ReducedMotion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Debian's Chromium, headless. Collects the uncaught errors and the violations of the content policy of its pages.
/// *Confined to one thread at a time.*
final class SharedChromium implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = Integer.getInteger("browser.timeout", 30_000);

    private final Playwright playwright =
            Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    private final Browser browser = playwright
            .chromium()
            .launch(new BrowserType.LaunchOptions().setExecutablePath(Path.of("/usr/bin/chromium-headless-shell")));
    private final List<String> problems = new ArrayList<>();

    SharedChromium() {
        PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
    }

    /// A context without cookies, storage or cache, in which paths are relative to `url`.
    BrowserContext newContext(String url) {
        var context = browser.newContext(new Browser.NewContextOptions()
                .setBaseURL(url)
                .setViewportSize(1280, 800)
                .setLocale("en-GB")
                .setTimezoneId("UTC")
                .setReducedMotion(ReducedMotion.REDUCE)
                .setPermissions(List.of("clipboard-read", "clipboard-write")));
        context.setDefaultTimeout(TIMEOUT_MILLIS);
        context.onWebError(error -> problems.add(error.error()));
        context.onConsoleMessage(message -> {
            if (message.text().contains("Content Security Policy")) {
                problems.add(message.text());
            }
        });
        return context;
    }

    List<Page> pages() {
        return browser.contexts().stream()
                .flatMap(context -> context.pages().stream())
                .toList();
    }

    /// Closes all contexts, and fails if one of their pages had a problem.
    void closeContexts() {
        browser.contexts().forEach(BrowserContext::close);
        var found = List.copyOf(problems);
        problems.clear();
        assertThat(found).as("page errors and violations of the content policy").isEmpty();
    }

    @Override
    public void close() {
        playwright.close();
    }
}
