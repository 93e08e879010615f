package dev.usher.gateway.data.access;

import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.listener.Holder;
import dev.usher.gateway.data.listener.ListenerContext;
import org.jspecify.annotations.Nullable;

/// Keeps the waiting traffic of one [Holder] from filling a listener. In the last tenth of the listener's places,
/// or of the gateway's open files, a holder gets no new place while it holds more places than are free.
///
/// It only counts, and does not ask why the traffic waits, because a long poll looks like a hang. *Thread-safe.*
public record Bulkhead(ListenerContext listener, OpenFileBudget openFiles) {

    /// Returns why a request or connection is refused with `connection_limit`, or null if it gets its place. The
    /// text does not name the tenant, because `usher explain` also shows it to users who may not read such names.
    ///
    /// @param counted whether the place is already counted against the listener's limit and the open files
    public @Nullable String refusal(RoutedExchange routed, @Nullable Token token, boolean counted) {
        var limiter = listener.limiter;
        if (!limiter.hasHeldPlaces()) {
            return null;
        }
        int uncounted = counted ? 0 : 1;
        long free = Math.min(limiter.freeInLastTenth(uncounted), openFiles.freeInLastTenth(listener, uncounted));
        if (free == Long.MAX_VALUE) {
            return null;
        }
        var holder = Holder.of(routed, token);
        int held = limiter.heldBy(holder);
        return held <= free
                ? null
                : "the listener is nearly full, and " + (holder.tenant() == null ? "" : "this tenant's ")
                        + "traffic waits for the cluster " + holder.cluster() + "; places held: " + held + ", free: "
                        + free;
    }
}
