package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.UdpPeer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Listeners that come, go, move and change while a gateway process runs.
@Tag("soak")
class ListenerReloadIT {
    private final Path folder;
    private final EdgeGateway gateway;
    private final int stable;
    private final int first;
    private final int second;

    ListenerReloadIT(@TempDir Path folder) {
        this.folder = folder;
        gateway = new EdgeGateway(folder);
        stable = gateway.ports.findFree();
        first = gateway.ports.findFree();
        second = gateway.ports.findFree();
    }

    @AfterEach
    void closeGateway() {
        try (gateway) {
            assertThat(gateway.process().process().output()).doesNotContain("ERROR", "\tat ", "LEAK");
        }
    }

    @Test
    void aListenerComesChangesMovesAndGoesWhileAnotherNoticesNothing() throws IOException {
        gateway.start("", "", http("stable", stable));
        try (var untouched = RawClient.connect(stable);
                var requests = new RepeatedAction(
                        _ -> assertThat(untouched.get("/").field("connection")).isEmpty())) {
            gateway.edit("listeners:\n", "listeners:\n" + EdgeGateway.line(http("new", first)));
            try (var client = RawClient.connect(first)) {
                assertThat(client.post("/", "12345").status()).isEqualTo(200);

                gateway.edit("name: new", "limits: {connections_per_second: 1000}, name: new");
                assertThat(client.get("/").field("connection"))
                        .as("rates hold at once")
                        .isEmpty();

                gateway.edit("connections_per_second: 1000", "body_size: 4B");
                assertThat(client.get("/").field("connection")).isEqualTo("close");
            }
            try (var client = RawClient.connect(first)) {
                assertThat(client.post("/", "12345").code()).isEqualTo("body_too_large");
            }

            moveDuringAnUpload();

            gateway.edit("127.0.0.1:" + second, "0.0.0.0:" + second);
            assertThat(EdgeGateway.status(second)).isEqualTo(200);

            gateway.edit(
                    EdgeGateway.line(
                            "limits: {body_size: 4B}, " + http("new", second).replace("127.0.0.1", "0.0.0.0")),
                    "");
            assertThat(EdgeGateway.status(second)).isZero();
            assertThat(requests.stop()).isPositive();
        }
    }

    private void moveDuringAnUpload() throws IOException {
        try (var upload = RawClient.connect(first);
                var idle = RawClient.connect(first)) {
            idle.get("/");
            upload.send("POST / HTTP/1.1\r\nHost: a\r\nX-Request-Id: upload\r\nContent-Length: 2\r\n\r\nx");
            Eventually.holds(
                    "the upload is live",
                    EdgeGateway.LIMIT,
                    () -> !gateway.explain("request_id=upload").isEmpty());

            gateway.edit(":" + first, ":" + second);

            assertThat(List.of(EdgeGateway.status(first), EdgeGateway.status(second)))
                    .containsExactly(0, 200);
            assertThat(idle.ended()).isTrue();
            assertThat(upload.send("y").reply().status()).isEqualTo(200);
        }
    }

