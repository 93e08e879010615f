package dev.usher.gateway.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortRulesTest {

    private static final Path FILE = Path.of("gateway/src/test/java/x/RouteIT.java");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "try (var socket = new ServerSocket(0)) {\n return socket.getLocalPort();\n }",
                "try (var socket = new DatagramSocket()) { port = socket.getLocalPort(); }",
                "try (var socket = new ServerSocket()) { socket.bind(any); ports.add(socket.getLocalPort()); }",
                "int port = server.getAddress().getPort();\n server.stop(0);",
                "int port = socket.getLocalPort(); socket.close();",
                "sockets.stream().map(ServerSocket::getLocalPort)",
                "new ServerSocket(first.getLocalPort(), 1, LOOPBACK)",
                "new ServerSocket(18_080, 1, LOOPBACK)",
                "new UdpPeer(\"127.0.0.1\", 5514)",
                "server.listen(8080, \"127.0.0.1\")",
                "HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 8080), 0)",
                "admin: {address: \"127.0.0.1:8480\"}",
            })
    void aPortThatNobodyHoldsIsAViolation(String code) {
        assertThat(PortRules.violations(FILE, code)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "try (var socket = new ServerSocket(0, 50, LOOPBACK)) { check(socket.getLocalPort()); }",
                "int port() { return server.getLocalPort(); }",
                "new ServerSocket(FreePorts.reserveConsecutive(1), 8, LOOPBACK)",
                "server.bind(address, 1024)",
                "new Socket(LOOPBACK, server.getLocalPort())",
                "admin: {address: \"127.0.0.1:0\"}",
                "admin: {address: \"127.0.0.1:%d\"}",
            })
    void portZeroAndReservedPortsAreAccepted(String code) {
        assertThat(PortRules.violations(FILE, code)).isEmpty();
    }

    @Test
    void aViolationNamesItsLineAndTheRemedy() {
        assertThat(PortRules.violations(FILE, "\n\nnew ServerSocket(8080)"))
                .containsExactly(FILE
                        + ":3: a fixed port (expected: port 0 of a socket that stays open, or a port of FreePorts)");
    }

    @Test
    void theProductAndNetworkNamespacesMayHaveFixedPorts() {
        var code = "new ServerSocket(8080)";

        assertThat(PortRules.violations(Path.of("gateway/src/main/java/x/Route.java"), code))
                .isEmpty();
        assertThat(PortRules.violations(Path.of("gateway/src/test/java/estate/net/RouteIT.java"), code))
                .isEmpty();
        assertThat(PortRules.violations(Path.of("benchmarks/src/main/java/x/Route.java"), code))
                .hasSize(1);
    }
}
