package dev.usher.benchmarks.scenario.floods;

import dev.usher.benchmarks.director.FloodedDirectors;
import dev.usher.benchmarks.director.FullDirectors;
import dev.usher.benchmarks.process.ChildProcess;
import dev.usher.benchmarks.process.HeldPorts;
import dev.usher.foundation.crypto.Sha256;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.model.TokenDigest;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// Starts and stops the proxies and Directors of the floods that run at one time. *Confined to one thread.*
final class FloodProxies implements AutoCloseable {
    static final List<String> TENANTS = List.of("quiet-1", "quiet-2", "flood-1", "flood-2");

    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    private final FloodOptions options;
    private final Path folder;
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final List<FloodedDirectors> allDirectors = new ArrayList<>();
    private final List<ChildProcess> processes = new ArrayList<>();

    /// The ports of the processes that make up one proxy.
    ///
    /// @param ofListeners the ports to which the tenants send
    /// @param ofAdmins the ports of the gateways' admin listeners; empty for HAProxy
    record Ports(List<Integer> ofListeners, List<Integer> ofAdmins) {}

    FloodProxies(FloodOptions options, Path folder) {
        this.options = options;
        this.folder = folder;
    }

    /// Starts Usher with `fair_share`, Usher without it and HAProxy, each with Directors of its own, and
    /// returns the three proxies once they are ready.
    List<FloodedProxy> start(Flood flood) throws IOException, InterruptedException {
        var ofFair = startDirectors(flood);
        var ofPlain = startDirectors(flood);
        var ofHaproxy = startDirectors(flood);
        return List.of(
                new FloodedProxy(flood, "Usher", vertx, startUsher(flood, ofFair, true), ofFair),
                new FloodedProxy(flood, "Usher, setting off", vertx, startUsher(flood, ofPlain, false), ofPlain),
                new FloodedProxy(flood, "HAProxy", vertx, startHaproxy(flood, ofHaproxy), ofHaproxy));
    }

    private FloodedDirectors startDirectors(Flood flood) throws IOException, InterruptedException {
        var limit = flood.limit();
        allDirectors.add(
                limit == null
                        ? new LimitedCollectors(Objects.requireNonNull(options.collector()), folder, vertx, flood)
                        : new FullDirectors(vertx, limit, flood.bytesPerSecond()));
        return allDirectors.getLast();
    }

    static String token(String tenant) {
        return "token-of-" + tenant;
    }

    private Ports startUsher(Flood flood, FloodedDirectors directors, boolean fairShare)
            throws IOException, InterruptedException {
        var ports = new Ports(HeldPorts.reserve(flood.gateways()), HeldPorts.reserve(flood.gateways()));
        var tokens = TENANTS.stream()
                .map(each -> "{name: %s, digest: '%s', expires: unlimited}".formatted(each, digestOf(token(each))))
                .collect(Collectors.joining(", "));
        for (int i = 0; i < flood.gateways(); i++) {
            int port = ports.ofListeners.get(i);
            int adminPort = ports.ofAdmins.get(i);
            var configuration = """
                    version: 1
                    gateway: {name: at-%d, event_loops: %d, warm_up: false, shutdown: {ready_delay: 0s}}
                    admin: {address: "127.0.0.1:%d"}
                    log: {access: {format: off}}
                    listeners: [{name: agents, address: "127.0.0.1:%d", target: {cluster: benchmark}}]
                    clusters:
                      - name: benchmark
                        directors: ["127.0.0.1:%d", "127.0.0.1:%d"]
                        %s
                        access: {tokens: {enabled: true, list: [%s]}}
                    """.formatted(
                            port,
                            flood.eventLoops(),
                            adminPort,
                            port,
                            directors.ports().getFirst(),
                            directors.ports().getLast(),
                            fairShare ? "" : "balancing: {fair_share: false}",
                            tokens);
            var file = Files.writeString(folder.resolve(port + ".yaml"), configuration);
            var launcher = options.home().resolve("gateway/bin/usher").toString();
            await(start(port, List.of(launcher, "gateway", file.toString())), () -> isReady(adminPort));
        }
        return ports;
    }

    private static TokenDigest digestOf(String token) {
        return TokenDigest.of(Sha256.create().digest(token.getBytes(StandardCharsets.UTF_8)));
    }

    /// Starts a single HAProxy, even for a flood with two gateways, as HAProxy has no state that two instances
    /// would have to divide.
    private Ports startHaproxy(Flood flood, FloodedDirectors directors) throws IOException, InterruptedException {
        int port = HeldPorts.reserve(1).getFirst();
        var configuration = """
                global
                  maxconn 1000
                listen agents
                  mode http
                  balance roundrobin
                  timeout connect 5s
                  timeout client 50s
                  timeout server 50s
                  bind 127.0.0.1:%d
                  default-server maxconn 32 %s
                  server d1 127.0.0.1:%d
                  server d2 127.0.0.1:%d
                """.formatted(
                        port,
                        flood.habits().grpc() ? "proto h2" : "",
                        directors.ports().getFirst(),
                        directors.ports().getLast());
        var file = Files.writeString(folder.resolve(port + ".cfg"), configuration);
        await(start(port, List.of("haproxy", "-db", "-f", file.toString())), () -> listens(port));
        return new Ports(List.of(port), List.of());
    }

    private ChildProcess start(int port, List<String> command) {
        processes.add(ChildProcess.start(folder, "proxy-" + port, ChildProcess.ANY_CORE, command));
        return processes.getLast();
    }

    static void await(ChildProcess process, BooleanSupplier ready) throws IOException, InterruptedException {
        long startNanos = Ticker.system().nanos();
        while (!ready.getAsBoolean()) {
            process.requireRunning();
            if (Ticker.system().nanos() - startNanos > START_LIMIT.toNanos()) {
                throw new IOException("not ready after " + START_LIMIT + "\n" + process.errorOutput());
            }
            Thread.sleep(Duration.ofMillis(100));
        }
    }

    static boolean listens(int port) {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isReady(int adminPort) {
        try {
            get(adminPort, "/readyz");
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    static String get(int port, String path) throws IOException {
        var connection = URI.create("http://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout(30_000);
        try (var in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::terminate);
        processes.forEach(ChildProcess::close);
        allDirectors.forEach(FloodedDirectors::close);
        vertx.close().await();
    }
}
