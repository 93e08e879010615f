package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import dev.usher.foundation.time.Eventually;
import dev.usher.interop.ChildJvm;
import dev.usher.interop.PackagedTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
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

    @Test
    void theRowOfADeviceOpensATapThatPausesAndFilters(@TempDir Path folder) throws IOException {
        var loopback = InetAddress.getLoopbackAddress();
        try (var director = new DatagramSocket(0, loopback);
                var device = new DatagramSocket(0, loopback)) {
            try (var free = new DatagramSocket(0, loopback)) {
                device.connect(free.getLocalSocketAddress());
            }
            try (var gateway = usher(
                    folder,
                    "gateway --admin 127.0.0.1:0 --health-check none --protocol udp --listen 127.0.0.1:%d --to 127.0.0.1:%d"
                            .formatted(device.getPort(), director.getLocalPort()))) {
                Eventually.holds(
                        "the gateway has started",
                        ConsoleApi.TIMEOUT,
                        () -> gateway.output().contains(" started;"));
                send(device, "<13>before");
                var link = link(folder);
                var page = open(browser().newContext(link.replaceFirst("/login.*", "")), link);
                assertThat(page.locator("body")).containsText("@local");
                page.navigate("/devices");
                page.getByLabel("Tap 127.0.0.1").click();
                assertTapWorks(page, text -> send(device, text));
            }
        }
    }

    private static void send(DatagramSocket device, String text) {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        try {
            device.send(new DatagramPacket(bytes, bytes.length));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void assertTapWorks(Page page, Consumer<String> device) {
        var events = page.locator(".tap-events pre");
        assertThat(page.locator("main")).containsText("127.0.0.1 last sent to");
        List.of("<13>fw: <img src=x>\033[2J", "\0\t", "<13>fw: " + "deny tcp ".repeat(30))
                .forEach(device);
        assertThat(events).containsText(new String[] {"deny tcp", "hex: 00 09", "<img src=x>\\u001b[2J"});
        assertAccessible(page);
        screenshot(page, "tap");

        page.setViewportSize(390, 800);
        assertAccessible(page);
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        screenshot(page, "tap-dark-narrow");

        page.waitForResponse(response -> response.status() == 204, ConsoleLocators.button(page, "Pause")::click);
        assertThat(events).hasCount(3);

        page.getByLabel("Contains").fill("accept");
        ConsoleLocators.button(page, "Filter").click();
        assertThat(page.locator("main")).containsText("contains a given text");
        List.of("deny", "accept").forEach(device);
        assertThat(events).hasText(new String[] {"accept"});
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
        var words = line.split(" ", -1);
        return PackagedTree.startWithFlags(
                folder.resolve(words[0] + ".log"), "-Xmx256m -Djava.io.tmpdir=" + folder, words);
    }
}
