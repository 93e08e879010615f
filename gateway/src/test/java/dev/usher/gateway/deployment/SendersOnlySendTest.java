package dev.usher.gateway.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.app.cli.base.Terminal;
import dev.usher.gateway.app.quickstart.QuickstartFile;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.core.snapshot.ServiceHeaders.FromAttribute;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// Shows that a sender's token only lets it send, with the routes of every configuration that Usher ships or writes.
class SendersOnlySendTest {
    private static final String OTLP_GRPC = "GRPC " + IngestProtocol.GRPC_LOGS_PATH;
    private static final String ARROW = "GRPC /opentelemetry.proto.experimental.arrow.v1.ArrowLogsService/ArrowLogs";
    private static final String PLAIN = "{}";
    private static final String SECRET = "{headers: {set: {Authorization: Bearer own}}}";
    private static final String TENANT = "{headers: {set: {X-Scope-OrgID: {token_attribute: tenant}}}}";

    /// Queries and deletions, each with the cause of its refusal.
    private static final Map<String, String> FORBIDDEN = Map.of(
            "GET /api/v1/export?match[]=up", "no_route",
            "POST /api/v1/export", "not_ingest",
            "POST /api/v1/admin/tsdb/delete_series", "not_ingest",
            "DELETE /loki/api/v1/delete", "no_route",
            "GET /v1/query", "no_route",
            "POST /insert/7/prometheus/api/v1/write", "not_ingest",
            "POST /_bulk", "not_ingest",
            "PUT /logs/_bulk", "not_ingest",
            "GRPC /tempopb.StreamingQuerier/Search", "no_route");

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "init --to 192.0.2.1:8428",
                "init --to 192.0.2.1:4318 --syslog 5514 --allow 10.0.0.0/8",
                "init --to 192.0.2.1:4317 --protocol grpc",
                "init --to 192.0.2.1:4318 --store sqlite:usher.db",
                "quickstart",
                "config/minimal.yaml",
                "config/gateway.yaml",
                "config/otel-collector.yaml",
                "docker/debian/gateway.yaml",
                "docker/compose/gateway.yaml",
                "docker/kubernetes/chart/listeners/with-store.yaml",
                "docker/kubernetes/chart/listeners/without-store.yaml"
            })
    void aTokenCanSendButCannotQueryDeleteOrChooseItsTenant(String source) throws IOException {
        var listeners = httpListenersOf(source);

        assertThat(listeners).isNotEmpty().allSatisfy(listener -> {
            var plain = behind(listener, PLAIN);
            FORBIDDEN.forEach(
                    (line, cause) -> assertThat(plain.outcome(line)).as(line).isEqualTo(cause));
            // Only a service that no route names sets the tenant.
            var tenants = behind(listener, PLAIN, TENANT);
            assertThat(Stream.of("POST /v1/logs", "POST /api/v1/write", OTLP_GRPC, ARROW)
                            .filter(line -> plain.outcome(line).startsWith("to "))
                            .map(tenants::headersOf))
                    .isNotEmpty()
                    .allSatisfy(headers -> {
                        assertThat(headers.replaced()).contains("x-scope-orgid", "accountid", "thanos-tenant");
                        assertThat(headers.fromAttributes())
                                .containsExactly(new FromAttribute("X-Scope-OrgID", "tenant"));
                    });
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {SECRET, TENANT, "{headers: {set: {X-Scope-OrgID: plant7}}}", "{path_prefix: '/insert/{tenant}'}"
            })
    void aSecretOrTenantGoesOnlyWithIngestUnlessTheRouteNamesItsPaths(String service) {
        // The path of a gRPC call cannot carry a tenant.
        var ofCalls = service.contains("path_prefix") ? "token_attribute_missing" : "to http";
        for (var target : List.of("{cluster: main, service: http}", "{cluster_of: token, service: http}")) {
            var open = behind("{target: " + target + "}", service);
            var named = behind("{routes: [{match: {path_prefix: /}, target: " + target + "}]}", service);

            FORBIDDEN.forEach((line, cause) -> {
                assertThat(open.outcome(line)).as(line).isEqualTo(cause);
                assertThat(named.outcome(line)).as(line).isEqualTo(line.startsWith("GRPC") ? ofCalls : "to http");
            });
            assertThat(open.outcome("POST /api/v1/write")).isEqualTo("to http");
            assertThat(Stream.of(OTLP_GRPC, ARROW).map(open::outcome)).containsOnly(ofCalls);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            target: {cluster: other, service: http} | GET /query | to http
            target: {cluster: other, service: http, fallback: {cluster: main, service: http}} | GET /query | no_route
            target: {cluster: other, service: http, fallback: {cluster: main, service: http}} | POST /write | to http
            match: {ingest: elasticsearch_bulk}, target: {cluster: main, service: http} | POST /_bulk | to http
            match: {method: OPTIONS}, token: not_required, target: {cluster: main, service: http} | OPTIONS /a | to http
            match: {ingest: otlp_http, host: a}, target: {cluster: main, service: http} | POST /query | no_route
            """)
    void theRuleFollowsTheServiceThatGetsTheRequest(String route, String line, String expected) {
        assertThat(behind("{routes: [{" + route + "}]}", SECRET).outcome(line)).isEqualTo(expected);
    }

    @Test
    void aPartOfATenantGoesOnlyWithIngestRequestsToo() {
        var stages = behind("{target: {cluster: main, service: http}}", SECRET.replace("Authorization", "AccountID"));

        assertThat(stages.outcome("GET /query")).isEqualTo("no_route");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            init --to 192.0.2.1:4318                                | ARROW                   | to otlp_grpc
            init --to 192.0.2.1:4318 --hash-on trace_id             | ARROW                   | no_route
            init --to 192.0.2.1:4318 --path-prefix /                | GRPC /a.Service/Call    | to otlp_grpc
            init --to 192.0.2.1:8428 --path-prefix /api/v1/import   | POST /api/v1/import/csv | to http
            init --to 192.0.2.1:8428 --path-prefix /api/v1/import   | POST /api/v1/write      | to http
            init --to 192.0.2.1:8428 --path-prefix /api/v1/import   | POST /api/v1/export     | not_ingest
            init --to 192.0.2.1:9200 --ingest elasticsearch_bulk    | POST /_bulk             | to http
            gateway --to 192.0.2.1:4318                             | ARROW                   | to otlp_grpc
            gateway --to 192.0.2.1:80 --otlp-grpc-port 81           | GRPC /a.Service/Call    | to otlp_grpc
            gateway --to 192.0.2.1:80 --otlp-grpc-port 81           | GET /query              | to http
            gateway --to 192.0.2.1:80 --to-header X-Team:key        | GET /query              | no_route
            gateway --to 192.0.2.1:80 --to-header X-Team:key        | POST /v1/logs           | to http
            """)
    void flagsAddPathsAndGrpcCallsReachTheGrpcPort(String command, String line, String expected) throws IOException {
        var stages = behind(httpListenersOf(command).getFirst(), PLAIN);

        assertThat(stages.outcome(line.replace("ARROW", ARROW))).isEqualTo(expected);
    }

    @Test
    void validateNamesTheRoutesThatPassOnlyIngestWithoutSayingSo() throws IOException {
        var file = Files.writeString(folder.resolve("usher.yaml"), """
                version: 1
                store: {url: "sqlite:usher.db"}
                listeners:
                  - name: in
                    address: 127.0.0.1:8080
                    routes:
                      - {match: {path_prefix: /, host: a}, target: {cluster: main}}
                      - {match: {host: b}, target: {cluster: other}}
                      - {match: {host: c}, target: {cluster: stored}}
                      - {target: {cluster: other, copy_to: {cluster: main}}}
                clusters:
                  - {name: other, directors: ["192.0.2.2:1"]}
                  - {name: main, directors: ["192.0.2.1:1"], services: {default: %s}}
                """.formatted(SECRET));

        var notes = usher("validate " + file).lines().filter(line -> line.contains("passes only ingest"));

        assertThat(notes)
                .satisfiesExactly(
                        note -> assertThat(note).contains("routes[2] of listener in", "any stored service"),
                        note -> assertThat(note).contains("routes[3] of listener in", "to main", "match.path_prefix"));
    }

    /// Returns the routes of each HTTP listener of `source`, as JSON. Their fixed clusters are all named `main`.
    private List<String> httpListenersOf(String source) throws IOException {
        Object document = new Load(LoadSettings.builder().build()).loadFromString(textOf(source));
        var listeners = (List<?>) (document instanceof Map<?, ?> file ? file.get("listeners") : document);
        return new JsonArray(listeners)
                .stream()
                        .map(JsonObject.class::cast)
                        .filter(listener ->
                                listener.getString("protocol", "http").equals("http"))
                        .map(listener -> listener.containsKey("routes")
                                ? JsonObject.of("routes", listener.getValue("routes"))
                                : JsonObject.of("target", listener.getValue("target")))
                        .map(routes -> routes.encode().replaceAll("\"cluster\":\"[^\"]+\"", "\"cluster\":\"main\""))
                        .toList();
    }

    private String textOf(String source) throws IOException {
        if (source.startsWith("init ")) {
            usher(source + " --host localhost --dir " + folder);
            return Files.readString(folder.resolve("usher.yaml"));
        }
        if (source.startsWith("gateway ")) {
            return usher(source + " --listen 8080 --print");
        }
        return source.equals("quickstart") ? QuickstartFile.text(folder) : Files.readString(Path.of("..", source));
    }

    private static RoutedRequests behind(String listener, String service) {
        return behind(listener, service, PLAIN);
    }

    /// Puts the routes of `listener` before the cluster `main`. The services that they name have the settings
    /// `service`, and one more service has the settings `further`.
    private static RoutedRequests behind(String listener, String service, String further) {
        var names = Pattern.compile("service\"?: ?\"?(\\w+)")
                .matcher(listener)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
        var text = """
                version: 1
                listeners: [{name: in, address: "127.0.0.1:8080", %s]
                clusters:
                  - {name: other, type: pool, directors: [{name: o, address: 192.0.2.2, services: {http: 1}}]}
                  - name: main
                    type: pool
                    health: {check: none}
                    directors: [{name: d, address: 192.0.2.1, services: {%s, further: 99}}]
                    services: {%s, further: %s}
                    access:
                      tokens:
                        enabled: true
                        list: [{name: sender, digest: '%s', expires: unlimited, attributes: {tenant: a}}]
                """.formatted(
                        listener.substring(1),
                        names.stream()
                                .map(name -> name + ": " + (names.indexOf(name) + 1))
                                .collect(Collectors.joining(", ")),
                        names.stream().map(name -> name + ": " + service).collect(Collectors.joining(", ")),
                        further,
                        TestGatewayOptions.digest("sender"));
        return new RoutedRequests(GatewayConfiguration.parse("test.yaml", text, Path.of(""), _ -> null)
                .value());
    }

    private static String usher(String line) {
        var out = new StringWriter();
        var terminal = Terminal.piped("", new PrintWriter(out), new PrintWriter(out));
        var context =
                new CommandEnvironment(terminal, Map.of(), Ticker.system(), _ -> {}, ZoneOffset.UTC, new Random(7));
        assertThat(Usher.execute(context, line.split(" "))).as(out.toString()).isZero();
        return out.toString();
    }
}
