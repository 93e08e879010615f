package dev.usher.gateway.upgrade.surface;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.app.cli.base.Terminal;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Set;

/// A gateway process in a state in which every metric has a series: it has a store, tracing, a sidecar, a mesh peer
/// that
/// it rejects, a token that expires, a registered Device, and traffic by HTTP, gRPC and UDP. *Confined to one thread.*
final class BusyGateway implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @SuppressWarnings("InlineFormatString") // Too long for the constructor.
    private static final String YAML = """
            control: {address: "127.0.0.1:%1$d", tls: {cert_file: control.crt, key_file: control.key}}
            store: {}
            tracing: {endpoint: "http://127.0.0.1:%3$d", sample_ratio: 0}
            listeners:
              - name: agents
                address: 127.0.0.1:%8$d
                routes:
                  - {match: {path_prefix: /typo}, target: {cluster: wets, service: http, fallback: {cluster: west, service: http}}}
                  - {match: {path_prefix: /v1/traces}, target: {cluster: samplers}}
                  - {match: {path_prefix: /v1/metrics}, target: {cluster: by-service}}
                  - {target: {cluster: west, service: http, copy_to: {cluster: wets, service: http}}}
              - name: syslog
                protocol: udp
                spool: {size: 1MiB}
                address: 127.0.0.1:%9$d
                token: not_required
                target: {cluster: west, service: syslog}
            clusters:
              - name: west
                type: managed
                tls: {enabled: true}
                health: {check: tcp, service: http}
                access: {tokens: {enabled: true, list: [{name: branch, digest: "%2$s", expires: "2099-01-01T00:00:00Z"}]}}
                directors:
                  - {name: west-1, address: 127.0.0.1, port: %5$d, zone: a, services: {http: %3$d, syslog: %4$d}}
                  - {name: west-2, address: 127.0.0.1, port: %6$d, services: {http: %3$d, syslog: %4$d}}
                  - {name: west-3, address: 127.0.0.1, port: %7$d, services: {http: %3$d, syslog: %4$d}}
              - {name: samplers, directors: ["127.0.0.1:%3$d"], balancing: {policy: consistent_hash, hash_on: trace_id}}
              - name: by-service
                directors: ["127.0.0.1:%3$d"]
                balancing: {policy: consistent_hash, hash_on: resource}
                access: {tokens: {list: [{name: r, digest: "%2$s", expires: unlimited, tenant_from: team, tenants: [a]}]}}
              - name: wide
                discover: {dns: localhost, services: {http: %3$d}}
                access: {tokens: {enabled: false, issuers: [{name: i, issuer: "http://127.0.0.1:%3$d", audience: a, subjects: [s]}]}}
            """;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final TokenValue token = TokenValue.generate(new SecureRandom());
    private final Path folder;
    private final int controlPort;
    private final int httpPort;
    private final int udpPort;
    private final DatagramSocket datagrams;
    private final GatewayProcess gateway;

    /// Does not wait until the gateway is ready.
    BusyGateway(Path folder) throws IOException {
        var ports = new LocalPorts();
        this.folder = folder;
        this.controlPort = ports.findFree();
        this.httpPort = ports.findFree();
        this.udpPort = ports.findFree();
        this.datagrams = closedLater(new DatagramSocket(0, InetAddress.getLoopbackAddress()));
        new TestCertificates().issue(folder, "control", "127.0.0.1");
        var yaml = YAML.formatted(
                controlPort,
                token.digest(),
                closedLater(StubDirector.answering("west")).port(),
                datagrams.getLocalPort(),
                ports.findFree(),
                peerWithoutTls(),
                peerWithoutTls(),
                httpPort,
                udpPort);
        this.gateway = closedLater(GatewayProcess.start(folder, ports, "{ready_delay: 0s}", yaml));
    }

    private int peerWithoutTls() {
        return closedLater(StubDirector.scripted(
                        "peer",
                        connection ->
                                connection.socket().getOutputStream().write("This is not TLS.\n".getBytes(US_ASCII))))
                .port();
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
        started.push(resource);
        return resource;
    }

    /// Waits for the gateway, and starts the sidecar without waiting for it.
    void startSidecar(CommandResults results) {
        gateway.awaitReady();
        var key = new JsonObject(run("enrolment-key west-1", results));
        var file = folder.resolve("sidecar.yaml");
        TestCertificates.write(file, """
                version: 1
                director: west-1
                data_dir: sidecar
                version_of_director: {version: "2.5.0"}
                gateways: [{address: "127.0.0.1:%d", ca_file: control.crt}]
                enrolment_key: %s
                """.formatted(controlPort, key.getString("enrolment_key")));
        closedLater(JavaProcess.start(
                folder.resolve("sidecar.log"), JavaProcess.SMALL_JVM_FLAGS, Usher.class, "sidecar", file.toString()));
    }

    /// Sends a request, a gRPC call without a token, and a datagram of a registered Device.
    void sendTraffic(CommandResults results) throws IOException {
        run("create device fw-1 --type firewall --address 127.0.0.1", results);
        try (var client = RawClient.connect(httpPort)) {
            client.send("GET /events HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + token.reveal() + "\r\n\r\n");
            assertThat(client.reply().status()).isEqualTo(200);
            for (var signal : new String[] {"traces", "metrics"}) {
                client.send("POST /v1/" + signal + " HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + token.reveal()
                        + "\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n{}");
                assertThat(client.reply().status()).isEqualTo(200);
            }
        }
        try (var client = RawHttp2Connection.connect(httpPort)) {
            client.request(1, "POST", "/logs/Export", true, "content-type: application/grpc")
                    .response(1);
        }
        var message = "<34>1 - fw-1 su - - - hello".getBytes(US_ASCII);
        datagrams.send(new DatagramPacket(message, message.length, InetAddress.getLoopbackAddress(), udpPort));
    }

    /// Waits until all `declared` metrics have a series.
    List<MetricFamily> metrics(Set<String> declared) {
        try {
            Eventually.holds(
                    "every metric has a series",
                    LIMIT,
                    () -> MetricSurface.withoutSeries(declared, scrape()).isEmpty());
        } catch (AssertionError timeout) {
            throw new AssertionError(
                    MetricSurface.withoutSeries(declared, scrape())
                            + ": no series (expected: BusyGateway brings about a state in which each has one)",
                    timeout);
        }
        return scrape();
    }

    private List<MetricFamily> scrape() {
        return MetricFamily.parse(gateway.adminApi().get("/metrics").body());
    }

    /// Runs the commands whose output has more fields where there are traffic, health checks and a sidecar.
    void addResults(CommandResults results) {
        Eventually.holds("the gateway knows all about the sidecar", LIMIT, this::isSidecarInRoster);
        run("get director west-1", results);
        run("get devices --search fw-1", results);
        run("get status", results);
        run("console", results);
        run("get listeners syslog", results);
        run("spool status FILE", results);
        run("wait director west-1 --for connected", results);
        run("rebalance west", results);
        run("enrolment-key west-2 --setup", results);
        run("explain --recent --listener agents", results);
        run("explain --source 127.0.0.1 --listener agents --token branch", results);
    }

    private boolean isSidecarInRoster() {
        var director = gateway.adminApi().director("west-1");
        return Double.valueOf(1).equals(gateway.adminApi().metric("usher_cluster_sidecars_present{cluster=\"west\"}"))
                && "2.5.0".equals(director.getString("version"))
                && director.getValue("sidecar") != null
                && director.getValue("drift") != null;
    }

    ApiDescription api() {
        return new ApiDescription(ProjectFiles.parseYaml(
                gateway.adminApi().get("/api/v1/openapi.yaml").body()));
    }

    int status(String path) {
        return gateway.adminApi().get(path).status();
    }

    private String run(String line, CommandResults results) {
        var out = new StringWriter();
        var err = new StringWriter();
        var environment = new HashMap<>(gateway.commandEnvironment());
        environment.put("XDG_CONFIG_HOME", folder.toString());
        var context = new CommandEnvironment(
                Terminal.piped("", new PrintWriter(out), new PrintWriter(err)),
                environment,
                Ticker.system(),
                _ -> {},
                ZoneOffset.UTC,
                new SecureRandom());
        var file = folder.resolve("gateway.yaml").toString();
        int code = Usher.execute(context, (line.replace("FILE", file) + " -o json").split(" ", -1));
        assertThat(code).as("usher %s: %s", line, err).isZero();
        results.add(line, code, out.toString());
        return out.toString();
    }

    @Override
    public void close() {
        assertAll(started.stream().map(resource -> resource::close));
    }
}
