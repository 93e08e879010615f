package dev.usher.gateway.core.config.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.GatewayConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UdpListenerSettingsTest {
    private static final String TARGET = "target: {cluster: eu-west, service: syslog}";

    @Test
    void exportersMayBeSilentForLongerThanOtherDevices() {
        assertThat(read(TARGET).timeouts().idle()).isEqualTo(Duration.ofMinutes(1));
        assertThat(read(TARGET + ", flow: auto").timeouts().idle()).isEqualTo(Duration.ofHours(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            flow: ipfix, session: none                 | session: none (expected: source with flow
            source_address: proxy_v1                   | source_address: proxy_v1 (expected: none, proxy_v2
            flow: ipfix, source_address: syslog_header | source_address: syslog_header (expected: none, proxy_v2 or
            session: none, source_address: transparent | session: none (expected: source or request_reply with
            flow: sflow, templates: {size: 1MiB}       | templates: has no effect
            token: required                            | listeners[0].token
            limits: {connections: 5}                   | limits.connections: unknown key
            """)
    void contradictionsAreMistakes(String keys, String message) {
        assertThatThrownBy(() -> read(TARGET + ", " + keys)).hasMessageContaining(message);
    }

    @Test
    void datagramsHaveNothingToMatch() {
        assertThatThrownBy(() -> read("routes: [{match: {host: example.com}, " + TARGET + "}]"))
                .hasMessageContaining("routes: a match (expected: only source or device_cluster");
    }

    @Test
    void flowsWithoutTheirSourceAddressGetAWarning() {
        assertThat(warnings("flow: auto")).singleElement().asString().contains("flow: auto without source_address");
        assertThat(warnings("flow: ipfix, source_address: none")).hasSize(1);
        assertThat(warnings("flow: auto, source_address: transparent")).isEmpty();
        assertThat(warnings("flow: auto, source_address: proxy_v2")).isEmpty();
        assertThat(warnings("flow: none")).isEmpty();
    }

    private static List<?> warnings(String keys) {
        return GatewayConfiguration.parse("test.yaml", file(TARGET + ", " + keys), Path.of(""), _ -> null)
                .warnings();
    }

    private static String file(String keys) {
        return "version: 1\nstore:\nlisteners: [{name: in, protocol: udp, address: '127.0.0.1:514', " + keys + "}]";
    }

    private static ListenerSettings read(String keys) {
        return GatewayConfiguration.parse("test.yaml", file(keys), Path.of(""), _ -> null)
                .value()
                .listeners()
                .getFirst();
    }
}
