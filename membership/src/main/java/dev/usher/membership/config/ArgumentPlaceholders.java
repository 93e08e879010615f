package dev.usher.membership.config;

import static dev.usher.foundation.configreader.ConfigSection.COMMAND_EXPECTED;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import java.util.List;

/// Reads the commands of a sidecar's file, and replaces placeholders such as `{director}` in them.
public final class ArgumentPlaceholders {

    public static final String DIRECTOR = "{director}";
    public static final String VERSION = "{version}";
    public static final String PREVIOUS_VERSION = "{previous_version}";

    private ArgumentPlaceholders() {}

    static Key<List<String>> commandKey(String name) {
        return Keys.list(
                name,
                Keys.text(COMMAND_EXPECTED),
                (values, key) -> values.source().command(key));
    }

    public static List<String> replace(List<String> arguments, String placeholder, String value) {
        return arguments.stream()
                .map(argument -> argument.replace(placeholder, value))
                .toList();
    }
}
