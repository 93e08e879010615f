package dev.usher.gateway.upgrade.surface;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigMistake;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A configuration that can be changed and given to its reader. Paths are those of the reader's errors, as in
/// `listeners[0].limits`. *Immutable.*
///
/// @param reader turns the text of a file into settings, or throws [ConfigException]
record ConfigExample(JsonObject document, Function<String, Object> reader) {
    private static final Pattern STEP = Pattern.compile("[^.\\[\\]]+");

    /// @param settings null if there are mistakes
    record Reading(@Nullable Object settings, List<ConfigMistake> mistakes) {

        /// Empty if there is no mistake at this path.
        String problemAt(String path) {
            return mistakes.stream()
                    .filter(mistake -> mistake.path().equals(path))
                    .map(ConfigMistake::problem)
                    .findFirst()
                    .orElse("");
        }
    }

    Reading read() {
        try {
            return new Reading(reader.apply(document.encode()), List.of());
        } catch (ConfigException invalid) {
            return new Reading(null, invalid.mistakes());
        }
    }

    @Nullable
    Object at(String path) {
        return at(document, steps(path));
    }

    /// A copy with another value for a key of a section that exists; null removes the key.
    ConfigExample with(String path, @Nullable Object value) {
        var copy = document.copy();
        var steps = steps(path);
        if (at(copy, steps.subList(0, steps.size() - 1)) instanceof JsonObject section) {
            if (value == null) {
                section.remove(steps.getLast());
            } else {
                section.put(steps.getLast(), value);
            }
        }
        return new ConfigExample(copy, reader);
    }

    /// A copy without the sections and lists that the one at `location` does not need, which is much faster to read.
    ConfigExample reducedTo(String location) {
        if (location.isEmpty() || location.matches(".*\\..*\\..*")) {
            return this;
        }
        var reduced = this;
        for (var path : optionalCandidates(location)) {
            var smaller = reduced.with(path, null);
            if (reduced.at(path) != null && smaller.read().settings() != null) {
                reduced = smaller;
            }
        }
        return reduced;
    }

    /// The sections and lists of the two upper levels that are neither above nor below `location`; later ones
    /// first, as they tend to need earlier ones.
    private List<String> optionalCandidates(String location) {
        var paths = new ArrayList<>(List.copyOf(document.fieldNames()).reversed());
        for (var name : document.fieldNames()) {
            if (document.getValue(name) instanceof JsonArray items) {
                for (int index = 0; index < items.size(); index++) {
                    var item = name + "[" + index + "].";
                    items.getJsonObject(index).fieldNames().forEach(key -> paths.add(item + key));
                }
            }
        }
        return paths.stream()
                .filter(path -> !location.startsWith(path) && !path.startsWith(location))
                .filter(path -> at(path) instanceof JsonObject || at(path) instanceof JsonArray)
                .toList();
    }

    private static List<String> steps(String path) {
        return STEP.matcher(path).results().map(MatchResult::group).toList();
    }

    private static @Nullable Object at(JsonObject root, List<String> steps) {
        Object value = root;
        for (var step : steps) {
            value = switch (value) {
                case JsonObject section -> section.getValue(step);
                case JsonArray list when Integer.parseInt(step) < list.size() -> list.getValue(Integer.parseInt(step));
                case null, default -> null;
            };
        }
        return value;
    }
}
