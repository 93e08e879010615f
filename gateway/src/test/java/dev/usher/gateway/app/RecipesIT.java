package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The recipes for programs that neither Debian nor conda-forge has: their settings, and the gateway's side.
class RecipesIT {
    private static final Set<String> WITHOUT_PROGRAM =
            Set.of("The gateway of these recipes", "Any HTTP server", "Syslog collectors");

    @ParameterizedTest
    @ValueSource(strings = {"senders", "collectors", "backends"})
    void eachRecipeSaysWhetherItWasTested(String page) throws IOException {
        assertThat(Recipe.allOf(page))
                .filteredOn(recipe -> !WITHOUT_PROGRAM.contains(recipe.title()))
                .isNotEmpty()
                .allSatisfy(recipe -> assertThat(recipe.text()).containsPattern("(was|were) (not )?tested"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            senders    | OpenTelemetry Collector    | exporters: [otlp_http]
            senders    | Fluent Bit                 | batch_size: 200000
            senders    | Fluent Bit                 | net.keepalive: off
            senders    | Fluentd and Fluent Forward | require_ack_response: on
            senders    | Fluentd and Fluent Forward | require_ack_response true
            collectors | Fluent Bit                 | {name: line, format: regex, regex: '^(?<message>.*)$'}
            collectors | Fluent Bit                 | parser: line
            collectors | Fluentd                    | linger_timeout 1
            collectors | VictoriaLogs               | director_framing: octet_counted
            """)
    void aRecipeHasTheSettingWithoutWhichItsProgramCanLoseOrRepeatData(String page, String title, String setting)
            throws IOException {
        assertThat(Recipe.of(page, title).text()).contains(setting);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Loki         | /v1/logs          | /otlp/v1/logs                 | X-Scope-OrgID: 42
            Loki         | /loki/api/v1/push | /loki/api/v1/push             | X-Scope-OrgID: 42
            VictoriaLogs | /v1/logs          | /insert/opentelemetry/v1/logs | AccountID: 42
            VictoriaLogs | /loki/api/v1/push | /insert/loki/api/v1/push      | AccountID: 42
            """)
    void aStoreGetsItsOwnPathAndOnlyTheTokensTenant(String title, String sent, String path, String tenant)
            throws IOException {
        try (var store = StubDirector.answering("store");
                var gateway = start(title, store.port());
                var client = RawClient.connect(gateway.port())) {
            client.send("POST " + sent + " HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer key-a\r\n"
                    + "AccountID: 7\r\nProjectID: 7\r\nX-Scope-OrgID: 7\r\n\r\n");

            assertThat(client.reply().status()).isEqualTo(200);
            assertThat(store.received().getLast().line()).isEqualTo("POST " + path + " HTTP/1.1");
            assertThat(store.received().getLast().fields()).contains(tenant).noneMatch(field -> field.endsWith(": 7"));
        }
    }

    /// Another store's recipe replaces `health` and `services` in Loki's file.
    private static TestGateway start(String store, int port) throws IOException {
        var file = Recipe.of("backends", "Loki")
                .firstBlock()
                .replace("10.0.0.11", "127.0.0.1")
                .replace("3100", Integer.toString(port))
                .replaceFirst("sha256:\\w+", TestGatewayOptions.digest("key-a").toString());
        if (!store.equals("Loki")) {
            file = file.replaceAll("(?m)^ +(health|services|otlp|push):.*\n", "")
                    + Recipe.of("backends", store).firstBlock();
        }
        var routes = file.lines()
                .filter(line -> line.contains("- {match:"))
                .map(line -> line.substring(line.indexOf('{')))
                .collect(Collectors.joining(", ", "routes: [", "]"));
        return TestGatewayOptions.with()
                .listener(routes)
                .clusters(file.split("clusters:", 2)[1])
                .start();
    }
}
