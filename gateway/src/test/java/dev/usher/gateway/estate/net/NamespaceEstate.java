package dev.usher.gateway.estate.net;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.estate.ReceivedEvents;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.RecordingDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.membership.app.SidecarMain;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs two gateways and a cluster in network namespaces. Nodes `d1`, `d2` and so on have a Director of
/// that name and its sidecar, `g1` and `g2` a gateway each; `load` sends events. *Confined to the test's
/// thread.*
final class NamespaceEstate implements AutoCloseable {

    static final List<String> GATEWAYS = List.of("g1", "g2");
    static final String LOAD = "load";
    static final String CLUSTER = "estate";
    static final int COORDINATION_PORT = 8081;

    private static final Duration CLOCK_LIMIT = Duration.ofSeconds(30);
    private static final int DATA_PORT = 9000;
    private static final int LISTENER_PORT = 8080;
    private static final int ADMIN_PORT = 8480;
    private static final List<String> SIDECAR_FLAGS = List.of("-Xmx48m", "-Xss512k", "-XX:ReservedCodeCacheSize=32m");
    private static final List<String> GATEWAY_FLAGS = List.of("-Xmx192m", "-Dio.netty.leakDetection.level=simple");

    private final Path folder;
    private final CoordinationSecurity security;
    private List<String> directors;
    private List<String> sidecarFlags = SIDECAR_FLAGS;
    private final NamespaceNetwork network;
    private final ShiftedClock clock;
    private final TokenValue token = TokenValue.generate(new SecureRandom());
    private final Map<String, JavaProcess> directorProcesses = new HashMap<>();
    private final Map<String, JavaProcess> sidecars = new HashMap<>();
    private final Map<String, JavaProcess> gateways = new HashMap<>();
    private final Map<String, ClusterStatusRecorder> statusRecorders = new LinkedHashMap<>();

    /// @param folder for all files; its files are deleted first
    /// @param size number of configured Directors
    /// @param spare number of further nodes for Directors
    NamespaceEstate(Path folder, CoordinationSecurity security, int size, int spare) {
        this.folder = emptyFolder(folder);
        this.security = security;
        this.directors = List.of();
        this.clock = new ShiftedClock(folder);
        var nodes = new ArrayList<>(names(1, size + spare));
        nodes.addAll(GATEWAYS);
        nodes.add(LOAD);
        this.network = NamespaceNetwork.open(nodes);
        new TestCertificates().issue(this.folder, "cluster", CLUSTER);
        configure(names(1, size));
    }

    private static List<String> names(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(number -> "d" + number)
                .toList();
    }

    private static Path emptyFolder(Path folder) {
        try {
            Files.createDirectories(folder);
            try (var files = Files.list(folder)) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    Files.delete(file);
                }
            }
            return folder.toAbsolutePath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes the configuration files for a cluster of these Directors. Running processes do not read them
    /// again.
    void configure(List<String> configured) {
        directors = List.copyOf(configured);
        TestCertificates.write(folder.resolve("sidecar.yaml"), sidecarYaml(configured));
        GATEWAYS.forEach(
                gateway -> TestCertificates.write(folder.resolve(gateway + ".yaml"), gatewayYaml(gateway, configured)));
    }

    /// Starts all processes without waiting for them.
    void start() {
        directors.forEach(this::startDirector);
        directors.forEach(this::startSidecar);
        GATEWAYS.forEach(this::startGateway);
        GATEWAYS.forEach(gateway -> {
            var recorder = new ClusterStatusRecorder(ADMIN_PORT, token.reveal(), CLUSTER);
            statusRecorders.put(gateway, recorder);
            network.startThread(gateway, "status-" + gateway, recorder::run);
        });
    }

    void startDirector(String name) {
        directorProcesses.put(
                name,
                JavaProcess.startWithPrefix(
                        network.commandPrefix(name),
                        log(name),
                        JavaProcess.SMALL_JVM_FLAGS,
                        RecordingDirector.class,
                        name,
                        Integer.toString(DATA_PORT),
                        eventsFile(name).toString(),
                        network.node(name).address()));
    }

    void startSidecar(String name) {
        var commandPrefix = new ArrayList<>(network.commandPrefix(name));
        if (name.equals(shiftedClockDirector())) {
            commandPrefix.addAll(clock.commandPrefix(name));
        }
        sidecars.put(
                name,
                JavaProcess.startWithPrefix(
                        commandPrefix,
                        log(name + "-sidecar"),
                        sidecarFlags,
                        SidecarMain.class,
                        folder.resolve("sidecar.yaml").toString(),
                        "--director",
                        name));
    }

    /// Puts a library first on the class path of sidecars that are started from now on; null removes it.
    void useHazelcast(@Nullable Path library) {
        sidecarFlags = library == null
                ? SIDECAR_FLAGS
                : Stream.concat(
                                SIDECAR_FLAGS.stream(),
                                Stream.of("-cp", library + File.pathSeparator + System.getProperty("java.class.path")))
                        .toList();
    }

