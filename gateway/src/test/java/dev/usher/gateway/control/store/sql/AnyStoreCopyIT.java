package dev.usher.gateway.control.store.sql;

import static dev.usher.gateway.control.store.sql.SampleRows.revoked;
import static dev.usher.gateway.control.store.sql.SampleRows.token;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// How a copy follows the store, with each kind of database.
abstract class AnyStoreCopyIT extends AnyStoreActivityLogIT {

    @Test
    void aNewCopyDecodesOnlyTheTokensThatChanged() throws Exception {
        var kept = new TokenRow(
                "b",
                new ClusterName("west"),
                new TokenName("kept"),
                new TokenDigest(-1, 2, 3, 4),
                1,
                null,
                null,
                Set.of(new ListenerName("x"), new ListenerName("y")),
                List.of("::1", "10.0.0.0/8"),
                null,
                Map.of(),
                0,
                null,
                new TenantSelection("k8s.namespace.name", List.of("shop", "team-*")),
                List.of(new ClusterName("east")));
        var used = token("c", "west", "used", 2);
        var leaked = token("d", "west", "leaked", 3);
        var added = token("a", "west", "added", 4);
        change(records ->
                List.of(kept, used, leaked, token("e", "west", "gone", 5)).forEach(records::put));
        var copies = new StoreCopyCache(store(), Ticker.system());
        var before = read(copies::readAllRows);
        copies.updateFromStore(before);

        change(records -> {
            List.of(added, used.withLastUse(7L), revoked(leaked, 9)).forEach(records::put);
            records.removeToken("e");
        });

        var after = read(copies::readAllRows).tokens();
        assertThat(after).containsExactly(added, kept, revoked(leaked, 9), used.withLastUse(7L));
        assertThat(after.get(1)).isSameAs(before.tokens().get(1));
        assertThat(after.get(3).digest()).isSameAs(before.tokens().get(3).digest());
        int unrevoked = read(records -> records.unrevokedTokenCount(kept.cluster()));
        assertThat(unrevoked).isEqualTo(3);
    }

    @Test
    void aClusterHasTheTokensThatNameItInAlsoIn() throws Exception {
        var east = new ClusterName("a_b");
        var shared = token("a", "west", "shop", 1).inClusters(new ClusterName("west"), List.of(east));
        var ofLookalike = token("b", "west", "pay", 2).inClusters(shared.cluster(), List.of(new ClusterName("a-b")));
        var own = token("c", "a_b", "own", 3);
        change(records -> List.of(shared, ofLookalike, own).forEach(records::put));

        List<Object> found = read(records -> List.of(
                records.tokens(east),
                records.unrevokedTokenCount(east),
                records.hasUnrevokedToken(east, shared.name()),
                records.hasUnrevokedToken(east, ofLookalike.name())));
        change(records -> records.removeCluster(shared.cluster()));

        assertThat(found).containsExactly(List.of(own, shared), 2, true, false);
        List<TokenRow> left = read(records -> records.tokens(east));
        assertThat(left).containsExactly(own, shared.inClusters(east, List.of()));
    }
}
