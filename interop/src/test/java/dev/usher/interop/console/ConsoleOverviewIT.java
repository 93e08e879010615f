package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.app.cli.base.Terminal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A night that gets worse step by step. One look at the Overview and one `usher status` must tell what happens. The
/// time until each look is printed, and its pictures are saved in `target/screenshots`.
@Tag("soak")
@Tag("peers")
class ConsoleOverviewIT extends BrowserTestCase {

    private final int port = FreePorts.reserveConsecutive(5);

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService devices = Executors.newSingleThreadScheduledExecutor();

    @Test
    void eachSituationIsToldByOneLookAndOneCommand() throws IOException {
        var listeners = """
        {name: syslog, protocol: udp, address: '127.0.0.1:%d', target: {cluster: logs, service: http}, \
        limits: {messages_per_second_per_source: 100}}, \
        {name: audit, protocol: udp, address: '127.0.0.1:%d', target: {cluster: audit}, spool: {size: 16MiB}}, \
        {name: flows, protocol: udp, address: '127.0.0.1:%d', target: {cluster: flows}}""".formatted(port, port + 1, port + 2);
        var loopback = InetAddress.getLoopbackAddress();
        try (var _ = new ServerSocket(port + 3, 4000, loopback);
                var _ = new DatagramSocket(port + 3, loopback);
                var _ = new DatagramSocket(port + 4, loopback);
                var gateway = new ConsoleGateway(listeners)) {
            var page = open(login(gateway, ConsoleUser.ADMIN), "/");
            try (var _ = new ServerSocket(port + 4, 4000, loopback)) {
                gateway.declare(clusters());
                gateway.route("logs");
                aFlooderFollowsASenderThatFallsSilent(gateway, page);
            }

            var _ = send("127.0.0.5", port + 1, 30);
            look(page, "spooling", ".findings > :first-child", "Spooling: 1 of 1 Directors of audit is out");
            assertThat(page.locator(".findings .notice")).hasCount(1);
            assertThat(page.getByLabel("Effects")).containsText("safe in the spool");
            Assertions.assertThat(usher(gateway, 3, "status"))
                    .startsWith("SPOOLING")
                    .contains("safe in the spool");
            Assertions.assertThat(condition(gateway, "audit"))
                    .contains("kept in the spool")
                    .doesNotContain("refused");

            var _ = send("127.0.0.6", port + 2, 10);
            look(page, "refusing", ".findings > :first-child", "Refusing: senders to flows are not on the allow-list");
            Assertions.assertThat(usher(gateway, 4, "status"))
                    .startsWith("REFUSING")
                    .contains("--source 127.0.0.6");
            Assertions.assertThat(condition(gateway, "flows")).contains("refusing", "error");

            var _ = send("127.0.0.7", port, 250);
            look(page, "losing", ".findings > :first-child", "Losing: senders to syslog exceed a rate limit");
            Assertions.assertThat(usher(gateway, 4, "status")).startsWith("LOSING");
            Assertions.assertThat(gateway.log()).contains("status: senders to syslog exceed a rate limit: losing");
            followLinks(page);
        }
    }

    @Test
    void incidentsAreListedWithTheirSendersOnWideAndNarrowScreens() throws IOException {
        var listener = """
        {name: audit, protocol: udp, address: '127.0.0.1:%d', target: {cluster: audit}, spool: {size: 16MiB}, \
        limits: {messages_per_second_per_source: 100}}""".formatted(port + 1);
        try (var gateway = new ConsoleGateway(listener)) {
            var page = open(login(gateway, ConsoleUser.ADMIN), "/");
            assertThat(page.locator("main")).containsText("None in this period. Incidents are known since");
            gateway.declare(clusters());
            var _ = send("127.0.0.5", port + 1, 30);
            var _ = send("127.0.0.7", port + 1, 250);

            assertThat(page.locator("main")).containsText("Earlier: lost ");
            var table = "table[aria-label='Incidents']";
            look(page, "incidents", table, "127.0.0.5");
            page.getByLabel("Period").selectOption("7d");
            page.setViewportSize(390, 844);
            look(page, "incidents-narrow", table, "exceeded a rate limit");
            ConsoleLocators.assertUsable(page);
            page.close();
        }
    }

