package dev.usher.gateway.control.store;

import dev.usher.gateway.core.model.ClusterName;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The tokens of a [StoreCopy], sorted by cluster, name and id, so that a page needs no walk through all of them.
///
/// Store copies with the same tokens share one instance. *Thread-safe:* the rows never change.
public final class IndexedTokens extends AbstractList<TokenRow> implements RandomAccess {

    private static final Comparator<TokenRow> IN_CLUSTER =
            Comparator.comparing(TokenRow::name).thenComparing(TokenRow::id);
    private static final Comparator<TokenRow> ORDER =
            Comparator.comparing(TokenRow::cluster).thenComparing(IN_CLUSTER);

    private final List<TokenRow> rows;
    private final List<TokenRow> declaredRevocations;

    /// All tokens of each cluster that some token has in its `also_in`, sorted by name and id.
    private final Map<ClusterName, List<TokenRow>> withAlsoIn = new HashMap<>();

    private volatile @Nullable FirstToExpire firstToExpire;

    private record FirstToExpire(long sinceEpochMillis, Map<ClusterName, TokenRow> tokens) {

        boolean holdsAt(long now) {
            return now >= sinceEpochMillis && tokens.values().stream().allMatch(token -> token.endEpochMillis() > now);
        }
    }

    private IndexedTokens(List<TokenRow> rows) {
        // After a change the rows are nearly in order, so sorting takes about one pass.
        this.rows = rows.stream().sorted(ORDER).toList();
        this.declaredRevocations =
                rows.stream().filter(TokenRow::revokesDeclaredToken).toList();
        for (var row : this.rows) {
            row.alsoIn()
                    .forEach(cluster -> withAlsoIn
                            .computeIfAbsent(cluster, _ -> new ArrayList<>(ownedBy(cluster)))
                            .add(row));
        }
        withAlsoIn.replaceAll((_, all) -> all.stream().sorted(IN_CLUSTER).toList());
    }

    static IndexedTokens of(List<TokenRow> rows) {
        return rows instanceof IndexedTokens indexed ? indexed : new IndexedTokens(rows);
    }

    @Override
    public TokenRow get(int index) {
        return rows.get(index);
    }

    @Override
    public int size() {
        return rows.size();
    }

    /// Returns the rows that revoke a token of the configuration file; see [TokenRow#revokesDeclaredToken].
    public List<TokenRow> declaredRevocations() {
        return declaredRevocations;
    }

    /// Returns the tokens that `cluster` accepts whose [TokenRow#sortKey] comes after `key`, sorted by that key.
    public List<TokenRow> after(ClusterName cluster, String key) {
        var all = withAlsoIn.get(cluster);
        return from(all == null ? ownedBy(cluster) : all, row -> row.sortKey().compareTo(key) > 0);
    }

    private List<TokenRow> ownedBy(ClusterName cluster) {
        var fromCluster = from(rows, row -> row.cluster().compareTo(cluster) >= 0);
        int later = from(fromCluster, row -> !row.cluster().equals(cluster)).size();
        return fromCluster.subList(0, fromCluster.size() - later);
    }

    /// Returns the tail of `rows` that begins with the first row for which `reached` is true. It uses a binary
    /// search, so `reached` must be true for all later rows too.
    private static List<TokenRow> from(List<TokenRow> rows, Predicate<TokenRow> reached) {
        int low = 0;
        int high = rows.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (reached.test(rows.get(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return rows.subList(low, rows.size());
    }

    /// Returns one token for each cluster: the token that expires first among those that are valid at `now`.
    public Map<ClusterName, TokenRow> firstToExpire(long now) {
        var known = firstToExpire;
        if (known == null || !known.holdsAt(now)) {
            var first = new HashMap<ClusterName, TokenRow>();
            var earlier = BinaryOperator.minBy(
                    Comparator.comparingLong(TokenRow::endEpochMillis).thenComparing(TokenRow::id));
            for (var row : rows) {
                if (row.revokedEpochMillis() == null && row.endEpochMillis() > now) {
                    row.clusters().forEach(cluster -> first.merge(cluster, row, earlier));
                }
            }
            known = new FirstToExpire(now, Map.copyOf(first));
            firstToExpire = known;
        }
        return known.tokens;
    }
}
