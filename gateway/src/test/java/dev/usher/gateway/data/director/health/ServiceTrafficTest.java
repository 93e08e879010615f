package dev.usher.gateway.data.director.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.publish.SnapshotBuilder;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.data.director.health.DatagramServiceProbe.UdpTest;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceTrafficTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster: a         | source_address: none        | b | tcp  | false | AFTER_A_CHANGE
            cluster_of: device | source_address: none        | b | tcp  | false | AFTER_A_CHANGE
            cluster: a         | source_address: transparent | b | tcp  | false | ALWAYS
            cluster: a         | source_address: none        | a | http | false | ALWAYS
            cluster: a         | source_address: none        | a | tcp  | true  |
            cluster: a         | director_protocol: tcp      | b | tcp  | false |
            cluster: b         | source_address: none        | b | tcp  | false |
            cluster: b         | source_address: none        | b | tcp  | true  | AFTER_A_CHANGE
            """)
    void onlyAPortThatGetsNoConnectionsMayRefuseThem(
            String udpTarget,
            String udpKey,
            String tcpCluster,
            String tcpService,
            boolean before,
            @Nullable UdpTest expected) {
        var yaml = """
                version: 1
                store:
                listeners:
                  - {name: u, protocol: udp, address: ":5514", target: {%s, service: udp}, %s}
                  - {name: t, protocol: tcp, address: ":5514", target: {cluster: %s, service: %s}}
                clusters:
                  - name: a
                    type: pool
                    directors: [{name: d, address: 192.0.2.1, services: {udp: 514, tcp: 514, http: 80}}]
                """.formatted(udpTarget, udpKey, tcpCluster, tcpService);
        var file = GatewayConfiguration.parse("test.yaml", yaml, Path.of(""), _ -> null)
                .value();
        var snapshot = new SnapshotBuilder("").build(file.listeners(), file.clusters(), true);

        var traffic = new ServiceTraffic(file.listeners(), snapshot.clusters().keySet());

        assertThat(traffic.udpTest(snapshot.directors().getFirst(), 514, before))
                .isEqualTo(expected);
    }
}
