package dev.usher.gateway.core.tap;

import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import org.jspecify.annotations.Nullable;

/// Selects the traffic of a tap; null matches all. *Immutable.*
///
/// @param refused whether only that is selected which was not accepted
/// @param contains a plain substring; empty matches all
public record TapFilter(
        @Nullable IpAllowList sources,
        @Nullable ListenerName listener,
        @Nullable TokenName token,
        boolean refused,
        String contains) {

    public boolean selects(ListenerName at, IpAddress source, @Nullable TokenName used) {
        return (listener == null || listener.equals(at))
                && (sources == null || sources.contains(source))
                && (token == null || token.equals(used));
    }

    /// For the logs, which must not have the substring: it is a part of a message.
    public String describe() {
        return (refused ? "refused traffic" : "traffic")
                + (sources == null ? "" : " from " + sources.ranges().getFirst().text())
                + (listener == null ? "" : " at listener " + listener)
                + (token == null ? "" : " with token " + token)
                + (contains.isEmpty() ? "" : " that contains a given text");
    }
}
