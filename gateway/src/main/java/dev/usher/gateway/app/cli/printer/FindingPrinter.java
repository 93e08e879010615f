package dev.usher.gateway.app.cli.printer;

import dev.usher.gateway.core.lockout.Lockouts;
import dev.usher.gateway.core.verdict.Trouble;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats the findings of an overview: each cause once, with its effects and its next steps below it.
///
/// @param whole whether everything is printed, without shortening
public record FindingPrinter(boolean severalGateways, boolean whole) {
    private static final String UNCUT = "usher status | cat shows everything";
    private static final int NAMES_MAX = 4;
    private static final int EFFECTS_MAX = 4;
    private static final Map<String, String> PAST = Map.of("losing", "lost", "refusing", "refused");

    /// The codes of the findings about syslog framing. Those problems refuse no connection, so only a tap shows
    /// them.
    private static final Set<String> OF_FRAMING =
            Set.of("no_separator", "nul_replaced", Trouble.TRUNCATED, Trouble.BINARY_GELF, Trouble.CHANNEL_MOVED);

    /// Returns the lines that describe `findings`, shortened towards `linesMax` lines unless everything is to
    /// be printed. Ongoing errors and their quotes are the last to be left out, and each cut is marked.
    public List<String> lines(List<JsonObject> findings, int linesMax) {
        var groups = findings.stream()
                .collect(Collectors.groupingBy(
                        each -> Objects.requireNonNullElse(each.getString("effect_of"), each.getString("cause")),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .toList();
        var blocks =
                new ArrayList<>(groups.stream().map(each -> block(each, true)).toList());
        if (!whole && length(blocks) > linesMax) {
            long errors =
                    groups.stream().filter(each -> isLiveError(each.getFirst())).count();
            for (int i = blocks.size() - 1; i > 0 && length(blocks) >= linesMax; i--) {
                blocks.set(i, shortBlock(groups.get(i)));
            }
            dropLast(blocks, Math.max(1, errors), linesMax);
            if (length(blocks) >= linesMax) {
                blocks.set(0, shortBlock(groups.getFirst()));
            }
            dropLast(blocks, 1, linesMax);
            int dropped = groups.size() - blocks.size();
            blocks.add(List.of(dropped > 0 ? more(dropped) : "[...] marks a cut; " + UNCUT));
        }
        return blocks.stream().flatMap(List::stream).toList();
    }

    private static void dropLast(List<List<String>> blocks, long kept, int linesMax) {
        while (blocks.size() > kept && length(blocks) >= linesMax) {
            blocks.removeLast();
        }
    }

    private static int length(List<List<String>> blocks) {
        return blocks.stream().mapToInt(List::size).sum();
    }

    private static boolean isLiveError(JsonObject finding) {
        return finding.getString("severity").equals("error") && !finding.getBoolean("ended", false);
    }

    private List<String> shortBlock(List<JsonObject> group) {
        var lines = new ArrayList<>(
                isLiveError(group.getFirst())
                        ? block(group, false)
                        : block(group, false).subList(0, 1));
        if (lines.size() < block(group, true).size()) {
            lines.add(lines.removeLast() + " [...]");
        }
        return lines;
    }

    private static String quote(JsonObject subject) {
        return "%s said: \"%s\""
                .formatted(Objects.toString(subject.getValue("director"), "A Director"), subject.getValue("quote"));
    }

    /// Returns the lines for one cause: its headline, its effects, what Directors said and, with `withAdvice`,
    /// the next step.
    ///
    /// @param group the findings of one cause; the first is the most urgent
    private List<String> block(List<JsonObject> group, boolean withAdvice) {
        var ordered = group.stream()
                .sorted(Comparator.comparing(each -> each.getValue("effect_of") != null))
                .toList();
        var lines = new ArrayList<>(List.of(label(group.getFirst()) + "  " + text(ordered.getFirst())));
        var shown = whole ? ordered : ordered.stream().limit(1L + EFFECTS_MAX).toList();
        shown.stream().skip(1).forEach(each -> lines.add("  - " + text(each)));
        if (group.size() > shown.size()) {
            lines.add("  - " + more(group.size() - shown.size()));
        }
        shown.stream()
                .filter(each -> each.getValue("quote") != null)
                .map(each -> "  " + quote(each))
                .distinct()
                .forEach(lines::add);
        var next = Stream.of(ordered.getFirst(), group.getFirst())
                .map(each -> each.getString("next_step"))
                .distinct()
                .collect(Collectors.joining(" ", "", aboutSender(group.getFirst())));
        if (withAdvice && !next.isBlank()) {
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
        var others = gateways.size() > 1 ? "; also at " + names(gateways.subList(1, gateways.size())) : "";
        boolean located = severalGateways && !state.equals("all_delivered") && !state.equals("stale");
        boolean namesSender = Lockouts.FINDING_CODE.equals(finding.getString("code"))
                && finding.getValue("effect_of") != null
                && finding.getValue("sender") != null;
        return finding.getString("text")
                + (namesSender ? " (" + finding.getString("sender") + ")" : "")
                + (located ? " [" + gateways.getFirst() + others + "]" : "");
    }

    private String aboutSender(JsonObject finding) {
        if (!(finding.getValue("sender") instanceof String sender)) {
            return "";
        }
        if (finding.getString("state").equals("slowed") || Trouble.NOT_SPLIT.equals(finding.getString("code"))) {
            return " One of the senders is " + sender + ".";
        }
        // Taps and explanations know only their own gateway.
        var see = severalGateways
                ? " See at gateway " + finding.getJsonArray("gateways").getValue(0)
                : " See";
        if (finding.getValue("code") instanceof String code && OF_FRAMING.contains(code)) {
            return see + ": usher tap --source " + sender;
        }
        if (Trouble.GIVEN_UP.equals(finding.getString("code"))) {
            return " See: usher get incidents";
        }
        if (finding.getValue("director") == null) {
            boolean waits = Set.of("holding", "spooling").contains(finding.getString("state"))
                    && finding.getString("unit").equals("messages");
            return waits
                    ? " One of the senders is " + sender + "."
                    : see + ": usher explain --refused --source " + sender;
        }
        boolean ofDevice = finding.getString("unit").equals("messages")
                || finding.getString("state").equals("holding");
        if (ofDevice) {
            return " The Device is " + sender + ".";
        }
        var code = finding.getString("code");
        return Trouble.RECORDS_REJECTED.equals(code) || Trouble.SPANS_REJECTED.equals(code)
                ? " One of the senders is " + sender + ", and usher top --by token shows their tokens."
                : "";
    }

    public static String names(List<?> names) {
        return names.isEmpty()
                ? "none"
                : names.stream()
                        .limit(NAMES_MAX)
                        .map(String::valueOf)
                        .collect(Collectors.joining(
                                ", ",
                                "",
                                names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : ""));
    }

    public static String more(int count) {
        return "and " + count + " more; " + UNCUT;
    }
}
