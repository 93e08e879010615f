package dev.usher.gateway.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.configreader.LoadedConfig;
import dev.usher.foundation.configreader.YamlDocument;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.model.ClusterName;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Gives each cluster to the file and to the API, which must warn in the same words.
class SameWarningsTest {

    private static final String FILE = """
            version: 1
            store:
            admin:
              oidc: {issuer: 'https://id.test', client_id: console, redirect_url: 'https://usher.test/login',
                     groups: [{name: ops, permissions: [CLUSTER_READ]}]}
            listeners:
              - {name: in, address: '127.0.0.1:1', LISTENER}
            clusters:
              - {name: spare, directors: ['127.0.0.1:3'], services: {default: {path_prefix: '/{team}'}}}
            """;
    private static final String ROUTE = "routes: [{match: {ingest: otlp_http}, target: {cluster: main}}]";
    private static final String ISSUER = "{name: a, issuer: 'https://id.test', audience: usher, subjects: ['*']}";

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            agent-.* # agent-*
            ^agent-.+$ # agent-*
            agent-[0-9]{1,3} # agent-*
            agent-\\d+ # agent-*
            agent-?? # agent-*
            .*@example\\.com # *@example.com
            system:serviceaccount:[^:]+:otel # system:serviceaccount:*:otel
            system:serviceaccounts:prod # system:serviceaccount:prod:*
            agent-a, agent-b # one item of the list for each subject
            agent-a,agent-b # one item of the list for each subject
            agent-(a|b) # one item of the list for each subject
            """)
    void aSubjectInAnotherNotationIsShownInOurs(String subject, String meant) {
        assertThat(warnings(ROUTE, issuers(ISSUER.replace("*", subject))))
                .singleElement()
                .asString()
                .endsWith("(expected: " + meant + ")");
    }

    @ParameterizedTest
    @ValueSource(strings = {"agent-*", "*.example.com", "auth0|12", "renovate[bot]", "AD\\web$", "CN=a, O=b"})
    void aRealSubjectGetsNone(String subject) {
        assertThat(warnings(ROUTE, issuers(ISSUER.replace("*", subject)))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            usher # console # admin.oidc.client_id
            usher # '*' # one audience
            usher # 'a, b' # one audience
            id.test # login.microsoftonline.com/common/v2.0 # the tokens' iss
            usher # usher, keys_url: 'https://id.test/.well-known/openid-configuration' # jwks_uri
            """)
    void aDoubtfulKeyOfAnIssuerGetsOne(String text, String replacement, String words) {
        assertThat(warnings(ROUTE, issuers(ISSUER.replace(text, replacement))))
                .singleElement()
                .asString()
                .contains(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            services: {default: {headers: {set: {X-Org: {token_attribute: tenant}}}}} # tenant is missing
            services: {default: {path_prefix: '/{tenant}'}} # tenant is missing
            services: {default: {path_prefix: '/{site}'}} # site is not one plain segment
            services: {default: {path_prefix: /v1/logs}} # whole path
            balancing: {prefer_local_zone: true} # gateway.zone is missing
            balancing: {hash_on: token} # consistent_hash
            health: {healthy_after: 010} # leading zero
            """)
    void aDoubtfulPolicyGetsOne(String keys, String words) {
        var access = issuers(ISSUER.replace("usher", "usher, attributes: {site: a/b}"));

        assertThat(warnings(ROUTE, access + ", " + keys))
                .singleElement()
                .asString()
                .contains(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            target: {cluster: main}, token: not_required # lets requests without a token
            target: {cluster: main}, token: not_required # no route asks
            routes: [{match: {ingest: otlp_http}, target: {cluster: main, fallback: {cluster: spare}}}] # team
            """)
    void aListenerThatDoesNotFitGetsOne(String listener, String words) {
        assertThat(warnings(listener, issuers(ISSUER))).anyMatch(warning -> warning.contains(words));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            audience: a, audience_claim: azp, subjects: [a], subject_claim: azp #
            audience: a, audience_claim: azp, subjects: [b], subject_claim: azp # no subject matches the audience
            audience: 'api://a', audience_claim: azp, subjects: ['*']           # not one plain segment
            audience: a, subjects: ['spiffe://a/*'], subject_claim: azp         # not one plain segment
            audience: a, subjects: ['spiffe://a/*', '*'], subject_claim: azp    #
            audience: 'api://a', subjects: ['spiffe://a/*']                     #
            audience: 'https://id.test', audience_claim: iss, subjects: ['*']   # meant for other services
            """)
    void claimsThatCannotWorkTogetherGetOne(String keys, @Nullable String words) {
        var access = issuers("{name: a, issuer: 'https://id.test', attributes: {site: {claim: azp}}, " + keys + "}");

        assertThat(warnings(ROUTE, access + ", services: {default: {path_prefix: '/{site}'}}"))
                .hasSize(words == null ? 0 : 1)
                .allSatisfy(warning -> assertThat(warning).contains(words));
    }

    @Test
    void anIssuerBehindAWiderOneIsNeverUsed() {
        var narrow = ISSUER.replace("name: a", "name: b").replace("*", "agent-*");

        assertThat(warnings(ROUTE, issuers(ISSUER + ", " + narrow)))
                .singleElement()
                .asString()
                .contains("issuer b is never used");
        assertThat(warnings(ROUTE, issuers(narrow + ", " + ISSUER))).isEmpty();
        assertThat(warnings(ROUTE, issuers(ISSUER + ", " + narrow.replace("usher", "other"))))
                .isEmpty();
        for (var claim : List.of("subject_claim", "audience_claim")) {
            assertThat(warnings(ROUTE, issuers(ISSUER + ", " + narrow.replace("}", ", " + claim + ": azp}"))))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tokens: {enabled: true}", "restriction: {enabled: true}"})
    void accessForNobodyGetsOne(String keys) {
        assertThat(warnings(ROUTE, "access: {" + keys + "}")).hasSize(1);
    }

    private static String issuers(String list) {
        return "access: {tokens: {enabled: true, issuers: [" + list + "]}}";
    }

    private static List<String> warnings(String listener, String keys) {
        var file = FILE.replace("LISTENER", listener);
        var pool = "name: main, directors: ['127.0.0.1:2']";
        var editors = new TestClusterEditing();
        editors.declared = DeclaredClustersAndListeners.of(load(file).value());
        TestClusterEditing.done(editors.clusters.create(TestClusterEditing.AUTHOR, json(pool), false));

        var byApi = (ChangeResult.Done<ClusterRow>) editors.clusters
                .update(TestClusterEditing.AUTHOR, new ClusterName("main"), null, json(keys), false)
                .join();
        var byFile = load(file + "  - {" + pool + ", " + keys + "}").warnings().stream()
                .map(each -> each.path().replace("clusters[1].", "").replace("listeners[0]", "listeners[in]") + ": "
                        + each.problem())
                .toList();

        assertThat(byApi.warnings()).map(RuleViolation::detail).containsExactlyInAnyOrderElementsOf(byFile);
        return byFile;
    }

    private static String json(String keys) {
        return new JsonObject(new YamlDocument("", "{" + keys + "}", Path.of(""), Map.of()).values()).encode();
    }

    private static LoadedConfig<GatewayConfiguration> load(String file) {
        return GatewayConfiguration.parse("gateway.yaml", file, Path.of(""), _ -> null);
    }
}
