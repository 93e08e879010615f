package dev.usher.gateway.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.membership.mesh.TestMeshAuthority;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A gateway and a cluster of three Directors. The gateway and each sidecar are processes of a release, or of
/// the code under test, and keep their files when they are replaced. *Confined to the test's thread, except
/// for [#hasQuorum].*
final class MixedSidecarEstate implements AutoCloseable {

    /// In place of a release: the code under test.
    static final @Nullable Release CURRENT = null;

    static final List<String> DIRECTORS = List.of("director-1", "director-2", "director-3");

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String CLUSTER = "/api/v1/clusters/eu-west";
    private static final String GATEWAY = "gateway";

    enum ClusterKind {
        MANAGED_TLS(true, true),
        MANAGED_PLAINTEXT(true, false),
        SELF_MANAGED_TLS(false, true),
        SELF_MANAGED_PLAINTEXT(false, false);

        final boolean managed;
        final boolean tls;

        ClusterKind(boolean managed, boolean tls) {
            this.managed = managed;
            this.tls = tls;
        }
    }

    private final Path folder;
    private final ClusterKind kind;
    private final LocalPorts ports = new LocalPorts();
    private final int adminPort = ports.findFree();
    private final int controlPort = ports.findFree();
    private final int listenerPort = ports.findFree();
    private final TokenValue token = TokenValue.generate(new SecureRandom());
    private final AdminApi api = new AdminApi(adminPort, token.reveal());
    private final List<StubDirector> directors =
            DIRECTORS.stream().map(StubDirector::answering).toList();
    private final String directorsYaml;
    private final Map<String, JavaProcess> processes = new HashMap<>();
    private final List<JavaProcess> currentProcesses = new ArrayList<>();
    private int started;
    private String clusterName = "eu-west";
    private String clusterSettings = "health: {check: http, service: http, timeout: 5s}";

    MixedSidecarEstate(Path folder, ClusterKind kind) {
        this.folder = folder;
        this.kind = kind;
        this.directorsYaml = directors.stream()
                .map(director -> "{name: %s, address: 127.0.0.1, port: %d, services: {http: %d}}"
                        .formatted(director.name(), ports.findConsecutive(2), director.port()))
                .collect(Collectors.joining(", ", "[", "]"));
        new TestCertificates().issue(folder, "control", "127.0.0.1");
        var shared = TestMeshAuthority.selfSigned("CN=eu-west", "EC");
        TestCertificates.write(
                folder.resolve("mesh.crt"), TestMeshAuthority.pem(shared.chain().getFirst()));
        TestCertificates.write(folder.resolve("mesh.key"), TestMeshAuthority.pem(shared.key()));
        writeGatewayFile();
    }

    /// Starts the gateway, in place of the running one, and waits until it is ready.
    void startGateway(@Nullable Release release) {
        stop(GATEWAY);
        start(GATEWAY, release, List.of("-Xmx192m"), GATEWAY);
        await("the gateway is ready", api::ready);
    }

    /// Writes the sidecar's file with a new enrolment key, and starts the sidecar.
    void enrol(String director, @Nullable Release release) {
        var created = api.post("/api/v1/directors/" + director + "/enrolment-key", "");
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        var cluster = kind.managed ? "" : """
                cluster: {name: eu-west, tls: %s, directors: %s}
                probe: {service: http, timeout: 5s}
                """.formatted(tlsYaml(), directorsYaml);
        TestCertificates.write(folder.resolve(director + ".yaml"), """
                version: 1
                director: %s
                data_dir: data
                gateways: [{address: "127.0.0.1:%d", ca_file: control.crt}]
                enrolment_key: %s
                version_of_director: {version: "1.0.0"}
                %s""".formatted(
                        director, controlPort, created.json().getString("enrolment_key"), cluster));
        startSidecar(director, release);
    }

    /// Stops a sidecar, waits until the gateway misses it, and starts another with the same file and folder.
    void replaceSidecar(String director, @Nullable Release release) {
        stop(director);
        await(director + " has left", () -> presentCount() < DIRECTORS.size());
        startSidecar(director, release);
    }

    void startSidecar(String director, @Nullable Release release) {
        start(director, release, JavaProcess.SMALL_JVM_FLAGS, "sidecar");
    }

    private void start(String name, @Nullable Release release, List<String> flags, String command) {
        var log = folder.resolve(name + "." + ++started + ".log");
        var file = folder.resolve(name + ".yaml").toString();
        var process = release == null
                ? JavaProcess.start(log, flags, Usher.class, command, file)
                : release.start(log, flags, command, file);
        processes.put(name, process);
        if (release == null) {
            currentProcesses.add(process);
        }
    }

    void stop(String name) {
        var process = processes.remove(name);
        if (process != null) {
            try (process) {
                process.terminate();
                assertThat(process.exitCode(60)).as(process.output()).isZero();
            }
        }
    }

