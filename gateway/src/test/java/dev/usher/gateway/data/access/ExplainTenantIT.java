package dev.usher.gateway.data.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// `explain` names the tenant of a resource, for the tokens and issuers of a gateway's file.
class ExplainTenantIT {

    @Test
    void aResourceHasTheTenantThatItNamesOrElseTheTokensOwn() {
        try (var director = StubDirector.answering("d");
                var gateway = TestGatewayOptions.with()
                        .listener("target: {cluster: logs}")
                        .clusters("""
                                [{name: logs, directors: ['127.0.0.1:%d'],
                                  services: {default: {path_prefix: '/teams/{tenant}'}},
                                  access: {tokens: {
                                    list: [{name: relay, digest: '%s', expires: unlimited,
                                            attributes: {tenant: platform}, tenant_from: ns, tenants: ['team-*']}],
                                    issuers: [{name: prod, issuer: k8s, audience: usher, subjects: ['*'],
                                               keys_url: 'http://127.0.0.1:%1$d/keys',
                                               tenant_from: ns, tenants: [shop]}]}}}]""".formatted(director.port(), TestGatewayOptions.digest("relay")))
                        .start()) {

            assertThat(explain(gateway, "relay", "/v1/logs", "team-a"))
                    .contains("tenant team-a, from ns", "/teams/team-a/v1/logs");
            assertThat(explain(gateway, "relay", "/v1/logs", "pay"))
                    .contains("own tenant platform, as its tenants do not allow", "/teams/platform/v1/logs");
            assertThat(explain(gateway, "relay", "/api/v1/write", "team-a")).contains("/teams/platform/api/v1/write");
            assertThat(explain(gateway, "prod/agent", "/v1/logs", "shop")).contains("/teams/shop/v1/logs");
            assertThat(explain(gateway, "prod/agent", "/v1/logs", "pay")).contains("the resource is rejected");
        }
    }

    @Test
    void aResourceWithoutAPathTakesTheFirstSignalThatHasARoute() {
        try (var director = StubDirector.answering("d");
                var gateway = TestGatewayOptions.with()
                        .listener("routes: [{match: {path_prefix: /v1/logs}, target: {cluster: logs}}]")
                        .clusters("[{name: logs, directors: ['127.0.0.1:%d']}]".formatted(director.port()))
                        .start()) {

            assertThat(explain(gateway, "any", "", "shop")).contains("/v1/logs").doesNotContain("NO_ROUTE");
        }
    }

    private static String explain(TestGateway gateway, String token, String path, String namespace) {
        var asked = new HypotheticalExchange(
                TestGateway.LISTENER,
                IpAddress.v4(1),
                "a",
                path,
                List.of(),
                new HypotheticalExchange.SentToken(new TokenName(token), null),
                "POST",
                null,
                Map.of("ns", namespace));
        return gateway.dataPlane().explainer().explain(asked).join().toString();
    }
}
