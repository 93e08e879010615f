package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FreePorts;
import dev.usher.interop.GuideShell;
import dev.usher.interop.ShellPostgresql;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// An operator who has only the console adds a cluster beside one that carries traffic. The console is that of one
/// gateway, and all senders of the new cluster use the other.
@Tag("soak")
@Isolated("runs a database, two gateways and six sidecars")
class SecondClusterIT extends BrowserTestCase {

    private static final String MOVED_ADDRESS = "127.0.0.7";
    private static final String STAYING_ADDRESS = "127.0.0.8";

    private final int databasePort = FreePorts.reserveConsecutive(1);
    private final int syslogPort = FreePorts.reserveConsecutive(1);

    @TempDir
    private Path folder = Path.of("");

    @Test
    void aSecondClusterGetsItsSendersWithoutAFileAndTheFirstNoticesNothing(@TempDir Path data) throws IOException {
        try (var _ = new ShellPostgresql(data, databasePort);
                var near = startGateway("edge-1", "");
                var far = startGateway("edge-2", """
                        {name: syslog, protocol: syslog, address: "127.0.0.1:%d", director_protocol: otlp_http, \
                        token: not_required, target: {cluster_of: device, service: http}}""".formatted(syslogPort));
                var fleet = new DirectorFleet(near, far)) {
            var first = fleet.cluster("first");
            var second = fleet.managed("second-1", "second-2", "second-3");
            var token = registerSendersOfFirst(near.api());
            far.api().await("/clusters/first", _ -> far.send("/", token) == 200 && near.send("/", token) == 200);
            var files = loadedFiles(near, far);
            var form = new FormPage(open(login(near, ConsoleUser.ADMIN), "/clusters"));

            try (var socket = connect(STAYING_ADDRESS);
                    var device = device("staying", socket);
                    var nearAgent = agent("near", near, token);
                    var farAgent = agent("far", far, token)) {
                createCluster(form, second);
                sendAsTheScreenSays(form, near, far);
                moveDevice(form, first, second);
                lockOutAndRevert(form, far, second);

                for (var sender : List.of(device, nearAgent, farAgent)) {
                    sender.assertAllArriveAt(first);
                    assertThat(sender.arrivedAt(second)).isEmpty();
                }
            }
            assertThat(first.stream().flatMap(FleetDirector::received)).doesNotContain("/v1/logs {}");
            assertThat(second.stream().flatMap(FleetDirector::received)).containsOnlyOnce("/v1/logs {}");
            assertThat(loadedFiles(near, far)).isEqualTo(files);
            assertMessagesAreNoRequests(far.api());
            form.page().close();
        }
    }

    private ConsoleGateway startGateway(String name, String moreListeners) throws IOException {
        var key = Files.writeString(folder.resolve("store.key"), "0123456789abcdef".repeat(4));
        var store = "url: 'postgresql://usher:change-me@127.0.0.1:%d/postgres', secret_key: '${file:%s}'"
                .formatted(databasePort, key);
        var gateway = new ConsoleGateway(name, store, moreListeners);
        gateway.routes("{target: {cluster_of: token, service: http}}");
        return gateway;
    }

    /// Returns the token of the Agents.
    private static String registerSendersOfFirst(ConsoleApi api) {
        api.post("/import-devices", """
                {"devices": [{"name": "firewall", "type": "firewall", "address": "%s", "cluster": "first"},
                             {"name": "switch", "type": "switch", "address": "%s", "cluster": "first"}]}
                """.formatted(MOVED_ADDRESS, STAYING_ADDRESS));
        return api.post("/clusters/first/tokens", "{\"name\": \"agents\", \"expires\": \"unlimited\"}")
                .getString("value");
    }

    private static List<Object> loadedFiles(ConsoleGateway... gateways) {
        return Stream.of(gateways)
                .map(each -> each.api().get("/status").getValue("configuration"))
                .toList();
    }

    private static void createCluster(FormPage form, List<FleetDirector> directors) {
        ConsoleLocators.link(form.page(), "Create cluster").click();
        form.fill("Cluster name", "second");
        directors.forEach(director -> form.field(director.name()).check());
        form.click("Next");
        assertThat(form.field("Enable TLS")).isFocused();
        form.click("Next");
        form.click("Create cluster");
        form.assertShows("Waiting for the first request or message");
    }

