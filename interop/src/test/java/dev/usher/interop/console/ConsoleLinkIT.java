package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.interop.ChildJvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Enters the console of a gateway without users by the link of `usher console`.
class ConsoleLinkIT extends BrowserTestCase {

    @Test
    void theLinkLogsInOnceWithoutACookie(@TempDir Path folder) {
        try (var gateway = usher(
                folder, "gateway --admin 127.0.0.1:0 --listen 127.0.0.1:0 --to 127.0.0.1:1 --health-check none")) {
            Eventually.holds(
                    "the gateway has started",
                    ConsoleApi.TIMEOUT,
                    () -> gateway.output().contains(" started;"));
            var link = link(folder);
            var url = link.replaceFirst("/login.*", "");
            var page = open(browser().newContext(url), "/login");
            assertThat(page.locator("main")).containsText("run usher console");
            assertThat(page.locator("input")).hasCount(0);
            assertAccessible(page);

            page.navigate(link);
            assertThat(page.locator("body")).containsText("@local");
            assertThat(page.url()).doesNotContain("link=");
            assertThat(page.context().cookies()).isEmpty();

            page.navigate("/clusters");
            assertThat(page.locator("main")).containsText("collectors");
            page.evaluate(
                    "() => { new BroadcastChannel('usher-events').onmessage = () => (document.body.id = 'live'); }");
            assertThat(page.locator("body")).hasId("live");

            assertThat(open(browser().newContext(url), link).locator("main")).containsText("was used already");

            page.getByText("@local").click();
            page.getByText("Log out").click();
            assertThat(page.locator("main")).containsText("run usher console");
            assertThat(gateway.output()).doesNotContain("WARN", "ERROR", link.replaceFirst(".*=", ""));
        }
    }

    private static String link(Path folder) {
        try (var command = usher(folder, "console")) {
            Eventually.holds("the command has ended", ConsoleApi.TIMEOUT, () -> !command.alive());
            assertThat(command.output()).contains("#link=");
            return command.output()
                    .lines()
                    .filter(line -> line.startsWith("http"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static ChildJvm usher(Path folder, String line) {
        var jar = ChildJvm.projectFile("gateway", "target", "usher.jar").toString();
        var words = List.of(line.split(" "));
        var arguments = new ArrayList<>(List.of("-Xmx256m", "-Djava.io.tmpdir=" + folder, "-jar", jar));
        arguments.addAll(words);
        return new ChildJvm(folder.resolve(words.getFirst() + ".log"), arguments);
    }
}
