package dev.usher.gateway.upgrade.surface;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// One metric of a scrape.
///
/// @param name as queries write it; of a histogram without `_bucket`, `_count` and `_sum`
/// @param series the labels of each series
public record MetricFamily(String name, String type, String help, List<Map<String, String>> series) {
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\"");

    /// Labels whose values are names that operators choose.
    private static final Set<String> FREE_LABELS =
            Set.of("listener", "cluster", "director", "service", "token", "device", "certificate", "folder");

    /// Reads Prometheus' text format.
    static List<MetricFamily> parse(String scrape) {
        var families = new ArrayList<MetricFamily>();
        var help = new HashMap<String, String>();
        for (var line : scrape.lines().toList()) {
            var words = line.split(" ", 4);
            if (line.startsWith("# HELP ")) {
                help.put(words[2], words.length > 3 ? words[3] : "");
            } else if (line.startsWith("# TYPE ")) {
                families.add(new MetricFamily(words[2], words[3], help.getOrDefault(words[2], ""), new ArrayList<>()));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                var labels = new LinkedHashMap<String, String>();
                LABEL.matcher(line).results().forEach(label -> labels.put(label.group(1), label.group(2)));
                families.getLast().series.add(labels);
            }
        }
        return families;
    }

    public Set<String> labels() {
        var labels = new TreeSet<String>();
        series.forEach(each -> labels.addAll(each.keySet()));
        return labels;
    }

    /// The values of a label that has a series for each of them in every scrape; empty for other labels, whose values
    /// depend on names or on the state.
    public List<String> fixedValues(String label) {
        if (!name.startsWith("usher_") || FREE_LABELS.contains(label) || name.equals("usher_roster_refused_total")) {
            return List.of();
        }
        var byOtherLabels = new LinkedHashMap<Map<String, String>, List<String>>();
        for (var labels : series) {
            var others = new TreeMap<>(labels);
            var value = others.remove(label);
            if (value != null) {
                byOtherLabels.computeIfAbsent(others, _ -> new ArrayList<>()).add(value);
            }
        }
        return byOtherLabels.values().stream()
                .filter(values -> values.size() > 1)
                .findFirst()
                .orElse(List.of());
    }
}
