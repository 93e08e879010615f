package dev.usher.gateway.core.lockout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.GatewayConfiguration;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class JudgedKeysTest {
    private static final String FILE = """
            version: 1
            log: {format: text}
            listeners:
              - name: in
                address: '127.0.0.1:1'
                routes:
                  - {match: {path_prefix: /a}, strip_prefix: true, target: {cluster: main}}
                  - {match: {header: {X-Team: red}}, target: {cluster: main}}
                  #route
            clusters:
              - name: main
                type: pool
                directors: [{name: d-1, address: 127.0.0.1, services: {default: 2}}]
                access:
                  tokens:
                    list:
                      - {name: old, expires: unlimited, digest: 'sha256:AAAA'}
                      #token
                    issuers: [{name: ci, issuer: 'https://id.test', audience: usher, subjects: [a]}]
              - {name: spare, directors: ['127.0.0.1:3']}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            name: in           | name: other                                                     |
            name: in           | name: in;limits: {connections: 1, header_size: 1KiB}            | limits.connections limits.header_size
            name: in           | name: in;timeouts: {idle: 1s}                                   | timeouts.idle
            name: in           | name: in;forward_credentials: true                              | forward_credentials
            127.0.0.1:1        | 127.0.0.2:1                                                     | address
            X-Team: red        | X-Site: blue                                                    |
            strip_prefix: true | strip_prefix: false                                             | routes.strip_prefix
            `#route`            | - {match: {method: PUT}, target: {cluster: spare}}              |
            `#route`            | - {target: {cluster: main, copy_to: {cluster: spare}}}          |
            `#route`            | - {target: {cluster: main, fallback: {cluster: spare}}}         | routes.target.fallback.cluster
            `#token`            | - {name: new, expires: unlimited, digest: 'sha256:BBBB'}        |
            `#token`            | - {name: new, expires: unlimited, digest: 'sha256:BBBB', bytes_per_second: 1KiB} | access.tokens.list.bytes_per_second
            name: old          | name: old, attributes: {tenant: a}, sources: [10.0.0.1]         |
            subjects: [a]      | subjects: [b]                                                   |
            subjects: [a]      | subjects: [a], bytes_per_second: 1KiB                           | access.tokens.issuers.bytes_per_second
            name: ci           | name: renamed, bytes_per_second: 1KiB                           | access.tokens.issuers.bytes_per_second
            name: ci           | name: renamed                                                   |
            name: d-1          | name: d-1, weight: 5, description: rack 7                       |
            default: 2         | default: 4                                                      | directors.services.default
            name: d-1          | name: d-2                                                       | directors
            - name: main       | - name: main;balancing: {circuit_breaker: {max_in_flight: 1}}   | balancing.circuit_breaker.max_in_flight
            - name: main       | - name: main;retry: {budget_percent: 1}                         |
            format: text       | format: json                                                    |
            version: 1         | `version: 1\\ngateway: {load_shedding: {heap_percent: 50}}`     | gateway.load_shedding.heap_percent
            """)
    void everyChangedKeyIsEitherJudgedOrNamed(String old, String next, @Nullable String unjudged) {
        var before = load(FILE);
        var after = load(FILE.replace(old, next.replace(";", "\n    ").replace("\\n", "\n")));

        var keys = Stream.of(
                        JudgedKeys.unjudged(before, after),
                        JudgedKeys.unjudged(
                                before.listeners().getFirst(), after.listeners().getFirst()),
                        JudgedKeys.unjudged(
                                before.clusters().getFirst(), after.clusters().getFirst()))
                .flatMap(List::stream);

        assertThat(after).isNotEqualTo(before);
        assertThat(keys).containsExactlyInAnyOrder(unjudged == null ? new String[0] : unjudged.split(" ", -1));
    }

    private static GatewayConfiguration load(String text) {
        var yaml = text.replace("AAAA", "a".repeat(64)).replace("BBBB", "b".repeat(64));
        return GatewayConfiguration.parse("gateway.yaml", yaml, Path.of(""), _ -> null)
                .value();
    }
}
