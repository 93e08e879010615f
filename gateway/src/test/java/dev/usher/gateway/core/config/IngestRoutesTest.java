package dev.usher.gateway.core.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.configreader.LoadedConfig;
import dev.usher.gateway.core.config.listener.IngestProtocol;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Reads `match.ingest`.
class IngestRoutesTest {
    private static final String ROUTE = "routes: [{match: {%s}, target: {cluster: loki, service: tenant}}]";

    @Test
    void ingestTakesOneNameOrAListInAnySpelling() {
        assertThat(protocols("ingest: OTLP-HTTP")).containsExactly(IngestProtocol.OTLP_HTTP);
        assertThat(protocols("ingest: [loki_push, Remote Write]"))
                .containsExactly(IngestProtocol.LOKI_PUSH, IngestProtocol.REMOTE_WRITE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http | ingest: otlp            | match.ingest: otlp (expected: one of otlp_http, otlp_grpc,
            http | ingest: [loki_push, es] | match.ingest[1]: es (expected: one of otlp_http,
            http | ingest: []              | expected: one of otlp_http,
            http | 'ingest: '              | match.ingest: no value
            tcp  | ingest: otlp_http       | expected: only host, source or device_cluster
            udp  | ingest: otlp_http       | expected: only source or device_cluster
            """)
    void aWrongOrEmptyListAndOtherListenersAreRefused(String protocol, String match, String mistake) {
        assertThatThrownBy(() -> load("protocol: " + protocol + ", " + ROUTE.formatted(match)))
                .hasMessageContaining(mistake);
    }

    @Test
    void aTcpListenerThatBypassesAFixedTenantIsWarnedOf() {
        assertThat(warnings("protocol: tcp, target: {cluster: loki, service: fixed}"))
                .singleElement()
                .asString()
                .contains("cannot set X-Scope-OrgID, so its clients can name any tenant at loki/fixed");
    }

    private static List<IngestProtocol> protocols(String match) {
        var listener = load(ROUTE.formatted(match)).value().listeners().getFirst();
        return listener.routes().getFirst().match().ingest();
    }

    private static List<String> warnings(String listener) {
        return load(listener).warnings().stream().map(String::valueOf).toList();
    }

    private static LoadedConfig<GatewayConfiguration> load(String listener) {
        return GatewayConfiguration.parse("gateway.yaml", """
                version: 1
                listeners: [{name: in, address: "127.0.0.1:8080", %s}]
                clusters:
                  - {name: plain, directors: ["127.0.0.1:4"]}
                  - name: loki
                    type: pool
                    health: {service: text}
                    directors:
                      - {name: d, address: 127.0.0.1, services: {tenant: 1, secret: 2, text: 3, path: 5, fixed: 6}}
                    services:
                      tenant: {headers: {set: {X-Scope-OrgID: {token_attribute: tenant}}}}
                      secret: {headers: {set: {Authorization: Bearer own}}}
                      text: {headers: {set: {X-Region: eu}, remove: [Cookie]}, path_prefix: /otlp}
                      path: {path_prefix: "/insert/{tenant}"}
                      fixed: {headers: {set: {X-Scope-OrgID: plant7}}}
                """.formatted(listener), Path.of(""), _ -> null);
    }
}
