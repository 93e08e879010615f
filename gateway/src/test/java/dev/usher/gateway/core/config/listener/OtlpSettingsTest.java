package dev.usher.gateway.core.config.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.GatewayConfiguration;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtlpSettingsTest {
    private static final String OWN_TENANT = "headers: {set: {X-Tenant: devices}}";
    private static final String FILE = """
            version: 1
            listeners:
              - {name: in, address: '127.0.0.1:514', director_protocol: otlp_http, protocol: %s,
                 target: {cluster: a, service: logs, %s}}
            clusters:
              - {name: a, type: pool, directors: [{name: a-1, address: 127.0.0.1, services: {logs: 1, agents: 1}}],
                 services: {agents: {headers: {set: {X-Tenant: {token_attribute: tenant}}}}, logs: {%s}}}
              - {name: b, type: pool, directors: [{name: b-1, address: 127.0.0.1, services: {logs: 2, whole: 3}}],
                 services: {whole: {path_prefix: '/{tenant}'}, logs: {path_prefix: /devices}}}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            syslog, spread: true, resend: on, share_connections: true
            tcp, framing: lf, source_address: syslog_header, spool: {dir: spool}
            udp, session: none, messages: {confirm_timeout: 5s}
            """)
    void whatGoesWithOtlpIsReadWithoutAWarning(String keys) {
        var file = FILE.formatted(
                keys, "copy_to: {cluster: b, service: logs}", OWN_TENANT + ", compression: gzip, path_prefix: /otlp");

        var read = GatewayConfiguration.parse("test.yaml", file, Path.of(""), _ -> null);

        var listener = read.value().listeners().getFirst();
        assertThat(read.warnings()).isEmpty();
        assertThat(listener.protocol().exportsOtlp()).isTrue();
        assertThat(listener.reloadTo(read(file.replace("otlp_http", "tcp")))).isEqualTo(ListenerReload.NEW_LISTENER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tcp                                           | director_protocol: otlp_http (expected: together with framing
            flow, source_address: none                    | director_protocol: otlp_http (expected: udp with flow
            syslog, director_framing: lf                  | director_framing: has no effect (expected: absent
            udp, director_framing: lf                     | director_framing: has no effect (expected: absent
            syslog, resend: off                           | resend: off (expected: on
            udp, resend: off                              | resend: off (expected: on
            syslog, share_connections: false              | share_connections: false (expected: true
            syslog, messages: {resend_window: 1MiB}       | messages.resend_window: has no effect
            udp, messages: {confirm_interval: 1s}         | messages.confirm_interval: has no effect
            syslog, messages: {director_idle_timeout: 2s} | messages.director_idle_timeout: has no effect
            syslog, source_address: proxy_v1              | source_address: proxy_v1 (expected: none or syslog_header
            udp, source_address: transparent              | source_address: transparent (expected: none or syslog_header
            syslog, proxy_protocol: {send: v2}            | proxy_protocol: send (expected: absent
            udp, session: request_reply                   | session: request_reply (expected: none or source
            """)
    void aKeyThatCannotGoWithOtlpIsOneMistake(String keys, String mistake) {
        assertThatThrownBy(() -> read(FILE.formatted(keys, "", OWN_TENANT)))
                .hasMessageContainingAll(mistake, "director_protocol: otlp_http")
                .hasMessageNotContaining("2. ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            copy_to: {cluster: b, service: logs, source_address: proxy_v2} | '' | copy_to.source_address: proxy_v2 (expected: none or
            copy_to: {cluster: b, service: whole}  | headers: {set: {X-Tenant: a}} | path /{tenant} needs the attribute tenant
            fallback: {cluster: b, service: whole} | headers: {set: {X-Tenant: a}} | path /{tenant} needs the attribute tenant
            '' | headers: {set: {X-Org: {token_attribute: org}}} | header X-Org needs the attribute org, which a Device lacks
            '' | '' | tls.client_attributes, or a fixed value in services.logs.headers.set
            '' | headers: {set: {Content-Encoding: gzip}} | give the service compression: gzip
            '' | path_prefix: /otlp/v1/logs/ | (expected: /otlp, as the gateway adds /v1/logs)
            '' | path_prefix: /v1/logs       | (expected: no path, as
            """)
    void aTargetThatExportsCannotFollowIsAMistake(String target, String service, String mistake) {
        assertThatThrownBy(() -> read(FILE.formatted("syslog", target, service)))
                .hasMessageContaining(mistake);
    }

    private static ListenerSettings read(String file) {
        return GatewayConfiguration.parse("test.yaml", file, Path.of(""), _ -> null)
                .value()
                .listeners()
                .getFirst();
    }
}
