package dev.usher.gateway.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.address.MachineAddresses;
import dev.usher.foundation.configreader.ConfigException;
import java.net.Inet4Address;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListenerLoopsTest {

    @ParameterizedTest
    @CsvSource({
        "tcp, :5514, localhost:5514",
        "tcp, :5514, LOCALHOST.:5514",
        "udp, :5514, 127.0.0.2:5514",
        "http, :5514, [::1]:5514",
        "http, [::]:5514, [::ffff:127.0.0.1]:5514",
        "udp, 127.0.0.1:5514, 0.0.0.0:5514",
        "tcp, localhost:5514, 127.0.0.1:5514"
    })
    void aListenerIsNotItsOwnDirector(String protocol, String listener, String director) {
        assertThat(mistakes(listener("in", protocol, listener, "cluster: a"), pool("a", director)))
                .contains(":3:", "clusters[0].directors: " + director + " is this gateway's own listener in,");
    }

    @Test
    void theAddressOfEachInterfaceCounts() {
        assertThat(MachineAddresses.read().ofInterfaces())
                .filteredOn(Inet4Address.class::isInstance)
                .isNotEmpty()
                .allMatch(address -> mistakes(
                                listener("in", "tcp", ":5514", "cluster: a"),
                                pool("a", HostAndPort.format(address.getHostAddress(), 5514)))
                        .contains("own listener"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"fallback", "copy_to"})
    void aFallbackOrACopyLoopsToo(String key) {
        assertThat(mistakes(
                        listener("in", "udp", ":5514", "cluster: a, " + key + ": {cluster: b}"),
                        pool("a", "127.0.0.1:514") + pool("b", "127.0.0.1:5514")))
                .contains("clusters[1].directors: 127.0.0.1:5514 is this gateway's own listener in");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1:5514, 127.0.0.2:5514", "127.0.0.2:5514, localhost:5514", ":5514, 198.51.100.77:5514"})
    void anotherAddressIsNoLoop(String listener, String director) {
        assertThat(mistakes(listener("in", "tcp", listener, "cluster: a"), pool("a", director)))
                .isEmpty();
    }

    @Test
    void tcpAndUdpShareAPortNumber() {
        assertThat(mistakes(
                        listener("t", "tcp", ":1514", "cluster: a") + listener("u", "udp", ":2514", "cluster: b"),
                        pool("a", "127.0.0.1:2514") + pool("b", "127.0.0.1:1514")))
                .isEmpty();
    }

    @Test
    void aChainOfListenersIsRefusedOnlyIfItCloses() {
        var listeners = listener("one", "tcp", ":1001", "cluster: a")
                + listener("two", "http", ":1002", "cluster: b")
                + listener("three", "http", ":1003", "cluster: c");
        var chain = pool("a", "localhost:1002") + pool("b", "localhost:1003");

        assertThat(mistakes(listeners, chain + pool("c", "localhost:1004"))).isEmpty();
        assertThat(mistakes(listeners, chain + pool("c", "localhost:1001")))
                .hasLineCount(1)
                .contains("own listener one, which leads back to listener three");
    }

    private static String listener(String name, String protocol, String address, String target) {
        return "{name: %s, protocol: %s, address: '%s', target: {%s}},".formatted(name, protocol, address, target);
    }

    private static String pool(String name, String director) {
        return "{name: %s, directors: ['%s']},".formatted(name, director);
    }

    private static String mistakes(String listeners, String clusters) {
        try {
            var text = "version: 1\nlisteners: [" + listeners + "]\nclusters: [" + clusters + "]";
            GatewayConfiguration.parse("a.yaml", text, Path.of(""), _ -> null);
            return "";
        } catch (ConfigException problem) {
            return String.valueOf(problem.getMessage());
        }
    }
}
