package dev.usher.gateway.upgrade.surface;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Shape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Lists the declarations of a configuration file by the paths that [ConfigKey] describes.
public final class DeclaredKeys {

    private DeclaredKeys() {}

    /// The keys of each section; a section comes before those below it.
    public static Map<String, List<Key<?>>> bySection(Section<?> root) {
        var all = new LinkedHashMap<String, List<Key<?>>>();
        add("", root.keys(), all);
        return all;
    }

    public static Map<String, Key<?>> byPath(Section<?> root) {
        var all = new LinkedHashMap<String, Key<?>>();
        bySection(root).forEach((section, keys) -> keys.forEach(key -> all.put(path(section, key), key)));
        return all;
    }

    /// The sections that a value of this shape can be, one for each variant.
    public static Map<String, List<Key<?>>> sectionsAt(String path, Shape shape) {
        return switch (shape) {
            case Shape.ListOf(var item) -> sectionsAt(path + "[]", item);
            case Shape.MapOf(var value) -> sectionsAt(path + ".<name>", value);
            case Shape.Nested(var section) -> {
                var variants = new LinkedHashMap<String, List<Key<?>>>();
                section.keysByVariant()
                        .forEach((word, keys) -> variants.put(
                                word.isEmpty() ? path : path.replaceFirst("\\[]$", "") + "[" + word + "]", keys));
                yield variants;
            }
            case Shape.Scalar _, Shape.Flat _ -> Map.of();
        };
    }

    public static String path(String section, Key<?> key) {
        return section.isEmpty() ? key.name() : section + "." + key.name();
    }

    private static void add(String section, List<Key<?>> keys, Map<String, List<Key<?>>> all) {
        all.put(section, keys);
        for (var key : keys) {
            sectionsAt(path(section, key), key.shape()).forEach((path, below) -> add(path, below, all));
        }
    }
}
