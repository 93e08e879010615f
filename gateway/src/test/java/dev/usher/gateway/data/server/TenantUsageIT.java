package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The metrics that tell who sends how much.
class TenantUsageIT {
    private final ScaledTicker time = new ScaledTicker(0);

    @Test
    void aTenantIsItsAttributeOrElseItsTokenAndAStrangerHasNoSeries() throws IOException {
        var tokens = String.join(", ", token("a", "tenant: shop"), token("b", "tenant: shop"), token("c", ""));
        try (var director = StubDirector.answering("d");
                var gateway = start(director, tokens)) {
            assertThat(List.of(post(gateway, "a", "123"), post(gateway, "b", "12345"), post(gateway, "c", "1")))
                    .containsOnly(200);
            assertThat(post(gateway, "stranger", "12")).isEqualTo(401);

            assertThat(seriesAboveZero(gateway))
                    .containsExactlyInAnyOrder(
                            "usher_tenant_requests_total{cluster=\"a\",outcome=\"delivered\",tenant=\"shop\"} 2.0",
                            "usher_tenant_requests_total{cluster=\"a\",outcome=\"delivered\",tenant=\"c\"} 1.0",
                            "usher_tenant_bytes_total{cluster=\"a\",tenant=\"shop\"} 8.0",
                            "usher_tenant_bytes_total{cluster=\"a\",tenant=\"c\"} 1.0");
        }
    }

    @Test
    void aRequestThatNoDirectorTakesCountsAsRefused() throws IOException {
        var director = StubDirector.answering("d");
        director.close();
        try (var gateway = start(director, token("a", ""))) {
            assertThat(post(gateway, "a", "123")).isGreaterThan(500);

            assertThat(seriesAboveZero(gateway))
                    .filteredOn(line -> line.startsWith("usher_tenant_requests"))
                    .containsExactly("usher_tenant_requests_total{cluster=\"a\",outcome=\"refused\",tenant=\"a\"} 1.0");
        }
    }

    @Test
    void aValidTokenThatLacksAnAttributeCountsAsRefused() throws IOException {
        var services = ", services: {default: {headers: {set: {X-Team: {token_attribute: team}}}}}";
        try (var director = StubDirector.answering("d");
                var gateway = start(director, token("a", "team: x") + ", " + token("b", ""), services)) {
            assertThat(post(gateway, "b", "123")).isGreaterThan(400);

            assertThat(seriesAboveZero(gateway))
                    .containsExactly("usher_tenant_requests_total{cluster=\"a\",outcome=\"refused\",tenant=\"b\"} 1.0");
        }
    }

    @Test
    void tenantsBeyondAThousandShareOneSeriesUntilSilentOnesGiveUpTheirPlaces() throws IOException {
        var tokens = IntStream.range(0, 1002).mapToObj(i -> token("t" + i, "")).collect(Collectors.joining(", "));
        try (var director = StubDirector.answering("d");
                var gateway = start(director, tokens)) {
            try (var client = RawClient.connect(gateway.port())) {
                for (int i = 0; i < 1002; i++) {
                    post(client, "t" + i, "1");
                }
            }
            assertThat(byteSeries(gateway))
                    .hasSize(1001)
                    .contains("usher_tenant_bytes_total{cluster=\"a\",tenant=\"other\"} 2.0");

            time.skip(Duration.ofHours(23));
            post(gateway, "t0", "1");
            assertThat(byteSeries(gateway)).hasSize(1001);
            time.skip(Duration.ofHours(2));
            post(gateway, "t1001", "1");

            assertThat(byteSeries(gateway))
                    .containsExactlyInAnyOrder(
                            "usher_tenant_bytes_total{cluster=\"a\",tenant=\"t0\"} 2.0",
                            "usher_tenant_bytes_total{cluster=\"a\",tenant=\"t1001\"} 1.0");
        }
    }

    private TestGateway start(StubDirector director, String tokens) throws IOException {
        return start(director, tokens, "");
    }

    private TestGateway start(StubDirector director, String tokens, String ofCluster) throws IOException {
        return TestGatewayOptions.with()
                .ticker(time)
                .listener("target: {cluster: a}")
                .clusters("[{name: a, directors: ['127.0.0.1:%d'], access: {tokens: {enabled: true, list: [%s]}}%s}]"
                        .formatted(director.port(), tokens, ofCluster))
                .start();
    }

    private static String token(String name, String attributes) {
        return "{name: %s, digest: '%s', expires: unlimited, attributes: {%s}}"
                .formatted(name, TestGatewayOptions.digest("key-" + name), attributes);
    }

    private static int post(TestGateway gateway, String token, String body) throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            return post(client, token, body);
        }
    }

    private static int post(RawClient client, String token, String body) throws IOException {
        client.send("POST /v1/logs HTTP/1.1\r\nHost: a\r\nX-API-Key: key-%s\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(token, body.length(), body));
        return client.reply().status();
    }

    private static List<String> byteSeries(TestGateway gateway) {
        return seriesAboveZero(gateway).stream()
                .filter(line -> line.startsWith("usher_tenant_bytes"))
                .toList();
    }

    private static List<String> seriesAboveZero(TestGateway gateway) {
        gateway.awaitIdle();
        return gateway.metrics()
                .lines()
                .filter(line -> line.startsWith("usher_tenant_") && !line.endsWith(" 0.0"))
                .toList();
    }
}
