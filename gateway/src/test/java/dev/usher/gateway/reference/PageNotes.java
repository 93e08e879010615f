package dev.usher.gateway.reference;

import dev.usher.gateway.upgrade.surface.ApiDescription;
import dev.usher.gateway.upgrade.surface.ProjectFiles;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The sentences of one page that the code does not hold, by group and name. It remembers which were missing and which
/// were used, so that they stay in step with the code. *Confined to one thread.*
final class PageNotes {
    private final String file;
    private final JsonObject groups;
    private final Set<String> used = new HashSet<>();
    private final List<String> missing = new ArrayList<>();

    PageNotes(String page) {
        this.file = "gateway/src/test/resources/reference/" + page + ".yaml";
        this.groups = ProjectFiles.parseYaml(ProjectFiles.read(ProjectFiles.ROOT.resolve(file)));
    }

    String file() {
        return file;
    }

    String text(String name) {
        return groups.getString(name);
    }

    /// The names in a group, in the order of the file.
    Set<String> names(String group) {
        return ApiDescription.object(groups, group).fieldNames();
    }

    /// Empty if there is none.
    String optional(String group, String name) {
        used.add(group + ": " + name);
        return ApiDescription.object(groups, group).getString(name, "");
    }

    /// The note, or else `fromCode`; one of them must not be empty.
    String required(String group, String name, String fromCode) {
        var note = optional(group, name);
        if (note.isEmpty() && fromCode.isEmpty()) {
            missing.add(file + ": " + group + ": " + name + " is missing (expected: a sentence)");
        }
        return note.isEmpty() ? fromCode : note;
    }

    String required(String group, String name) {
        return required(group, name, "");
    }

    /// Call it after the page was built.
    List<String> mistakes() {
        var mistakes = new ArrayList<>(missing);
        for (var group : groups.fieldNames()) {
            names(group).stream()
                    .map(name -> group + ": " + name)
                    .filter(note -> !used.contains(note))
                    .forEach(note -> mistakes.add(file + ": " + note + " (expected: something that the code has)"));
        }
        return mistakes;
    }
}
