package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.control.authentication.Argon2;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Gateways that Java tells of other processors and memory than the machine has.
@Tag("soak")
class ContainerSizesIT {
    private static final String PASSWORD = "correct horse battery";
    private static final int CLIENTS = 50;

    @ParameterizedTest
    @CsvSource({"1, 256m", "128, 512m", "128, 256g"})
    void relaysAllProtocolsAfterSimultaneousLogins(int processors, String memory, @TempDir Path folder)
            throws IOException {
        try (var gateway = new ReplaceableGateway(folder)) {
            var authority = new TestCertificates();
            int https = gateway.freePort();
            extend(gateway, https, authority.issue(folder, "https", "localhost", "127.0.0.1"));
            var flags = "JAVA_TOOL_OPTIONS=-XX:ActiveProcessorCount=" + processors + " -XX:MaxRAM=" + memory;
            try (var process = new LauncherCopy(folder).start(flags, "gateway", gateway.file.toString())) {
                gateway.awaitServing(process);
                try (var one = logIn(gateway);
                        var other = logIn(gateway)) {
                    assertThat(List.of(one.reply().status(), other.reply().status()))
                            .containsOnly(201);
                }
                for (int i = 0; i < CLIENTS; i++) {
                    try (var agent = RawClient.connectTls(https, authority.clientContext());
                            var tcp = RawClient.connect(gateway.syslog);
                            var udp = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
                        tcp.send("<13>x\n");
                        udp.send(new DatagramPacket(new byte[] {'x'}, 1, udp.getLocalAddress(), gateway.syslog));
                        assertThat(gateway.send(agent, "/").reply().status()).isEqualTo(200);
                        assertThat(gateway.post(gateway.http)).isEqualTo(200);
                    }
                }
                Eventually.holds(
                        "all messages arrive",
                        ReplaceableGateway.LIMIT,
                        () -> gateway.datagrams().size() == CLIENTS && gateway.syslogLines.size() == CLIENTS);
                assertThat(process.output()).doesNotContain("the heap is more than");
            }
        }
    }

    /// Adds a user, a TLS listener and further UDP listeners.
    private static void extend(ReplaceableGateway gateway, int https, TestCertificates.IssuedCertificate issued)
            throws IOException {
        gateway.edit("  api_tokens:", """
                  users: [{email: ada@example.com, password_hash: "%s", permissions: [CLUSTER_READ]}]
                  api_tokens:
                """.formatted(
                        Argon2.hash(PASSWORD, new SecureRandom()).reveal()));
        gateway.edit("listeners:", """
                listeners:
                  - name: https
                    address: 127.0.0.1:%d
                    tls: {certificates: [{cert_file: "%s", key_file: "%s"}]}
                    target: {cluster: main, service: http}
                """.formatted(https, issued.certificate(), issued.key()));
        for (int i = 0; i < 16; i++) {
            gateway.edit("listeners:", """
                    listeners:
                      - {name: udp-%d, protocol: udp, address: "127.0.0.1:%d", token: not_required,
                         target: {cluster: main, service: udp}}
                    """.formatted(i, gateway.freePort()));
        }
    }

    private static RawClient logIn(ReplaceableGateway gateway) throws IOException {
        var body = "{\"email\":\"ada@example.com\",\"password\":\"" + PASSWORD + "\"}";
        var client = RawClient.connect(gateway.admin);
        client.socket().setSoTimeout((int) ReplaceableGateway.LIMIT.toMillis());
        return client.send("POST /api/v1/sessions HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n"
                + "Content-Length: " + body.length() + "\r\n\r\n" + body);
    }
}
