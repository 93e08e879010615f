package dev.usher.gateway.core.config;

import dev.usher.gateway.core.model.ListenerName;
import org.jspecify.annotations.Nullable;

/// A value that is legal, but dangerous or probably not what was meant.
///
/// @param path the key path within the cluster, as in `access.tokens.issuers[0].subjects`
/// @param listenerKey the key of a listener that does not fit that value; null if only the cluster is meant
public record ClusterWarning(
        Kind kind, String path, @Nullable ListenerKey listenerKey, String problem) {

    public enum Kind {
        NOBODY_ADMITTED,
        PLAINTEXT,
        DOUBTFUL
    }

    public record ListenerKey(ListenerName listener, String key) {}

    static ClusterWarning doubtful(String path, String problem) {
        return new ClusterWarning(Kind.DOUBTFUL, path, null, problem);
    }

    /// Returns the problem preceded by the path of its key, for a reader who has no position in a file.
    public String detail() {
        return (listenerKey == null ? path : "listeners[" + listenerKey.listener + "]." + listenerKey.key) + ": "
                + problem;
    }
}
