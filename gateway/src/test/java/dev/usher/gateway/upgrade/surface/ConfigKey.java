package dev.usher.gateway.upgrade.surface;

import java.util.List;

/// A key of a configuration file, as its reader treats it.
///
/// @param path as in `listeners[tcp].routes[].target`: brackets stand for the items of a list, with a word for those of
///     one kind, and `<name>` for a key that the operator chooses
/// @param expected the words in which the reader's errors describe a valid value
/// @param defaultValue as YAML; [#NO_DEFAULT] or [#REQUIRED] if no value has the effect of leaving the key out
public record ConfigKey(String path, Type type, String expected, String defaultValue) {
    public static final String NO_DEFAULT = "none";
    public static final String REQUIRED = "required";

    public enum Type {
        BOOLEAN,
        INTEGER,
        DURATION,
        SIZE,
        CHOICE,
        TEXT,
        LIST,
        SECTION,
        SECTION_LIST;

        static Type ofScalar(String expected) {
            if (expected.equals("true or false")) {
                return BOOLEAN;
            }
            if (expected.matches("-?\\d+(\\.\\.\\d+)?")) {
                return INTEGER;
            }
            if (expected.contains(", with unit ")) {
                return expected.contains("KiB, MiB") ? SIZE : DURATION;
            }
            return expected.matches("[a-z0-9_]+(, [a-z0-9_]+)*") ? CHOICE : TEXT;
        }
    }

    /// The path of the section that has this key; empty at the top.
    public String section() {
        return path.substring(0, Math.max(0, path.lastIndexOf('.')));
    }

    public String name() {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /// Empty unless the type is a choice.
    public List<String> choices() {
        return type == Type.CHOICE ? List.of(expected.split(", ", -1)) : List.of();
    }

    /// As in `10ms..5m`; empty if the reader names none.
    public String range() {
        var first = expected.split(",", 2)[0];
        return first.matches("-?\\d+[A-Za-z]*\\.\\.\\d+[A-Za-z]*") ? first : "";
    }
}
