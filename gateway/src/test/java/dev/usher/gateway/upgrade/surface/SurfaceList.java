package dev.usher.gateway.upgrade.surface;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// One part of the public surface: subjects, such as a metric or a flag, each with aspects such as its type.
///
/// As text, a line has the subject and then `aspect=value` for each aspect, separated by tabs. A line that begins with
/// `#` is a comment. *Confined to one thread* while it is filled.
public final class SurfaceList {
    private static final String MEMBER_SEPARATOR = ", ";

    private final Map<String, Map<String, String>> aspectsBySubject = new LinkedHashMap<>();

    public static SurfaceList parse(String text) {
        var list = new SurfaceList();
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(line -> {
            var cells = List.of(line.split("\t", -1));
            list.add(cells.getFirst());
            for (var cell : cells.subList(1, cells.size())) {
                var aspect = cell.split("=", 2);
                if (aspect.length != 2) {
                    throw new IllegalArgumentException(line + " (expected: aspect=value after each tab)");
                }
                list.put(cells.getFirst(), aspect[0], aspect[1]);
            }
        });
        return list;
    }

    public void add(String subject) {
        aspectsBySubject.putIfAbsent(subject, new TreeMap<>());
    }

    public void put(String subject, String aspect, Object value) {
        aspectsBySubject.computeIfAbsent(subject, _ -> new TreeMap<>()).put(aspect, value.toString());
    }

    /// Adds to an aspect whose value is a set.
    public void addMembers(String subject, String aspect, Collection<?> members) {
        add(subject);
        var all = new TreeSet<>(members(subject, aspect));
        members.forEach(member -> all.add(String.valueOf(member)));
        if (!all.isEmpty()) {
            put(subject, aspect, String.join(MEMBER_SEPARATOR, all));
        }
    }

    /// In the order in which they were added.
    public Set<String> subjects() {
        return new LinkedHashSet<>(aspectsBySubject.keySet());
    }

    public boolean has(String subject) {
        return aspectsBySubject.containsKey(subject);
    }

    public Set<String> aspects(String subject) {
        return aspectsBySubject.getOrDefault(subject, Map.of()).keySet();
    }

    /// Empty if the subject lacks this aspect.
    public String value(String subject, String aspect) {
        return aspectsBySubject.getOrDefault(subject, Map.of()).getOrDefault(aspect, "");
    }

    public List<String> members(String subject, String aspect) {
        var value = value(subject, aspect);
        return value.isEmpty() ? List.of() : List.of(value.split(MEMBER_SEPARATOR, -1));
    }

    /// Sorted by subject, so that the lists of two releases can be compared line by line.
    public String text() {
        var text = new StringBuilder();
        new TreeMap<>(aspectsBySubject)
                .forEach((subject, aspects) -> text.append(subject)
                        .append(aspects.entrySet().stream()
                                .map(aspect -> "\t" + aspect.getKey() + "=" + aspect.getValue())
                                .collect(Collectors.joining()))
                        .append('\n'));
        return text.toString();
    }
}
