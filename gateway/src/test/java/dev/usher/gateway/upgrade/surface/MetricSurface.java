package dev.usher.gateway.upgrade.surface;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Lists the metrics of a scrape, and tells whether the scrape has all that the source declares.
final class MetricSurface {
    private static final Pattern WRITES_METRICS =
            Pattern.compile("GaugeWriter|MetricWriter|io\\.prometheus|micrometer");
    private static final Pattern NAME = Pattern.compile("\"(usher_\\w+)\"");

    private MetricSurface() {}

    static SurfaceList list(List<MetricFamily> families) {
        var list = new SurfaceList();
        for (var family : families) {
            list.put(family.name(), "type", family.type());
            list.addMembers(family.name(), "labels", family.labels());
            for (var label : family.labels()) {
                if (!family.fixedValues(label).isEmpty()) {
                    list.addMembers(family.name() + "{" + label + "}", "values", family.fixedValues(label));
                }
            }
        }
        return list;
    }

    /// The names of the gateway's own metrics in its source, some without `_total` or `_info`.
    static Set<String> declaredNames() {
        var names = new TreeSet<String>();
        ProjectFiles.find(ProjectFiles.GATEWAY_SOURCES, ".java").stream()
                .map(ProjectFiles::read)
                .filter(source -> source.contains("\"usher_")
                        && WRITES_METRICS.matcher(source).find())
                .forEach(source -> NAME.matcher(source).results().forEach(name -> names.add(name.group(1))));
        return names;
    }

    static Set<String> withoutSeries(Set<String> declared, List<MetricFamily> families) {
        var missing = new TreeSet<>(declared);
        families.stream().filter(family -> !family.series().isEmpty()).forEach(family -> {
            missing.remove(family.name());
            missing.remove(family.name().replaceFirst("_(total|info)$", ""));
        });
        return missing;
    }
}
