package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which services keep a client of tenant 42 from naming tenant 7. [IdentityHeadersIT] covers the other transports.
class TenantHeadersIT {
    private static final List<String> HEADERS = List.of("x-scope-orgid", "accountid", "projectid", "thanos-tenant");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            headers: {set: {X-Scope-OrgID: {token_attribute: team}}}             | 42,,,
            headers: {set: {AccountID: {token_attribute: team}}}                 | ,42,,
            headers: {set: {AccountID: "1", ProjectID: {token_attribute: team}}} | ,1,42,
            headers: {set: {THANOS-TENANT: {token_attribute: team}}}             | ,,,42
            headers: {set: {X-Customer: {token_attribute: tenant}}}              | ,,,
            headers: {set: {X-Scope-OrgID: "1"}}                                 | 1,,,
            path_prefix: "/api/{tenant}"                                         | ,,,
            path_prefix: "/vm/insert/{team}/prometheus"                          | ,,,
            headers: {set: {X-Team: {token_attribute: team}}}                    | 7,7,7,7
            path_prefix: "/teams/{team}"                                         | 7,7,7,7
            path_prefix: /insert                                                 | 7,7,7,7
            headers: {set: {AccountID: "1"}}                                     | 7,1,7,7
            headers: {remove: [X-Scope-OrgID]}                                   | ,7,7,7
            """)
    void onlyAServiceThatSetsTheTenantRemovesTheClients(String service, String expected) throws IOException {
        try (var director = StubDirector.answering("d")) {
            var options = TestGatewayOptions.with()
                    .listener("target: {cluster: a}")
                    .clusters("[" + cluster("a", director.port(), service) + "]");

            assertThat(tenantsAt(director, options)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: auto                                       | 42,,,
            path_prefix: "/insert/{tenant}"                      | 42,,,
            headers: {set: {AccountID: {token_attribute: team}}} | 42,42,,
            headers: {remove: [X-Scope-OrgID]}                   | ,,,
            """)
    void aFallbackInheritsTheTenantAndTheRemoval(String service, String expected) throws IOException {
        try (var director = StubDirector.answering("d")) {
            var dead = cluster(
                    "a", new LocalPorts().findFree(), "headers: {set: {X-Scope-OrgID: {token_attribute: team}}}");
            var options = TestGatewayOptions.with()
                    .listener("target: {cluster: a, fallback: {cluster: b}}")
                    .clusters("[" + dead + ", " + cluster("b", director.port(), service) + "]");

            assertThat(tenantsAt(director, options)).isEqualTo(expected);
        }
    }

    /// The route leads to `default`, which the first column describes. The second has the cluster's other services.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '' | b: {headers: {set: {X-Scope-OrgID: TOKEN}}} | 42,,,
            '' | b: {headers: {set: {X-Customer: TOKEN}}} | ,,,
            '' | b: {headers: {set: {AccountID: "1", ProjectID: TOKEN}}} | ,1,42,
            '' | b: {headers: {set: {X-Scope-OrgID: one}}} | one,,,
            '' | b: {headers: {set: {X-Scope-OrgID: one}}}, c: {headers: {set: {X-Scope-OrgID: TOKEN}}} | 42,,,
            '' | b: {headers: {set: {X-Scope-OrgID: one}}}, c: {headers: {set: {x-scope-orgid: two}}} | 503
            '' | b: {path_prefix: "/insert/{tenant}"} | 503
            path_prefix: /insert | b: {path_prefix: "/insert/{tenant}"} | 503
            path_prefix: /insert/0 | b: {path_prefix: "/insert/{tenant}"} | ,,,
            'headers: {remove: [X-Scope-OrgID]}' | b: {headers: {set: {X-Scope-OrgID: TOKEN}}} | 42,,,
            'headers: {set: {X-Scope-OrgID: own}}' | b: {headers: {set: {AccountID: TOKEN}}} | own,,,
            'headers: {set: {AccountID: "0"}}' | b: {headers: {set: {AccountID: TOKEN}}} | ,0,,
            """)
    void aTenantHoldsAtEveryServiceOfItsCluster(String own, String others, String expected) throws IOException {
        try (var director = StubDirector.answering("d")) {
            var services = (own.isEmpty() ? "" : "default: {" + own + "}, ") + others;
            var options = TestGatewayOptions.with()
                    .listener("target: {cluster: a}")
                    .clusters("[" + clusterWith("a", director.port(), services) + "]");

            assertThat(tenantsAt(director, options)).isEqualTo(expected);
        }
    }

    @Test
    void aFallbackGetsTheTenantOfItsOwnCluster() throws IOException {
        try (var director = StubDirector.answering("d")) {
            var dead = cluster("a", new LocalPorts().findFree(), "");
            var fallback = clusterWith("b", director.port(), "b: {headers: {set: {X-Scope-OrgID: TOKEN}}}");
            var options = TestGatewayOptions.with()
                    .listener("target: {cluster: a, fallback: {cluster: b}}")
                    .clusters("[" + dead + ", " + fallback + "]");

            assertThat(tenantsAt(director, options)).isEqualTo("42,,,");
        }
    }

    @Test
    void withoutATokenOnlyWaivedHealthChecksAndPreflightsPass() throws IOException {
        try (var director = StubDirector.answering("d");
                var gateway = TestGatewayOptions.with()
                        .listener("""
                                token: not_required, routes: [
                                  {match: {method: [GET, OPTIONS, POST], path_prefix: /open}, token: not_required,
                                   target: {cluster: a}},
                                  {match: {path_prefix: /}, target: {cluster: a}}]""")
                        .clusters("[" + cluster("a", director.port(), "headers: {set: {X-Scope-OrgID: TOKEN}}") + "]")
                        .start()) {
            var statuses = new ArrayList<Integer>();
            for (var start : List.of("GET /open", "OPTIONS /open", "POST /open", "GET /", "POST /v1/logs")) {
                try (var client = RawClient.connect(gateway.port())) {
                    client.send(start + " HTTP/1.1\r\nHost: a\r\nX-Scope-OrgID: 7\r\n\r\n");
                    statuses.add(client.reply().status());
                }
            }

            assertThat(statuses).containsExactly(200, 200, 503, 503, 503);
            assertThat(director.received())
                    .hasSize(2)
                    .allMatch(each -> each.field("x-scope-orgid").isEmpty());
        }
    }

    @Test
    void aGrpcCallIsRefusedIfOnlyThePathHasTheTenant() throws IOException {
        try (var director = StubDirector.answering("d");
                var gateway = TestGatewayOptions.with()
                        .listener("target: {cluster: a}")
                        .clusters("[" + cluster("a", director.port(), "path_prefix: '/insert/{tenant}'") + "]")
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(
                    1,
                    "POST",
                    "/opentelemetry.proto.collector.logs.v1.LogsService/Export",
                    true,
                    "content-type: application/grpc",
                    "x-api-key: key-a");

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.TOKEN_ATTRIBUTE_MISSING);
        }
    }

    /// The Director's values of [#HEADERS], between commas, or the status of a refusal.
    private static String tenantsAt(StubDirector director, TestGatewayOptions options) throws IOException {
        try (var gateway = options.start();
                var client = RawClient.connect(gateway.port())) {
            client.send("POST /v1/logs HTTP/1.1\r\nHost: a\r\nX-API-Key: key-a\r\n" + String.join(": 7\r\n", HEADERS)
                    + ": 7\r\n\r\n");
            int status = client.reply().status();
            if (status != 200) {
                assertThat(director.received()).isEmpty();
                return Integer.toString(status);
            }
            return HEADERS.stream().map(director.received().getLast()::field).collect(Collectors.joining(","));
        }
    }

    private static String cluster(String name, int port, String service) {
        return clusterWith(name, port, "default: {" + service + "}");
    }

    private static String clusterWith(String name, int port, String services) {
        return """
                {name: %1$s, type: pool, health: {service: default},
                 directors: [{name: %1$s-1, address: 127.0.0.1, services: {default: %2$d, b: %2$d, c: %2$d}}],
                 services: {%3$s}, access: {tokens: {enabled: true,
                  list: [{name: a, digest: '%4$s', expires: unlimited, attributes: {tenant: '42', team: '42'}}]}}}""".formatted(
                name, port, services.replace("TOKEN", "{token_attribute: tenant}"), TestGatewayOptions.digest("key-a"));
    }
}
