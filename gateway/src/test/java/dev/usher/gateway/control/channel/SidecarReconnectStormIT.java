package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.BreakableTcpProxy;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.membership.channel.ControlChannelClient;
import dev.usher.membership.channel.ControlChannelClientListener;
import dev.usher.membership.channel.ControlChannelClientSettings;
import dev.usher.membership.channel.GrpcControlChannelClient;
import dev.usher.membership.channel.SidecarIdentity;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.DirectorState;
import dev.usher.membership.protocol.proto.Goodbye;
import dev.usher.membership.protocol.proto.Heartbeat;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.Status;
import dev.usher.membership.protocol.proto.Welcome;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// 225 sidecars lose their connections at the same moment and reconnect, while Agents send requests through
/// the gateway's data plane.
@Isolated("loads the machine")
@Tag("soak")
@Tag("control")
class SidecarReconnectStormIT {

    private static final System.Logger LOG = System.getLogger(SidecarReconnectStormIT.class.getName());
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int CLUSTERS = 15;
    private static final int SIZE = 15;

    @TempDir
    Path folder = Path.of("");

    private final Ticker ticker = Ticker.system();
    private final Set<String> connected = ConcurrentHashMap.newKeySet();
    private final AtomicInteger welcomes = new AtomicInteger();

    @Test
    void allSidecarsReconnectAndNoRequestFails() {
        var ports = new LocalPorts();
        var certificate = new TestCertificates().issue(folder, "control", "127.0.0.1");
        // Real sidecars have machines of their own. With 20 threads, their handshakes would starve the gateway.
        var vertx = Vertx.vertx(new VertxOptions().setInternalBlockingPoolSize(1));
        var clients = new ArrayList<ControlChannelClient>();
        int listenerPort = ports.findFree();
        int controlPort = ports.findFree();
        try (var director = StubDirector.answering("director-0-0");
                var gateway = GatewayProcess.start(
                        folder, ports, "{ready_delay: 0s}", yaml(listenerPort, controlPort, director.port()));
                var proxy = BreakableTcpProxy.to(controlPort);
                var load = new LatencyMeasuringLoad(listenerPort)) {
            gateway.awaitReady();
            for (int number = 0; number < CLUSTERS * SIZE; number++) {
                var name = name(number / SIZE, number % SIZE);
                var key = gateway.adminApi()
                        .post("/api/v1/directors/" + name + "/enrolment-key", "")
                        .json()
                        .getString("enrolment_key");
                var address = new ControlChannelClientSettings.GatewayAddress(
                        "127.0.0.1", proxy.port(), certificate.certificate());
                var client = GrpcControlChannelClient.open(
                        vertx,
                        new ControlChannelClientSettings(name, List.of(address), key, folder.resolve(name)),
                        new Listener(name));
                client.reportStatus(Hello.newBuilder()
                        .setDirector(name)
                        .setStatus(Status.newBuilder().setState(DirectorState.HEALTHY))
                        .build());
                clients.add(client);
            }
            awaitAll("enrolled and connected");
            load.during("before", () -> linger(Duration.ofSeconds(10)));

            long start = ticker.nanos();
            load.during("storm", () -> {
                proxy.resetConnections();
                Eventually.holds("the cut is noticed", TIMEOUT, () -> connected.size() < CLUSTERS * SIZE / 2);
                awaitAll("connected again");
            });
            LOG.log(
                    Level.INFO,
                    "{0} sidecars connected again {1} ms after the cut; {2}",
                    CLUSTERS * SIZE,
                    (ticker.nanos() - start) / 1_000_000,
                    load);

            assertThat(load.failures()).isEmpty();
            Eventually.holds(
                    "the API shows all as connected",
                    TIMEOUT,
                    () -> gateway.adminApi().get("/api/v1/directors?limit=1000").json().getJsonArray("items").stream()
                                    .filter(item -> item.toString().contains("\"connection\":\"connected\""))
                                    .count()
                            == CLUSTERS * SIZE);
        } finally {
            clients.forEach(ControlChannelClient::close);
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    private void awaitAll(String what) {
        Eventually.holds("all " + what, TIMEOUT, () -> connected.size() == CLUSTERS * SIZE);
    }

    private void linger(Duration time) {
        long start = ticker.nanos();
        Eventually.holds("some time", TIMEOUT, () -> ticker.nanos() - start >= time.toNanos());
    }

    private static String name(int cluster, int number) {
        return "director-" + cluster + "-" + number;
    }

    /// Only the first Director exists; the health checks of the others run just once.
    private static String yaml(int listenerPort, int controlPort, int director) {
        var yaml = new StringBuilder("""
                control:
                  address: 127.0.0.1:%d
                  tls: {cert_file: control.crt, key_file: control.key}
                store: {}
                listeners:
                  - {name: in, address: "127.0.0.1:%d", target: {cluster: cluster-0, service: http}}
                clusters:
                """.formatted(controlPort, listenerPort));
        int closed = new LocalPorts().findConsecutive(3);
        for (int cluster = 0; cluster < CLUSTERS; cluster++) {
            yaml.append("  - name: cluster-")
                    .append(cluster)
                    .append("\n    health: {check: tcp, interval: 5m}\n    directors:\n");
            for (int number = 0; number < SIZE; number++) {
                yaml.append("      - {name: %s, address: 127.0.%d.%d, port: %d, services: {http: %d}}\n"
                        .formatted(
                                name(cluster, number),
                                number == 0 && cluster == 0 ? 0 : cluster + 1,
                                number + 1,
                                closed,
                                number == 0 && cluster == 0 ? director : closed + 2));
            }
        }
        return yaml.toString();
    }

    private final class Listener implements ControlChannelClientListener {
        private final String name;

        Listener(String name) {
            this.name = name;
        }

        @Override
        public void onEnrolled(SidecarIdentity identity) {}

        @Override
        public void onConnected(String gateway, Welcome welcome) {
            connected.add(name);
            welcomes.incrementAndGet();
        }

        @Override
        public void onDisconnected(String gateway) {
            connected.remove(name);
        }

        @Override
        public void onDirective(String gateway, Directive directive) {}

        @Override
        public void onHeartbeat(String gateway, Heartbeat heartbeat) {}

        @Override
        public void onGoodbye(String gateway, Goodbye goodbye) {}
    }
}
