package dev.usher.gateway.core.net;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Collects the problems of a table in a bounded number of messages. A message describes the first line that has a
/// problem, and names the other lines that have it too. *Confined to one thread.*
public final class TableWarnings {
    static final int PROBLEMS_MAX = 10;

    private static final String COMMENT_ROW = "left out as a comment, although it fills the columns of the table"
            + " (expected: no # or other sign of a comment at the start of a row that counts; delete a row that does not)";

    private record Problem(int line, String text, LineNumbers otherLines) {}

    private final Map<String, Problem> problems = new LinkedHashMap<>();
    private final LineNumbers unlisted = new LineNumbers();

    /// Records a problem on `line`. Only the first line with a problem supplies the text, and further lines add
    /// their numbers.
    ///
    /// @param key a text that is equal for all lines that have the same problem
    public void add(String key, int line, Supplier<String> text) {
        var known = problems.get(key);
        if (known == null && problems.size() < PROBLEMS_MAX) {
            problems.put(key, new Problem(line, text.get(), new LineNumbers()));
        } else if (known == null) {
            unlisted.add(line);
        } else if (line != known.line) {
            known.otherLines.add(line);
        }
    }

    /// Records a warning about a row that begins like a comment, but fills the columns of its table.
    public void addCommentRow(int line) {
        add(COMMENT_ROW, line, () -> COMMENT_ROW);
    }

    /// Throws an IllegalArgumentException with the first of the [#messages], if there is one.
    void requireNone() {
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(messages().getFirst());
        }
    }

    /// Returns one message for each problem, in the order of their first lines. A last message names the lines of
    /// the problems beyond [#PROBLEMS_MAX].
    public List<String> messages() {
        var messages = new ArrayList<String>();
        problems.values().stream()
                .sorted(Comparator.comparingInt(Problem::line))
                .forEach(problem -> messages.add("line " + problem.line + ": " + problem.text
                        + (problem.otherLines.isEmpty() ? "" : "; likewise " + problem.otherLines)));
        if (!unlisted.isEmpty()) {
            messages.add(unlisted + ": further problems of these kinds");
        }
        return messages;
    }
}
