package dev.usher.gateway.control.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.ChangeResult.Done;
import dev.usher.gateway.control.change.ChangeResult.Rejected;
import dev.usher.gateway.control.change.MemoryStore;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.RunningGateway;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.store.TokenSourcesColumn;
import dev.usher.gateway.control.token.AccessTokenLifecycle.CreatedToken;
import dev.usher.gateway.control.token.AccessTokenLifecycle.DeclaredConfiguration;
import dev.usher.gateway.control.token.AccessTokenRequestBody.Validity;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.Since;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.core.net.IpRange;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessTokenLifecycleTest {

    private static final ChangeAuthor AUTHOR = new ChangeAuthor("ops@example.com", "192.0.2.7");
    private static final ClusterName EU = new ClusterName("eu-west");

    private final MemoryStore store = new MemoryStore();
    private final FakeTicker time = new FakeTicker();
    private DeclaredConfiguration declared = new DeclaredConfiguration(List.of(), Set.of(new ListenerName("agents")));
    private final AccessTokenLifecycle tokens = new AccessTokenLifecycle(store, () -> declared, time, new Random(1));

    @BeforeEach
    void createCluster() {
        store.change(transaction -> {
                    transaction.put(
                            new ClusterRow(ClusterFixtures.settings(EU, ManagementMode.SELF_MANAGED, List.of()), 1, 0));
                    transaction.logActivity(AUTHOR.activityEntry("Cluster", "eu-west", "CreatedCluster", ""));
                    return EU;
                })
                .join();
    }

    @Test
    void aTokensValueIsGeneratedAndShownOnce() {
        var created = done(create("{\"name\": \"branch\"}"));

        var value = created.value();
        assertThat(value).isNotNull();
        assertThat(TokenValue.wellFormed(value == null ? "" : value.reveal())).isTrue();
        assertThat(created.token().digest()).isEqualTo(value == null ? null : value.digest());
        assertThat(created.toString() + store.activityLog()).doesNotContain(value == null ? "" : value.reveal());
        assertThat(tokens.create(AUTHOR, EU, "{\"name\": \"dry\"}", true).join())
                .extracting(outcome -> outcome instanceof Done<CreatedToken> done
                        ? done.value().value()
                        : "none")
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "2027-01-31T10:00:00Z, ONE_MONTH,    2027-02-28T10:00:00Z",
        "2028-01-31T10:00:00Z, ONE_MONTH,    2028-02-29T10:00:00Z",
        "2027-11-30T23:59:59Z, THREE_MONTHS, 2028-02-29T23:59:59Z",
        "2027-03-15T00:00:00Z, THREE_MONTHS, 2027-06-15T00:00:00Z",
        "2028-02-29T00:00:00Z, ONE_YEAR,     2029-02-28T00:00:00Z",
        "2027-12-31T23:30:00Z, ONE_MONTH,    2028-01-31T23:30:00Z",
        "2027-01-31T10:00:00Z, UNLIMITED,",
    })
    void aTokenExpiresByTheCalendarInUtc(Instant created, Validity validity, @Nullable Instant expires) {
        assertThat(AccessTokenRules.expiry(created.toEpochMilli(), validity))
                .isEqualTo(expires == null ? null : expires.toEpochMilli());
    }

    @Test
    void aRelaysTokenWaitsForTheUpgradeOfAllGatewaysAndIsRefusedByOneThatReturns() {
        var relay = "{\"name\": \"relay\", \"tenant_from\": \"ns\", \"tenants\": [\"*\"]}";
        store.setRunningGateways(new RunningGateway("edge-1", Since.PREVIOUS_RELEASE));
        assertThat(refused(create(relay))).singleElement().asString().contains("tenant_from", "edge-1");

        store.setRunningGateways(new RunningGateway("edge-1", Since.THIS_RELEASE));
        var sources = TokenSourcesColumn.itemsOf(done(create(relay)).token());

        // The previous release accepts no token with a source that it cannot parse.
        assertThat(sources).containsExactly("tenant_from=ns tenants=*");
        assertThatIllegalArgumentException().isThrownBy(() -> IpRange.parse(sources.getFirst()));
    }

    @Test
    void aTokenIsValidForThreeMonthsByDefault() {
        assertThat(done(create("{\"name\": \"branch\"}")).token().expiresEpochMillis())
                .isEqualTo(AccessTokenRules.expiry(time.epochMillis(), Validity.THREE_MONTHS));
        assertThat(done(create("{\"name\": \"other\", \"expires\": \"unlimited\"}"))
                        .token()
                        .expiresEpochMillis())
                .isNull();
        assertThat(refused(create("{\"name\": \"more\", \"expires\": \"2_months\"}")))
                .containsExactly("/expires invalid_value: expires: \"2_months\" (expected: 1_month, 3_months, 1_year,"
                        + " unlimited)");
    }

    @Test
    void aTokenCanBeExtendedUntilItExpires() {
        var token = done(create("{\"name\": \"branch\"}")).token();
        var extension = "{\"expires\": \"1_month\"}";
        assertThat(refused(tokens.update(AUTHOR, EU, token.id(), extension, false)))
                .singleElement()
                .asString()
                .startsWith("/expires invalid_value: expires: 1_month would shorten token branch");
        time.advance(Duration.ofMillis(token.endEpochMillis() - time.epochMillis() - 1));

        var extended = done(tokens.update(AUTHOR, EU, token.id(), extension, false));

        assertThat(storedTokens())
                .containsExactly(token.expiringAt(AccessTokenRules.expiry(time.epochMillis(), Validity.ONE_MONTH)));
        time.advance(Duration.ofMillis(extended.endEpochMillis() - time.epochMillis()));
        assertThat(refused(tokens.update(AUTHOR, EU, token.id(), extension, false)))
                .singleElement()
                .asString()
                .contains("token branch expired on");
    }

    @Test
    void aTokensNameIsUniqueInItsClusterWhileItIsValid() {
        var first = done(create("{\"name\": \"branch\"}"));

        assertThat(refused(create("{\"name\": \"branch\"}")))
                .containsExactly(
                        "/name name_taken: name: branch (expected: a unique name; another token of the cluster has"
                                + " it and is not revoked)");
        done(tokens.revoke(AUTHOR, EU, first.token().id(), false));
        assertThat(done(create("{\"name\": \"branch\"}"))).isNotNull();
    }

    @Test
    void aTokenCanBeLimitedToListenersAndSources() {
        var token = done(create("{\"name\": \"branch\", \"listeners\": [\"agents\"], \"sources\": [\"10.0.0.0/8\"]}"))
                .token();

        assertThat(token.listeners()).containsExactly(new ListenerName("agents"));
        assertThat(token.sources()).containsExactly("10.0.0.0/8");
        assertThat(refused(create("{\"name\": \"x\", \"listeners\": [\"unknown\"], \"sources\": [\"10.0.0.300\"]}")))
                .containsExactly(
                        "/sources/0 invalid_value: sources[0]: 10.0.0.300: octet 4 is 300, expected 0..255",
                        "/listeners/0 listener_unknown: listeners[0]: unknown (expected: the name of a listener)");
    }

    @Test
    void tokensAreLoggedUnderTheirCluster() {
        var token = done(create("{\"name\": \"branch\", \"expires\": \"unlimited\"}"))
                .token();
        done(tokens.revoke(AUTHOR, EU, token.id(), false));

        assertThat(store.activityLog().subList(1, 3))
                .containsExactly(
                        AUTHOR.activityEntry(
                                "Cluster",
                                "eu-west",
                                "UpdatedCluster",
                                "created token branch (" + token.id() + "); expires: never"),
                        AUTHOR.activityEntry(
                                "Cluster", "eu-west", "UpdatedCluster", "revoked token branch (" + token.id() + ")"));
    }

    @Test
    void aTokenIsRevokedOnce() {
        var token = done(create("{\"name\": \"branch\"}")).token();
        done(tokens.revoke(AUTHOR, EU, token.id(), false));
        int lines = store.activityLog().size();
        time.advance(Duration.ofSeconds(9));

        var again = done(tokens.revoke(AUTHOR, EU, token.id(), false));

        assertThat(again.revokedEpochMillis()).isEqualTo(token.createdEpochMillis());
        assertThat(store.activityLog()).hasSize(lines);
        assertThat(tokens.revoke(AUTHOR, new ClusterName("other"), token.id(), false)
                        .join())
                .isEqualTo(new ChangeResult.NotFound<>());
    }

    @Test
    void aClusterKeepsItsLastThousandRevokedTokens() {
        var first = createRevoked(1);
        for (int i = 2; i <= AccessTokenRules.REVOKED_MAX; i++) {
            createRevoked(i);
        }
        done(create("{\"name\": \"good\"}"));
        assertThat(storedTokens()).contains(first).hasSize(AccessTokenRules.REVOKED_MAX + 1);

        createRevoked(AccessTokenRules.REVOKED_MAX + 1);
        done(tokens.create(AUTHOR, EU, "{\"name\": \"dry\"}", true));
        assertThat(storedTokens()).contains(first);
        done(create("{\"name\": \"better\"}"));

        assertThat(storedTokens()).doesNotContain(first).hasSize(AccessTokenRules.REVOKED_MAX + 2);
        assertThat(storedTokens()).extracting(token -> token.name().value()).contains("good", "better");
    }

    private TokenRow createRevoked(int number) {
        time.advance(Duration.ofSeconds(1));
        var token = done(create("{\"name\": \"old-" + number + "\"}")).token();
        return done(tokens.revoke(AUTHOR, EU, token.id(), false));
    }

    private List<TokenRow> storedTokens() {
        return store.<List<TokenRow>>read(transaction -> transaction.tokens(EU)).join();
    }

    @Test
    void declaredTokensCanBeRevokedButNotCreated(@TempDir Path folder) {
        declare(folder);
        var yaml = new ClusterName("yaml");
        var id = AccessTokenLifecycle.id(
                declared.clusters().getFirst().access().tokens().list().getFirst());

        var revoked = done(tokens.revoke(AUTHOR, yaml, id, false));

        assertThat(revoked.revokedEpochMillis()).isEqualTo(time.epochMillis());
        assertThat(store.<List<TokenRow>>read(transaction -> transaction.tokens(yaml))
                        .join())
                .containsExactly(revoked);
        assertThat(refused(tokens.create(AUTHOR, yaml, "{\"name\": \"more\"}", false)))
                .containsExactly(
                        " declared_in_yaml: cluster yaml is declared in the configuration (expected: a stored cluster;"
                                + " change its tokens in that file, where usher token new gives a new one and expires sets the end)");
    }

    @Test
    void aTokenCannotBeCreatedInAnUnknownCluster() {
        assertThat(tokens.create(AUTHOR, new ClusterName("none"), "{\"name\": \"branch\"}", false)
                        .join())
                .isEqualTo(new ChangeResult.NotFound<>());
    }

    @Test
    void aTokenOfTwoClustersOfTheConfigurationIsRevokedInBoth(@TempDir Path folder) {
        declare(folder);
        var first = declared.clusters().getFirst();
        var other = new ClusterName("other");
        declared = new DeclaredConfiguration(List.of(first, renamed(first, other)), Set.of());
        var id = AccessTokenLifecycle.id(first.access().tokens().list().getFirst());

        var revoked = done(tokens.revoke(AUTHOR, first.name(), id, false));
        var again = done(tokens.revoke(AUTHOR, other, id, false));

        assertThat(again).isEqualTo(revoked);
        assertThat(store.<List<TokenRow>>read(transaction -> transaction.tokens(first.name()))
                        .join())
                .containsExactly(revoked);
    }

    private static ClusterSettings renamed(ClusterSettings original, ClusterName name) {
        return new ClusterSettings(
                name,
                original.enabled(),
                original.revision(),
                original.coordination(),
                original.directors(),
                original.access(),
                original.policies());
    }

    private void declare(Path folder) {
        var text = """
                version: 1
                listeners:
                  - {name: agents, address: "127.0.0.1:0", target: {cluster: yaml, service: http}}
                clusters:
                  - name: yaml
                    access: {tokens: {enabled: true, list: [{name: old, digest: "sha256:%s", expires: unlimited}]}}
                    directors:
                      - {name: y-1, address: 127.0.1.1, services: {http: 80}}
                      - {name: y-2, address: 127.0.1.2, services: {http: 80}}
                      - {name: y-3, address: 127.0.1.3, services: {http: 80}}
                """.formatted("ab".repeat(32));
        var configuration = GatewayConfiguration.parse("gateway.yaml", text, folder, _ -> null)
                .value();
        declared = new DeclaredConfiguration(configuration.clusters(), Set.of());
    }

    private CompletableFuture<ChangeResult<CreatedToken>> create(String json) {
        return tokens.create(AUTHOR, EU, json, false);
    }

    private static <T> T done(CompletableFuture<ChangeResult<T>> result) {
        if (result.join() instanceof Done<T> done) {
            return done.value();
        }
        throw new AssertionError(String.valueOf(result.join()));
    }

    private static List<String> refused(CompletableFuture<? extends ChangeResult<?>> result) {
        if (result.join() instanceof Rejected<?> refused) {
            return refused.violations().stream().map(RuleViolation::toString).toList();
        }
        throw new AssertionError(String.valueOf(result.join()));
    }
}