    @Test
    void aChangeThatCannotBeBoundChangesNothing() throws IOException {
        gateway.start("", "", http("stable", stable));
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var _ = new ServerSocket(stable, 1, InetAddress.ofLiteral("127.0.0.9"))) {
            var two = EdgeGateway.line(http("free", first)) + EdgeGateway.line(http("taken", taken.getLocalPort()));

            assertThat(gateway.edit(
                            "listeners:\n", "listeners:\n" + two, "name: stable", "token: required, name: stable"))
                    .contains("listener taken: 127.0.0.1:" + taken.getLocalPort());
            assertThat(List.of(EdgeGateway.status(first), EdgeGateway.status(stable)))
                    .containsExactly(0, 200);

            assertThat(gateway.edit(two, "", "127.0.0.1:" + stable, "0.0.0.0:" + stable))
                    .contains("listener stable: 0.0.0.0:");
            assertThat(EdgeGateway.status(stable)).as("it listens again").isEqualTo(200);
        }
    }

    @Test
    void anAddressThatStaysLosesNothingWhateverHappensToItsListener() throws IOException {
        var udp = "name: udp-a, protocol: udp, address: '127.0.0.1:" + first + "', session: source,"
                + " target: {cluster: one, service: udp}";
        var tcp = "name: tcp, protocol: tcp, address: '127.0.0.1:" + second + "', framing: lf,"
                + " target: {cluster: one, service: syslog}";
        gateway.start("", "", http("web-a", stable), udp, tcp);
        try (var device = new UdpPeer();
                var syslog = RawClient.connect(second);
                var requests = new RepeatedAction(
                        _ -> assertThat(EdgeGateway.status(stable)).isEqualTo(200));
                var datagrams = new RepeatedAction(number -> {
                    device.send(new InetSocketAddress(InetAddress.getLoopbackAddress(), first), "m" + number);
                    gateway.datagrams.await(number);
                })) {
            datagrams.awaitMore(3);
            gateway.edit("web-a", "web-b", "udp-a", "udp-b", "framing: lf", "timeouts: {idle: 1h}, framing: lf");
            syslog.send("kept\n");
            datagrams.awaitMore(3);
            gateway.edit("session: source", "session: none", "framing: lf", "framing: auto");
            datagrams.awaitMore(3);

            assertThat(syslog.ended()).as("the Device is asked to reconnect").isTrue();
            syslog.send("last\n").halfClose();
            Eventually.holds(
                    "both messages arrive",
                    EdgeGateway.LIMIT,
                    () -> gateway.syslogLines.equals(List.of("kept", "last")));
            assertThat(requests.stop()).isPositive();
            int sent = datagrams.stop();
            assertThat(gateway.datagrams.texts()).hasSize(sent).doesNotHaveDuplicates();
        }
    }

    @Test
    void aConnectionFromBeforeClientCertificatesDoesNotPassWithoutOne() throws IOException {
        var authority = new TestCertificates();
        authority.issue(folder, "server", "localhost");
        TestCertificates.write(folder.resolve("ca.crt"), authority.caPem());
        gateway.start(
                "", "", http("tls", stable) + ", tls: {certificates: [{cert_file: server.crt, key_file: server.key}]}");
        try (var early = RawClient.connectTls(stable, authority.clientContext())) {
            assertThat(early.get("/").status()).isEqualTo(200);

            gateway.edit("tls: {", "token: client_certificate, tls: {client_ca_file: ca.crt, ");

            assertThat(early.get("/").code()).isEqualTo("client_certificate_invalid");
        }
        try (var client = RawClient.connectTls(stable, authority.serverContext(authority.issue(folder, "agent")))) {
            assertThat(client.get("/").status()).isEqualTo(200);
        }
    }

    /// As certbot does it: new files in an archive, then one symbolic link after the other.
    @Test
    void aCertificateIsRenewedUnderLoadAndNothingIsLost() throws IOException {
        var authority = new TestCertificates();
        var old = authority.issue(folder, "archive-1", "localhost");
        var end = Instant.parse("2099-01-01T00:00:00Z");
        var renewed = authority.issue(folder, "archive-2", "EC", end, "localhost");
        link("fullchain.pem", old.certificate());
        link("privkey.pem", old.key());
        gateway.start(
                "",
                "",
                http("tls", stable) + ", tls: {certificates: [{cert_file: fullchain.pem, key_file: privkey.pem}]}");
        var process = gateway.process();
        try (var open = RawClient.connectTls(stable, authority.clientContext());
                var kept = new RepeatedAction(
                        _ -> assertThat(open.get("/").status()).isEqualTo(200));
                var fresh = new RepeatedAction(_ -> {
                    try (var client = RawClient.connectTls(stable, authority.clientContext())) {
                        assertThat(client.get("/").status()).isEqualTo(200);
                    }
                })) {
            link("fullchain.pem", renewed.certificate());
            process.process().signal("HUP");
            Eventually.holds(
                    "the half is noticed",
                    EdgeGateway.LIMIT,
                    () -> process.process().output().contains("not the key of"));
            assertThat(authority.servedCertificate(stable)).isEqualTo(old.leaf());

            link("privkey.pem", renewed.key());
            Eventually.holds(
                    "it is served",
                    EdgeGateway.LIMIT,
                    () -> authority.servedCertificate(stable).equals(renewed.leaf()));
            fresh.awaitMore(20);

            assertThat(List.of(kept.stop(), fresh.stop())).allMatch(count -> count >= 20);
        }
        var file = folder.resolve("fullchain.pem").toString();
        assertThat(process.adminApi().get("/api/v1/status").json().getJsonArray("certificates"))
                .containsExactly(JsonObject.of("file", file, "not_after", end.toString(), "expired", false));
        assertThat(process.adminApi().metric("usher_tls_certificate_not_after_seconds{certificate=\"" + file + "\"}"))
                .isEqualTo((double) end.getEpochSecond());
    }

    private void link(String name, Path target) throws IOException {
        Files.move(
                Files.createSymbolicLink(folder.resolve("next"), target),
                folder.resolve(name),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private static String http(String name, int port) {
        return "name: " + name + ", address: '127.0.0.1:" + port + "', " + EdgeGateway.TARGET;
    }
}
