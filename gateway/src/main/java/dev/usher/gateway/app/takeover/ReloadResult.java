package dev.usher.gateway.app.takeover;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/// The result of reading the configuration file again.
///
/// @param lines what has changed if everything was applied; otherwise the problems
/// @param warnings the warnings about the configuration and the certificates in use, and the problems that
///     did not decide the outcome
public record ReloadResult(Outcome outcome, List<String> lines, List<String> warnings) {

    public enum Outcome {
        APPLIED,
        /// The file was applied, but the files of some certificates cannot be used.
        CERTIFICATES_UNUSABLE,
        /// The file was applied, but some files of sources cannot be used.
        LISTS_UNUSABLE,
        NEEDS_NEW_PROCESS,
        REFUSED
    }

    public ReloadResult {
        lines = List.copyOf(lines);
        warnings = List.copyOf(warnings);
    }

    public ReloadResult(Outcome outcome, List<String> lines) {
        this(outcome, lines, List.of());
    }

    public ReloadResult withWarnings(List<String> more) {
        return new ReloadResult(
                outcome,
                lines,
                Stream.concat(warnings.stream(), more.stream()).distinct().toList());
    }

    public ReloadResult withUnusableCertificates(List<String> problems) {
        return withProblems(Outcome.CERTIFICATES_UNUSABLE, problems);
    }

    public ReloadResult withUnusableLists(List<String> problems) {
        return withProblems(Outcome.LISTS_UNUSABLE, problems);
    }

    /// Adds `problems` to this result. If it has failed already, it keeps its outcome and gets them as warnings.
    private ReloadResult withProblems(Outcome partial, List<String> problems) {
        return outcome == Outcome.APPLIED && !problems.isEmpty()
                ? new ReloadResult(partial, problems, warnings)
                : withWarnings(problems);
    }

    JsonObject toJson() {
        return JsonObject.of(
                "outcome", outcome.name(), "lines", new JsonArray(lines), "warnings", new JsonArray(warnings));
    }

    static ReloadResult of(JsonObject json) {
        return new ReloadResult(
                Outcome.valueOf(json.getString("outcome")), texts(json, "lines"), texts(json, "warnings"));
    }

    private static List<String> texts(JsonObject json, String key) {
        return json.getJsonArray(key, new JsonArray()).stream()
                .map(String::valueOf)
                .toList();
    }
}
