package dev.usher.gateway.app.reload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.GatewayConfiguration;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class UdpSessionLimitsTest {
    @Test
    void udpListenersShareHalfOfTheDescriptors() {
        var text = """
                version: 1
                store:
                listeners:
                  - {name: a, protocol: udp, address: "127.0.0.1:1", target: {cluster: c, service: s}}
                  - {name: b, protocol: udp, address: "127.0.0.1:2", target: {cluster: c, service: s}, limits: {sessions: 10}}
                  - {name: c, protocol: tcp, address: "127.0.0.1:1", target: {cluster: c, service: s}}
                  - {name: d, protocol: udp, address: "127.0.0.1:3", target: {cluster: c, service: s}, director_protocol: tcp}
                """;
        var listeners = GatewayConfiguration.parse("gateway.yaml", text, Path.of(""), _ -> null)
                .value()
                .listeners();

        var limited = UdpSessionLimits.apply(listeners, () -> 4000);

        assertThat(limited).map(listener -> listener.limits().connections()).containsExactly(1000, 10, 10_000, 10_000);
    }
}