    private void sendAsTheScreenSays(FormPage form, ConsoleGateway near, ConsoleGateway far) throws IOException {
        form.assertShows(far.agentUrl());
        form.assertShows("tcp://127.0.0.1:" + syslogPort);
        assertThat(form.button("Copy route")).hasCount(0);
        var request = form.copy("Copy request").replace(near.agentUrl(), far.agentUrl());
        far.api().await("/clusters/second", cluster -> cluster.getInteger("directors_up") == 3);
        Files.writeString(folder.resolve("token"), form.field("Token agents").inputValue());

        try (var shell = new GuideShell(folder, folder)) {
            assertThat(shell.run("USHER_TOKEN=$(cat token)\n" + request)).contains("HTTP/1.1 200");
        }

        form.assertShows("Receiving. The Directors got 1 request.");
        form.assertAccessibleAndFitsAPhone();
        form.click("I have saved it");
    }

    private void moveDevice(FormPage form, List<FleetDirector> first, List<FleetDirector> second) throws IOException {
        try (var socket = connect(MOVED_ADDRESS);
                var device = device("moved", socket)) {
            form.page().waitForCondition(() -> !device.arrivedAt(first).isEmpty());

            ConsoleLocators.link(form.page(), "Devices").click();
            form.choose("Actions for firewall", "Edit…");
            form.fill("Cluster", "second");
            form.confirm("Save");

            form.page().waitForCondition(() -> !device.arrivedAt(second).isEmpty());
            device.assertAllArriveAt(
                    Stream.concat(first.stream(), second.stream()).toList());
        }
    }

    private void lockOutAndRevert(FormPage form, ConsoleGateway far, List<FleetDirector> second) throws IOException {
        form.page().navigate("/clusters/second/access");
        form.click("Restrict access…");
        form.click("Add CIDR block");
        form.fill("Source 1", "127.0.0.0/30");
        form.click("Save 2 changes");
        assertThat(form.dialog()).containsText("Lock out senders?");
        assertThat(form.dialog().locator("tbody tr")).containsText(new String[] {"firewall"});
        assertThat(form.dialog()).not().containsText(STAYING_ADDRESS);
        form.confirm("Save anyway");

        var explain = "/explain?listener=syslog&source=" + MOVED_ADDRESS;
        far.api().await(explain, answer -> answer.encode().contains("acl_denied"));
        try (var refused = connect(MOVED_ADDRESS)) {
            refused.setSoTimeout((int) ConsoleApi.TIMEOUT.toMillis());
            assertThat(refused.getInputStream().read()).isEqualTo(-1);
        } catch (SocketException _) {
            // A reset is a refusal too.
        }
        form.page().navigate("/overview");
        assertThat(form.page().locator(".findings").first()).containsText(MOVED_ADDRESS);

        form.page().navigate("/clusters/second/activity");
        ConsoleLocators.row(form.page(), "127.0.0.0/30").getByText("Revert…").click();
        form.confirm("Revert");

        far.api().await(explain, answer -> !answer.encode().contains("acl_denied"));
        try (var socket = connect(MOVED_ADDRESS);
                var device = device("back", socket)) {
            form.page().waitForCondition(() -> !device.arrivedAt(second).isEmpty());
            device.assertAllArriveAt(second);
        }
    }

    /// The new cluster has had one request; all else were connections and exports of syslog.
    private static void assertMessagesAreNoRequests(ConsoleApi api) {
        api.await("/clusters/second/traffic", traffic -> total(traffic, "messages") > 0);
        assertThat(total(api.get("/clusters/second/traffic"), "requests")).isEqualTo(1);
        assertThat(IntStream.rangeClosed(1, 3)
                        .mapToLong(n -> total(api.get("/directors/second-" + n + "/traffic"), "requests"))
                        .sum())
                .isEqualTo(1);
    }

    private static long total(JsonObject traffic, String key) {
        return traffic.getJsonObject("total").getJsonArray(key).stream()
                .mapToLong(value -> value instanceof Number number ? number.longValue() : 0)
                .sum();
    }

    private Socket connect(String source) throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), syslogPort, InetAddress.ofLiteral(source), 0);
    }

    private static SteadySender device(String name, Socket socket) {
        return new SteadySender(name, text -> socket.getOutputStream().write(("<13>" + text + "\n").getBytes(UTF_8)));
    }

    private static SteadySender agent(String name, ConsoleGateway gateway, String token) {
        return new SteadySender(
                name, text -> assertThat(gateway.send("/" + text, token)).isEqualTo(200));
    }
}
