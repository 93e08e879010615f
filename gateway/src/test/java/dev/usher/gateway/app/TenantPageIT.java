package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.app.cli.base.Terminal;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows the page on tenants with the listeners and the pool that `usher init` writes for production.
@Tag("devices")
@Tag("soak")
class TenantPageIT {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final String EXPORT = "/opentelemetry.proto.collector.logs.v1.LogsService/Export";

    private final LocalPorts ports = new LocalPorts();
    private final int agentsPort = ports.findFree();
    private final int syslogPort = ports.findFree();

    /// The tenant and the body of each request by HTTP.
    private final List<String> received = new CopyOnWriteArrayList<>();

    private Map<String, String> environment = Map.of();

    @TempDir
    private Path folder = Path.of("");

    @Test
    void agentsAndDevicesGetTheirTenants() throws IOException, GeneralSecurityException {
        var page = Files.readString(Path.of("../docs/traffic/identity.md"));
        var http = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        http.createContext("/", exchange -> {
            try (exchange) {
                received.add(exchange.getRequestHeaders().get("X-Scope-OrgID") + " "
                        + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        http.start();
        usher("init --dir " + folder + " --store postgresql://u:p@127.0.0.1/u --host localhost --to 127.0.0.1:4318"
                + " --allow 127.0.0.0/8 --syslog 127.0.0.1:" + syslogPort);
        try (var grpc = new ServerSocket(0, 8, LOOPBACK);
                var gateway = startWithListenersOfInit();
                var device = new UdpPeer()) {
            environment = gateway.commandEnvironment();
            var api = gateway.adminApi();
            var httpPort = Integer.toString(http.getAddress().getPort());
            var pool = Files.readString(folder.resolve("pool.yaml"))
                    .replace("http: 4318", "http: " + httpPort)
                    .replace("otlp_grpc: 4317", "otlp_grpc: " + grpc.getLocalPort());
            apply(pool + "\n" + example(page, "    # pool.yaml"));
            var token = api.post("/api/v1/clusters/collectors/tokens", """
                    {"name": "shop", "expires": "unlimited", "attributes": {"tenant": "shop"}}""");
            assertThat(token.status()).as(token.body()).isEqualTo(201);
            var question = "/api/v1/explain?source=127.0.0.1&listener=agents&method=POST&path=/v1/logs&token=shop";
            Eventually.holds(
                    "the Director is up",
                    EdgeGateway.LIMIT,
                    () -> api.get(question).body().contains("collectors-127.0.0.1"));

            assertThat(tenantOfAnExportByGrpc(token.body().replaceFirst("(?s).*\"(usher_\\w+)\".*", "$1"), grpc))
                    .isEqualTo("shop");

            device.send(new InetSocketAddress(LOOPBACK, syslogPort), "early message");
            Eventually.holds(
                    "the status names the key",
                    EdgeGateway.LIMIT,
                    () -> api.get("/api/v1/overview").body().contains("services.http.headers.set"));
            assertThat(api.get("/api/v1/explain?source=127.0.0.1&listener=syslog-udp")
                            .body())
                    .contains("messages wait in the spool");
            var inPool = """
                    {"name": "fw", "type": "firewall", "address": "127.0.0.1", "cluster": "collectors"}""";
            assertThat(api.post("/api/v1/devices", inPool).body()).contains("X-Scope-OrgID needs the attribute tenant");
            assertThat(received).isEmpty();

            apply(example(page, "# devices.yaml").replace("10.1.0.7", "127.0.0.1"));

            Eventually.holds("the message follows its Device", EdgeGateway.LIMIT, () -> !received.isEmpty());
            assertThat(received)
                    .singleElement()
                    .asString()
                    .startsWith("[network] ")
                    .contains("early message");
        } finally {
            http.stop(0);
        }
    }

    /// Starts a gateway with a SQLite store in place of the file's PostgreSQL.
    private GatewayProcess startWithListenersOfInit() throws IOException {
        var file = Files.readString(folder.resolve("usher.yaml"));
        var listeners = file.substring(file.indexOf("\nlisteners:")).replace(":8443", "127.0.0.1:" + agentsPort);
        return GatewayProcess.start(folder, ports, "{ready_delay: 0s}", "store:" + listeners)
                .awaitReady();
    }

    private String tenantOfAnExportByGrpc(String token, ServerSocket grpc)
            throws IOException, GeneralSecurityException {
        grpc.setSoTimeout((int) EdgeGateway.LIMIT.toMillis());
        try (var client = RawHttp2Connection.connect(connectByTls())) {
            client.request(
                    1,
                    "POST",
                    EXPORT,
                    true,
                    "content-type: application/grpc",
                    "authorization: Bearer " + token,
                    "x-scope-orgid: pay");
            try (var director = RawHttp2Connection.accept(grpc)) {
                return String.valueOf(director.decode(director.nextRequest()).get("x-scope-orgid"));
            }
        }
    }

    private Socket connectByTls() throws IOException, GeneralSecurityException {
        var authorities = KeyStore.getInstance("PKCS12");
        authorities.load(null, null);
        try (var pem = Files.newInputStream(folder.resolve("ca.crt"))) {
            authorities.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(authorities);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        var socket = (SSLSocket) context.getSocketFactory().createSocket(LOOPBACK, agentsPort);
        var parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static String example(String page, String firstLine) {
        int start = page.indexOf("```yaml\n" + firstLine) + "```yaml\n".length();
        return page.substring(start, page.indexOf("```", start));
    }

    private void apply(String manifest) throws IOException {
        usher("apply -f " + Files.writeString(folder.resolve("manifest.yaml"), manifest));
    }

    private void usher(String command) {
        var output = new StringWriter();
        var terminal = Terminal.piped("", new PrintWriter(output), new PrintWriter(output));
        var context =
                new CommandEnvironment(terminal, environment, Ticker.system(), _ -> {}, ZoneOffset.UTC, new Random(7));
        int code = Usher.execute(context, command.split(" ", -1));
        assertThat(code).as(output.toString()).isZero();
    }
}
