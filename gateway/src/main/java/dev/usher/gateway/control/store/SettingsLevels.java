package dev.usher.gateway.control.store;

import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Shape;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.Since;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Tells which stored settings of a cluster each version of Usher can read, by a number called the settings
/// level. A level has all settings of the levels below it.
///
/// Each gateway announces its level with its heartbeat. A level that was released never changes: a new key, or
/// a new value of a key with a fixed set of values, is declared with this release's level by [Since].
public final class SettingsLevels {

    /// The settings level that each stored key needs. A key with a fixed set of values has one entry `key: value`
    /// for each value.
    static final Map<String, Integer> LEVELS = declaredLevels();

    private SettingsLevels() {}

    /// Returns the settings level that a gateway needs to read each stored setting of `cluster`, by the setting's
    /// path.
    public static SortedMap<String, Integer> needed(ClusterSettings cluster) {
        var levels = new TreeMap<String, Integer>();
        Since.stored(ClusterSettings.API_KEYS, cluster).forEach((key, value) -> add(key, value, levels::put));
        return levels;
    }

    /// Returns the settings level that a gateway needs to read each stored setting of a standalone Director, by the
    /// setting's path.
    public static SortedMap<String, Integer> needed(DirectorSettings director) {
        var levels = new TreeMap<String, Integer>();
        add(
                "directors",
                Since.stored(DirectorSettings.KEYS, director),
                (setting, level) -> levels.put(setting.substring("directors.".length()), level));
        return levels;
    }

    /// Returns the settings level that a gateway needs for each new setting that one of `tokens` uses, by its key.
    public static SortedMap<String, Integer> needed(List<TokenRow> tokens) {
        var levels = new TreeMap<String, Integer>();
        if (tokens.stream().anyMatch(token -> token.tenantSelection().isEnabled())) {
            levels.put("tenant_from", Since.THIS_RELEASE);
        }
        if (tokens.stream().anyMatch(token -> !token.alsoIn().isEmpty())) {
            levels.put("also_in", Since.THIS_RELEASE);
        }
        return levels;
    }

    private static void add(String key, @Nullable Object value, BiConsumer<String, Integer> levels) {
        if (value instanceof Map<?, ?> section) {
            section.forEach(
                    (name, child) -> add(key + "." + (LEVELS.containsKey(key + ".*") ? "*" : name), child, levels));
        } else if (value instanceof List<?> items) {
            items.forEach(item -> add(key, item, levels));
        } else {
            var entry = LEVELS.containsKey(key) ? key : key + ": " + value;
            levels.accept(entry, Objects.requireNonNull(LEVELS.get(entry)));
        }
    }

    private static Map<String, Integer> declaredLevels() {
        var levels = new HashMap<String, Integer>();
        declare("", ClusterSettings.API_KEYS, Since.PREVIOUS_RELEASE, levels);
        return Map.copyOf(levels);
    }

    private static void declare(String prefix, Section<?> section, int level, Map<String, Integer> levels) {
        section.keys().forEach(key -> declare(prefix + key.name(), key.shape(), Since.of(key, level), levels));
    }

    private static void declare(String key, Shape shape, Since since, Map<String, Integer> levels) {
        switch (shape) {
            case Shape.Nested(var section) -> declare(key + ".", section, since.level(), levels);
            case Shape.ListOf(var item) -> declare(key, item, since, levels);
            case Shape.MapOf(var item) -> {
                levels.put(key + ".*", since.level());
                declare(key + ".*", item, since, levels);
            }
            case Shape.Scalar choice
            when choice.kind() == Shape.Kind.CHOICE ->
                choice.allowed()
                        .forEach(word ->
                                levels.put(key + ": " + word, since.choices().getOrDefault(word, since.level())));
            case Shape.Scalar either
            when either.kind() == Shape.Kind.TEXT_OR_KEY ->
                either.allowed().forEach(name -> levels.put(key + "." + name, since.level()));
            case Shape.Scalar _, Shape.Flat _ -> levels.put(key, since.level());
        }
    }
}
