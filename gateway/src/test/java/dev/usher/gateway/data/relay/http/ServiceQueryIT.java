package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.ReceivedResponse;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A service sets the query argument `extra_label` from the tenant of a token. Each token's value is its name.
class ServiceQueryIT {
    private static final String VICTORIA_METRICS = "/opt/usher-tests/victoria-metrics/usr/bin/victoria-metrics";
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String WRITE = "/api/v1/import/prometheus";
    private static final String READ = "/api/v1/export";
    private static final String ALL = "match[]=%7B__name__=~%22.%2B%22%7D";
    private static final List<String> OWN_SPELLINGS = List.of(
            "extra_label=team=pay",
            "extra%5flabel=team=pay",
            "Extra_Label=team=pay",
            "extra_label[]=team=pay",
            "extra_label%5B0%5D=team=pay",
            "a=1;extra_label=team=pay",
            "extra_label");

    @Test
    void theServicesArgumentReplacesTheSendersInEverySpelling() {
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port())) {

            send(gateway.port(), "shop", WRITE, "");
            send(gateway.port(), "pay", WRITE + "?x=%zz&" + String.join("&", OWN_SPELLINGS) + "&&extra_labels=1", "");

            assertThat(director.received())
                    .extracting(each -> each.line())
                    .containsExactly(
                            "POST " + WRITE + "?extra_label=team%3Dshop HTTP/1.1",
                            "POST " + WRITE + "?extra_label=team%3Dpay&x=%zz&extra_labels=1 HTTP/1.1");
        }
    }

    @Test
    void noRequestPassesWithoutTheArgument() {
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port())) {
            int port = gateway.port();

            assertThat(send(port, "none", WRITE, "").code()).isEqualTo("token_attribute_missing");
            assertThat(send(port, "odd", WRITE, "").code()).isEqualTo("token_attribute_missing");
            assertThat(send(port, "shop", "/v1/logs", "").code()).isEqualTo("token_attribute_missing");
            assertThat(send(port, "shop", "/api/v1/series/count", "").code()).isEqualTo("not_ingest");
            assertThat(send(port, "shop", WRITE + "?" + "a&".repeat(1000), "").body())
                    .contains("bad_request", "at most 1000 arguments");
            assertThat(director.received()).isEmpty();
        }
    }

    @Test
    void eachPartOfARelaysExportHasTheArgumentOfItsTenant() {
        var resource = """
                {"resource": {"attributes": [{"key": "ns", "value": {"stringValue": "%s"}}]},
                 "scopeMetrics": [{"metrics": [{"name": "m", "gauge": {"dataPoints": [{"asInt": "1"}]}}]}]}""";
        var export = "{\"resourceMetrics\": [" + resource.formatted("shop") + ", " + resource.formatted("pay") + "]}";
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port())) {

            send(gateway.port(), "relay", "/v1/metrics?extra_label=team=bank", export);

            assertThat(director.received())
                    .extracting(each -> each.line())
                    .containsExactlyInAnyOrder(
                            "POST /v1/metrics?extra_label=team%3Dshop HTTP/1.1",
                            "POST /v1/metrics?extra_label=team%3Dpay HTTP/1.1");
        }
    }

    @Test
    @Tag("soak")
    void inVictoriaMetricsATeamNeitherWritesNorReadsTheSeriesOfAnother(@TempDir Path folder) throws IOException {
        int store = new LocalPorts().findFree();
        var command = List.of(VICTORIA_METRICS, "-httpListenAddr=127.0.0.1:" + store, "-storageDataPath=victoria");
        try (var victoria = ExternalProgram.start(folder, command);
                var gateway = start(store)) {
            victoria.awaitListening(store);
            int port = gateway.port();
            var labels =
                    IntStream.range(0, 20).mapToObj(i -> ",l" + i + "=\"a\"").collect(Collectors.joining());

            send(port, "pay", WRITE, "of_pay 1");
            send(port, "shop", WRITE + "?" + String.join("&", OWN_SPELLINGS), "by_query 1");
            send(port, "shop", WRITE, "by_body{team=\"pay\"" + labels + "} 1");
            send(port, "shop", WRITE + "/metrics/job/a/team/pay", "by_path 1");
            Eventually.holds("the store has all series", LIMIT, () -> {
                send(store, "", "/internal/force_flush", "");
                return send(store, "", READ, ALL).body().lines().count() == 4;
            });

            assertThat(send(port, "pay", READ, ALL).body()).hasLineCount(1).contains("of_pay");
            for (var attempt : List.of(
                    "extra_label=team=pay",
                    "extra_label=",
                    "extra_filters=%7Bteam=%22pay%22%7D",
                    "extra_filters[]=%7Bteam=~%22.*%22%7D")) {
                assertThat(send(port, "shop", READ + "?" + attempt, ALL).body()).doesNotContain("pay\"");
                assertThat(send(port, "shop", READ, ALL + "&" + attempt).body()).doesNotContain("pay\"");
            }
            assertThat(send(port, "shop", READ, ALL).body()).hasLineCount(3).doesNotContain("pay");
        }
    }

    private static TestGateway start(int director) {
        var tokens = String.join(
                ", ",
                token("shop", "{tenant: shop}"),
                token("pay", "{tenant: pay}"),
                token("odd", "{tenant: 'a,b'}"),
                token("relay", "{}, tenant_from: ns, tenants: [shop, pay]"),
                token("none", "{}"));
        return TestGatewayOptions.with()
                .listener("""
                        timeouts: {connect: 1m}, routes: [
                          {match: {path_prefix: %s}, target: {cluster: metrics, service: http}},
                          {match: {path_prefix: %s}, target: {cluster: metrics, service: http}},
                          {match: {path_prefix: /v1/logs}, target: {cluster: metrics, service: other}},
                          {target: {cluster: metrics, service: http}}]""".formatted(WRITE, READ))
                .clusters("""
                        [{name: metrics, type: pool, health: {check: none}, access: {tokens: {list: [%2$s]}},
                          directors: [{name: victoria, address: 127.0.0.1, services: {http: %1$d, other: %1$d}}],
                          services: {http: {query: ['extra_label=team={tenant}']}}}]""".formatted(director, tokens))
                .start();
    }

    private static String token(String name, String attributes) {
        return "{name: %s, digest: '%s', expires: unlimited, attributes: %s}"
                .formatted(name, TestGatewayOptions.digest(name), attributes);
    }

    private static ReceivedResponse send(int port, String token, String target, String body) {
        try (var client = RawClient.connect(port)) {
            client.socket().setSoTimeout((int) LIMIT.toMillis());
            var type = body.startsWith("{") ? "json" : "x-www-form-urlencoded";
            return client.send("POST " + target + " HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + token
                            + "\r\nContent-Type: application/" + type + "\r\nContent-Length: "
                            + body.length() + "\r\n\r\n" + body)
                    .reply();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