    private void aFlooderFollowsASenderThatFallsSilent(ConsoleGateway gateway, Page page) throws IOException {
        var earlier = send("127.0.0.3", port, 90);
        gateway.api()
                .await(
                        "/device-accounts",
                        list -> list.getJsonArray("items").stream()
                                .anyMatch(item -> ((JsonObject) item)
                                                .getJsonObject("account")
                                                .getLong("messages")
                                        > 750));
        earlier.cancel(false);
        var _ = send("127.0.0.4", port, 40);

        look(page, "silent", "[aria-label='Paused']", "127.0.0.3");
        look(page, "flooder", "[aria-label='Top senders'] tbody tr:first-child", "127.0.0.4");
        Assertions.assertThat(usher(gateway, 0, "status"))
                .startsWith("ALL DELIVERED")
                .contains("Top senders: 127.0.0.4", "Paused: 127.0.0.3");
        Assertions.assertThat(usher(gateway, 0, "top")).containsSubsequence("127.0.0.4", "PAUSED", "127.0.0.3");
        Assertions.assertThat(gateway.api()
                        .items("/device-accounts?sort=rate")
                        .getFirst()
                        .getString("address"))
                .isEqualTo("127.0.0.4");
    }

    private static void followLinks(Page page) {
        ConsoleLocators.assertUsable(page);
        page.getByLabel("Measure").selectOption("bytes");
        page.getByLabel("Time").selectOption("1d");
        assertThat(ConsoleLocators.heading(page, "Bytes a second")).isVisible();
        ConsoleLocators.link(page, "Senders of flows").click();
        assertThat(ConsoleLocators.row(page, "acl_denied")).containsText("127.0.0.6");
        ConsoleLocators.assertUsable(page);
        ConsoleLocators.link(page, "127.0.0.6").click();
        assertThat(page.locator("summary").first()).containsText("127.0.0.6");
        page.navigate("/gateways");
        assertThat(ConsoleLocators.row(page, "edge-1")).containsText("Losing");
        page.close();
    }

    private static void look(Page page, String situation, String selector, String text) {
        long start = Ticker.system().nanos();
        assertThat(page.locator(selector)).containsText(text);
        System.out.printf(
                "%s: shown after %.1f s%n", situation, (Ticker.system().nanos() - start) / 1e9);
        for (var scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
            screenshot(page, "overview-" + situation + "-" + scheme);
        }
    }

    private static String condition(ConsoleGateway gateway, String cluster) {
        return gateway.api()
                .get("/clusters/" + cluster)
                .getJsonObject("condition")
                .encode();
    }

    private ScheduledFuture<?> send(String source, int to, int perSecond) {
        return devices.scheduleAtFixedRate(
                () -> {
                    try (var socket = new DatagramSocket(new InetSocketAddress(source, port))) {
                        socket.send(new DatagramPacket(new byte[200], 200, InetAddress.getLoopbackAddress(), to));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                0,
                1_000_000 / perSecond,
                TimeUnit.MICROSECONDS);
    }

    private static String usher(ConsoleGateway gateway, int exitCode, String verb) {
        var out = new StringWriter();
        var environment = Map.of(
                "USHER_ADMIN_URL",
                gateway.api().url(),
                "USHER_API_TOKEN",
                gateway.api().token());
        var context = new CommandEnvironment(
                Terminal.piped("", new PrintWriter(out), new PrintWriter(out)),
                environment,
                Ticker.system(),
                _ -> {},
                ZoneOffset.UTC,
                new SecureRandom());
        Assertions.assertThat(Usher.execute(context, verb)).as(out::toString).isEqualTo(exitCode);
        return out.toString();
    }

    private String clusters() {
        return """
        clusters:
          - {name: logs, directors: ['127.0.0.1:%1$d']}
          - {name: audit, directors: ['127.0.0.1:%2$d']}
          - name: flows
            directors: ['127.0.0.1:%1$d']
            access: {restriction: {enabled: true, sources: [10.0.0.0/8]}}
        """.formatted(port + 3, port + 4);
    }
}
