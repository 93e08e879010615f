package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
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

    /// The Director's values of [#HEADERS], between commas.
    private static String tenantsAt(StubDirector director, TestGatewayOptions options) throws IOException {
        try (var gateway = options.start();
                var client = RawClient.connect(gateway.port())) {
            client.send("POST /v1/logs HTTP/1.1\r\nHost: a\r\nX-API-Key: key-a\r\n" + String.join(": 7\r\n", HEADERS)
                    + ": 7\r\n\r\n");
            assertThat(client.reply().status()).isEqualTo(200);
            return HEADERS.stream().map(director.received().getLast()::field).collect(Collectors.joining(","));
        }
    }

    private static String cluster(String name, int port, String service) {
        return """
                {name: %s, directors: ['127.0.0.1:%d'], services: {default: {%s}}, access: {tokens: {enabled: true,
                  list: [{name: a, digest: '%s', expires: unlimited, attributes: {tenant: '42', team: '42'}}]}}}""".formatted(name, port, service, TestGatewayOptions.digest("key-a"));
    }
}
