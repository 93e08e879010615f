package dev.usher.gateway.core.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.configreader.ProxyWords;
import dev.usher.foundation.setting.Shape;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Files of people who come from HAProxy or nginx.
class ProxyWordsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            health: {rise: 2} # rise is healthy_after
            health: {Fall: 2} # fall is unhealthy_after
            rise: 2 # clusters[].health.healthy_after
            option httpchk: / # clusters[].health.path
            health: {check: httpchk} # check: http
            balancing: {policy: leastconn} # leastconn is policy: least_requests
            balancing: least_conn # policy: least_requests
            balance: leastconn # balancing.policy; Usher's word for leastconn is policy: least_requests
            balancing: {policy: hdr(host)} # consistent_hash
            balancing: {hash_on: $http_x_org} # is hash_on: header:NAME
            ip_hash: # policy: consistent_hash
            ssl: true # is clusters[].services.NAME.tls
            servers: [] # servers is directors
            maxconn: 5 # is clusters[].balancing.circuit_breaker.max_in_flight
            directors: [{name: a, backup: true}] # backup is weight: 0
            directors: [{name: a, check_port: 1}] # check_port is clusters[].health.port
            health: {check_port: 1} # check_port is port
            health: {expect: 200} # 2xx or 3xx
            deny: [] # clusters[].access.deny
            access: {tokens: {issuers: [{iss: a}]}} # iss is issuer
            access: {tokens: {issuers: [{aud: a}]}} # aud is audience
            access: {tokens: {issuers: [{jwks_uri: a}]}} # jwks_uri is keys_url
            directors: ['127.0.0.1:80 check backup'] # backup is clusters[].directors[].weight: 0
            directors: ['127.0.0.1:80 max_fails=3;'] # circuit_breaker.failures
            """)
    void aWordInAClusterIsAnswered(String keys, String answer) {
        assertAnswer("clusters: [{name: a, " + keys + " }]", answer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            bind: ':80' # bind is address
            protocol: gelf # protocol: syslog with director_framing: nul
            protocol: tcp, framing: nul # framing: auto with director_framing: nul
            acl: {} # clusters[].access.restriction
            option forwardfor: true # X-Forwarded-For by default
            target: {backup: b} # backup is fallback
            mode: tcp # mode is protocol
            maxconn: 5 # is listeners[].limits.connections (
            timeouts: {server: 5s} # server is response
            timeout connect: 5s # listeners[].timeouts.connect
            address: '127.0.0.1:443 ssl' # listeners[].tls
            protocol: tcp, source_address: send-proxy-v2 # is source_address: proxy_v2
            """)
    void aWordInAListenerIsAnswered(String keys, String answer) {
        assertAnswer("listeners: [{name: a, " + keys + "}]", answer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            listeners: [{name: a, protocol: udp, timeouts: {connect: 5s}}]
            listeners: [{name: a, protocol: udp, timeouts: {connect_timeout: 5s}}]
            listeners: [{name: a, protocol: udp, timeouts: {server: 5s}}]
            listeners: [{name: a, protocol: http, rcvbuf: 1MiB}]
            clusters: [{name: a, balancing: {slow-start: 5s}}]
            """)
    void noAnswerNamesTheRefusedKeyOrOneThatItsSectionLacks(String file) {
        assertThatThrownBy(() -> GatewayConfiguration.parse("gateway.yaml", file, Path.of(""), _ -> null))
                .hasMessageContaining("unknown key (")
                .hasMessageNotContaining("Usher's word");
    }

    @Test
    void eachAnswerIsAKeyOfTheFile() {
        assertThat(ProxyWords.paths())
                .isSubsetOf(
                        paths("", new Shape.Nested(GatewayConfiguration.KEYS)).toList());
    }

    private static Stream<String> paths(String path, Shape shape) {
        Stream<String> below = switch (shape) {
            case Shape.ListOf(var item) -> paths(path + "[]", item);
            case Shape.MapOf(var value) -> paths(path + ".NAME", value);
            case Shape.Nested(var section) ->
                section.keysByVariant().values().stream()
                        .flatMap(List::stream)
                        .flatMap(key -> paths((path.isEmpty() ? "" : path + ".") + key.name(), key.shape()));
            case Shape.Scalar _, Shape.Flat _ -> Stream.of();
        };
        return Stream.concat(Stream.of(path), below);
    }

    private static void assertAnswer(String file, String answer) {
        assertThatThrownBy(() -> GatewayConfiguration.parse("gateway.yaml", file, Path.of(""), _ -> null))
                .hasMessageContaining(answer);
    }
}
