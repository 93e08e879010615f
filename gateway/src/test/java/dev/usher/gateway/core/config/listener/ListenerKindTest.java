package dev.usher.gateway.core.config.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.GatewayConfiguration;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenerKindTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            grpc | http
            syslog | tcp, framing: auto
            Syslog, spool: {size: 2GiB}, director_framing: lf | tcp, framing: auto, spool: {size: 2GiB}, director_framing: lf
            syslog, framing: lf | tcp, framing: lf
            flow, source_address: none | udp, flow: auto, source_address: none
            flow, flow: ipfix, source_address: none | udp, flow: ipfix, source_address: none
            """)
    void aProtocolMeansInAFileWhatItMeansAsAFlag(String typed, String clean) {
        assertThat(listener(typed)).isEqualTo(listener(clean));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            syslog, framing: none | framing: none (expected: lf, octet_counted or auto with protocol: syslog
            flow, flow: none | flow: none (expected: netflow_v9, ipfix, sflow or auto with protocol: flow
            flow | source_address: missing (expected: transparent or proxy_v2
            netflow | protocol: netflow (expected: http, tcp, udp, grpc, syslog, flow)
            """)
    void aContradictionIsRefused(String typed, String mistake) {
        assertThatThrownBy(() -> listener(typed)).hasMessageContaining(mistake);
    }

    private static ListenerSettings listener(String protocol) {
        var yaml = """
                version: 1
                listeners: [{name: a, address: "127.0.0.1:1", target: {cluster: main}, protocol: %s}]
                clusters: [{name: main, directors: ["127.0.0.1:2"]}]
                """.formatted(protocol);
        return GatewayConfiguration.parse("a.yaml", yaml, Path.of(""), _ -> null)
                .value()
                .listeners()
                .getFirst();
    }
}
