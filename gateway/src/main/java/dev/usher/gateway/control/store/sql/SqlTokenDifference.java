package dev.usher.gateway.control.store.sql;

import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.store.TokenSourcesColumn;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// How the store's tokens differ from those in memory.
///
/// The store does not record which rows changed. So the database joins each row's columns to one text, which is much
/// cheaper to compare than the row is to decode. A row that is merely spelled differently counts as changed.
///
/// @param unchanged the known tokens whose rows have not changed, in the order in which they were given, with the
///     store's time of last use
/// @param otherIds the ids of the tokens that are new or changed
record SqlTokenDifference(List<TokenRow> unchanged, List<String> otherIds) {

    static final String QUERY = """
            select id, last_used, cluster || ' ' || name || ' ' || digest || ' ' || created
            || ' ' || coalesce(cast(expires as text), 'null') || ' ' || coalesce(cast(revoked as text), 'null')
            || ' ' || listeners || ' ' || sources || ' ' || coalesce(attributes, 'null')
              || ' ' || coalesce(bytes_per_second, 0) || ' ' || coalesce(replaced_by, 'null')
              || ' ' || coalesce(also_in, '[]') as content from token""";

    static SqlTokenDifference read(SqlStatementRunner sql, List<TokenRow> known) {
        var positions = HashMap.<String, Integer>newHashMap(known.size());
        for (int i = 0; i < known.size(); i++) {
            positions.put(known.get(i).id(), i);
        }
        var unchanged = new TokenRow[known.size()];
        var otherIds = sql.list(QUERY, row -> {
            var id = row.text("id");
            var position = positions.get(id);
            var lastUse = row.value("last_used");
            if (position == null || !content(known.get(position)).equals(row.value("content"))) {
                return Optional.of(id);
            }
            unchanged[position] =
                    known.get(position).withLastUse(lastUse instanceof Number time ? time.longValue() : null);
            return Optional.<String>empty();
        });
        return new SqlTokenDifference(
                Stream.of(unchanged).filter(Objects::nonNull).toList(),
                otherIds.stream().flatMap(Optional::stream).toList());
    }

    private static String content(TokenRow token) {
        var listeners = token.listeners().isEmpty()
                ? List.<String>of()
                : token.listeners().stream().sorted().map(ListenerName::value).toList();
        return token.cluster() + " " + token.name() + " " + token.digest() + " " + token.createdEpochMillis() + " "
                + token.expiresEpochMillis() + " " + token.revokedEpochMillis() + " " + json(listeners) + " "
                + json(TokenSourcesColumn.itemsOf(token)) + " " + token.attributesJson() + " "
                + token.bytesPerSecond() + " " + token.replacedBy() + " "
                + json(token.alsoIn().stream().map(ClusterName::value).toList());
    }

    /// Returns `items` as a JSON list of texts. It escapes nothing, as names and addresses need no escapes.
    private static String json(List<String> items) {
        return items.isEmpty() ? "[]" : "[\"" + String.join("\",\"", items) + "\"]";
    }
}
