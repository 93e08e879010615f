package dev.usher.gateway.data.relay.device;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyHeaderWriterTest {
    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, 192.0.2.2, TCP4 192.0.2.1 192.0.2.2",
        "2001:db8::1, ::1, TCP6 2001:db8::1 ::1",
        "192.0.2.1, ::1, TCP6 ::ffff:c000:201 ::1"
    })
    void version1HasBothAddressesInOneFamily(String source, String destination, String expected) {
        var header = ProxyHeaderWriter.version1(address(source, 40_000), address(destination, 514));

        assertThat(header).asString().isEqualTo("PROXY " + expected + " 40000 514\r\n");
    }

    private static InetSocketAddress address(String literal, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(literal), port);
    }
}