    void startGateway(String name) {
        gateways.put(
                name,
                JavaProcess.startWithPrefix(
                        network.commandPrefix(name),
                        log(name),
                        GATEWAY_FLAGS,
                        Usher.class,
                        "gateway",
                        folder.resolve(name + ".yaml").toString()));
    }

    List<String> directors() {
        return directors;
    }

    NamespaceNetwork network() {
        return network;
    }

    /// The Director whose sidecar's clock can be changed.
    String shiftedClockDirector() {
        return directors.getLast();
    }

    /// Changes a sidecar's wall clock, and returns once its log lines show the new time.
    ///
    /// @param far whether the new time is hours away from the real one
    void shiftClock(String director, String offset, boolean far) {
        int logLength = sidecar(director).output().length();
        clock.setOffset(director, offset);
        Eventually.holds(
                director + "'s sidecar has the clock offset " + offset,
                CLOCK_LIMIT,
                () -> ShiftedClock.logShowsTime(sidecar(director).output().substring(logLength), far));
    }

    JavaProcess director(String name) {
        return started(directorProcesses, name);
    }

    JavaProcess sidecar(String name) {
        return started(sidecars, name);
    }

    JavaProcess gateway(String name) {
        return started(gateways, name);
    }

    ClusterStatusRecorder statusRecorder(String gateway) {
        return started(statusRecorders, gateway);
    }

    private static <P> P started(Map<String, P> processes, String name) {
        return Objects.requireNonNull(processes.get(name), name + ": not started");
    }

    /// Whether both gateways show a quorum, and all Directors present and healthy.
    boolean allHealthy() {
        return statusRecorders.values().stream()
                .map(ClusterStatusRecorder::latest)
                .allMatch(status -> status != null && status.allHealthy());
    }

    /// Whether [#allHealthy] has been true for `time`.
    boolean allHealthyFor(long nowMillis, Duration time) {
        return statusRecorders.values().stream()
                .map(ClusterStatusRecorder::latest)
                .allMatch(status ->
                        status != null && status.allHealthy() && nowMillis - status.sinceMillis() >= time.toMillis());
    }

    TestTraffic startTraffic() {
        return TestTraffic.start(
                network, LOAD, GATEWAYS.stream().collect(Collectors.toMap(Function.identity(), this::listener)));
    }

    private InetSocketAddress listener(String gateway) {
        return new InetSocketAddress(InetAddress.ofLiteral(network.node(gateway).address()), LISTENER_PORT);
    }

    /// Starts to drop and delay packets that Directors and gateways send.
    LossyLinks startLossyLinks(int delayMillis, int lossPercent, NamespaceNetwork.PacketFilter packets) {
        var nodes = new ArrayList<>(directors);
        nodes.addAll(GATEWAYS);
        return new LossyLinks(network, nodes, log("lossy-links"), delayMillis, lossPercent, packets);
    }

    Path accessLog(String gateway) {
        return folder.resolve(gateway + ".access");
    }

    ReceivedEvents receivedEvents() {
        return ReceivedEvents.read(network.nodeNames().stream()
                .filter(name -> name.startsWith("d"))
                .collect(Collectors.toMap(Function.identity(), this::eventsFile)));
    }

    private Path eventsFile(String director) {
        return folder.resolve(director + ".events");
    }

    private Path log(String name) {
        return folder.resolve(name + ".log");
    }

    private String directorLines(List<String> names, String indent) {
        return names.stream()
                .map(name -> "%s- {name: %s, address: %s, port: %d, services: {http: %d}}"
                        .formatted(indent, name, network.node(name).address(), COORDINATION_PORT, DATA_PORT))
                .collect(Collectors.joining("\n"));
    }

    private String sidecarYaml(List<String> names) {
        return """
                version: 1
                data_dir: data
                cluster:
                  name: %s
                  %s
                  directors:
                %s
                probe: {service: http, interval: 500ms, timeout: 400ms}
                version_of_director: {version: "1.0.0"}
                """.formatted(CLUSTER, security.configurationLine(), directorLines(names, "    "));
    }

    private String gatewayYaml(String name, List<String> names) {
        return """
                version: 1
                gateway: {name: %s, shutdown: {ready_delay: 0s, drain_timeout: 5s}}
                admin:
                  address: 127.0.0.1:%d
                  api_tokens:
                    - {name: it, email: it@example.com, digest: "%s", permissions: [CLUSTER_READ, DIRECTOR_READ]}
                log: {access: {format: json, file: %s}}
                listeners:
                  - name: agents
                    address: 0.0.0.0:%d
                    target: {cluster: %s, service: http}
                clusters:
                  - name: %s
                    %s
                    directors:
                %s
                """.formatted(
                        name,
                        ADMIN_PORT,
                        token.digest(),
                        accessLog(name),
                        LISTENER_PORT,
                        CLUSTER,
                        CLUSTER,
                        security.configurationLine(),
                        directorLines(names, "      "));
    }

    @Override
    public void close() {
        statusRecorders.values().forEach(ClusterStatusRecorder::close);
        gateways.values().forEach(JavaProcess::close);
        sidecars.values().forEach(JavaProcess::close);
        directorProcesses.values().forEach(JavaProcess::close);
        network.close();
    }
}
