package dev.usher.gateway.reference;

import static dev.usher.gateway.reference.MarkdownPage.code;
import static dev.usher.gateway.reference.MarkdownPage.codes;

import dev.usher.gateway.upgrade.surface.MetricFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// The page of all metrics, from a scrape in which each has a series. A metric without a note gets its help text.
record MetricsPage(List<MetricFamily> metrics, PageNotes notes) {

    String text() {
        var page = new MarkdownPage(notes);
        var remaining = new ArrayList<>(metrics);
        for (var topic : notes.names("topics")) {
            var pattern = notes.required("topics", topic);
            var families = remaining.stream()
                    .filter(family -> family.name().matches(pattern))
                    .toList();
            remaining.removeAll(families);
            page.heading(2, topic);
            page.table(
                    List.of("Metric", "Type", "Labels", "Meaning"),
                    families.stream().map(this::row).toList());
        }
        remaining.forEach(family -> notes.required("topics", "a topic for " + family.name()));
        var labels = new TreeSet<String>();
        metrics.forEach(family -> labels.addAll(family.labels()));
        page.heading(2, "Labels");
        page.table(
                List.of("Label", "Meaning"),
                labels.stream()
                        .map(label -> List.of(code(label), notes.required("labels", label)))
                        .toList());
        return page.text();
    }

    private List<String> row(MetricFamily family) {
        var help = family.name().startsWith("usher_") ? MarkdownPage.sentence(family.help()) : "";
        var meaning = new StringBuilder(notes.required("metrics", family.name(), help));
        for (var label : family.labels()) {
            var values = family.fixedValues(label);
            if (!values.isEmpty() && !label.equals("reason")) {
                meaning.append(" Values of ")
                        .append(code(label))
                        .append(": ")
                        .append(codes(values))
                        .append('.');
            }
        }
        return List.of(code(family.name()), family.type(), codes(family.labels()), meaning.toString());
    }
}
