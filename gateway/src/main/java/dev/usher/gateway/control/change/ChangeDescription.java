package dev.usher.gateway.control.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Builds the activity log's text for one change: which values changed, from what to what. Callers never
/// pass secrets. *Confined to one thread.*
public final class ChangeDescription {

    private static final Pattern CONTROL_CHARACTER = Pattern.compile("\\p{Cntrl}");
    private static final int LENGTH_MAX = 4000;
    private static final int VALUE_LENGTH_MAX = 200;

    private final List<String> parts = new ArrayList<>();

    /// Adds `text` unconditionally.
    public ChangeDescription addText(String text) {
        parts.add(text);
        return this;
    }

    /// Adds `field: from → to` if they differ. Null means no value.
    public ChangeDescription addChange(String field, @Nullable Object from, @Nullable Object to) {
        if (!Objects.equals(from, to)) {
            parts.add(field + ": " + format(from) + " → " + format(to));
        }
        return this;
    }

    /// Adds which items were added to a list (`+`) and removed from it (`-`).
    public ChangeDescription addListChange(String field, List<?> from, List<?> to) {
        var changes = new ArrayList<String>();
        to.stream().filter(item -> !from.contains(item)).forEach(item -> changes.add("+" + item));
        from.stream().filter(item -> !to.contains(item)).forEach(item -> changes.add("-" + item));
        if (!changes.isEmpty()) {
            parts.add(field + ": " + String.join(", ", changes));
        } else if (!from.equals(to)) {
            parts.add(field + ": reordered");
        }
        return this;
    }

    /// Adds that a secret was replaced, without its value.
    public ChangeDescription addSecretChange(String field, boolean changed) {
        if (changed) {
            parts.add(field + ": replaced (not shown)");
        }
        return this;
    }

    public boolean isEmpty() {
        return parts.isEmpty();
    }

    @Override
    public String toString() {
        var text = CONTROL_CHARACTER.matcher(String.join("; ", parts)).replaceAll(" ");
        return text.length() <= LENGTH_MAX ? text : text.substring(0, LENGTH_MAX - 1) + "…";
    }

    private static String format(@Nullable Object value) {
        var text = value == null ? "none" : value.toString();
        if (text.isEmpty()) {
            return "none";
        }
        return text.length() <= VALUE_LENGTH_MAX ? text : text.substring(0, VALUE_LENGTH_MAX - 1) + "…";
    }
}
