package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestPostgresql;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Two gateways on one PostgreSQL, and three Directors of which two have sidecars, which is a quorum. Each gateway has
/// a database role of its own, so that it can be cut from the store alone. *Confined to the test's thread.*
final class TwoGatewayEstate implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Path folder;
    private final LocalPorts ports = new LocalPorts();
    private final TokenValue token = TokenValue.generate(new SecureRandom());
    private final List<StubDirector> directors =
            Stream.of("d-1", "d-2", "d-3").map(StubDirector::answering).toList();
    private final String directorsYaml = directors.stream()
            .map(director -> "{name: %s, address: 127.0.0.1, port: %d, services: {http: %d}}"
                    .formatted(director.name(), ports.findConsecutive(2), director.port()))
            .collect(Collectors.joining(", ", "[", "]"));
    private final List<JavaProcess> processes = new ArrayList<>();
    private final TestPostgresql server;
    private final DatabaseLocation.Postgresql database;

    final Edge first = new Edge("first");
    final Edge second = new Edge("second");

    TwoGatewayEstate(Path folder) throws IOException, SQLException {
        this.folder = folder;
        this.server = TestPostgresql.start();
        this.database = server.createDatabase();
        new TestCertificates().issue(folder, "control", "127.0.0.1");
    }

    /// Starts the sidecars, which connect only to the first gateway, and waits until both gateways see them.
    ///
    /// @param release null for the code under test
    void startSidecars(@Nullable Release release) {
        await("both gateways are ready", () -> first.api.ready() && second.api.ready());
        for (var director : List.of("d-1", "d-2")) {
            var key = first.api
                    .post("/api/v1/directors/" + director + "/enrolment-key", "")
                    .json();
            run(release, "sidecar", director, """
                    version: 1
                    director: %s
                    data_dir: data
                    gateways: [{address: "127.0.0.1:%d", ca_file: control.crt}]
                    enrolment_key: %s
                    cluster: {name: local, tls: {enabled: false}, directors: %s}
                    probe: {service: http, timeout: 5s}
                    """.formatted(
                            director, first.controlPort, key.getString("enrolment_key"), directorsYaml));
        }
        await(
                "a quorum and a stream",
                () -> first.hasQuorum()
                        && second.hasQuorum()
                        && "connected".equals(first.api.director("d-1").getString("connection")));
        awaitEverywhere("healthy", "healthy");
    }

    /// Waits until both gateways show these states of `d-1`, and checks that it gets requests only if it is healthy.
    void awaitEverywhere(String state, String sidecarState) {
        await(
                "d-1 is " + state + ", and its sidecar reports " + sidecarState,
                () -> first.shows(state, sidecarState) && second.shows(state, sidecarState));
        for (var edge : List.of(first, second)) {
            if (state.equals("healthy")) {
                await("d-1 gets requests", edge::sendsRequests);
            } else {
                assertThat(edge.sendsRequests()).isFalse();
            }
        }
    }

    void await(String description, BooleanSupplier condition) {
        try {
            Eventually.holds(description, LIMIT, condition);
        } catch (AssertionError timeout) {
            var logs = processes.stream().map(JavaProcess::output).collect(Collectors.joining("----\n"));
            throw new AssertionError(timeout.getMessage() + "\n" + logs, timeout);
        }
    }

    private void run(@Nullable Release release, String command, String name, String yaml) {
        var file = folder.resolve(name + ".yaml");
        var log = folder.resolve(name + ".log");
        var flags = command.equals("sidecar") ? JavaProcess.SMALL_JVM_FLAGS : List.of("-Xmx192m");
        TestCertificates.write(file, yaml);
        processes.add(
                release == null
                        ? JavaProcess.start(log, flags, Usher.class, command, file.toString())
                        : release.start(log, flags, command, file.toString()));
    }

    private void execute(String sql) throws SQLException {
        try (var connection = server.connect(database);
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws IOException {
        processes.forEach(JavaProcess::close);
        directors.forEach(StubDirector::close);
        first.api.close();
        second.api.close();
        server.close();
    }

    /// One of the gateways.
    final class Edge {
        private final String name;
        private final int adminPort = ports.findFree();
        private final int controlPort = ports.findFree();
        private final int listenerPort = ports.findFree();
        private final AdminApi api = new AdminApi(adminPort, token.reveal());

        private Edge(String name) {
            this.name = name;
        }

        /// @param release null for the code under test
        void start(@Nullable Release release) throws SQLException {
            execute("create role " + name + " superuser login password 'test'");
            run(release, "gateway", name, """
                    version: 1
                    gateway: {name: %s}
                    admin:
                      address: 127.0.0.1:%d
                      api_tokens:
                        - name: it
                          email: it@example.com
                          digest: "%s"
                          permissions: [CLUSTER_READ, DIRECTOR_READ, DIRECTOR_UPDATE]
                    log: {access: {format: json, file: access.json}}
                    control: {address: "127.0.0.1:%d", tls: {cert_file: control.crt, key_file: control.key}}
                    store: {url: "postgresql://%s:test@127.0.0.1:%d/%s", secret_key: "%s"}
                    listeners:
                      - {name: in, address: "127.0.0.1:%d", target: {cluster: local, service: http}}
                    clusters:
                      - name: local
                        health: {check: tcp, timeout: 5s}
                        balancing: {policy: round_robin}
                        directors: %s
                    """.formatted(
                            name,
                            adminPort,
                            token.digest(),
                            controlPort,
                            name,
                            database.port(),
                            database.database(),
                            StoreEditor.SECRET_KEY,
                            listenerPort,
                            directorsYaml));
        }

        Map<String, String> commandEnvironment() {
            return Map.of("USHER_ADMIN_URL", api.url(), "USHER_API_TOKEN", token.reveal());
        }

        void awaitReady() {
            await(name + " is ready", api::ready);
        }

        /// Sends `drain` or `undrain` for `d-1`.
        JsonObject command(String action) {
            var response = api.post("/api/v1/directors/d-1/" + action, "{}");
            assertThat(response.status()).as(response.body()).isBetween(200, 202);
            return response.json();
        }

        void cutFromStore() throws SQLException {
            execute("alter role " + name + " nologin");
            execute("select pg_terminate_backend(pid, 60000) from pg_stat_activity where usename = '" + name + "'");
        }

        void reconnectToStore() throws SQLException {
            execute("alter role " + name + " login");
        }

        boolean shows(String state, String sidecarState) {
            var director = api.director("d-1");
            var sidecar = director.getJsonObject("sidecar");
            return state.equals(director.getString("state"))
                    && sidecar != null
                    && sidecarState.equals(sidecar.getString("state"));
        }

        private boolean hasQuorum() {
            return api.get("/api/v1/clusters/local")
                    .json()
                    .getJsonObject("quorum", new JsonObject())
                    .getBoolean("ok", false);
        }

        private boolean sendsRequests() {
            var path = "/" + UUID.randomUUID();
            try (var client = RawClient.connect(listenerPort)) {
                for (int i = 0; i < 9; i++) {
                    assertThat(client.get(path).status()).isEqualTo(200);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return directors.getFirst().received().stream()
                    .anyMatch(request -> request.line().contains(path));
        }
    }
}
