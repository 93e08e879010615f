package dev.usher.gateway.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestPostgresql;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One or two gateways and a cluster of three Directors. Each gateway and sidecar is a process of a release or of the
/// code under test, and keeps its files when it is replaced. Commands go to the first gateway. *Confined to the test's
/// thread.*
final class MixedSidecarEstate implements AutoCloseable {

    /// In place of a release: the code under test.
    static final @Nullable Release CURRENT = null;

    static final List<String> DIRECTORS = List.of("director-1", "director-2", "director-3");

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String CLUSTER = "/api/v1/clusters/eu-west";

    enum ClusterKind {
        MANAGED_TLS(true, true),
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
    private final TokenValue token = TokenValue.generate(new SecureRandom());
    private final List<MixedEstateGateway> gateways;
    private final AdminApi api;
    private final List<MixedEstateDirector> directors =
            DIRECTORS.stream().map(MixedEstateDirector::new).toList();
    private final String directorsYaml;
    private final String storeYaml;
    private final Map<String, JavaProcess> processes = new HashMap<>();
    private final List<JavaProcess> allProcesses = new ArrayList<>();
    private String clusterSettings = "health: {check: http, service: http, timeout: 5s}";

    /// Has one gateway on SQLite.
    MixedSidecarEstate(Path folder, ClusterKind kind) {
        this(folder, kind, "{}", List.of("gateway"));
    }

    /// Has two gateways on that database.
    MixedSidecarEstate(Path folder, ClusterKind kind, DatabaseLocation.Postgresql database) {
        this(
                folder,
                kind,
                "{url: \"%s\", secret_key: \"%s\"}".formatted(TestPostgresql.url(database), "5a".repeat(32)),
                List.of("gateway-1", "gateway-2"));
    }

    private MixedSidecarEstate(Path folder, ClusterKind kind, String storeYaml, List<String> gatewayNames) {
        this.folder = folder;
        this.kind = kind;
        this.storeYaml = storeYaml;
        this.gateways = gatewayNames.stream()
                .map(name -> MixedEstateGateway.named(name, ports, token))
                .toList();
        this.api = gateways.getFirst().api();
        this.directorsYaml = directors.stream()
                .map(director -> director.yaml(ports.findConsecutive(2)))
                .collect(Collectors.joining(", ", "[", "]"));
        new TestCertificates().issue(folder, "control", "127.0.0.1");
        var shared = TestMeshAuthority.selfSigned("CN=eu-west", "EC");
        TestCertificates.write(
                folder.resolve("mesh.crt"), TestMeshAuthority.pem(shared.chain().getFirst()));
        TestCertificates.write(folder.resolve("mesh.key"), TestMeshAuthority.pem(shared.key()));
        gateways.forEach(this::writeGatewayFile);
    }

    /// Starts the gateways and then the sidecars, and waits until the cluster is complete.
    void start(@Nullable Release gatewayRelease, @Nullable Release sidecarRelease) {
        gateways.forEach(gateway -> startGateway(gateway, gatewayRelease));
        DIRECTORS.forEach(director -> enrol(director, sidecarRelease));
        awaitComplete();
    }

    /// Starts a process that takes over from the running one, if there is one, and waits until it serves alone.
    void startGateway(MixedEstateGateway gateway, @Nullable Release release) {
        var replaced = processes.get(gateway.name());
        start(gateway.name(), release, List.of("-Xmx192m"), "gateway", "--takeover");
        if (replaced != null) {
            assertThat(replaced.exitCode(120)).as(this::logs).isZero();
            assertThat(replaced.output()).contains("0 requests cut");
        }
        await(gateway.name() + " is ready", gateway.api()::ready);
    }

    /// Writes the sidecar's file with a new enrolment key, and starts the sidecar.
    private void enrol(String director, @Nullable Release release) {
        var created = api.post("/api/v1/directors/" + director + "/enrolment-key", "");
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        var controlAddresses = gateways.stream()
                .map(gateway -> "{address: \"127.0.0.1:%d\", ca_file: control.crt}".formatted(gateway.controlPort()))
                .collect(Collectors.joining(", "));
        var cluster = kind.managed ? "" : """
                cluster: {name: eu-west, tls: %s, directors: %s}
                probe: {service: http, timeout: 5s}
                """.formatted(tlsYaml(), directorsYaml);
        TestCertificates.write(folder.resolve(director + ".yaml"), """
                version: 1
                director: %s
                data_dir: data
                gateways: [%s]
                enrolment_key: %s
                version_of_director: {version: "1.0.0"}
                %s""".formatted(
                        director, controlAddresses, created.json().getString("enrolment_key"), cluster));
        startSidecar(director, release);
    }

    /// Stops a sidecar, waits until the gateway misses it, and starts another with the same file and folder.
    void replaceSidecar(String director, @Nullable Release release) {
        stop(director);
        await(director + " has left", () -> presentCount(api) < DIRECTORS.size());
        startSidecar(director, release);
    }

