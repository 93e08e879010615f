package dev.usher.membership.config;

import java.util.List;

/// Replaces placeholders such as `{director}` in the commands of a sidecar's file.
public final class ArgumentPlaceholders {

    public static final String DIRECTOR = "{director}";
    public static final String VERSION = "{version}";
    public static final String PREVIOUS_VERSION = "{previous_version}";

    private ArgumentPlaceholders() {}

    public static List<String> replace(List<String> arguments, String placeholder, String value) {
        return arguments.stream()
                .map(argument -> argument.replace(placeholder, value))
                .toList();
    }
}
