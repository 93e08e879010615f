package dev.usher.gateway.control.change;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// What leads from one list to another, in a size that grows with their difference. Items are paired by their names: a
/// section has the key `name`, and any other item is its own name.
///
/// @param moved the names of the fewest items that explain another order
/// @param order the new order of sections, of which a list has few and the first may win; empty if none has moved
public record ListEdit(List<Object> added, List<Placed> removed, List<Placed> moved, List<String> order) {

    /// @param index in the old list
    public record Placed(Object item, int index) {}

    static ListEdit between(List<?> before, List<?> after) {
        var oldNames = new HashMap<String, Placed>();
        before.forEach(item -> oldNames.put(nameOf(item), new Placed(nameOf(item), oldNames.size())));
        var added = new ArrayList<Object>();
        var kept = new ArrayList<Placed>();
        for (var item : after) {
            var old = oldNames.remove(nameOf(item));
            if (old == null) {
                added.add(item);
            } else {
                kept.add(old);
            }
        }
        var removed = oldNames.values().stream()
                .map(Placed::index)
                .sorted()
                .map(index -> new Placed(before.get(index), index))
                .toList();
        var moved = outOfOrder(kept);
        boolean ordered = !moved.isEmpty() && after.getFirst() instanceof Map;
        return new ListEdit(
                added, removed, moved, ordered ? List.copyOf(byName(after).keySet()) : List.of());
    }

    /// Those that are not in a longest increasing subsequence, which patience sorting finds.
    private static List<Placed> outOfOrder(List<Placed> items) {
        var ends = new TreeSet<Integer>();
        var predecessors = new HashMap<Integer, Integer>();
        for (var each : items) {
            predecessors.put(each.index, Objects.requireNonNullElse(ends.lower(each.index), -1));
            ends.tailSet(each.index, false).pollFirst();
            ends.add(each.index);
        }
        var inOrder = new BitSet();
        for (int index = ends.isEmpty() ? -1 : ends.last(); index >= 0; index = predecessors.getOrDefault(index, -1)) {
            inOrder.set(index);
        }
        return items.stream().filter(each -> !inOrder.get(each.index)).toList();
    }

    /// The names of the items that `current` no longer has as this edit left them.
    public List<String> conflictsIn(List<?> current) {
        var items = byName(current);
        var expectedOrder = order.stream().filter(items::containsKey).toList();
        if (!items.keySet().stream().filter(order::contains).toList().equals(expectedOrder)) {
            return expectedOrder;
        }
        return Stream.concat(
                        added.stream().filter(item -> !item.equals(items.get(nameOf(item)))),
                        removedItems().stream().filter(item -> items.containsKey(nameOf(item))))
                .map(ListEdit::nameOf)
                .toList();
    }

    /// `current` without this edit. What later edits did to other items stays.
    public List<Object> undo(List<?> current) {
        var items = byName(current);
        added.forEach(item -> items.remove(nameOf(item)));
        var returning = new TreeMap<Integer, Object>();
        removed.forEach(each -> returning.put(each.index, each.item));
        for (var each : moved) {
            var item = items.remove(nameOf(each.item));
            if (item != null) {
                returning.put(each.index, item);
            }
        }
        var restored = new ArrayList<>(items.values());
        returning.forEach((index, item) -> restored.add(Math.min(index, restored.size()), item));
        return restored;
    }

    List<Object> removedItems() {
        return removed.stream().map(Placed::item).toList();
    }

    boolean isEmpty() {
        return added.isEmpty() && removed.isEmpty() && moved.isEmpty();
    }

    public static Map<String, Object> byName(List<?> items) {
        var named = new LinkedHashMap<String, Object>();
        items.forEach(item -> named.put(nameOf(item), item));
        return named;
    }

    static boolean hasUniqueNames(List<?> items) {
        return byName(items).size() == items.size();
    }

    static String nameOf(Object item) {
        return String.valueOf(item instanceof Map<?, ?> section ? section.get("name") : item);
    }
}
