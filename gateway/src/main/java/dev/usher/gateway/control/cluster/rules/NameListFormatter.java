package dev.usher.gateway.control.cluster.rules;

import java.util.List;

/// Joins names for messages; beyond 100 it only says how many more there are.
public final class NameListFormatter {

    private static final int SHOWN_MAX = 100;

    private NameListFormatter() {}

    public static String format(List<?> names) {
        var shown = String.join(
                ", ",
                names.stream().limit(SHOWN_MAX).map(String::valueOf).sorted().toList());
        int hidden = names.size() - SHOWN_MAX;
        return hidden <= 0 ? shown : shown + " and " + hidden + " more";
    }
}
