package dev.usher.gateway.core.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PoolSettingsTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 25, 64})
    void aListOfAddressesIsAPoolWithATcpCheck(int count) {
        var pool = read("", "directors: " + list(count, "host-%d:4318"));

        assertThat(pool.sidecars()).isEmpty();
        assertThat(pool.directors()).hasSize(count);
        assertThat(pool.directors().getFirst().name()).hasToString("main-host-1-4318");
        assertThat(pool.policies().health().check()).isEqualTo(HealthSettings.CheckKind.TCP);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 25})
    void aClusterOfAnotherSizePointsToPools(int count) {
        var directors = "directors: " + list(count, "{name: d-%1$d, address: 127.0.0.%1$d, services: {http: 80}}");

        assertThatThrownBy(() -> read(", service: http", directors)).hasMessageContaining("type: pool takes any");
        assertThat(read(", service: http", "type: pool, " + directors).directors())
                .hasSize(count);
    }

    @Test
    void aPoolHasAtMost64Directors() {
        assertThatThrownBy(() -> read("", "directors: " + list(65, "h-%d:1")))
                .hasMessageContaining("65 Directors (expected: 1..64)");
    }

    @Test
    void theRouteNamesTheServiceAndAPathChoosesHttp() {
        var health = read(", service: otlp", "directors: ['[::1]:80'], health: {path: /up}")
                .policies()
                .health();

        assertThat(health.service()).hasToString("otlp");
        assertThat(health.check()).isEqualTo(HealthSettings.CheckKind.HTTP);
    }

    @Test
    void longHostsGetDifferentNames() {
        assertThat(read("", "directors: " + list(2, "a".repeat(60) + ".example:%d"))
                        .directorNames())
                .hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            directors: []                                  | 0 Directors (expected: 1..64)
            directors: [a]                                 | (expected: host:port
            directors: [a:0]                               | (expected: host:port
            directors: [a:1, A:1]                          | a unique Director name
            directors: [a:1], port: 81                     | port: given
            directors: [{name: a, address: a, port: 4318}] | directors[0].port: given
            directors: [a:1], plaintext: accepted          | plaintext: given
            directors: [a:1], tls: {enabled: true}         | services.NAME.tls
            directors: [a:1], revision: 2                  | revision: 2
            directors: [a:1], update: {version: 2.0.0}     | update a pool with usher rollout run
            """)
    void refuses(String keys, String problem) {
        assertThatThrownBy(() -> read("", "type: pool, " + keys)).hasMessageContaining(problem);
    }

    private static List<String> list(int count, String format) {
        return IntStream.rangeClosed(1, count).mapToObj(format::formatted).toList();
    }

    private static ClusterSettings read(String target, String keys) {
        var yaml = """
                version: 1
                listeners: [{name: in, address: ":0", target: {cluster: main%s}}]
                clusters: [{name: main, %s}]
                """.formatted(target, keys);
        return GatewayConfiguration.parse("usher.yaml", yaml, Path.of(""), _ -> null)
                .value()
                .clusters()
                .getFirst();
    }
}
