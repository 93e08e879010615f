package dev.usher.gateway.app.cli;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats the findings of an overview: each cause once, with its effects and its next steps below it.
record FindingPrinter(boolean severalGateways) {
    private static final int EFFECTS_MAX = 4;
    private static final Map<String, String> PAST = Map.of("losing", "lost", "refusing", "refused");

    /// Where `linesMax` is too few, later causes lose their details before any cause is left out.
    List<String> lines(List<JsonObject> findings, int linesMax) {
        var blocks = findings.stream()
                .collect(Collectors.groupingBy(
                        each -> Objects.requireNonNullElse(each.getString("effect_of"), each.getString("cause")),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(this::block)
                .toList();
        var lines = new ArrayList<>(blocks.getFirst());
        for (int i = 1; i < blocks.size(); i++) {
            int later = blocks.size() - i - 1;
            if (later > 0 && lines.size() >= linesMax - 1) {
                lines.add(StatusPrinter.more(later + 1));
                break;
            }
            blocks.get(i).stream()
                    .limit(Math.max(1, linesMax - lines.size() - later))
                    .forEach(lines::add);
        }
        return lines;
    }

    /// @param group the findings of one cause; the first is the most urgent
    private List<String> block(List<JsonObject> group) {
        var ordered = group.stream()
                .sorted(Comparator.comparing(each -> each.getValue("effect_of") != null))
                .toList();
        var lines = new ArrayList<>(List.of(label(group.getFirst()) + "  " + text(ordered.getFirst())));
        ordered.stream().skip(1).limit(EFFECTS_MAX).forEach(each -> lines.add("  - " + text(each)));
        if (group.size() > 1 + EFFECTS_MAX) {
            lines.add("  - " + StatusPrinter.more(group.size() - 1 - EFFECTS_MAX));
        }
        group.stream()
                .filter(each -> each.getValue("quote") != null)
                .limit(1)
                .forEach(each ->
                        lines.add("  %s said: \"%s\"".formatted(each.getValue("director"), each.getValue("quote"))));
        var next = Stream.of(ordered.getFirst(), group.getFirst())
                .map(each -> each.getString("next_step"))
                .distinct()
                .collect(Collectors.joining(" ", "", aboutSender(group.getFirst())));
        if (!next.isBlank()) {
            lines.add("  " + next.strip());
        }
        return lines;
    }

    private static String label(JsonObject finding) {
        if (finding.getString("severity").equals("active")) {
            return "Note";
        }
        var state = finding.getString("state");
        return (finding.getBoolean("ended", false) ? PAST.getOrDefault(state, state) : state)
                .replace('_', ' ')
                .toUpperCase(Locale.ROOT);
    }

    private String text(JsonObject finding) {
        var state = finding.getString("state");
        var gateways = finding.getJsonArray("gateways").stream().toList();
        var others =
                gateways.size() > 1 ? "; also at " + StatusPrinter.names(gateways.subList(1, gateways.size())) : "";
        boolean located = severalGateways && !state.equals("all_delivered") && !state.equals("stale");
        return finding.getString("text") + (located ? " [" + gateways.getFirst() + others + "]" : "");
    }

    private static String aboutSender(JsonObject finding) {
        if (!(finding.getValue("sender") instanceof String sender)) {
            return "";
        }
        if (finding.getString("state").equals("slowed")) {
            return " One is " + sender + ".";
        }
        if ("no_separator".equals(finding.getValue("code"))) {
            return " See: usher tap --source " + sender;
        }
        if (finding.getValue("director") == null) {
            return " See: usher explain --refused --source " + sender;
        }
        return finding.getString("unit").equals("messages") ? " The Device is " + sender + "." : "";
    }
}
