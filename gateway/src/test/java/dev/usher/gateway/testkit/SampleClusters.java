package dev.usher.gateway.testkit;

import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.config.cluster.BalancingSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.cluster.RebalanceSettings;
import dev.usher.gateway.core.config.cluster.RetrySettings;
import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Creates Directors, clusters and snapshots for tests of balancing, health checks and metrics.
public final class SampleClusters {

    public static final ServiceName HTTP = new ServiceName("http");
    public static final ClusterName EU_WEST = new ClusterName("eu-west");

    private SampleClusters() {}

    /// An eligible Director of `eu-west` that serves `http` at `port` of 127.0.0.1.
    public static Director director(String name, int port) {
        return new Director(
                EU_WEST,
                DirectorSettings.of(new DirectorName(name), "127.0.0.1", 8081, Map.of(HTTP, port)),
                Eligibility.ELIGIBLE,
                0,
                false);
    }

    /// The endpoint of the Director's service `http`.
    public static EndpointHealth endpoint(DirectorRuntimeState state) {
        return state.endpoint(new EndpointHealth.Address(HTTP, "127.0.0.1", 1));
    }

    /// `count` Directors, `director-1` and so on, at ports where nothing listens.
    public static List<Director> directors(int count) {
        var directors = new ArrayList<Director>();
        for (int i = 1; i <= count; i++) {
            directors.add(director("director-" + i, i));
        }
        return directors;
    }

    /// The default check of a pool.
    public static HealthSettings tcpCheck() {
        var interval = Duration.ofMillis(500);
        return new HealthSettings(
                HealthSettings.CheckKind.TCP, HTTP, "/", interval, Duration.ofSeconds(1), Duration.ofSeconds(10), 2, 2);
    }

    /// An HTTP health check of `/health`, with thresholds of 2.
    public static HealthSettings healthCheck(Duration interval, Duration timeout) {
        return new HealthSettings(
                HealthSettings.CheckKind.HTTP, HTTP, "/health", interval, timeout, Duration.ofSeconds(10), 2, 2);
    }

    /// The cluster `eu-west`, without allow-list and tokens.
    public static Cluster cluster(BalancingPolicy policy, List<Director> directors) {
        return cluster(policy, healthCheck(Duration.ofMillis(500), Duration.ofMillis(400)), directors);
    }

    public static Cluster cluster(BalancingPolicy policy, HealthSettings check, List<Director> directors) {
        return new Cluster(
                EU_WEST,
                true,
                directors,
                null,
                false,
                TokenDigestIndex.EMPTY,
                List.of(),
                SampleSettings.policies(policy, check, RetrySettings.DEFAULT),
                Map.of());
    }

    /// The same cluster after all its tokens were revoked.
    public static Cluster withoutTokens(Cluster cluster) {
        return new Cluster(
                cluster.name(),
                cluster.enabled(),
                cluster.directors(),
                cluster.allowList(),
                cluster.tokensRequired(),
                TokenDigestIndex.EMPTY,
                List.of(),
                cluster.policies(),
                Map.of());
    }

    /// A snapshot with these clusters and no listeners.
    public static ConfigurationSnapshot snapshot(long version, Cluster... clusters) {
        var byName = Arrays.stream(clusters).collect(Collectors.toMap(Cluster::name, Function.identity()));
        return new ConfigurationSnapshot(version, Map.of(), byName);
    }

    /// The section `balancing` with these keys, as in `policy: weighted`.
    public static BalancingSettings balancing(String yaml) {
        var text = """
                version: 1
                listeners: [{name: a, address: '127.0.0.1:0', target: {cluster: c, service: http}}]
                clusters:
                  - name: c
                    balancing: {%s}
                    directors:
                      - {name: a, address: 127.0.0.1, port: 1, services: {http: 1}}
                      - {name: b, address: 127.0.0.1, port: 3, services: {http: 1}}
                      - {name: c, address: 127.0.0.1, port: 5, services: {http: 1}}
                """.formatted(yaml);
        return GatewayConfiguration.parse("test.yaml", text, Path.of(""), _ -> null)
                .value()
                .clusters()
                .getFirst()
                .policies()
                .balancing();
    }

    public static Cluster cluster(BalancingSettings balancing, List<Director> directors) {
        var check = healthCheck(Duration.ofMillis(500), Duration.ofMillis(400));
        return new Cluster(
                EU_WEST,
                true,
                directors,
                null,
                false,
                TokenDigestIndex.EMPTY,
                List.of(),
                SampleSettings.policies(balancing, RebalanceSettings.DEFAULT, check, RetrySettings.DEFAULT),
                Map.of());
    }

    /// The same Director with another weight and zone.
    public static Director placed(Director director, int weight, boolean inLocalZone) {
        return new Director(
                director.cluster(),
                DirectorSettings.of(director.name(), director.address(), 8081, director.services())
                        .withBalancing(weight, ""),
                director.eligibility(),
                director.drainUntilNanos(),
                inLocalZone);
    }

    public static List<Director> poolDirectors(int count) {
        return directors(count).stream()
                .map(each -> new Director(
                        each.cluster(), each.settings(), each.eligibility(), 0, false, Director.Membership.POOL, false))
                .toList();
    }
}
