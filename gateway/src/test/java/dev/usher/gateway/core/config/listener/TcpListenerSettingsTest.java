package dev.usher.gateway.core.config.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.GatewayConfiguration;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TcpListenerSettingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            framing: crlf                                            | framing: crlf (expected: none, lf, octet_counted, auto)
            spread: true                                             | spread: has no effect (expected: together with framing: lf, octet_counted or auto)
            source_address: syslog_header                            | source_address: syslog_header (expected: together with framing
            source_address: transparent, proxy_protocol: {send: v2}  | source_address: transparent (expected: proxy_v2 or absent
            source_address: proxy_v2, proxy_protocol: {send: v1}     | source_address: proxy_v2 (expected: proxy_v1 or absent
            proxy_protocol: {send: v3}                               | proxy_protocol.send: v3 (expected: none, v1, v2)
            tls_passthrough: true, framing: lf, token: not_required  | framing: lf (expected: none with tls_passthrough
            tls_passthrough: true, token: first_line                 | token: first_line (expected: not_required with tls_passthrough
            token: client_certificate                                | token: client_certificate (expected: together with tls.client_ca_file)
            framing: lf                                              | token: cluster c requires tokens, which the Devices of this listener cannot send
            framing: lf, token: first_line, messages: {max_size: 1B} | messages.max_size: 1B (expected: 480B..1MiB
            limits: {body_size: 1MiB}                                | limits.body_size: unknown key
            trusted_proxies: [10.0.0.1]                              | trusted_proxies: unknown key
            """)
    void namesTheKeyTheValueAndWhatIsExpected(String settings, String mistake) {
        assertThatThrownBy(() -> load("target: {cluster: c, service: http}, " + settings))
                .hasMessageContaining("listeners[0]." + mistake);
    }

    @Test
    void routesCanOnlyMatchAServerName() {
        var routes = "routes: [{match: {%s}, target: {cluster: c, service: http}}]";

        assertThatThrownBy(() -> load(routes.formatted("path_prefix: /a"))).hasMessageContaining("expected: only host");
        assertThatThrownBy(() -> load(routes.formatted("host: a.example")))
                .hasMessageContaining("expected: tls or tls_passthrough");
    }

    @Test
    void sendingVersion2IsOneWayToKeepTheSource() {
        var listener =
                load("target: {cluster: c, service: http}, proxy_protocol: {send: v2, accept_from: [10.0.0.0/8]}");

        assertThat(listener.tcp().sourceAddress()).isEqualTo(SourceAddressMode.PROXY_V2);
        assertThat(listener.trustedProxies()).hasSize(1);
    }

    private static ListenerSettings load(String settings) {
        var text = """
                version: 1
                listeners: [{name: devices, protocol: tcp, address: "127.0.0.1:514", %s}]
                clusters:
                  - name: c
                    access: {tokens: {enabled: true}}
                    directors:
                      - {name: d1, address: 127.0.0.1, port: 8081, services: {http: 9001}}
                      - {name: d2, address: 127.0.0.1, port: 8083, services: {http: 9002}}
                      - {name: d3, address: 127.0.0.1, port: 8085, services: {http: 9003}}
                """.formatted(settings);
        return GatewayConfiguration.parse("gateway.yaml", text, Path.of(""), _ -> null)
                .value()
                .listeners()
                .getFirst();
    }
}
