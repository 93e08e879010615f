package dev.usher.gateway.control.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.store.ClusterOverrideRow;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.control.store.RowProblem;
import dev.usher.gateway.control.store.SidecarAssignmentRow;
import dev.usher.gateway.control.store.StoreChangeCounters;
import dev.usher.gateway.control.store.StoreCopy;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterPolicies;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.SidecarCoordination;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClusterMergerTest {

    private static final ClusterName DECLARED = new ClusterName("declared");
    private static final ClusterName STORED = new ClusterName("made");
    private static final TokenDigest VALID = new TokenDigest(1, 1, 1, 1);
    private static final TokenDigest REVOKED = new TokenDigest(2, 2, 2, 2);

    private final ClusterMerger merger = new ClusterMerger(cluster -> cluster);
    private final List<ClusterSettings> declared = GatewayConfiguration.parse(
                    "gateway.yaml", """
                    version: 1
                    listeners:
                      - {name: agents, address: "127.0.0.1:0", target: {cluster: declared, service: http}}
                    clusters:
                      - name: declared
                        directors:
                          - {name: y-1, address: 127.0.0.1, port: 19101, services: {http: 80}}
                          - {name: y-2, address: 127.0.0.1, port: 19103, services: {http: 80}}
                          - {name: y-3, address: 127.0.0.1, port: 19105, services: {http: 80}}
                        access:
                          tokens:
                            enabled: true
                            list:
                              - {name: good, digest: "%s", expires: unlimited}
                              - {name: bad, digest: "%s", expires: unlimited}
                    """.formatted(VALID, REVOKED), Path.of("."), _ -> null)
            .value()
            .clusters();

    @Test
    void aDeclaredClusterIsServedUnchanged() {
        assertThat(merge(copy()).getFirst()).isSameAs(declared.getFirst());
    }

    @Test
    void aDeclaredClusterCanBeDisabledAndEnabledAgain() {
        var disabled = merge(copy(new ClusterOverrideRow(DECLARED, false, 2))).getFirst();
        var enabled = merge(copy(new ClusterOverrideRow(DECLARED, true, 3))).getFirst();

        assertThat(disabled.enabled()).isFalse();
        assertThat(disabled.directors()).hasSize(3).allMatch(director -> !director.enabled());
        assertThat(enabled).isSameAs(declared.getFirst());
    }

    /// Its clusters and tokens are not used, but what it disabled or revoked stays so.
    @Test
    void anExpiredStoreCopyOnlyDisablesClustersAndRevokesTokens() {
        var old = copy(new ClusterOverrideRow(DECLARED, false, 2), revoked(REVOKED))
                .restrictionsOnly();

        var clusters = merge(old);

        assertThat(clusters).hasSize(1);
        assertThat(clusters.getFirst().enabled()).isFalse();
        assertThat(clusters.getFirst().access().tokens().list())
                .extracting(token -> token.name().value())
                .containsExactly("good");
    }

    @Test
    void aRevokedTokenOfADeclaredClusterIsRemoved() {
        var tokens = merge(copy(revoked(REVOKED))).getFirst().access().tokens();

        assertThat(tokens.enabled()).isTrue();
        assertThat(tokens.list()).extracting(token -> token.name().value()).containsExactly("good");
        assertThat(tokens.revoked()).containsOnlyKeys(REVOKED);
    }

    @Test
    void anUnchangedDeclaredClusterStaysTheSameObject() {
        var first = merge(copy(new ClusterOverrideRow(DECLARED, false, 2))).getFirst();

        assertThat(merge(copy(new ClusterOverrideRow(DECLARED, false, 2))).getFirst())
                .isSameAs(first);
    }

    @Test
    void usingATokenDoesNotRebuildItsCluster() {
        var first = merge(stored(cluster(), token(null))).getLast();

        assertThat(merge(stored(cluster(), token(17L))).getLast()).isSameAs(first);
        assertThat(first.access().tokens().list()).hasSize(1);
    }

    @Test
    void aDirectorOfAStoredClusterCanBeDisabledIndividually() {
        var copy = stored(cluster(), token(null));
        var first = copy.directors().getFirst();
        var directors = new ArrayList<>(copy.directors());
        directors.set(
                0,
                new DirectorRow(
                        DirectorSettings.of(first.name(), first.address(), first.port(), Map.of())
                                .withEnabled(false),
                        first.type(),
                        null,
                        2,
                        1));

        var clusters = merge(copy.with(directors, copy.clusters(), copy.overrides()));

        assertThat(clusters.getLast().directors())
                .extracting(DirectorSettings::enabled)
                .containsExactly(false, true, true);
    }

    /// Such names would be the same in file names, and look alike to operators.
    @Test
    void aStoredClusterIsIgnoredIfADeclaredOneHasItsNameInAnotherCase() {
        var other = new ClusterRow(settings(new ClusterName("Declared"), ClusterPolicies.DEFAULTS), 1, 1);

        assertThat(merge(stored(other, token(null)))).isEqualTo(declared);
    }

    @Test
    void anUnreadableClusterKeepsItsSettingsAndDoesNotAffectOthers() {
        var before = merge(stored(cluster(), token(null))).getLast();

        var after = merge(stored(unreadable(), token(null)));

        assertThat(after).hasSize(2);
        assertThat(after.getLast()).isEqualTo(before);
        assertThat(new ClusterMerger(cluster -> cluster)
                        .merge(declared, stored(unreadable(), token(null)))
                        .clusters())
                .isEqualTo(declared);
    }

    /// A rollout would wait for a gateway that has the sidecar's connection, but does not know its cluster.
    @Test
    void theDirectorsOfAClusterThatIsNotServedAreNotStandalone() {
        var served = merger.merge(declared, stored(unreadable(), token(null)));

        assertThat(served.standaloneDirectors()).isEmpty();
    }

    @Test
    void sidecarsOfAClusterThatIsNotUnderstoodAreLeftToNewerGateways() {
        var understood = new SidecarAssignmentRow(new DirectorName("e-1"), DECLARED, 3, "sha256:1");
        var copy = new StoreCopy(
                List.of(),
                List.of(unreadable()),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(new SidecarAssignmentRow(new DirectorName("d-1"), STORED, 2, ""), understood),
                Map.of(),
                Map.of(),
                List.of(new RowProblem("cluster", STORED.value(), "no JSON")),
                StoreChangeCounters.NONE,
                1);

        assertThat(merger.merge(declared, copy).assignments()).containsExactly(understood);
    }

    private List<ClusterSettings> merge(StoreCopy copy) {
        return merger.merge(declared, copy).clusters();
    }

    private static StoreCopy copy(Object... rows) {
        return new StoreCopy(
                List.of(),
                List.of(),
                List.of(rows).stream()
                        .filter(ClusterOverrideRow.class::isInstance)
                        .map(ClusterOverrideRow.class::cast)
                        .toList(),
                List.of(rows).stream()
                        .filter(TokenRow.class::isInstance)
                        .map(TokenRow.class::cast)
                        .toList(),
                List.of(),
                StoreChangeCounters.NONE,
                1);
    }

    private static StoreCopy stored(ClusterRow cluster, TokenRow token) {
        var directors = cluster.directors().stream()
                .map(member -> new DirectorRow(
                        DirectorSettings.of(member.name(), member.address(), member.coordinationPort(), Map.of()),
                        ManagementMode.SELF_MANAGED,
                        null,
                        1,
                        1))
                .toList();
        return new StoreCopy(
                directors, List.of(cluster), List.of(), List.of(token), List.of(), StoreChangeCounters.NONE, 1);
    }

    private static ClusterRow cluster() {
        return new ClusterRow(settings(STORED, ClusterPolicies.DEFAULTS), 1, 1);
    }

    private static ClusterRow unreadable() {
        return new ClusterRow(
                settings(STORED, ClusterPolicies.DEFAULTS),
                new ClusterRow.Unreadable("no JSON", false, Map.of()),
                null,
                2,
                1);
    }

    private static ClusterSettings settings(ClusterName name, ClusterPolicies policies) {
        return new ClusterSettings(
                name,
                true,
                1,
                new SidecarCoordination(false, 8081, ClusterTls.OFF, false),
                IntStream.rangeClosed(1, 3)
                        .mapToObj(number -> DirectorSettings.of(
                                new DirectorName("d-" + number), "127.0.0.1", 9000 + 2 * number, Map.of()))
                        .toList(),
                ClusterAccessSettings.OPEN,
                policies);
    }

    private static TokenRow token(@Nullable Long lastUsed) {
        return new TokenRow(
                "a1",
                STORED,
                new TokenName("ci"),
                VALID,
                1,
                null,
                null,
                Set.of(),
                List.of(),
                lastUsed,
                Map.of(),
                0,
                null,
                TenantSelection.NONE,
                List.of());
    }

    private static TokenRow revoked(TokenDigest digest) {
        return new TokenRow(
                digest.toString().substring(7, 39),
                DECLARED,
                new TokenName("bad"),
                digest,
                1,
                null,
                2L,
                Set.of(),
                List.of(),
                null,
                Map.of(),
                0,
                null,
                TenantSelection.NONE,
                List.of());
    }
}
