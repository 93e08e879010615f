package dev.usher.gateway.control.api;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// When the active configuration was loaded, and why a later one was not.
///
/// @param loadedEpochMillis when the active configuration was loaded
/// @param reloadProblem why the last reload failed, and why changed lists or certificates are not in use, with one
///     problem on each line; null if there is none
public record ConfigurationLoadStatus(
        long loadedEpochMillis, @Nullable String reloadProblem) {

    /// The suffix of a reload problem that reports no mistake, but a change that a running gateway cannot
    /// apply.
    public static final String NEEDS_NEW_PROCESS = " (needs a new process)";

    /// The text between two problems that are shown on one line. Problems have commas and semicolons of their own.
    public static final String PROBLEM_SEPARATOR = " | ";

    /// Returns a status that has the problems of this one, followed by `others`.
    public ConfigurationLoadStatus withProblems(List<String> others) {
        if (others.isEmpty()) {
            return this;
        }
        var all = Stream.concat(Stream.ofNullable(reloadProblem), others.stream())
                .flatMap(String::lines)
                .distinct();
        return new ConfigurationLoadStatus(loadedEpochMillis, all.collect(Collectors.joining("\n")));
    }
}
