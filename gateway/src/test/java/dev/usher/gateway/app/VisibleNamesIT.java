package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.systemd.SystemdNotifier;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.process.StartupSockets;
import dev.usher.gateway.app.reload.ConfigurationFileWatcher;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.data.delivery.spool.SpoolOwner;
import dev.usher.gateway.testkit.LocalPorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Tests who can see the names of tokens and tenants, in the metrics and in the API.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VisibleNamesIT {

    private static final String STRANGER = "192.0.2.7";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final LocalPorts ports = new LocalPorts();
    private final int admin = ports.findFree();
    private final int metrics = ports.findFree();
    private final int listener = ports.findFree();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private Path file = Path.of("");
    private Gateway gateway;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("metrics.token"), "scraper\n");
        file = Files.writeString(folder.resolve("gateway.yaml"), """
                version: 1
                gateway: {event_loops: 1, shutdown: {ready_delay: 0s}}
                log: {access: {format: "off"}}
                admin:
                  address: 127.0.0.1:%d
                  trusted_proxies: [127.0.0.1]
                  api_tokens:
                    - {name: viewer, email: a@example.com, digest: "%s", permissions: [viewer]}
                    - {name: devices, email: a@example.com, digest: "%s", permissions: [DEVICE_READ]}
                metrics: {address: "127.0.0.1:%d", token_file: metrics.token}
                listeners:
                  - {name: agents, address: "127.0.0.1:%d", target: {cluster: main, service: http}}
                clusters:
                  - name: main
                    type: pool
                    directors: [{name: d-1, address: 127.0.0.1, services: {http: %d}}]
                    access:
                      tokens:
                        enabled: true
                        list:
                          - {name: acme, digest: "%s", expires: unlimited}
                          - {name: acme-old, digest: "%s", expires: "2020-01-01T00:00:00Z"}
                """.formatted(
                        admin,
                        digest("viewer"),
                        digest("devices"),
                        metrics,
                        listener,
                        ports.findFree(),
                        digest("valid"),
                        digest("expired")));
        var configuration = GatewayConfiguration.load(file).value();
        var options = new Gateway.StartOptions(
                new ConfigurationFileWatcher(file),
                configuration,
                StartupSockets.obtain(configuration, false, SystemdNotifier.fromEnvironment()),
                (_, _) -> {},
                () -> {},
                true,
                new SpoolOwner("usher", configuration.gateway().dataDir(), file));
        gateway = Gateway.start(options, Ticker.system());
    }

    @AfterAll
    void stop() {
        client.close();
        gateway.stop();
    }

    @Test
    void anotherMachineGetsTheMetricsAtTheAdminAddressOnlyAsAViewer() throws Exception {
        assertThat(get(admin, "/metrics", "", STRANGER).statusCode()).isEqualTo(401);
        assertThat(get(admin, "/metrics", "valid", STRANGER).statusCode()).isEqualTo(401);
        assertThat(get(admin, "/metrics", "devices", STRANGER).statusCode()).isEqualTo(403);
        assertThat(get(admin, "/metrics", "viewer", STRANGER).body()).contains("acme");
        assertThat(get(admin, "/metrics", "", "127.0.0.1").body()).contains("acme");
        assertThat(get(admin, "/livez", "", STRANGER).statusCode()).isEqualTo(200);
    }

    @Test
    void theMetricsAddressNeedsTheTokenThatItsFileHasAtTheMoment() throws Exception {
        var tokenFile = file.resolveSibling("metrics.token");
        assertThat(scrape("").statusCode()).isEqualTo(401);
        assertThat(scrape("scrape").statusCode()).isEqualTo(401);
        assertThat(scrape("scraper").body()).contains("acme");

        Files.writeString(tokenFile, "next");
        assertThat(scrape("scraper").statusCode()).isEqualTo(401);
        assertThat(scrape("next").statusCode()).isEqualTo(200);

        Files.writeString(tokenFile, "\n");
        assertThat(scrape("").statusCode()).isEqualTo(401);
        Files.delete(tokenFile);
        assertThat(scrape("next").statusCode()).isEqualTo(401);
    }

    @Test
    void explainNamesTokensOnlyToThoseWhoMayReadClusters() throws Exception {
        get(listener, "/v1/logs", "expired", "127.0.0.1");
        get(listener, "/v1/logs", "valid", "127.0.0.1");
        Eventually.holds(
                "both requests are explained",
                LIMIT,
                () -> api("/explain", "viewer").body().matches("(?s).*request_id.*request_id.*"));
        assertThat(api("/explain", "viewer").body()).contains("\"acme\"");

        assertThat(api("/explain", "devices").body()).contains("token_expired").doesNotContain("acme");
        assertThat(api("/explain?token=acme", "devices").statusCode()).isEqualTo(403);
        assertThat(api("/explain?source=127.0.0.1&token=acme", "devices").statusCode())
                .isEqualTo(403);
    }

    @Test
    void theMistakesOfAReloadAreQuotedOnlyToThoseWhoMayReadClusters() throws Exception {
        Files.writeString(file, Files.readString(file).replace("name: acme-old", "name: acme old"));
        gateway.reload();
        Eventually.holds(
                "the reload has failed",
                LIMIT,
                () -> api("/status", "viewer").body().contains("acme"));

        assertThat(api("/status", "devices").body()).contains("CLUSTER_READ").doesNotContain("acme");
    }

    private HttpResponse<String> scrape(String token) {
        return get(metrics, "/metrics", token, "127.0.0.1");
    }

    private HttpResponse<String> api(String path, String token) {
        return get(admin, "/api/v1" + path, token, "127.0.0.1");
    }

    /// Sends a request as a trusted proxy does for a client at `source`. An empty `token` is not sent.
    private HttpResponse<String> get(int port, String path, String token, String source) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("X-Forwarded-For", source);
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private static String digest(String token) throws Exception {
        var bytes = MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
        return "sha256:" + HexFormat.of().formatHex(bytes);
    }
}