    private void startSidecar(String director, @Nullable Release release) {
        start(director, release, JavaProcess.SMALL_JVM_FLAGS, "sidecar");
    }

    private void start(String name, @Nullable Release release, List<String> flags, String... command) {
        var log = folder.resolve(name + "." + allProcesses.size() + ".log");
        var arguments = Stream.concat(
                        Stream.of(command),
                        Stream.of(folder.resolve(name + ".yaml").toString()))
                .toArray(String[]::new);
        var process = release == null
                ? JavaProcess.start(log, flags, Usher.class, arguments)
                : release.start(log, flags, arguments);
        processes.put(name, process);
        allProcesses.add(process);
    }

    private void stop(String name) {
        var process = processes.remove(name);
        if (process != null) {
            try (process) {
                process.terminate();
                assertThat(process.exitCode(60)).as(process.output()).isZero();
            }
        }
    }

    /// Changes the managed cluster in the gateways' files, and waits until all sidecars run the new revision.
    ///
    /// @param settings entries of a YAML flow mapping
    void reconfigure(String settings) {
        long before = api.director(DIRECTORS.getFirst()).getLong("config_revision");
        clusterSettings = settings;
        gateways.forEach(this::writeGatewayFile);
        awaitAll("a revision above " + before, director -> director.getLong("config_revision", 0L) > before);
    }

    /// Waits until all sidecars are connected, and are in the roster with a recent entry that says `healthy`.
    void awaitComplete() {
        await(
                "all are present",
                () -> gateways.stream().allMatch(gateway -> presentCount(gateway.api()) == DIRECTORS.size()));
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

    private static int presentCount(AdminApi api) {
        return api.get(CLUSTER).json().getJsonObject("quorum", new JsonObject()).getInteger("have", 0);
    }

    static boolean hasQuorum(MixedEstateGateway gateway) {
        return gateway.api().get(CLUSTER).json().getJsonObject("quorum").getBoolean("ok");
    }

    AdminApi.Response startRollout(String version) {
        return api.post(CLUSTER + "/rollout/start", "{\"version\": \"" + version + "\"}");
    }

    AdminApi api() {
        return api;
    }

    List<MixedEstateGateway> gateways() {
        return gateways;
    }

    List<MixedEstateDirector> directors() {
        return directors;
    }

    /// The log of the running sidecar of a Director.
    private String log(String name) {
        return Objects.requireNonNull(processes.get(name)).output();
    }

    /// The lines that all processes have logged, also the replaced ones.
    List<String> logLines() {
        return allProcesses.stream()
                .flatMap(process -> process.output().lines())
                .toList();
    }

    private void awaitAll(String description, Predicate<JsonObject> condition) {
        await(
                "all have " + description,
                () -> gateways.stream()
                        .flatMap(gateway -> DIRECTORS.stream().map(gateway.api()::director))
                        .allMatch(condition));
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

    /// The `ready_delay` is for a busy machine, on which a sender can need seconds between connecting and sending.
    private void writeGatewayFile(MixedEstateGateway gateway) {
        TestCertificates.write(folder.resolve(gateway.name() + ".yaml"), """
                version: 1
                gateway: {name: %s, data_dir: %1$s, shutdown: {ready_delay: 5s}}
                admin:
                  address: 127.0.0.1:%d
                  api_tokens:
                    - name: it
                      email: it@example.com
                      digest: "%s"
                      permissions: [CLUSTER_READ, CLUSTER_UPDATE, DIRECTOR_READ, DIRECTOR_UPDATE]
                log: {access: {format: json, file: %1$s.json}}
                control:
                  address: 127.0.0.1:%d
                  tls: {cert_file: control.crt, key_file: control.key}
                store: %s
                listeners:
                  - {name: in, address: "127.0.0.1:%d", target: {cluster: eu-west, service: http}}
                  - {name: tcp, protocol: tcp, address: "127.0.0.1:%d", framing: lf, target: {cluster: eu-west, service: syslog}}
                  - {name: udp, protocol: udp, address: "127.0.0.1:%7$d", target: {cluster: eu-west, service: udp}}
                clusters:
                  - {name: eu-west, %stls: %s, directors: %s, %s}
                """.formatted(
                        gateway.name(),
                        gateway.adminPort(),
                        token.digest(),
                        gateway.controlPort(),
                        storeYaml,
                        gateway.httpPort(),
                        gateway.syslogPort(),
                        kind.managed ? "type: managed, " : "",
                        tlsYaml(),
                        directorsYaml,
                        clusterSettings));
    }

    @Override
    public void close() {
        processes.values().forEach(JavaProcess::close);
        directors.forEach(MixedEstateDirector::close);
        gateways.forEach(gateway -> gateway.api().close());
    }
}
