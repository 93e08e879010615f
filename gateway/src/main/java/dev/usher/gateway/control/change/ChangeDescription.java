package dev.usher.gateway.control.change;

import dev.usher.gateway.core.net.IpRange;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds the activity log's text for one change: which values changed, from what to what. Callers never pass
/// secrets. *Confined to one thread.*
///
/// The text is never cut here, but tables show only its start. So the fields that open or
/// close access come first. A long list shows only the items that match the most in its place, and its other
/// items at the end of the text.
public final class ChangeDescription {

    private static final Pattern CONTROL_CHARACTER = Pattern.compile("\\p{Cntrl}");
    private static final int LEADING_ITEMS = 5;

    private final List<String> parts = new ArrayList<>();
    private final List<String> restsOfLists = new ArrayList<>();

    public ChangeDescription addFields(List<FieldChange> fields) {
        for (var change : fields.stream()
                .sorted(Comparator.comparingInt(ChangeDescription::rank))
                .toList()) {
            switch (change) {
                case FieldChange.OfValue value -> addValue(value.field(), value.old(), value.next());
                case FieldChange.OfList list -> addList(list.field(), list.edit());
                case FieldChange.OfSecret secret -> addText(secret.field() + ": " + secret.verb() + " (not shown)");
            }
        }
        return this;
    }

    /// Adds `text` as one part of the description.
    public ChangeDescription addText(String text) {
        parts.add(text);
        return this;
    }

    /// Adds the part `field: from → to` if the two values differ. Null means no value.
    public ChangeDescription addChange(String field, @Nullable Object from, @Nullable Object to) {
        if (!Objects.equals(from, to)) {
            parts.add(field + ": " + format(from) + " → " + format(to));
        }
        return this;
    }

    @Override
    public String toString() {
        var text = Stream.concat(parts.stream(), restsOfLists.stream()).collect(Collectors.joining("; "));
        return CONTROL_CHARACTER.matcher(text).replaceAll(" ");
    }

    /// Returns the sort position of a changed field in the description. The switches that enable a cluster or its
    /// access rules come first, then the other access settings, then the JWT issuers, which take many words, and
    /// last all other fields.
    private static int rank(FieldChange change) {
        var field = change.field();
        if (!field.equals("enabled") && !field.startsWith("access.")) {
            return 3;
        }
        return field.startsWith("access.tokens.issuers") ? 2 : field.endsWith("enabled") ? 0 : 1;
    }

    /// Adds the change of one value to the description. A section that was added or removed is shown key by key,
    /// and the text of certificates is not shown.
    private void addValue(String field, @Nullable Object from, @Nullable Object to) {
        if (from == null && to instanceof Map<?, ?> added) {
            new TreeMap<>(added).forEach((name, value) -> addValue(field + "." + name, null, value));
        } else if (to == null && from instanceof Map<?, ?> removed) {
            new TreeMap<>(removed).forEach((name, value) -> addValue(field + "." + name, value, null));
        } else if (from == null && to instanceof List<?> added) {
            addItems(field, added, List.of());
        } else if (to == null && from instanceof List<?> removed) {
            addItems(field, List.of(), removed);
        } else if (Stream.of(from, to).anyMatch(value -> value instanceof String text && text.contains("-----BEGIN"))) {
            addText(field + ": " + (to == null ? "removed" : "replaced"));
        } else {
            addChange(field, from, to);
        }
    }

    private void addList(String field, ListEdit edit) {
        addItems(field, edit.added(), edit.removedItems());
        if (!edit.moved().isEmpty()) {
            addText(field + ": reordered");
        }
    }

    private void addItems(String field, List<?> added, List<?> removed) {
        if (Stream.concat(added.stream(), removed.stream()).allMatch(Map.class::isInstance)) {
            added.forEach(item -> addValue(field + "." + ListEdit.nameOf(item), null, item));
            removed.forEach(item -> addValue(field + "." + ListEdit.nameOf(item), item, null));
            return;
        }
        var leading = new ArrayList<String>();
        var rest = new ArrayList<String>();
        for (var items : List.of(signed("+", added), signed("-", removed))) {
            items.stream().limit(LEADING_ITEMS).forEach(leading::add);
            items.stream().skip(LEADING_ITEMS).forEach(rest::add);
        }
        addText(field + ": " + String.join(", ", leading) + (rest.isEmpty() ? "" : " and " + rest.size() + " more"));
        if (!rest.isEmpty()) {
            restsOfLists.add(field + ": " + String.join(", ", rest));
        }
    }

    /// Returns the items as texts with `sign` before each. If there are more than [#LEADING_ITEMS], the widest
    /// ranges and patterns come first; otherwise the order stays.
    private static List<String> signed(String sign, List<?> items) {
        return items.stream()
                .map(item -> Map.entry(sign + item, items.size() > LEADING_ITEMS ? fixedLength(item.toString()) : 0))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Returns how specific an item is: the prefix length of an address range, the length of a pattern with `*`, or
    /// else the highest int. An item with a lower number matches more.
    private static int fixedLength(String item) {
        try {
            var range = IpRange.parse(item);
            var first = range.first().toInetAddress().getAddress();
            var last = range.last().toInetAddress().getAddress();
            return last.length * Byte.SIZE
                    - new BigInteger(1, last).subtract(new BigInteger(1, first)).bitLength();
        } catch (IllegalArgumentException _) {
            return item.contains("*") ? item.length() : Integer.MAX_VALUE;
        }
    }

    private static String format(@Nullable Object value) {
        return value == null || value.toString().isEmpty() ? "none" : value.toString();
    }
}
