package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.app.cli.base.Terminal;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.data.server.OtlpLogReceiver;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.SyslogDaemon;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.UdpPeer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Gives tenants to the senders of a gateway process by certificates and by registered Devices.
@Tag("devices")
@Tag("soak")
class SenderTenantsIT {

    private final LocalPorts ports = new LocalPorts();
    private final TestCertificates authority = new TestCertificates();
    private final int port = ports.findFree();
    private final int secondPort = ports.findFree();

    @AutoClose
    private @Nullable GatewayProcess gateway;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void rsyslogWithCertificatesOfOneAuthorityAndImportedDevicesReachTheirTenants() throws IOException {
        try (var store = new OtlpLogReceiver();
                var device = new UdpPeer("127.0.0.7", 0)) {
            var otlp = "director_protocol: otlp_http, ";
            start(store.port(), "protocol: syslog, " + otlp + tls(), "protocol: udp, " + otlp + "token: not_required");
            var table =
                    Files.writeString(folder.resolve("t.csv"), "name,type,address,tenant\nsw,switch,127.0.0.7,shop");
            usher("import devices -f " + table);
            var expected = new ArrayList<>(List.of("shop datagram"));

            device.send(new InetSocketAddress(InetAddress.getLoopbackAddress(), secondPort), "datagram");
            try (var _ = rsyslog("net", expected);
                    var _ = rsyslog("pay", expected)) {
                Eventually.holds(
                        "all arrive", EdgeGateway.LIMIT, () -> store.texts().size() >= expected.size());
            }

            assertThat(store.tenantsAndTexts()).containsExactlyInAnyOrderElementsOf(expected);
            Eventually.holds("top has all tenants", EdgeGateway.LIMIT, () -> {
                device.send(new InetSocketAddress(InetAddress.getLoopbackAddress(), secondPort), "datagram");
                return usher("top --by tenant").matches("(?s)(?=.*net)(?=.*pay).*shop.*");
            });
            assertThat(api().metric("usher_tenant_bytes_total{cluster=\"logs\",tenant=\"net\"}"))
                    .isPositive();
            var exported = usher("export devices");
            assertThat(exported).contains("tenant: shop");
            usher("apply -f " + Files.writeString(folder.resolve("d.yaml"), exported.replace("shop", "sales")));
            assertThat(usher("describe device sw")).contains("sales");
            var entry =
                    AdminApiClient.items(api().get("/api/v1/activity").json()).getFirst();
            usher("revert " + entry.getValue("id") + " --yes");
            assertThat(usher("export devices")).isEqualTo(exported);
        }
    }

