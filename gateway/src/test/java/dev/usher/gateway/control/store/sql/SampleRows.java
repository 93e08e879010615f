package dev.usher.gateway.control.store.sql;

import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterPolicies;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.config.cluster.SidecarCoordination;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.EncryptedSecret;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpRange;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Sample rows for tests.
public final class SampleRows {

    static final Set<String> TYPES = Set.of("Cluster", "Director", "Device");

    private static final ClusterPolicies POLICIES =
            SampleSettings.parse("{\"services\": {\"http\": {\"protocol\": \"h2\"}}}");

    private SampleRows() {}

    static DirectorRow director(String name) {
        return new DirectorRow(
                DirectorSettings.of(new DirectorName(name), "10.0.0.1", 8081, Map.of(new ServiceName("http"), 9000)),
                ManagementMode.MANAGED,
                null,
                1,
                1_000);
    }

    static DirectorRow withRevision(DirectorRow director, long revision) {
        return new DirectorRow(
                director.settings(),
                director.type(),
                director.enabledBeforeClusterDisabled(),
                revision,
                director.createdEpochMillis());
    }

    public static ClusterRow cluster(String name, String... directors) {
        var settings = new ClusterSettings(
                new ClusterName(name),
                true,
                1,
                new SidecarCoordination(
                        true,
                        8081,
                        new ClusterTls(
                                true,
                                "certificate",
                                "authority",
                                null,
                                EncryptedSecret.of(new byte[] {1, 2, 3}),
                                "former"),
                        false),
                Arrays.stream(directors).map(SampleRows::clusterDirector).toList(),
                new ClusterAccessSettings(
                        new ClusterAccessSettings.Restriction(
                                true, List.of(IpRange.parse("10.0.0.0/8"), IpRange.parse("192.168.0.1-192.168.0.9"))),
                        new ClusterAccessSettings.Tokens(true, List.of())),
                POLICIES);
        return new ClusterRow(settings, 1, 1_000);
    }

    private static DirectorSettings clusterDirector(String director) {
        return DirectorSettings.of(new DirectorName(director), "10.0.0.1", 8081, Map.of(new ServiceName("http"), 9000));
    }

    static TokenRow token(String id, String cluster, String name, int digest) {
        return new TokenRow(
                id,
                new ClusterName(cluster),
                new TokenName(name),
                new TokenDigest(digest, 2, 3, 4),
                1_000,
                2_000L,
                null,
                Set.of(),
                List.of("10.0.0.0/8"),
                null,
                Map.of(),
                0,
                null,
                TenantSelection.NONE,
                List.of());
    }

    static TokenRow revoked(TokenRow token, long at) {
        return new TokenRow(
                token.id(),
                token.cluster(),
                token.name(),
                token.digest(),
                token.createdEpochMillis(),
                token.expiresEpochMillis(),
                at,
                token.listeners(),
                token.sources(),
                token.lastUsedEpochMillis(),
                Map.of(),
                0,
                null,
                TenantSelection.NONE,
                List.of());
    }

    static ActivityLogEntry entry(String type, String object, String action, String description) {
        return new ActivityLogEntry("ada@example.com", "192.0.2.7", type, object, action, description);
    }

    static ActivityLogEntry created(String object) {
        return entry("Director", object, "CreatedDirector", "created " + object);
    }
}
