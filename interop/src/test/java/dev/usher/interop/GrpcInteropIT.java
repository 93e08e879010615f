package dev.usher.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FreePorts;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.testing.TlsTesting;
import io.grpc.testing.integration.AbstractInteropTest;
import io.grpc.testing.integration.TestServiceImpl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every interoperability case of gRPC that passes directly against gRPC's own server passes through the gateway too.
@Tag("peers")
class GrpcInteropIT {

    /// Certificates that gRPC's test library has: an authority, and a server's for this name. Valid until March 2030.
    private static final String SERVER_NAME = "foo.test.google.fr";

    private static final int CASES_MIN = 35;

    private final List<Server> servers = new ArrayList<>();
    private final ScheduledExecutorService executor = Executors.newScheduledThreadPool(2);
    private final int gatewayPort = FreePorts.reserveConsecutive(1);

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void writeCertificates() throws IOException {
        for (var name : List.of("ca.pem", "server1.pem", "server1.key")) {
            try (var certificate = TlsTesting.loadCert(name)) {
                Files.copy(certificate, folder.resolve(name));
            }
        }
    }

    @AfterEach
    void stopServers() {
        servers.forEach(Server::shutdownNow);
        executor.shutdownNow();
    }

    @Test
    @Tag("soak")
    void casesPassWithoutTls() throws Exception {
        startServers(false);
        try (var _ = new PackagedGateway(folder, yaml("", ""))) {
            assertPassAsDirectly(port -> channel(port).usePlaintext());
        }
    }

    @Test
    void casesPassWithTlsOnBothSides() throws Exception {
        startServers(true);
        var listenerTls = "tls: {certificates: [{cert_file: server1.pem, key_file: server1.key}]}";
        var directorTls = "services: {grpc: {protocol: h2, tls: {ca: \"${file:ca.pem}\", server_name: %s}}}"
                .formatted(SERVER_NAME);
        var clientTls = GrpcSslContexts.forClient()
                .trustManager(folder.resolve("ca.pem").toFile())
                .build();
        try (var _ = new PackagedGateway(folder, yaml(listenerTls, directorTls))) {
            assertPassAsDirectly(port -> channel(port).sslContext(clientTls).overrideAuthority(SERVER_NAME));
        }
    }

    private void startServers(boolean tls) throws IOException {
        for (int i = 0; i < 3; i++) {
            var builder = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .flowControlWindow(AbstractInteropTest.TEST_FLOW_CONTROL_WINDOW)
                    .maxInboundMessageSize(AbstractInteropTest.MAX_MESSAGE_SIZE)
                    .addService(new HealthStatusManager().getHealthService())
                    .addService(ServerInterceptors.intercept(
                            new TestServiceImpl(executor), TestServiceImpl.interceptors()));
            if (tls) {
                builder.useTransportSecurity(
                        folder.resolve("server1.pem").toFile(),
                        folder.resolve("server1.key").toFile());
            }
            servers.add(builder.build().start());
        }
    }

    private String yaml(String listenerSettings, String clusterSettings) {
        var yaml = new StringBuilder("""
                listeners:
                  - name: agents
                    address: 127.0.0.1:%d
                    target: {cluster: local, service: grpc}
                    %s
                clusters:
                  - name: local
                    health: {check: grpc, service: grpc}
                    %s
                    directors:
                """.formatted(gatewayPort, listenerSettings, clusterSettings));
        for (int i = 0; i < servers.size(); i++) {
            yaml.append("      - {name: director-%d, address: 127.0.0.1, port: %d, services: {grpc: %d}}\n"
                    .formatted(
                            i, FreePorts.reserveConsecutive(2), servers.get(i).getPort()));
        }
        return yaml.toString();
    }

    private static NettyChannelBuilder channel(int port) {
        return NettyChannelBuilder.forAddress("127.0.0.1", port);
    }

    private void assertPassAsDirectly(IntFunction<NettyChannelBuilder> channels) throws Exception {
        int serverPort = servers.getFirst().getPort();
        var directly = InteropCases.run(() -> channels.apply(serverPort));
        var throughGateway = InteropCases.run(() -> channels.apply(gatewayPort));

        System.out.printf(
                "%d cases pass directly, %d through the gateway; directly not: %s%n",
                directly.passed().size(),
                throughGateway.passed().size(),
                directly.others().keySet());
        assertThat(directly.passed()).hasSizeGreaterThanOrEqualTo(CASES_MIN);
        var failures = new TreeMap<>(throughGateway.others());
        failures.keySet().retainAll(directly.passed());
        assertThat(failures).isEmpty();
        assertThat(throughGateway.passed()).containsAll(directly.passed());
    }
}
