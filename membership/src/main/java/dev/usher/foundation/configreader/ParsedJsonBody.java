package dev.usher.foundation.configreader;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Result of reading a JSON request body.
///
/// @param value null if no record could be built; if there are mistakes, only good for finding more of them
/// @param isJson false if the body is not valid JSON
public record ParsedJsonBody<T>(
        @Nullable T value, boolean isJson, List<ConfigMistake> mistakes, List<ConfigMistake> warnings) {

    public ParsedJsonBody {
        mistakes = List.copyOf(mistakes);
        warnings = List.copyOf(warnings);
    }
}
