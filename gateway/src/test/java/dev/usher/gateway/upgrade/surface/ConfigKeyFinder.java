package dev.usher.gateway.upgrade.surface;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds all keys of a configuration format by asking its reader. The error for an unknown key names the keys of a
/// section, and the error for a value of a wrong type names the right one. So a key is found even if no example has it.
/// *Confined to one thread.*
final class ConfigKeyFinder {
    private static final String UNKNOWN_KEY = "zzzzzzzz";
    private static final Pattern EXPECTED = Pattern.compile("\\(expected: (.*)\\)$");
    private static final Pattern ITEM_KEY = Pattern.compile("(\\w+\\[)(\\d+)(]\\.\\w+)");
    private static final String SECTION_EXPECTED = "keys and values";

    private final Map<String, String> kindKeys;
    private final ConfigDefaultFinder defaults;
    private final Set<String> visitedSections = new HashSet<>();
    private final List<ConfigKey> keys = new ArrayList<>();

    /// @param kindKeys for each section whose keys depend on one of them, the name of that one
    ConfigKeyFinder(Map<String, String> kindKeys, ConfigDefaultFinder defaults) {
        this.kindKeys = kindKeys;
        this.defaults = defaults;
    }

    /// @param examples valid configurations that have a section of each kind between them
    /// @param declaredSections their paths, among which an alias of a kind has none of its own
    List<ConfigKey> find(List<ConfigExample> examples, Set<String> declaredSections) {
        for (var example : examples) {
            if (example.read().settings() == null) {
                throw new IllegalStateException("example: " + example.read().mistakes() + " (expected: no mistakes)");
            }
            if (visitedSections.isEmpty()) {
                addSection(example, "", "");
            }
            kindKeys.keySet().forEach(path -> addSections(example, path, path));
        }
        kindKeys.keySet().forEach(section -> requireAllKinds(section, declaredSections));
        return List.copyOf(keys);
    }

    private void requireAllKinds(String section, Set<String> declaredSections) {
        for (var path : declaredSections) {
            if (path.matches(section + "\\[\\w+]") && !visitedSections.contains(path)) {
                throw new IllegalStateException(path + ": missing (expected: an example of this kind)");
            }
        }
    }

    /// Adds the keys of the section at `location`, or of the sections in the list there.
    private void addSections(ConfigExample example, String location, String path) {
        var locations = new ArrayList<String>();
        if (example.at(location) instanceof JsonArray list) {
            for (int index = 0; index < list.size(); index++) {
                locations.add(location + "[" + index + "]");
            }
        } else {
            locations.add(location);
        }
        var kindKey = kindKeys.get(path);
        for (var each : locations) {
            var kind = kindKey == null ? "" : example.at(each + "." + kindKey);
            addSection(example, each, kindKey == null && each.equals(location) ? path : path + "[" + kind + "]");
        }
    }

    private void addSection(ConfigExample whole, String location, String path) {
        if (!visitedSections.add(path)) {
            return;
        }
        var example = whole.reducedTo(location);
        var unknown = child(location, UNKNOWN_KEY);
        var problem = example.with(unknown, 1).read().problemAt(unknown);
        if (problem.startsWith("unknown key")) {
            for (var name : expected(problem, unknown).split(", ", -1)) {
                addKey(example, child(location, name), child(path, name));
            }
        } else {
            var sample = example.at(location) instanceof JsonObject section && !section.isEmpty()
                    ? section.fieldNames().iterator().next()
                    : UNKNOWN_KEY;
            addKey(example, child(location, sample), child(path, "<name>"));
        }
    }

    private void addKey(ConfigExample example, String location, String path) {
        // No key takes a list of lists.
        var wrong = example.with(location, JsonArray.of(JsonArray.of()));
        var reading = wrong.read();
        var item = ITEM_KEY.matcher(location);
        if (reading.problemAt(location).startsWith("has no effect") && item.matches()) {
            // Keys of one kind can exclude each other. The next item of the list then allows this one.
            addKey(example, item.group(1) + (Integer.parseInt(item.group(2)) + 1) + item.group(3), path);
            return;
        }
        if (reading.mistakes().stream().noneMatch(mistake -> mistake.path().startsWith(location))) {
            // A section that is switched off ignores its other keys.
            reading =
                    wrong.with(location.replaceFirst("[^.]+$", "enabled"), true).read();
        }
        var itemProblem = reading.problemAt(location + "[0]");
        boolean isList = !itemProblem.isEmpty();
        var expected = expected(isList ? itemProblem : reading.problemAt(location), location);
        boolean hasKeys = expected.startsWith(SECTION_EXPECTED);
        var sectionType = isList ? ConfigKey.Type.SECTION_LIST : ConfigKey.Type.SECTION;
        var valueType = isList ? ConfigKey.Type.LIST : ConfigKey.Type.ofScalar(expected);
        var key = new ConfigKey(path, hasKeys ? sectionType : valueType, expected, ConfigKey.NO_DEFAULT);
        keys.add(new ConfigKey(path, key.type(), expected, defaults.find(example, location, key)));
        if (hasKeys) {
            var empty = isList ? JsonArray.of(JsonObject.of()) : JsonObject.of();
            addSections(example.at(location) == null ? example.with(location, empty) : example, location, path);
        }
    }

    private static String expected(String problem, String location) {
        var found = EXPECTED.matcher(problem);
        if (!found.find()) {
            throw new IllegalStateException(location + ": [" + problem + "] (expected: an error that names the type)");
        }
        return found.group(1);
    }

    private static String child(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }
}
