package dev.usher.gateway.upgrade.surface;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/// The names in the changelog's table of breaking changes that have an upgrade step. *Immutable.*
///
/// A name is the end of a subject, such as a field, a flag with its command, or a key with its section. It excuses the
/// changes of the subjects that end with it. A name that is gone altogether also excuses all that lay below it, such as
/// the flags of a removed command.
public record AnnouncedBreaks(List<String> names) {
    private static final Pattern SECTION = Pattern.compile("(?ms)^### Breaking changes$(.*?)(?=^#|\\z)");
    private static final Pattern ROW_WITH_STEP = Pattern.compile("(?m)^\\|([^|\\n]+)\\|[^|\\n]+\\|[^|\\n]*\\w.*\\|$");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern SEPARATORS = Pattern.compile("(\\[]|[ .$])+");

    /// Reads the part of the changelog that stands above the commit of the last release.
    public static AnnouncedBreaks since(String commit, String changelog) {
        var unreleased = changelog.substring(0, changelog.indexOf("Commit `" + commit + "`"));
        return new AnnouncedBreaks(SECTION.matcher(unreleased)
                .results()
                .flatMap(section -> ROW_WITH_STEP.matcher(section.group(1)).results())
                .flatMap(row -> CODE.matcher(row.group(1)).results())
                .map(code -> code.group(1))
                .toList());
    }

    /// Describes each change that no name excuses, and each name that excuses no change.
    public List<String> mismatches(List<BreakingChange> changes, Collection<String> currentSubjects) {
        var unannounced = new ArrayList<>(changes);
        var mismatches = new ArrayList<String>();
        for (var name : names) {
            var words = words(name);
            boolean gone =
                    currentSubjects.stream().noneMatch(subject -> words(subject).contains(words));
            var excused = changes.stream()
                    .filter(change -> gone
                            ? words(change.subject()).contains(words)
                            : words(change.subject()).endsWith(words))
                    .toList();
            if (excused.isEmpty()) {
                mismatches.add(name + ": is among the changelog's breaking changes (expected: the name of a change)");
            }
            unannounced.removeAll(excused);
        }
        unannounced.forEach(change -> mismatches.add(change.description()));
        return mismatches;
    }

    /// Puts one space before and after each word, so that only whole words match.
    private static String words(String name) {
        return SEPARATORS.matcher(" " + name + " ").replaceAll(" ");
    }
}
