package dev.usher.foundation.configreader;

import java.util.List;

/// A valid configuration, and warnings about valid but dangerous values in it.
public record LoadedConfig<T>(T value, List<ConfigMistake> warnings) {

    public LoadedConfig {
        warnings = List.copyOf(warnings);
    }
}
