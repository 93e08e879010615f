package dev.usher.gateway.monitoring;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// A gateway with something to show in every panel. `west` is managed, has one sidecar of three and a token that
/// expires soon. `east` has no sidecars. Two Directors of each are down.
/// `edge` discovers its Directors. *Confined to one thread.*
final class MonitoredEstate implements AutoCloseable {
    @SuppressWarnings("InlineFormatString") // Too long for the constructor.
    private static final String YAML = """
            control: {address: "127.0.0.1:%1$d", tls: {cert_file: control.crt, key_file: control.key}}
            store: {}
            listeners:
              - name: agents
                address: 127.0.0.1:%2$d
                routes:
                  - {match: {path_prefix: /typo}, target: {cluster: wets, service: http}}
                  - {target: {cluster: west, service: http, fallback: {cluster: east, service: http}}}
              - {name: syslog, protocol: udp, spool: {size: 1MiB}, address: "127.0.0.1:%3$d", target: {cluster: east, service: syslog}}
              - name: mutual
                address: 127.0.0.1:0
                tls: {certificates: [{cert_file: control.crt, key_file: control.key}], client_ca_file: clients.crt}
                protocol: tcp
                token: client_certificate
                target: {cluster: east, service: http}
            clusters:
              - name: west
                type: managed
                tls: {enabled: true}
                health: {check: tcp, service: http}
                access: {tokens: {enabled: true, list: [{name: branch, digest: "%4$s", expires: "%5$s"}]}}
                directors:
                  - {name: west-1, address: 127.0.0.1, port: %8$d, services: {http: %6$d}}
                  - {name: west-2, address: 127.0.0.2, port: %8$d, services: {http: %7$d}}
                  - {name: west-3, address: 127.0.0.3, port: %8$d, services: {http: %7$d}}
              - {name: edge, discover: {dns: localhost, services: {http: %11$d}}}
              - name: east
                health: {check: tcp, service: http}
                directors:
                  - {name: east-1, address: 127.0.0.1, port: %10$d, services: {http: %11$d, syslog: %9$d}}
                  - {name: east-2, address: 127.0.0.2, port: %10$d, services: {http: %7$d, syslog: %9$d}}
                  - {name: east-3, address: 127.0.0.3, port: %10$d, services: {http: %7$d, syslog: %9$d}}
            """;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final TokenValue token = TokenValue.generate(new SecureRandom());
    private final Path folder;
    private final int controlPort;
    private final int httpPort;
    private final int udpPort;
    private final DatagramSocket datagrams;
    private final GatewayProcess gateway;

    MonitoredEstate(Path folder, LocalPorts ports) throws IOException {
        this.folder = folder;
        this.controlPort = ports.findFree();
        this.httpPort = ports.findFree();
        this.udpPort = ports.findFree();
        this.datagrams = closedLater(new DatagramSocket(0, InetAddress.getLoopbackAddress()));
        var certificates = new TestCertificates();
        certificates.issue(folder, "control", "127.0.0.1");
        TestCertificates.write(folder.resolve("clients.crt"), certificates.caPem());
        var yaml = YAML.formatted(
                controlPort,
                httpPort,
                udpPort,
                token.digest(),
                Instant.ofEpochMilli(Ticker.system().epochMillis()).plus(Duration.ofDays(2)),
                closedLater(StubDirector.answering("west-1")).port(),
                ports.findFree(),
                ports.findFree(),
                datagrams.getLocalPort(),
                ports.findFree(),
                closedLater(StubDirector.answering("east-1")).port());
        this.gateway = closedLater(GatewayProcess.start(folder, ports, "{ready_delay: 0s}", yaml));
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
        started.push(resource);
        return resource;
    }

    AdminApi api() {
        return gateway.adminApi();
    }

    /// Waits for the gateway, registers a Device and starts the sidecar.
    void completeStart() {
        gateway.awaitReady();
        var device =
                api().post("/api/v1/devices", "{\"name\":\"fw-1\",\"type\":\"firewall\",\"address\":\"127.0.0.1\"}");
        assertThat(device.status()).as(device.body()).isEqualTo(201);
        var key =
                api().post("/api/v1/directors/west-1/enrolment-key", "").json().getString("enrolment_key");
        var file = folder.resolve("sidecar.yaml");
        TestCertificates.write(file, """
                version: 1
                director: west-1
                data_dir: sidecar
                gateways: [{address: "127.0.0.1:%d", ca_file: control.crt}]
                enrolment_key: %s
                """.formatted(controlPort, key));
        closedLater(JavaProcess.start(
                folder.resolve("sidecar.log"), JavaProcess.SMALL_JVM_FLAGS, Usher.class, "sidecar", file.toString()));
    }

    /// Sends requests, of which one has no token, a gRPC call that fails, and datagrams.
    void sendTraffic() {
        var authorization = "Authorization: Bearer " + token.reveal();
        try (var client = RawClient.connect(httpPort)) {
            var message = "<34>1 - fw-1 su - - - hello".getBytes(US_ASCII);
            for (int count = 0; count < 10; count++) {
                client.send("POST /events HTTP/1.1\r\nHost: a\r\n" + authorization + "\r\nContent-Length: 2\r\n\r\nhi")
                        .reply();
                datagrams.send(new DatagramPacket(message, message.length, InetAddress.getLoopbackAddress(), udpPort));
            }
            client.get("/events");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var curl = "curl -s -m 20 --noproxy * --http2-prior-knowledge -X POST -H Content-Type:application/grpc"
                + " http://127.0.0.1:" + httpPort + "/logs/Export";
        try (var call = ExternalProgram.start(folder, List.of(curl.split(" ", -1)))) {
            // Whether the call was counted shows in the metrics.
            call.exitCode();
        }
    }

    @Override
    public void close() {
        assertAll(started.stream().map(resource -> resource::close));
    }
}
