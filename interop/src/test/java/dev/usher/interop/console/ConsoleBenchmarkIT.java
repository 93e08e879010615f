package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.usher.interop.console.ConsoleLocators.rowNames;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Measures the console on the [LargeEstate], for `benchmarks/bin/console`.
@Tag("soak")
class ConsoleBenchmarkIT extends BrowserTestCase {

    private static final int SAMPLES = Integer.getInteger("console.samples", 1);
    private static final int WARM_UP = SAMPLES / 2;

    /// Notes the time from the navigation or the last key to the frame that shows another number of rows.
    private static final String STOPWATCH = """
            let start = 0, rows = 0;
            addEventListener('keydown', event => (start = event.timeStamp), true);
            new MutationObserver(() => {
              const count = document.querySelectorAll('tbody tr').length;
              if (count === rows) return;
              rows = count;
              requestAnimationFrame(() => setTimeout(() => console.log(`painted ${performance.now() - start}`)));
            }).observe(document, {childList: true, subtree: true});""";

    private final Random pauses = new Random(1);

    @Test
    void writesTheReport() throws IOException {
        var cold = new ArrayList<Double>();
        var warm = new ArrayList<Double>();
        var clusters = new ArrayList<Double>();
        var directors = new ArrayList<Double>();
        try (var large = LargeEstate.start()) {
            for (int round = 0; round < WARM_UP + SAMPLES; round++) {
                try (var context = login(large, ConsoleUser.ADMIN)) {
                    context.addInitScript(STOPWATCH);
                    cold.add(firstView(context));
                    warm.add(firstView(context));
                    clusters.add(search(context, "/clusters?search=cluster-"));
                    directors.add(search(context, "/directors?search=director-05"));
                }
            }
        }
        var rows = line("First view, cold cache", cold, 300)
                + line("First view, warm cache", warm, 300)
                + line("Search in 60 clusters", clusters, 50)
                + line("Search in 1,000 Directors", directors, 50);
        Files.writeString(Path.of("target", "console.md"), """
                # The console on a large estate

                | ms until the rows are painted | median | least | most | target |
                | --- | ---: | ---: | ---: | ---: |
                %s
                ## Method

                1,000 Directors, 60 clusters and 1,000,000 activity rows in SQLite; no Director runs. Headless Chromium
                and the gateway (without the C2 compiler) share the machine, and speak HTTP/1.1 on loopback.
                %d samples after %d for warming up, each in a new browser profile that is logged in,
                and after a random pause of 0.3 to 1.3 s.

                - **First view**: from the start of the navigation to `/clusters` until after the frame with its 50 rows.
                  With a warm cache: the same in a new tab.
                - **Search**: from the `keydown` that narrows 50 rows to 10 until after the frame that shows them.

                ## Machine

                | | |
                | --- | --- |
                """.formatted(rows, SAMPLES, WARM_UP));
    }

    private double firstView(BrowserContext context) {
        try (var page = context.newPage()) {
            pause(page);
            double millis = untilPainted(page, () -> page.navigate("/clusters"));
            assertThat(rowNames(page)).hasCount(50);
            return millis;
        }
    }

    private double search(BrowserContext context, String path) {
        try (var page = context.newPage()) {
            untilPainted(page, () -> page.navigate(path));
            page.getByRole(AriaRole.SEARCHBOX).press("End");
            pause(page);
            double millis = untilPainted(page, () -> page.keyboard().press("3"));
            assertThat(rowNames(page)).hasCount(10);
            return millis;
        }
    }

    /// Lets the browser finish closing the last tab, and spreads the samples over the gateway's work of each second.
    private void pause(Page page) {
        page.waitForTimeout(pauses.nextInt(300, 1300));
    }

    private static double untilPainted(Page page, Runnable action) {
        var painted = new Page.WaitForConsoleMessageOptions()
                .setPredicate(message -> message.text().startsWith("painted "));
        return Double.parseDouble(
                page.waitForConsoleMessage(painted, action).text().replace("painted ", ""));
    }

    private static String line(String name, List<Double> millis, int target) {
        var sorted = millis.stream().skip(WARM_UP).sorted().toList();
        double median = sorted.get(sorted.size() / 2);
        return String.format(
                Locale.ROOT,
                "| %s | %.0f | %.0f | %.0f | < %d: %s |\n",
                name,
                median,
                sorted.getFirst(),
                sorted.getLast(),
                target,
                median < target ? "met" : "missed");
    }
}
