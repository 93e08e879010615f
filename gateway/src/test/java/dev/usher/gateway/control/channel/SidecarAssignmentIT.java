package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestPostgresql;
import dev.usher.membership.channel.ControlChannelClientSettings;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Two gateways on one PostgreSQL, and sidecars connected with both, while clusters are deleted and created
/// again under the same names.
@Isolated("asserts time limits")
@Tag("soak")
@Tag("control")
class SidecarAssignmentIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// Time limit for a change to reach all its sidecars.
    private static final Duration CHANGE_LIMIT = Duration.ofSeconds(3);

    private static final int SIZE = 3;

    @TempDir
    Path folder = Path.of("");

    private final LocalPorts ports = new LocalPorts();
    private final List<GatewayProcess> gateways = new ArrayList<>();
    private final List<ControlChannelClientSettings.GatewayAddress> addresses = new ArrayList<>();
    private final List<StateMachineSidecar> sidecars = new ArrayList<>();
    private String database = "";
    private int clusters;
    private int calls;
    private long newestRevision;

    @Test
    void sidecarsRunTheCurrentRevisionWithinSecondsWhenClustersAreRecreated() throws Exception {
        recreate(3);
    }

    @Test
    void soDoThoseOfThirtyClusters() throws Exception {
        recreate(30);
    }

    private void recreate(int count) throws Exception {
        clusters = count;
        var vertx = Vertx.vertx();
        try (var server = TestPostgresql.start()) {
            var authority = new TestCertificates();
            for (var name : List.of("one", "other")) {
                gateways.add(gateway(name, server, authority));
            }
            gateways.forEach(GatewayProcess::awaitReady);
            IntStream.range(0, clusters * SIZE).forEach(number -> sidecars.add(sidecar(vertx, number)));
            Eventually.holds(
                    "all are connected with both",
                    TIMEOUT,
                    () -> sidecars.stream().allMatch(sidecar -> sidecar.connectedGatewayCount() == gateways.size()));
            for (int round = 0; round < 2; round++) {
                for (int cluster = 0; cluster < clusters; cluster++) {
                    // In the second round each cluster has one Director of the next cluster.
                    createEditAndDelete(cluster, members(cluster, round));
                }
            }
        } finally {
            sidecars.forEach(StateMachineSidecar::close);
            gateways.forEach(GatewayProcess::close);
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    private List<Integer> members(int cluster, int round) {
        return IntStream.range(0, SIZE)
                .mapToObj(number -> (cluster * SIZE + number + round) % (clusters * SIZE))
                .toList();
    }

    /// Creates, edits and deletes a cluster, each call at the other gateway than the one before.
    private void createEditAndDelete(int cluster, List<Integer> members) {
        var name = "cluster-" + cluster;
        var directors = members.stream()
                .map(number -> "{\"name\": \"" + name(number) + "\"}")
                .collect(Collectors.joining(", "));
        var created = nextApi()
                .post(
                        "/api/v1/clusters",
                        "{\"name\": \"%s\", \"type\": \"managed\", \"directors\": [%s]}".formatted(name, directors));
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        awaitNewRevision(name, members);

        var edited = nextApi().patch("/api/v1/clusters/" + name, created.etag(), "{\"port\": 9000}");
        assertThat(edited.status()).as(edited.body()).isEqualTo(200);
        awaitNewRevision(name, members);

        var deleted = nextApi().delete("/api/v1/clusters/" + name, edited.etag());
        assertThat(deleted.status()).as(deleted.body()).isEqualTo(204);
        Eventually.holds(
                name + " is released",
                CHANGE_LIMIT,
                () -> members.stream()
                        .allMatch(
                                number -> sidecars.get(number).runningRevision().isEmpty()));
    }

    private AdminApi nextApi() {
        return gateways.get(calls++ % gateways.size()).adminApi();
    }

    /// Waits until both gateways have the same new target revision and all sidecars run it.
    private void awaitNewRevision(String cluster, List<Integer> members) {
        long before = newestRevision;
        Eventually.holds(cluster + " runs its target revision", CHANGE_LIMIT, () -> {
            var targets = gateways.stream()
                    .map(gateway -> Objects.requireNonNullElse(
                            gateway.adminApi()
                                    .get("/api/v1/clusters/" + cluster)
                                    .json()
                                    .getLong("config_revision"),
                            0L))
                    .distinct()
                    .toList();
            newestRevision = targets.getFirst();
            return targets.size() == 1
                    && newestRevision > before
                    && members.stream()
                            .allMatch(number ->
                                    sidecars.get(number).runningRevision().equals(cluster + " " + newestRevision));
        });
    }

    private static String name(int number) {
        return "d-" + number;
    }

    private StateMachineSidecar sidecar(Vertx vertx, int number) {
        var created = nextApi().post("/api/v1/directors", """
                {"name": "%s", "type": "managed", "address": "127.0.0.1", "port": %d, "services": {"http": 9}}
                """.formatted(name(number), 20_001 + 2 * number));
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        var key = created.json().getString("enrolment_key");
        return new StateMachineSidecar(
                vertx, new ControlChannelClientSettings(name(number), addresses, key, folder.resolve(name(number))));
    }

    private GatewayProcess gateway(String name, TestPostgresql server, TestCertificates authority)
            throws IOException, SQLException {
        var gatewayFolder = Files.createDirectory(folder.resolve(name));
        var certificate = authority.issue(gatewayFolder, "control", "127.0.0.1");
        int controlPort = ports.findFree();
        addresses.add(
                new ControlChannelClientSettings.GatewayAddress("127.0.0.1", controlPort, certificate.certificate()));
        if (database.isEmpty()) {
            database = TestPostgresql.url(server.createDatabase());
        }
        return GatewayProcess.startNamed(name, gatewayFolder, ports, "{ready_delay: 0s}", """
                control:
                  address: 127.0.0.1:%d
                  tls: {cert_file: control.crt, key_file: control.key}
                store: {url: "%s", secret_key: "%s"}
                listeners:
                  - {name: in, address: "127.0.0.1:%d", target: {cluster: cluster-0, service: http}}
                """.formatted(
                        controlPort, database, "5e".repeat(32), ports.findFree()));
    }
}