    @Test
    void aTokenGoesBeforeACertificateAndThatBeforeADevice() throws IOException {
        var tenants = new CopyOnWriteArrayList<String>();
        var store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        store.createContext("/", exchange -> {
            try (exchange) {
                tenants.addAll(exchange.getRequestHeaders().get("X-Scope-OrgID"));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        store.start();
        try {
            start(store.getAddress().getPort(), "token: client_certificate, " + tls(), "token: required, " + tls());
            var token = createToken("shop", Map.of("tenant", "shop")).getString("value");
            var bare = createToken("bare", Map.of()).getString("value");
            Eventually.holds("a certificate has a tenant", EdgeGateway.LIMIT, () -> post(port, "a,OU=net", "") == 204);
            assertThat(post(port, "b", "")).isEqualTo(503);
            assertThat(post(port, "c,OU=net,OU=pay", "")).isEqualTo(503);

            usher("create device host --type server --address 127.0.0.1 --attribute tenant=lab");
            Eventually.holds("a Device has a tenant", EdgeGateway.LIMIT, () -> post(port, "b", "") == 204);

            assertThat(post(port, "a,OU=net", "")).isEqualTo(204);
            assertThat(post(secondPort, "a,OU=net", token)).isEqualTo(204);
            assertThat(post(secondPort, "a,OU=net", "")).isEqualTo(401);
            assertThat(post(secondPort, "a,OU=net", bare)).isEqualTo(503);
            assertThat(tenants).containsExactly("net", "lab", "net", "shop");
            Eventually.holds(
                    "top has them",
                    EdgeGateway.LIMIT,
                    () -> usher("top --by tenant").contains("lab"));
            assertThat(requestsOf("lab", "delivered")).isEqualTo(1);
        } finally {
            store.stop(0);
        }
    }

    @Test
    void aSenderWithARevokedTokenCountsForItsTenant() throws IOException {
        start(ports.findFree(), "token: required, " + tls(), "token: required");
        var token = createToken("agent", Map.of("tenant", "shop"));
        usher("token revoke logs " + token.getString("id"));

        assertThat(post(port, "a", token.getString("value"))).isEqualTo(401);

        Eventually.holds(
                "top has the tenant",
                EdgeGateway.LIMIT,
                () -> usher("top --by tenant").contains("shop"));
        assertThat(requestsOf("shop", "refused")).isEqualTo(1);
    }

    private JsonObject createToken(String name, Map<String, String> attributes) {
        var body = JsonObject.of("name", name, "expires", "unlimited", "attributes", attributes);
        return api().post("/api/v1/clusters/logs/tokens", body.encode()).json();
    }

    private double requestsOf(String tenant, String outcome) {
        return api().metrics().entrySet().stream()
                .filter(each -> each.getKey().startsWith("usher_tenant_requests_total")
                        && each.getKey().contains('"' + tenant + '"')
                        && each.getKey().contains(outcome))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    private String tls() throws IOException {
        var own = authority.issue(folder, "gateway", "localhost");
        var ca = Files.writeString(folder.resolve("ca.crt"), authority.caPem());
        return "tls: {certificates: [{cert_file: %s, key_file: %s}], client_ca_file: %s, %s}"
                .formatted(own.certificate(), own.key(), ca, "client_attributes: {tenant: OU}");
    }

    private void start(int storePort, String first, String second) throws IOException {
        gateway = GatewayProcess.start(
                folder, ports, "{ready_delay: 0s}", """
                store:
                listeners:
                  - {name: first, address: '127.0.0.1:%d', target: {cluster: logs, service: http}, %s}
                  - {name: second, address: '127.0.0.1:%d', target: {cluster: logs, service: http}, %s}
                """.formatted(port, first, secondPort, second));
        gateway.awaitReady();
        usher("apply -f " + Files.writeString(folder.resolve("pool.yaml"), """
                clusters:
                  - name: logs
                    type: pool
                    directors: [{name: store, address: 127.0.0.1, services: {http: %d}}]
                    health: {check: none, service: http}
                    services:
                      http: {headers: {set: {X-Scope-OrgID: {token_attribute: tenant}}}}
                """.formatted(storePort)));
    }

    /// Starts an rsyslog that sends 500 lines with a certificate of `unit`, and adds them to `expected`.
    private ExternalProgram rsyslog(String unit, List<String> expected) throws IOException {
        var home = Files.createDirectory(folder.resolve(unit));
        var issued = authority.issue(home, "fw,OU=" + unit);
        var lines = IntStream.range(0, 500).mapToObj(i -> unit + "-" + i).toList();
        lines.forEach(line -> expected.add(unit + " <13>" + line));
        return SyslogDaemon.RSYSLOG.start(home, """
                global(workDirectory="%s" DefaultNetstreamDriverCAFile="%s"
                       DefaultNetstreamDriverCertFile="%s" DefaultNetstreamDriverKeyFile="%s")
                module(load="imfile")
                template(name="plain" type="string" string="<13>%%msg%%")
                input(type="imfile" file="%s" tag="test" ruleset="forward")
                ruleset(name="forward") {
                  action(type="omfwd" target="127.0.0.1" port="%d" protocol="tcp" template="plain"
                         StreamDriver="ossl" StreamDriverMode="1" StreamDriverAuthMode="x509/certvalid")
                }
                """.formatted(
                        home,
                        folder.resolve("ca.crt"),
                        issued.certificate(),
                        issued.key(),
                        Files.write(home.resolve("lines"), lines),
                        port));
    }

    /// Posts logs that claim the tenant `pay`, with a certificate whose subject is `CN=` and `subject`.
    private int post(int to, String subject, String token) {
        try (var client = RawClient.connectTls(to, authority.serverContext(authority.issue(folder, subject)))) {
            return client.send(
                            "POST /v1/logs HTTP/1.1\r\nHost: localhost\r\nX-Scope-OrgID: pay\r\n",
                            token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n",
                            "Content-Length: 2\r\n\r\n{}")
                    .reply()
                    .status();
        } catch (IOException problem) {
            throw new AssertionError(problem);
        }
    }

    private AdminApi api() {
        return Objects.requireNonNull(gateway).adminApi();
    }

    private String usher(String command) {
        var output = new StringWriter();
        var terminal = Terminal.piped("", new PrintWriter(output), new PrintWriter(output));
        var environment = Objects.requireNonNull(gateway).commandEnvironment();
        var context =
                new CommandEnvironment(terminal, environment, Ticker.system(), _ -> {}, ZoneOffset.UTC, new Random(7));
        assertThat(Usher.execute(context, command.split(" ", -1)))
                .as(output::toString)
                .isZero();
        return output.toString();
    }
}
