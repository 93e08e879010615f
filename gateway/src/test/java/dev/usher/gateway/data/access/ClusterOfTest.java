package dev.usher.gateway.data.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.configreader.LoadedConfig;
import dev.usher.gateway.control.publish.SnapshotBuilder;
import dev.usher.gateway.core.config.ClosedRoutes;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.ServerName;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.SenderAttributes;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.delivery.RouteQueue;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.pipeline.syslog.SpoolRouter;
import dev.usher.gateway.data.policy.TokenAuthenticationStage;
import dev.usher.gateway.data.policy.TokenOwner;
import dev.usher.gateway.testkit.SeededRuns;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterOfTest {

    private static final SpoolOrigin SPOOLED = new SpoolOrigin(IpAddress.v4(2), 0, IpAddress.v4(0), 0, "", "");
    private static final int CLUSTERS = 5;
    private static final long NOW_MILLIS = 1_800_000_000_000L;
    private static final String BY_TOKEN = "{target: {cluster_of: token}}";
    private static final String REST = "{target: {cluster: c0}}";

    /// The written routes learn the cluster of a token from a server name that the sender gives truthfully.
    @Test
    void itActsLikeOneWrittenRouteForEachCluster() {
        SeededRuns.forAll(60, random -> {
            var clusters = forEachCluster(number -> anyCluster(number, random));
            var before = random.nextBoolean() ? "{match: {source: 0.0.0.1}, target: {cluster: c1}}, " : "";
            var after = random.nextBoolean() ? ", " + REST : "";
            boolean byToken = random.nextBoolean();
            var keys = "token: " + (byToken ? "required" : "as_cluster") + ", routes: [" + before + "%s" + after + "]";
            var chosen =
                    new Stages(keys.formatted(byToken ? BY_TOKEN : "{target: {cluster_of: device}}"), clusters, true);
            var written = new Stages(
                    keys.formatted(forEachCluster(number -> "{match: {%s: c%d}, target: {cluster: c%2$d}}"
                            .formatted(byToken ? "host" : "device_cluster", number))),
                    clusters,
                    true);
            for (int source = 0; source <= CLUSTERS; source++) {
                for (int owner = 0; owner <= CLUSTERS; owner++) {
                    var expected = written.outcome(source, owner);
                    var outcome = chosen.outcome(source, owner);
                    assertThat(outcome).isEqualTo(byToken ? expected.replace("no_route", "token_unknown") : expected);
                    if (outcome.startsWith("to ") && (byToken || (before + after).isEmpty())) {
                        assertThat(outcome).isEqualTo("to c" + (byToken ? owner : source));
                    }
                }
            }
        });
    }

    @Test
    void aTokenOfAStoreThatIsNotReadYetIsAskedToComeAgain() {
        var stages = new Stages("routes: [" + BY_TOKEN + ", " + REST + "]", pool(0), false);

        assertThat(stages.outcome(0, 3)).isEqualTo("not_ready");
    }

    @Test
    void aDeviceWhoseClusterIsNotKnownYetTakesNoLaterRoute() {
        var stages = new Stages("routes: [{target: {cluster_of: device}}, " + REST + "]", pool(0), false);

        assertThat(stages.outcome(3, 3)).isEqualTo("not_ready");
    }

    /// The messages are from the Device of c2, and the route for the rest leads to c0.
    @ParameterizedTest
    @CsvSource({
        "token, c1@default, c1",
        "token, c1@former, c1",
        "token, gone@default, waits",
        "token, gone@former, waits",
        "token, default, c0",
        "device, c1@default, c1",
        "device, gone@default, c2"
    })
    void spooledMessagesReachNoForeignCluster(String clusterOf, String queue, String expected) {
        var stages = new Stages(
                "routes: [{target: {cluster_of: " + clusterOf + "}}, " + REST + "]",
                forEachCluster(ClusterOfTest::pool),
                true);

        var routed = SpoolRouter.route(queue, stages.snapshot, stages.policy, SPOOLED);

        assertThat(routed == null ? "waits" : routed.cluster().name().value()).isEqualTo(expected);
    }

    /// The route for the rest names c0, which the store no longer has, or has not been read yet.
    @ParameterizedTest
    @CsvSource({"true, c2", "false, waits"})
    void spooledMessagesOfADeletedClusterFollowTheirDevice(boolean complete, String expected) {
        var stages = new Stages("routes: [{target: {cluster_of: device}}, " + REST + "]", pool(2), complete);

        var routed = SpoolRouter.route("default", stages.snapshot, stages.policy, SPOOLED);

        assertThat(routed == null ? "waits" : routed.cluster().name().value()).isEqualTo(expected);
    }

    @Test
    void theBacklogOfATokenDoesNotFollowTheRouteForTheRest() {
        var stages = new Stages("routes: [" + BY_TOKEN + ", " + REST + "]", pool(0), true);

        assertThat(RouteQueue.name(stages.policy, 0)).isEqualTo("c0@default");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            target: {service: a} | cluster: missing
            target: {cluster: a, cluster_of: token} | only one of them
            target: {cluster_of: tenant} | cluster_of: tenant
            target: {cluster: a, fallback: {cluster_of: token}} | fallback.cluster
            protocol: udp, target: {cluster_of: token} | expected: cluster_of: device
            protocol: syslog, target: {cluster_of: token} | token: required or first_line
            routes: [{match: {method: GET}, token: not_required, target: {cluster_of: token}}] | needs the token
            routes: [{match: {device_cluster: a}, target: {cluster_of: device}}] | only one of them
            """)
    void refusesATargetThatCannotWork(String listener, String message) {
        assertThatThrownBy(() -> read(listener, "")).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"a:*, *:b, true", "a:*, b:*, false", "a:1, a:*, true", "*:1, *:2, false", "a, b, false"})
    void warnsOfIssuersThatAcceptTheSameJwt(String one, String other, boolean warns) {
        var cluster =
                "{name: %s, directors: ['10.0.0.1:1'], access: {tokens: {issuers: [{name: i, issuer: 'https://issuer.example', audience: u, subjects: ['%s']}]}}}";
        var loaded = read(
                "target: {cluster_of: token}", cluster.formatted("c0", one) + ", " + cluster.formatted("c1", other));

        assertThat(loaded.warnings().toString().contains("ambiguous")).isEqualTo(warns);
    }

    @Test
    void aShortPoolTakesTheFirstServiceAndGetsANoteOnTheOthers() {
        var loaded = read(
                "routes: [{target: {cluster_of: token, service: http}}, {target: {cluster_of: device, service: hec}}]",
                pool(0));

        assertThat(loaded.warnings()).isEmpty();
        assertThat(ClosedRoutes.notes(loaded.value(), Instant.EPOCH))
                .singleElement()
                .asString()
                .contains("takes no hec,");
    }

    private static String forEachCluster(IntFunction<String> text) {
        return IntStream.range(0, CLUSTERS).mapToObj(text).collect(Collectors.joining(", "));
    }

    private static String pool(int number) {
        return "{name: c" + number + ", directors: ['10.0.0.1:1']}";
    }

    private static String anyCluster(int number, Random random) {
        return """
            {name: c%d, enabled: %s, directors: ['10.0.0.1:1'], access: {deny: [0.0.0.%d],
              restriction: {enabled: %s, sources: [0.0.0.0/30]},
              tokens: {enabled: %s, list: [{name: t, digest: '%s', expires: %s, sources: [0.0.0.0/%d]}]}}}""".formatted(
                        number,
                        random.nextInt(5) > 0,
                        random.nextInt(8),
                        random.nextBoolean(),
                        random.nextBoolean(),
                        TestGatewayOptions.digest("t" + number),
                        random.nextInt(5) > 0 ? "unlimited" : "2020-01-01T00:00:00Z",
                        random.nextInt(27, 32));
    }

    private static LoadedConfig<GatewayConfiguration> read(String listener, String clusters) {
        var text = "{version: 1, store: , listeners: [{name: in, address: '127.0.0.1:0', %s}], clusters: [%s]}"
                .formatted(listener, clusters);
        return GatewayConfiguration.parse("test.yaml", text, Path.of(""), _ -> null);
    }

    /// The Device 0.0.0.N and the token tN belong to the cluster cN.
    private static final class Stages extends AccessStages {
        private final ConfigurationSnapshot snapshot;
        private final ListenerPolicy policy;

        Stages(String listener, String clusters, boolean complete) {
            super(true);
            var file = read(listener, clusters).value();
            var devices = new HashMap<IpAddress, ClusterName>();
            IntStream.range(0, CLUSTERS)
                    .forEach(number -> devices.put(IpAddress.v4(number), new ClusterName("c" + number)));
            snapshot = new SnapshotBuilder("").build(file.listeners(), file.clusters(), complete);
            policy = snapshot.listeners().values().iterator().next().withDevices(devices, Map.of());
        }

        String outcome(int source, int owner) {
            var token = new Token(new TokenName("t"), TestGatewayOptions.digest("t" + owner), 0, Set.of(), null);
            return switch (runStages(
                    policy, IpAddress.v4(source), new ServerName("c" + owner), new PresentedToken.Known(token), null)) {
                case StageResult.Passed(var passed) ->
                    "to " + passed.routed().cluster().name();
                case StageResult.Rejected<?> rejected -> rejected.cause().code();
            };
        }

        @Override
        public ConfigurationSnapshot snapshot() {
            return snapshot;
        }

        @Override
        public long nowMillis() {
            return NOW_MILLIS;
        }

        @Override
        public boolean hasInvalidCertificate(ListenerPolicy listener, long now) {
            return false;
        }

        @Override
        public Map<String, String> attributesOf(SenderAttributes senders, IpAddress source) {
            return senders.ofDevice(source);
        }

        @Override
        public IpAddress peerOf(IpAddress source) {
            return source;
        }

        @Override
        public StageResult<AuthenticatedExchange> authenticate(RoutedExchange routed, PresentedToken token, long now) {
            return TokenAuthenticationStage.authenticateAgain(routed, ((PresentedToken.Known) token).token(), now);
        }

        @Override
        public StageResult<TokenOwner> ownerOf(PresentedToken token, ListenerPolicy listener, IpAddress source) {
            return ownerOfKnown(((PresentedToken.Known) token).token(), listener, source);
        }

        @Override
        public AuthenticatedExchange applyFallback(AuthenticatedExchange exchange, @Nullable RoutedExchange bound) {
            return exchange;
        }
    }
}
