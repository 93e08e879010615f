package dev.usher.gateway.control.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.ScriptedNameServer;
import dev.usher.foundation.address.ScriptedNameServer.Reply;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.Dnsmasq;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A gateway process whose pools follow a real name server.
@Tag("soak")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // Set before all tests.
@Order(1)
class DiscoveryIT {
    private static final Duration LIMIT = CollectorFleet.LIMIT;
    private static final String CLUSTERS = "/api/v1/clusters";

    private final LocalPorts ports = new LocalPorts();
    private final int agents = ports.findFree();
    private final int devices = ports.findFree();
    private final CollectorFleet fleet = new CollectorFleet(31);
    private Dnsmasq dns;
    private GatewayProcess gateway;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        dns = new Dnsmasq(
                folder,
                hosts(1, 2),
                "--host-record=a.test,127.0.8.1",
                "--host-record=b.test,127.0.8.2",
                "--srv-host=_otlp._tcp.c.test,a.test," + fleet.httpPort + ",1,10",
                "--srv-host=_otlp._tcp.c.test,b.test," + fleet.httpPort + ",1,40");
        gateway = GatewayProcess.start(folder, ports, "{ready_delay: 0s}", """
                store: {}
                listeners:
                  - {name: agents, address: "127.0.0.1:%d", target: {cluster: edge, service: http}}
                  - {name: raw, protocol: tcp, address: "127.0.0.1:0", target: {cluster: tenants}}
                  - {name: open, address: "127.0.0.2:0", target: {cluster: tenants}}
                  - name: backed
                    address: 127.0.0.1:0
                    target: {cluster: edge, service: http, fallback: {cluster: spare, service: otlp}}
                  - name: devices
                    protocol: tcp
                    address: 127.0.0.1:%d
                    framing: auto
                    spread: true
                    target: {cluster: edge, service: syslog}
                clusters:
                  - name: edge
                    health: {timeout: 20s}
                    balancing: {policy: weighted}
                    discover: {dns: edge.test, services: {http: %d, syslog: %d}, refresh: 100ms, resolvers: ["%s"]}
                """.formatted(
                        agents, devices, fleet.httpPort, fleet.syslogPort, dns.address()));
        gateway.awaitReady();
    }

    @AfterAll
    void stop() {
        gateway.close();
        dns.close();
        fleet.close();
    }

    @Test
    void aPoolGrowsShrinksAndIsReplacedWithoutLoss() throws Exception {
        scale(1, 2);
        awaitNoneLeaving();
        try (var _ = fleet.send(agents, devices);
                var slow = RawClient.connect(agents)) {
            slow.send("GET /held HTTP/1.1\r\nHost: a\r\n\r\n");
            Eventually.holds("a request is held", LIMIT, () -> !fleet.held.isEmpty());
            scale(1, 8);
            Eventually.holds("all get each protocol", LIMIT, () -> fleet.reached.size() == 24);
            scale(7, 8);
            Eventually.holds(
                    "only the busy one is left",
                    LIMIT,
                    () -> pool("edge").getJsonArray("leaving").size() == 1);
            fleet.held.remove().end();
            assertThat(slow.reply().status()).isEqualTo(200);
            awaitNoneLeaving();
            Eventually.holds(
                    "no series is left",
                    LIMIT,
                    () -> gateway.adminApi().metrics().keySet().stream()
                            .noneMatch(series -> series.matches(".*edge-127.0.8.[1-6].*")));

            scale(3, 4);
            awaitNoneLeaving();
            assertThat(gateway.adminApi()
                            .get("/api/v1/explain?listener=agents&source=127.0.0.1")
                            .body())
                    .contains("edge-127.0.8.3-", "edge-127.0.8.4-")
                    .doesNotContain("edge-127.0.8.1-");
            dns.serve("");
            awaitFailing();
            assertThat(pool("edge").getJsonArray("directors")).hasSize(2);
        }
        assertThat(gateway.adminApi().get("/api/v1/activity?object=edge").body())
                .contains("added: edge-127.0.8.3-");
    }

    @Test
    void aStoredPoolFollowsSrvRecordsAndItsDirectorsCanBeDrained() {
        var api = gateway.adminApi();
        var created = api.post(CLUSTERS, """
                {"name": "stored", "health": {"timeout": "20s"},
                 "discover": {"srv": "_otlp._tcp.c.test", "resolvers": ["%s"]}}""".formatted(dns.address()));
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        Eventually.holds("both are up", LIMIT, () -> pool("stored").getInteger("directors_up") == 2);
        var name = "stored-127.0.8.1-" + fleet.httpPort;

        assertThat(api.director(name).getMap()).containsEntry("weight", 25).containsEntry("source", "discovery");
        assertThat(api.post("/api/v1/directors/" + name + "/drain", "{}").status())
                .isBetween(200, 202);
        assertThat(api.director(name).getString("state")).startsWith("drain");
        assertThat(api.patch(CLUSTERS + "/stored", created.etag(), "{\"discover\": null}")
                        .body())
                .contains("0 (expected: 1..64)");
        assertThat(api.delete(CLUSTERS + "/stored", created.etag()).status()).isBetween(200, 204);
    }

    @Test
    void aTakeoverIsRefusedWhileOnlyFormerDirectorsServeAPool() {
        var api = gateway.adminApi();
        var created = api.post(CLUSTERS, "{\"name\": \"typo\", \"directors\": [\"127.0.8.1:" + fleet.httpPort + "\"]}");
        Eventually.holds("it is up", LIMIT, () -> pool("typo").getInteger("directors_up") == 1);
        var changed = api.patch(CLUSTERS + "/typo", created.etag(), """
                {"discover": {"dns": "typo.test", "services": {"default": 1}, "resolvers": ["%s"]}}""".formatted(dns.address()));
        assertThat(changed.status()).as(changed.body()).isEqualTo(200);
        Eventually.holds(
                "it is leaving",
                LIMIT,
                () -> pool("typo").getJsonArray("leaving").size() == 1);

        try (var successor = gateway.startSuccessor().process()) {
            assertThat(successor.exitCode(60)).isNotZero();
            assertThat(successor.output()).contains("pool typo has no answer from DNS");
        }
        api.delete(CLUSTERS + "/typo", changed.etag());
    }

    @Test
    void onlyADirectorThatIsDownAndMissingFromAnAnswerIsForgotten() throws IOException {
        var queries = new AtomicInteger();
        try (var server = new ScriptedNameServer();
                var collector = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress())) {
            server.answer(_ -> new Reply(0, List.of("127.0.0.1", "127.0.8.9")));
            createPool("shrunk", collector.getLocalPort(), server);
            Eventually.holds("one is up", LIMIT, () -> pool("shrunk").getInteger("directors_up") == 1);
            var dead = "shrunk-127.0.8.9-" + collector.getLocalPort();
            Eventually.holds(
                    "one is down", LIMIT, () -> gateway.process().output().contains(dead + " is down"));

            server.answer(_ -> {
                queries.incrementAndGet();
                return ScriptedNameServer.SERVFAIL;
            });
            Eventually.holds("several look-ups have failed", LIMIT, () -> queries.get() > 10);
            assertThat(addresses("shrunk")).hasSize(2);

            server.answer(_ -> ScriptedNameServer.NXDOMAIN);
            Eventually.holds(
                    "the healthy one is left", LIMIT, () -> addresses("shrunk").equals(List.of("127.0.0.1")));

            close(collector);
            Eventually.holds("none is left", LIMIT, () -> addresses("shrunk").isEmpty());
            Eventually.holds(
                    "none is checked or leaving",
                    LIMIT,
                    () -> pool("shrunk").getJsonArray("leaving").isEmpty());

            server.answer(_ -> new Reply(0, List.of("127.0.8.9")));
            Eventually.holds(
                    "DNS brings one back", LIMIT, () -> addresses("shrunk").size() == 1);
        } finally {
            deletePool("shrunk");
        }
    }

    @Test
    void changingSubsetsAddUpToAllDirectors() throws IOException {
        var queries = new AtomicInteger();
        try (var server = new ScriptedNameServer()) {
            server.answer(_ -> {
                int first = queries.incrementAndGet();
                var window = IntStream.range(first, first + 3).mapToObj(n -> "127.0.8." + (1 + n % 8));
                return new Reply(0, window.toList());
            });
            createPool("subsets", fleet.httpPort, server);

            Eventually.holds("all are up", LIMIT, () -> pool("subsets").getInteger("directors_up") == 8);
            int asked = queries.get();
            Eventually.holds("many answers have followed", LIMIT, () -> queries.get() > asked + 40);
            assertThat(gateway.process().output()).doesNotContain("removed: subsets-");
        } finally {
            deletePool("subsets");
        }
    }

    @Test
    void aStoredPoolWithTenantsBehindATcpListenerIsWarnedOf() {
        gateway.adminApi().post(CLUSTERS, """
                {"name": "tenants", "directors": ["127.0.8.1:%d"],
                 "services": {"default": {"headers": {"set": {"X-Tenant": {"token_attribute": "tenant"}}}}}}""".formatted(fleet.httpPort));

        Eventually.holds(
                "the log warns",
                LIMIT,
                () -> gateway.process().output().contains("TCP listener raw cannot set X-Tenant"));
        deletePool("tenants");
    }

    private void createPool(String name, int port, ScriptedNameServer server) {
        var created = gateway.adminApi().post(CLUSTERS, """
                {"name": "%s", "health": {"check": "tcp", "interval": "200ms"}, "discover":
                 {"dns": "p.test", "services": {"default": %d}, "refresh": "100ms", "resolvers": ["%s"]}}""".formatted(name, port, server.address()));
        assertThat(created.status()).as(created.body()).isEqualTo(201);
    }

    private void deletePool(String name) {
        var api = gateway.adminApi();
        api.delete(CLUSTERS + "/" + name, api.get(CLUSTERS + "/" + name).etag());
    }

    private static void close(ServerSocket collector) throws IOException {
        collector.close();
    }

    @Test
    void aSpreadConnectionReachesANewcomerOfALargePool() throws Exception {
        scale(1, 30);
        try (var _ = fleet.send(agents, devices)) {
            awaitSyslogAt(30);
            scale(1, 31);
            awaitSyslogAt(31);
        }
    }

    private void awaitSyslogAt(int count) {
        Eventually.holds(
                count + " get syslog",
                LIMIT,
                () -> IntStream.rangeClosed(1, count).allMatch(n -> fleet.reached.contains("syslog " + n)));
    }

    @Test
    void aFallbackNamesTheServiceOfAStoredPool() {
        var created = gateway.adminApi()
                .post(CLUSTERS + "?dry_run=true", "{\"name\": \"spare\", \"directors\": [\"127.0.0.1:80\"]}");

        assertThat(created.json().encode()).contains("\"otlp\":80");
    }

    @Test
    @Timeout(600)
    void twoMinutesWithoutAGoodAnswerFailNothing() throws Exception {
        scale(1, 2);
        try (var _ = fleet.send(agents, devices)) {
            // The name does not exist; then only one below it does, which makes the answer empty.
            for (var addresses : List.of("", "127.0.8.1 below.edge.test\n")) {
                dns.serve(addresses);
                sendWhileFailing();
            }
            dns.setSilent(true);
            sendWhileFailing();
        } finally {
            dns.setSilent(false);
        }
    }

    @Test
    @Timeout(300)
    void theDrainOfADirectorThatHasLeftIsForgotten() throws IOException {
        scale(1, 3);
        var name = "edge-127.0.8.3-" + fleet.httpPort;
        gateway.adminApi().post("/api/v1/directors/" + name + "/drain", "{}");

        scale(1, 2);

        Eventually.holds(
                "it is undrained",
                LIMIT.multipliedBy(2),
                () -> gateway.adminApi()
                        .get("/api/v1/activity?object=" + name)
                        .body()
                        .contains("it has left its pool"));
    }

    @Test
    void aTakeoverWhileDnsIsAwayKeepsTheDirectors() throws Exception {
        scale(1, 2);
        dns.serve("");
        awaitFailing();

        var replaced = gateway.process();
        gateway = gateway.takeOver();
        assertThat(replaced.exitCode(60)).isZero();

        try (var client = RawClient.connect(agents)) {
            assertThat(client.get("/").status()).isEqualTo(200);
        }
    }

    @Test
    @Timeout(900)
    void manyChangesLeaveNoSocketAndNoSeries() throws Exception {
        try (var _ = fleet.send(agents, devices)) {
            for (int change = 0; change < 300; change++) {
                var passing = "127.9." + change / 250 + "." + (1 + change % 250);
                // Each change has a new address, and each collector stays away until it has left.
                int collector = 3 + change / 5 % 6;
                dns.serve(hosts(1, 2) + hosts(collector, collector) + passing + " edge.test\n");
                Eventually.holds(passing, LIMIT, () -> addresses().contains(passing));
            }
            scale(1, 2);
            awaitNoneLeaving();

            Eventually.holds(
                    "no series is left",
                    LIMIT,
                    () -> gateway.adminApi().metrics().keySet().stream()
                            .noneMatch(series -> series.matches(".*edge-127\\.(9|0\\.8\\.[3-8]).*")));
            // The empty connection to a syslog Director outlasts its last messages by a second.
            Eventually.holds("no socket is left", Duration.ofSeconds(10), () -> {
                var sockets = ExternalProgram.run(
                                Objects.requireNonNull(gateway.accessLog().getParent()), "ss", "-Htnp")
                        .lines()
                        .filter(line -> line.contains("pid=" + gateway.process().pid() + ","))
                        .toList();
                assertThat(sockets).isNotEmpty();
                return sockets.stream().noneMatch(line -> line.matches(".*127\\.(9|0\\.8\\.[3-8]).*"));
            });
        }
    }

    private void sendWhileFailing() {
        awaitFailing();
        long end = Ticker.system().nanos() + Duration.ofSeconds(40).toNanos();
        Eventually.holds(
                "the time is over", Duration.ofMinutes(3), () -> Ticker.system().nanos() - end >= 0);
    }

    private void scale(int first, int last) throws IOException {
        dns.serve(hosts(first, last));
        var expected =
                IntStream.rangeClosed(first, last).mapToObj(n -> "127.0.8." + n).toList();
        Eventually.holds("the pool has " + expected, LIMIT, () -> addresses().equals(expected));
    }

    private void awaitNoneLeaving() {
        Eventually.holds(
                "all have left",
                LIMIT,
                () -> pool("edge").getJsonArray("leaving").isEmpty());
    }

    private void awaitFailing() {
        Eventually.holds(
                "discovery fails",
                LIMIT,
                () -> pool("edge").getJsonObject("discovery").getString("state").equals("failing"));
    }

    private List<?> addresses() {
        return addresses("edge");
    }

    private List<?> addresses(String name) {
        return pool(name).getJsonObject("discovery").getJsonArray("addresses").getList();
    }

    private JsonObject pool(String name) {
        return gateway.adminApi().get(CLUSTERS + "/" + name).json();
    }

    private static String hosts(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(n -> "127.0.8." + n + " edge.test\n")
                .collect(Collectors.joining());
    }
}
