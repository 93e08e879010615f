package dev.usher.gateway.control.issuer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.control.monitoring.IssuerMonitor;
import dev.usher.gateway.core.config.cluster.IssuerSettings;
import dev.usher.gateway.core.exchange.JwtRules;
import dev.usher.gateway.core.exchange.JwtVerdict;
import dev.usher.gateway.core.exchange.JwtVerifier;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.testkit.JwtSigner;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JwtCheckerTest {

    private static final JwtSigner FIRST = JwtSigner.of("first", "EdDSA");
    private static final JwtSigner NEXT = JwtSigner.of("next", "EdDSA");
    private static final String PROD = """
        {name: prod, issuer: 'https://a.test', audience: usher, subjects: ['sa:*:agent'],
         attributes: {tenant: {claim: /kubernetes.io/namespace}}}""";
    private static final String ADMITTED = "prod/sa:red:agent {tenant=red}";

    private final FakeTicker time = new FakeTicker();
    private final SnapshotHolder snapshots = new SnapshotHolder();
    private Function<IssuerSettings.KeySource, CompletableFuture<List<SigningKey>>> issuer = _ -> keys(FIRST);
    private int fetches;
    private final JwtChecker checker = new JwtChecker(
            snapshots,
            new JwtChecker.Surroundings(time, time, source -> {
                fetches++;
                return issuer.apply(source);
            }),
            256 * 1024);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"aud": "usher"}                         | prod/sa:red:agent {tenant=red}
        {"kubernetes.io": {"namespace": 42}}     | prod/sa:red:agent {tenant=42}
        {"sub": "sa:a b\\r\\n:agent"}            | prod/sa:a%20b%0D%0A:agent {tenant=red}
        {"iss": "https://a.test/"}               | jwt_issuer
        {"iss": null}                            | jwt_issuer
        {"aud": ["other", 1, null]}              | jwt_audience
        {"aud": null}                            | jwt_audience
        {"exp": null}                            | jwt_malformed
        {"exp": "99999999999"}                   | jwt_malformed
        {"nbf": "0"}                             | jwt_malformed
        {"sub": null}                            | jwt_malformed
        {"sub": "sa:red:agent2"}                 | jwt_subject
        {"sub": "xsa:red:agent"}                 | jwt_subject
        {"sub": "sa:agent"}                      | jwt_subject
        {"kubernetes.io": null}                  | jwt_claim
        {"kubernetes.io": {"namespace": " red"}} | jwt_claim
        {"kubernetes.io": {"namespace": "a\\n"}} | jwt_claim
        {"kubernetes.io": {"namespace": ["a"]}}  | jwt_claim
        """)
    void eachCheckOfAClaimHasItsCause(String change, String expected) {
        publish(PROD);

        assertThat(verdict(FIRST.sign(claims().mergeIn(new JsonObject(change)))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"alg": "EdDSA"}                         | prod/sa:red:agent {tenant=red}
        {"alg": "none"}                          | jwt_algorithm
        {"alg": "HS256", "kid": "first"}         | jwt_algorithm
        {"alg": "RS256", "kid": "first"}         | jwt_algorithm
        {"alg": "EdDSA", "crit": ["a"], "a": 1}  | jwt_malformed
        {"alg": "EdDSA", "kid": "other"}         | jwt_key_unknown
        []                                       | jwt_malformed
        """)
    void theHeaderCannotWeakenTheCheck(String header, String expected) {
        publish(PROD);

        assertThat(verdict(FIRST.sign(header, claims().encode()))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RS256", "ES384", "EdDSA"})
    void onlyThePublishedKeyCountsAndNotOneInTheToken(String algorithm) {
        var signer = JwtSigner.of("k", algorithm);
        var forger = JwtSigner.of("k", algorithm);
        var header = JsonObject.of(
                "alg", algorithm, "kid", "k", "jwk", forger.publicKey().toJSONObject());
        issuer = _ -> keys(signer);
        publish(PROD);

        assertThat(verdict(signer.sign(claims()))).isEqualTo(ADMITTED);
        assertThat(verdict(forger.sign(header.encode(), claims().encode()))).isEqualTo("jwt_signature");
    }

    @Test
    void noChangedCharacterIsAdmittedOrThrows() {
        publish(PROD);
        var good = FIRST.sign(claims());
        var random = new Random(1);

        // The last character has bits that no byte of the signature needs.
        for (int i = 0; i < good.length() - 1; i++) {
            var changed = good.toCharArray();
            changed[i] = (char) (changed[i] ^ (1 + random.nextInt(63)));
            time.advance(IssuerKeys.PAUSE);
            assertThat(verdict(new String(changed))).startsWith("jwt_");
        }
    }

    @Test
    void timesHaveAMinuteOfLeeway() {
        publish(PROD);
        var jwt = FIRST.sign(claims().put("nbf", 600).put("exp", 1200));
        verdict(jwt);
        var token = ((JwtVerdict.Admitted) Objects.requireNonNull(checker.find(question("10.0.0.1", jwt)))).token();

        assertThat(JwtRules.checkTimes(token, 539_999)).asString().contains("JWT_NOT_YET_VALID");
        assertThat(JwtRules.checkTimes(token, 540_000)).isNull();
        assertThat(JwtRules.checkTimes(token, 1_259_999)).isNull();
        assertThat(JwtRules.checkTimes(token, 1_260_000)).asString().contains("expired on 1970-01-01T00:20:00Z");
    }

    @Test
    void aRotationCostsOneFetchAndAWithdrawnKeyEndsCachedTokens() {
        publish(PROD);
        var old = FIRST.sign(claims());
        var verdicts = new ArrayList<>(List.of(verdict(old)));
        issuer = _ -> keys(FIRST, NEXT);

        IntStream.range(0, 20).forEach(i -> ask("10.0.0.1", NEXT.sign(claims().put("jti", i)), verdicts));
        time.advance(Duration.ZERO);
        assertThat(verdicts).hasSize(21).containsOnly(ADMITTED);
        assertThat(fetches).isEqualTo(2);

        issuer = _ -> keys(NEXT);
        time.advance(IssuerKeys.REFRESH);
        assertThat(verdict(old)).isEqualTo("jwt_key_unknown");
    }

    @Test
    void everyTokenOfAWithdrawnKeyIsRefusedButNoneOfANewKeyWithItsId() {
        publish(PROD);
        issuer = _ -> keys(NEXT);
        time.advance(IssuerKeys.REFRESH);

        for (int i = 0; i < 12; i++) {
            time.advance(Duration.ofSeconds(1));
            assertThat(verdict(FIRST.sign(claims().put("jti", i)))).isEqualTo("jwt_key_unknown");
        }
        assertThat(verdict(JwtSigner.of("first", "EdDSA").sign(claims()))).isEqualTo("jwt_unchecked");

        issuer = _ -> keys(FIRST);
        time.advance(IssuerKeys.PAUSE);
        assertThat(verdict(FIRST.sign(claims()))).isEqualTo(ADMITTED);
    }

    @Test
    void aKeyIsNotCalledUnknownWhileFetchesArePaused() {
        publish(PROD);
        verdict(JwtSigner.of("invented", "EdDSA").sign(claims()));
        issuer = _ -> keys(NEXT);

        assertThat(verdict(NEXT.sign(claims()))).isEqualTo("jwt_unchecked");
        assertThat(fetches).isEqualTo(2);
        time.advance(IssuerKeys.PAUSE);
        assertThat(verdict(NEXT.sign(claims()))).isEqualTo(ADMITTED);
    }

    @Test
    void anOutageKeepsTheKeysAndRefusesOtherTokensOnlyForNow() {
        publish(PROD);
        issuer = _ -> CompletableFuture.failedFuture(new IssuerUnavailableException("status 500"));
        time.advance(Duration.ofHours(2));
        var unknown = NEXT.sign(claims());

        assertThat(IntStream.range(0, 200).mapToObj(_ -> verdict(unknown))).containsOnly("jwt_keys_unavailable");
        assertThat(verdict(FIRST.sign(claims()))).isEqualTo(ADMITTED);
        assertThat(new IssuerMonitor(checker).findings())
                .singleElement()
                .asString()
                .contains("issuer prod", "status 500");

        issuer = _ -> keys(NEXT);
        time.advance(IssuerKeys.PAUSE);
        assertThat(verdict(unknown)).isEqualTo(ADMITTED);
        assertThat(new IssuerMonitor(checker).findings()).isEmpty();
    }

    @Test
    void oneSourceCannotUseUpTheFetchThatARotationNeeds() {
        publish(PROD);
        for (var id : List.of("a", "b", "c")) {
            ask("10.6.6.6", JwtSigner.of(id, "EdDSA").sign(claims()), new ArrayList<>());
            time.advance(Duration.ZERO);
        }
        issuer = _ -> keys(NEXT);

        assertThat(verdict(NEXT.sign(claims()))).isEqualTo(ADMITTED);
        assertThat(fetches).isEqualTo(3);
    }

    @Test
    void theKeysOutlastAChangeOfHowTheyAreFetched() {
        publish(PROD);
        issuer = _ -> CompletableFuture.failedFuture(new IssuerUnavailableException("status 500"));

        publish(PROD.replace("prod", "prod, credential_file: pom.xml, proxy: 'b.test:3128'"));
        assertThat(verdict(FIRST.sign(claims()))).isEqualTo(ADMITTED);
        publish(PROD.replace("prod", "prod, keys_url: 'https://b.test'"));
        assertThat(verdict(FIRST.sign(claims()))).isEqualTo("jwt_keys_unavailable");
    }

    @Test
    void anIssuerKeepsTheKeysThatItSharedAndANewOneGetsNone() {
        var other = PROD.replace("prod", "test").replace("usher", "other") + ", ";
        publish(other + PROD);
        issuer = _ -> CompletableFuture.failedFuture(new IssuerUnavailableException("status 407"));

        publish(other + PROD.replace("prod", "prod, proxy: 'b.test:3128'") + ", "
                + PROD.replace("prod", "added, proxy: 'c.test:3128'"));

        assertThat(checker.issuers()).map(JwtChecker.IssuerState::keys).containsExactly(1, 1, 0);
        assertThat(verdict(FIRST.sign(claims()))).isEqualTo(ADMITTED);
    }

    @Test
    void anEmptySetIsNotReportedAsAnOutage() {
        issuer = _ -> CompletableFuture.failedFuture(new IssuerUnavailableException("0 keys", List.of()));
        publish(PROD);
        assertThat(new IssuerMonitor(checker).findings().getFirst().text()).contains("no usable key set");

        issuer = _ -> CompletableFuture.failedFuture(new IssuerUnavailableException("status 500"));
        time.advance(IssuerKeys.PAUSE);
        assertThat(new IssuerMonitor(checker).findings().getFirst().text()).contains("cannot be fetched");
    }

    @Test
    void aRequestDoesNotWaitLongForAnIssuerThatHangs() {
        issuer = _ -> new CompletableFuture<>();
        publish(PROD);
        var verdicts = new ArrayList<String>();

        ask("10.0.0.1", FIRST.sign(claims()), verdicts);
        time.advance(IssuerKeys.WAIT_MAX.minusMillis(1));
        assertThat(verdicts).isEmpty();
        time.advance(Duration.ofMillis(1));

        assertThat(verdicts).containsExactly("jwt_keys_unavailable");
        assertThat(new IssuerMonitor(checker).findings()).singleElement().matches(Finding::needsAttention);
    }

    @Test
    void aRequestWaitsForAKeysFileThatIsReadSlowly() {
        var reading = new CompletableFuture<List<SigningKey>>();
        issuer = _ -> reading;
        publish(PROD.replace("prod", "prod, keys_file: pom.xml"));
        var verdicts = new ArrayList<String>();

        ask("10.0.0.1", FIRST.sign(claims()), verdicts);
        time.advance(Duration.ofSeconds(30));
        reading.complete(keys(FIRST).join());
        time.advance(Duration.ZERO);

        assertThat(verdicts).containsExactly(ADMITTED);
    }

    @Test
    void aKeysFileThatHangsIsReported() {
        issuer = _ -> new CompletableFuture<>();
        publish(PROD.replace("prod", "prod, keys_file: pom.xml"));

        time.advance(Duration.ofMinutes(1));

        assertThat(verdict(FIRST.sign(claims()))).isEqualTo("jwt_keys_unavailable");
    }

    @Test
    void ofTwoIssuersWithOneUrlNeitherCanSignForTheOther() {
        issuer = source -> keys(source.url() == null ? FIRST : NEXT);
        publish(PROD + ", "
                + PROD.replace("prod", "test, keys_url: 'https://b.test'").replace("*", "blue"));

        assertThat(verdict(FIRST.sign(claims()))).isEqualTo(ADMITTED);
        assertThat(verdict(NEXT.sign(claims()))).isEqualTo("jwt_subject");
        assertThat(verdict(NEXT.sign(claims().put("sub", "sa:blue:agent")))).startsWith("test/");
    }

    @Test
    void ofTwoEntriesWithTheSameKeysTheAddressedOneGivesTheCause() {
        publish(PROD + ", " + PROD.replace("prod", "test, proxy: 'b.test:3128'").replace("usher", "other"));

        assertThat(verdict(FIRST.sign(claims().put("sub", "stranger")))).isEqualTo("jwt_subject");
    }

    @Test
    void cachedVerdictsFollowTheSettings() {
        var jwt = FIRST.sign(claims());
        publish(PROD.replace("*", "blue"));
        assertThat(verdict(jwt)).isEqualTo("jwt_subject");
        publish(PROD);
        assertThat(verdict(jwt)).isEqualTo(ADMITTED);
        publish(PROD.replace("/kubernetes.io/namespace", "/aud/0"));
        assertThat(verdict(jwt)).endsWith("{tenant=usher}");
        publish(PROD.replace("usher", "other"));
        assertThat(verdict(jwt)).isEqualTo("jwt_audience");
    }

    @Test
    void aFloodTakesNeitherRoomNorTurnsNorCachedTokensFromAnotherSource() {
        publish(PROD);
        var cached = FIRST.sign(claims());
        verdict(cached);
        var verdicts = new ArrayList<String>();

        IntStream.range(0, 2000).forEach(i -> ask("10.6.6.6", cached + i, verdicts));
        assertThat(verdicts).hasSizeGreaterThan(1500).containsOnly("jwt_unchecked");
        verdicts.clear();
        ask("10.0.0.2", FIRST.sign(claims().put("jti", 1)), verdicts);
        time.advance(Duration.ZERO);

        assertThat(verdicts.indexOf(ADMITTED)).isEqualTo(1);
        assertThat(verdicts).filteredOn("jwt_signature"::equals).hasSize(CheckQueue.FAILURES_AT_ONCE);
        assertThat(checker.find(question("10.6.6.6", cached))).isInstanceOf(JwtVerdict.Admitted.class);
    }

    @Test
    void aFleetBehindOneAddressIsNotShutOutByItsTokensOfAnotherKeyOrIssuer() {
        publish(PROD);

        for (int i = 0; i < CheckQueue.FAILURES_AT_ONCE; i++) {
            verdict(NEXT.sign(claims().put("jti", i)));
            verdict(FIRST.sign(claims().put("iss", "director " + i)));
        }

        assertThat(verdict(FIRST.sign(claims()))).isEqualTo(ADMITTED);
        assertThat(IntStream.range(0, CheckQueue.FAILURES_AT_ONCE * CheckQueue.CHEAP_PER_FAILURE)
                        .mapToObj(i -> verdict("eyJ" + i)))
                .endsWith("jwt_unchecked");
    }

    @Test
    void aJwtIsNotCheckedAtAClusterWhoseIssuerOfTheSameNameHasOtherKeys() {
        var cluster = """
                {name: %1$s, directors: ['127.0.0.1:1'], access: {tokens: {issuers: [{name: prod, audience: usher,
                 issuer: 'https://a.test', subjects: ['sa:*'], keys_url: 'https://%1$s.test/keys'}]}}}""";
        issuer = source -> source.toString().contains("unread")
                ? new CompletableFuture<>()
                : keys(source.toString().contains("east") ? FIRST : NEXT);
        publishClusters(Stream.of("east", "main", "unread")
                .map(cluster::formatted)
                .toList()
                .toString());
        var clusters = snapshots.current().clusters().values();

        assertThat(checker.clustersFor(clusters, NEXT.sign(claims()), true)).hasToString("[main, unread]");
        assertThat(checker.clustersFor(clusters, NEXT.sign(claims()), false)).hasToString("[east, main, unread]");
        assertThat(checker.clustersFor(clusters, JwtSigner.of("new", "EdDSA").sign(claims()), true))
                .hasToString("[east, main, unread]");
    }

    @Test
    void theCacheForgetsTheOldestWhenItIsFull() {
        publish(PROD);
        var tokens = IntStream.range(0, 40)
                .mapToObj(i -> FIRST.sign(claims().put("jti", i + "x".repeat(5000))))
                .toList();

        assertThat(tokens.stream().map(this::verdict)).containsOnly(ADMITTED);

        assertThat(checker.find(question("10.0.0.1", tokens.getFirst()))).isNull();
        assertThat(checker.find(question("10.0.0.1", tokens.getLast()))).isNotNull();
    }

    private static JsonObject claims() {
        return JwtSigner.claims("https://a.test", "red", 1000);
    }

    private static CompletableFuture<List<SigningKey>> keys(JwtSigner... signers) {
        return CompletableFuture.completedFuture(
                Stream.of(signers).map(each -> new SigningKey(each.publicKey())).toList());
    }

    private void publish(String issuers) {
        publishClusters("[{name: main, directors: ['127.0.0.1:1'], access: {tokens: {issuers: [" + issuers + "]}}}]");
    }

    private void publishClusters(String clusters) {
        var next = TestGatewayOptions.with()
                .listener("target: {cluster: main}")
                .clusters(clusters)
                .snapshot(TestGateway.LISTENER);
        snapshots.publish(before -> new ConfigurationSnapshot(before.version() + 1, next.listeners(), next.clusters()));
        time.advance(Duration.ZERO);
    }

    private String verdict(String jwt) {
        var verdicts = new ArrayList<String>();
        ask("10.0.0.1", jwt, verdicts);
        time.advance(Duration.ZERO);
        return String.join(" and ", verdicts);
    }

    private void ask(String source, String jwt, List<String> verdicts) {
        checker.verify(
                question(source, jwt),
                jwt,
                verdict -> verdicts.add(
                        switch (verdict) {
                            case JwtVerdict.Admitted(var token) -> token.name() + " " + token.attributes();
                            case JwtVerdict.Refused(var cause, var _, var _) -> cause.code();
                        }));
    }

    private JwtVerifier.Question question(String source, String jwt) {
        return new JwtVerifier.Question(
                snapshots.current().clusters().values().iterator().next(),
                TestGatewayOptions.digest(jwt),
                IpAddress.of(InetAddress.ofLiteral(source)));
    }
}