    /// Changes the managed cluster in the gateway's file, and waits until all sidecars run the new revision.
    ///
    /// @param settings entries of a YAML flow mapping
    void reconfigure(String name, String settings) {
        long before = api.director(DIRECTORS.getFirst()).getLong("config_revision");
        clusterName = name;
        clusterSettings = settings;
        writeGatewayFile();
        awaitAll("a revision above " + before, director -> director.getLong("config_revision", 0L) > before);
    }

    /// Waits until all sidecars are connected, and are in the roster with a recent entry that says `healthy`.
    void awaitComplete() {
        await("all are present", () -> presentCount() == DIRECTORS.size());
        awaitAll(
                "a stream and a healthy entry",
                director -> "connected".equals(director.getString("connection"))
                        && rosterState(director).equals("healthy"));
    }

    /// Each sidecar is in one Hazelcast cluster with the others, accepts a drain and an undrain, and shows both in
    /// the roster.
    void drainAndUndrainEach() {
        for (var director : DIRECTORS) {
            await(
                    director + " sees all sidecars",
                    () -> lastMembersLine(director).contains("3 of 3 present"));
            order(director, "drain", "draining");
            order(director, "undrain", "healthy");
        }
    }

    private String lastMembersLine(String director) {
        return log(director)
                .lines()
                .filter(line -> line.contains(" of 3 present"))
                .reduce("", (_, next) -> next);
    }

    private void order(String director, String action, String state) {
        var response = api.post("/api/v1/directors/" + director + "/" + action, "{}");
        assertThat(response.status()).as(response.body()).isBetween(200, 202);
        // The API waits only 2 s for the answer; the roster shows the effect in any case.
        assertThat(response.json().getString("sidecar"))
                .as(() -> action + " of " + director + "\n" + logs())
                .isIn("told", "unanswered");
        await(
                director + " is " + state,
                () -> rosterState(api.director(director)).equals(state));
    }

    /// The Director's state in its roster entry; empty if there is no recent one.
    private static String rosterState(JsonObject director) {
        var sidecar = director.getJsonObject("sidecar");
        return sidecar == null || !sidecar.getBoolean("fresh") ? "" : sidecar.getString("state");
    }

    private int presentCount() {
        return api.get("/api/v1/clusters/" + clusterName)
                .json()
                .getJsonObject("quorum", new JsonObject())
                .getInteger("have", 0);
    }

    boolean hasQuorum() {
        return api.get(CLUSTER).json().getJsonObject("quorum").getBoolean("ok");
    }

    AdminApi.Response startRollout(String version) {
        return api.post(CLUSTER + "/rollout/start", "{\"version\": \"" + version + "\"}");
    }

    AdminApi api() {
        return api;
    }

    int listenerPort() {
        return listenerPort;
    }

    List<StubDirector> directors() {
        return directors;
    }

    /// The log of the running sidecar of a Director, or with `gateway` that of the gateway.
    String log(String name) {
        return Objects.requireNonNull(processes.get(name)).output();
    }

    /// The lines that processes of the code under test have logged.
    List<String> currentLogLines() {
        return currentProcesses.stream()
                .flatMap(process -> process.output().lines())
                .toList();
    }

    void awaitAll(String description, Predicate<JsonObject> condition) {
        await(
                "all have " + description,
                () -> DIRECTORS.stream().map(api::director).allMatch(condition));
    }

    void await(String description, BooleanSupplier condition) {
        try {
            Eventually.holds(description, LIMIT, condition);
        } catch (AssertionError timeout) {
            throw new AssertionError(timeout.getMessage() + "\n" + logs(), timeout);
        }
    }

    String logs() {
        return processes.entrySet().stream()
                .map(process ->
                        "---- " + process.getKey() + "\n" + process.getValue().output())
                .collect(Collectors.joining());
    }

    private String tlsYaml() {
        return kind.tls && !kind.managed
                ? "{enabled: true, certificate: \"${file:mesh.crt}\", private_key: \"${file:mesh.key}\"}"
                : "{enabled: " + kind.tls + "}";
    }

    private void writeGatewayFile() {
        TestCertificates.write(folder.resolve("gateway.yaml"), """
                version: 1
                gateway: {name: it, shutdown: {ready_delay: 0s}}
                admin:
                  address: 127.0.0.1:%d
                  api_tokens:
                    - name: it
                      email: it@example.com
                      digest: "%s"
                      permissions: [CLUSTER_READ, CLUSTER_UPDATE, DIRECTOR_READ, DIRECTOR_UPDATE]
                log: {access: {format: json, file: access.json}}
                control:
                  address: 127.0.0.1:%d
                  tls: {cert_file: control.crt, key_file: control.key}
                store: {}
                listeners:
                  - {name: in, address: "127.0.0.1:%d", target: {cluster: %s, service: http}}
                clusters:
                  - {name: %s, %stls: %s, directors: %s, %s}
                """.formatted(
                        adminPort,
                        token.digest(),
                        controlPort,
                        listenerPort,
                        clusterName,
                        clusterName,
                        kind.managed ? "type: managed, " : "",
                        tlsYaml(),
                        directorsYaml,
                        clusterSettings));
    }

    @Override
    public void close() {
        processes.values().forEach(JavaProcess::close);
        directors.forEach(StubDirector::close);
        api.close();
    }
}
