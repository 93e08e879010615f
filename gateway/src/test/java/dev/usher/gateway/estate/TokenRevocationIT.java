package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.token.TokenRevocationAwaiter;
import dev.usher.gateway.control.token.TokenRevocationAwaiter.ClosedConnections;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestPostgresql;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Tests creation, revocation and expiry of tokens on two gateways that share a PostgreSQL store.
@Tag("soak")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TokenRevocationIT {

    private static final System.Logger LOG = System.getLogger(TokenRevocationIT.class.getName());
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String FIRST_BYTES = "first part";

    private final Ticker ticker = Ticker.system();
    private final ScheduledExecutorService timerThread = Executors.newSingleThreadScheduledExecutor();
    private final List<StubDirector> directors = IntStream.rangeClosed(1, 3)
            .mapToObj(number -> StubDirector.scripted("d-" + number, connection -> {
                for (var request = connection.request(); request != null; request = connection.request()) {
                    if (request.line().startsWith("GET /stream ")) {
                        connection.send("HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n" + FIRST_BYTES);
                        connection.awaitEnd();
                        return;
                    }
                    connection.ok(
                            request.line().startsWith("GET /who ")
                                    ? request.fields().toString()
                                    : "fine");
                }
            }))
            .toList();
    private final LocalPorts ports = new LocalPorts();
    private final int firstPort = ports.findFree();
    private final int secondPort = ports.findFree();
    private TestPostgresql server;
    private StoreEditor editor;
    private GatewayProcess firstGateway;
    private GatewayProcess secondGateway;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        server = TestPostgresql.start();
        var database = server.createDatabase();
        editor = new StoreEditor(database, yaml(firstPort));
        editor.createCluster("local", directors);
        firstGateway = gateway("edge-1", folder, database, firstPort);
        secondGateway = gateway("edge-2", folder, database, secondPort);
        firstGateway.awaitReady();
        secondGateway.awaitReady();
    }

    private GatewayProcess gateway(String name, Path folder, DatabaseLocation.Postgresql database, int port)
            throws IOException {
        return GatewayProcess.startNamed(
                name,
                Files.createDirectory(folder.resolve(name)),
                ports,
                "{ready_delay: 0s, drain_timeout: 0s}",
                "store: {url: \"" + TestPostgresql.url(database) + "\", secret_key: \"" + StoreEditor.SECRET_KEY
                        + "\"}\n" + yaml(port));
    }

    private static String yaml(int port) {
        return """
                listeners:
                  - name: agents
                    address: "127.0.0.1:%d"
                    routes: [{match: {path_prefix: /}, target: {cluster: local, service: http}}]
                """.formatted(port);
    }

    @AfterAll
    void stop() throws IOException {
        firstGateway.close();
        secondGateway.close();
        editor.close();
        server.close();
        directors.forEach(StubDirector::close);
        timerThread.shutdownNow();
    }

    @Test
    void revokingClosesTheTokensConnectionsOnAllGatewaysAndCountsThem() throws IOException {
        var token = editor.createToken("local", "branch");
        var value = Objects.requireNonNull(token.value());
        var accepted = Eventually.holds(
                "accepted on both gateways",
                LIMIT,
                () -> status(firstPort, value) == 200 && status(secondPort, value) == 200);
        try (var one = stream(firstPort, value);
                var two = stream(firstPort, value);
                var three = stream(secondPort, value)) {
            long start = ticker.nanos();
            var id = editor.revokeToken("local", token.token().id()).id();
            var closed = awaiter(LIMIT).await(id).join();
            var took = Duration.ofNanos(ticker.nanos() - start);

            assertThat(closed).isEqualTo(new ClosedConnections(3, List.of()));
            for (var client : List.of(one, two, three)) {
                assertThat(client.readToEnd()).isEmpty();
            }
            assertThat(status(firstPort, value)).isEqualTo(401);
            assertThat(status(secondPort, value)).isEqualTo(401);
            try (var client = RawClient.connect(secondPort)) {
                assertThat(client.send(request("/", value)).reply().code()).isEqualTo("token_revoked");
            }
            for (var nameOrId : List.of("branch", id)) {
                assertThat(firstGateway
                                .adminApi()
                                .get("/api/v1/explain?source=127.0.0.1&listener=agents&token=" + nameOrId)
                                .body())
                        .contains("token_revoked", "token branch was revoked");
            }
            LOG.log(
                    Level.INFO,
                    "a new token was accepted by two gateways after {0}, and rejected by both {1} after its revocation",
                    accepted,
                    took);
        }
    }

    @Test
    void connectionsOfATokenAreSummedOverAllGateways() throws IOException {
        var token = editor.createToken("local", "summed");
        var value = Objects.requireNonNull(token.value());
        var path = "/api/v1/clusters/local/tokens/" + token.token().id();
        Eventually.holds(
                "accepted on both gateways",
                LIMIT,
                () -> status(firstPort, value) == 200 && status(secondPort, value) == 200);
        try (var _ = stream(firstPort, value);
                var _ = stream(secondPort, value)) {
            for (var gateway : List.of(firstGateway, secondGateway)) {
                Eventually.holds(
                        "both connections are counted",
                        LIMIT,
                        () -> Integer.valueOf(2)
                                .equals(gateway.adminApi().get(path).json().getInteger("connections")));
            }
        }
    }

    @Test
    void aGatewayThatDoesNotConfirmARevocationIsNamed() {
        var token = editor.createToken("local", "hanging");
        var value = Objects.requireNonNull(token.value());
        Eventually.holds(
                "accepted on both gateways",
                LIMIT,
                () -> status(firstPort, value) == 200 && status(secondPort, value) == 200);
        secondGateway.process().signal("STOP");
        try {
            var id = editor.revokeToken("local", token.token().id()).id();

            assertThat(awaiter(Duration.ofSeconds(10)).await(id).join())
                    .isEqualTo(new ClosedConnections(0, List.of("edge-2")));
        } finally {
            secondGateway.process().signal("CONT");
        }
        Eventually.holds("revoked on the second gateway", LIMIT, () -> status(secondPort, value) == 401);
    }

    @Test
    void anExpiredTokenIsRejectedAndItsStreamsAreClosed() throws IOException {
        var value = TokenValue.generate(new SecureRandom());
        long expires = ticker.epochMillis() + Duration.ofSeconds(15).toMillis();
        save(new TokenRow(
                "0123456789abcdef",
                new ClusterName("local"),
                new TokenName("short"),
                value.digest(),
                ticker.epochMillis(),
                expires,
                null,
                Set.of(),
                List.of(),
                null,
                Map.of(),
                0,
                null,
                TenantSelection.NONE,
                List.of()));
        Eventually.holds(
                "accepted on both gateways",
                LIMIT,
                () -> status(firstPort, value) == 200 && status(secondPort, value) == 200);
        try (var one = stream(firstPort, value);
                var two = stream(secondPort, value)) {
            Eventually.holds(
                    "expired on both gateways",
                    LIMIT,
                    () -> status(firstPort, value) == 401 && status(secondPort, value) == 401);

            assertThat(one.readToEnd()).isEmpty();
            assertThat(two.readToEnd()).isEmpty();
            long delayMillis = ticker.epochMillis() - expires;
            assertThat(delayMillis).isNotNegative();
            LOG.log(Level.INFO, "streams had ended {0} ms after their token expired", delayMillis);
        }
    }

    @Test
    void storedHeadersAndChangedAttributesReachAllGateways() {
        var token = editor.createToken("local", "tenant");
        var value = Objects.requireNonNull(token.value());
        editor.updateCluster("local", """
                {"services": {"http": {"headers": {"health_checks": true,
                 "set": {"Tenant": {"token_attribute": "tenant"}, "Key": {"secret": "hunter2"}}}}}}""");
        try {
            for (var tenant : List.of("acme", "globex")) {
                editor.updateToken(token.token(), "{\"attributes\": {\"tenant\": \"" + tenant + "\"}}");
                var took = Eventually.holds(
                        tenant + " at both gateways",
                        LIMIT,
                        () -> IntStream.of(firstPort, secondPort)
                                .allMatch(port -> seenFields(port, value).contains("Key: hunter2, Tenant: " + tenant)));
                LOG.log(Level.INFO, "the attribute held at both gateways after {0}", took);
            }
            Eventually.holds(
                    "a check with the secret",
                    LIMIT,
                    () -> directors.getFirst().received().stream()
                            .anyMatch(request -> request.line().startsWith("GET /health ")
                                    && request.fields().contains("Key: hunter2")));
        } finally {
            editor.updateCluster("local", "{\"services\": null}");
        }
    }

    private static String seenFields(int port, TokenValue token) {
        try (var client = RawClient.connect(port)) {
            return client.send(request("/who", token)).reply().body();
        } catch (IOException _) {
            return "";
        }
    }

    private void save(TokenRow token) {
        editor.store()
                .change(changes -> {
                    changes.put(token);
                    changes.logActivity(
                            new ActivityLogEntry("ops@example.com", "", "Cluster", "local", "UpdatedCluster", ""));
                    return token;
                })
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
    }

    private TokenRevocationAwaiter awaiter(Duration limit) {
        return new TokenRevocationAwaiter(editor.store(), "edge-1", ticker, Timers.on(timerThread), limit);
    }

    /// Sends a request whose response begins and does not end.
    private static RawClient stream(int port, TokenValue token) throws IOException {
        var client = RawClient.connect(port).send(request("/stream", token));
        assertThat(client.reply(true).status()).isEqualTo(200);
        client.skip(FIRST_BYTES.length());
        return client;
    }

    private static int status(int port, TokenValue token) {
        try (var client = RawClient.connect(port)) {
            return client.send(request("/", token)).reply().status();
        } catch (IOException _) {
            return 0;
        }
    }

    private static String request(String path, TokenValue token) {
        return "GET " + path + " HTTP/1.1\r\nHost: usher\r\nAuthorization: Bearer " + token.reveal() + "\r\n\r\n";
    }
}
