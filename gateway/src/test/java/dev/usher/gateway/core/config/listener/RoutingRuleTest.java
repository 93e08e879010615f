package dev.usher.gateway.core.config.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.GatewayConfiguration;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutingRuleTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http | token: not_required | together with match.method
            http | match: {method: OPTION} | one of GET, HEAD
            http | match: {method: []} | match.method
            http | match: {source: []} | match.source
            http | match: {source: } | match.source: no value
            udp | match: {source: [10.0.0.0/33]} | match.source[0]: 10.0.0.0/33
            udp | match: {method: GET} | only source or device_cluster
            tcp | match: {method: GET} | only host, source or device_cluster
            """)
    void refusesARouteThatCannotWork(String protocol, String route, String message) {
        assertThatThrownBy(() -> routes("store:", protocol, route, "b")).hasMessageContaining(message);
    }

    @Test
    void refusesAFallbackToItselfOrToNothingAndDevicesWithoutAStore() {
        assertThatThrownBy(() -> routes("store:", "http", "match: {}", "a"))
                .hasMessageContaining("fallback: a/s (expected: another");
        assertThatThrownBy(() -> routes("", "udp", "match: {device_cluster: a}", "b"))
                .hasMessageContaining("fallback.cluster: b (expected:")
                .hasMessageContaining("store: missing");
    }

    @Test
    void aSingleValueIsAListOfOne() {
        assertThat(routes("store:", "http", "match: {method: get, source: 10.0.0.0/8}", "b"))
                .isEqualTo(routes("store:", "http", "match: {method: [GET], source: [10.0.0.0/8]}", "b"));
    }

    private static List<RoutingRule> routes(String store, String protocol, String route, String fallback) {
        var text = """
                version: 1
                %s
                listeners:
                  - name: in
                    protocol: %s
                    address: 127.0.0.1:0
                    routes: [{%s, target: {cluster: a, service: s, fallback: {cluster: %s, service: s}}}]
                """.formatted(store, protocol, route, fallback);
        return GatewayConfiguration.parse("test.yaml", text, Path.of(""), _ -> null)
                .value()
                .listeners()
                .getFirst()
                .routes();
    }
}
