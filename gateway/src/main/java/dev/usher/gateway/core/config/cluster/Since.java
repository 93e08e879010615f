package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.SettingsWriter;
import dev.usher.foundation.setting.Shape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Tags a key that is new in this release with the level of settings that a gateway needs to read it. A key without
/// the tag has the level of its section, and at the top [#PREVIOUS_RELEASE].
///
/// Each release has the next level, also if it adds no setting, so that the level in a heartbeat tells the release.
///
/// @param choices the values of a choice that have a higher level than their key
public record Since(int level, Map<String, Integer> choices) {

    /// The level of the previous release, which reads every key without a tag. No older gateway may share the store.
    public static final int PREVIOUS_RELEASE = 9;

    /// The level of this release, which its gateways announce with their heartbeats.
    public static final int THIS_RELEASE = PREVIOUS_RELEASE + 1;

    static Since level(int level) {
        return new Since(level, Map.of());
    }

    public static Since of(Key<?> key, int sectionLevel) {
        return Objects.requireNonNullElse(key.tag(Since.class), level(sectionLevel));
    }

    /// Returns the values of a settings record by key, as the store keeps them: without the keys newer than the
    /// previous release that have their defaults.
    public static <R> Map<String, @Nullable Object> stored(Section<R> section, R value) {
        return withoutNewDefaults(section, SettingsWriter.IN_FORCE.write(section, value), PREVIOUS_RELEASE);
    }

    /// Returns the written `values` of a section without those keys beyond settings level `level` that have
    /// their defaults. A gateway of that level can then read them, unless a newer setting is in use.
    private static Map<String, @Nullable Object> withoutNewDefaults(Section<?> section, Map<?, ?> values, int level) {
        var kept = new LinkedHashMap<String, @Nullable Object>();
        values.forEach((name, value) -> kept.put(name.toString(), value));
        for (var key : section.keys()) {
            int needed = of(key, level).level;
            if (needed > level) {
                kept.remove(key.name(), SettingsWriter.IN_FORCE.write(key.shape(), key.shaped(key.defaultValue())));
            }
            kept.computeIfPresent(key.name(), (_, value) -> below(key.shape(), value, Math.max(level, needed)));
        }
        return kept;
    }

    private static Object below(Shape shape, Object value, int level) {
        return switch (value) {
            case Map<?, ?> values
            when shape instanceof Shape.Nested(var keys) -> withoutNewDefaults(keys, values, level);
            case List<?> items
            when shape instanceof Shape.ListOf(var item) ->
                items.stream().map(each -> below(item, each, level)).toList();
            case Map<?, ?> named
            when shape instanceof Shape.MapOf(var item) -> {
                var kept = new LinkedHashMap<Object, Object>(named);
                kept.replaceAll((_, each) -> below(item, each, level));
                yield kept;
            }
            default -> value;
        };
    }
}
