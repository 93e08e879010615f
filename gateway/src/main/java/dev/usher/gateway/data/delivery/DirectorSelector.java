package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.CountedRoute;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The Directors of one service of a cluster, as the current snapshot has them. *Confined to one event loop.*
public interface DirectorSelector extends CountedRoute {

    /// One that stays with the present service, also if this one gets another route.
    DirectorSelector copy();

    /// Picks an endpoint by the cluster's balancing policy; null if there is none.
    ///
    /// @param avoided picked only if there is no other
    @Nullable
    EndpointHealth pick(Set<DirectorRuntimeState> avoided);

    /// The same for one of the many sources of a UDP socket.
    @Nullable
    EndpointHealth pickFor(IpAddress source);

    /// The endpoint that `consistent_hash` gives `source`, whatever its load; null with another policy.
    @Nullable
    EndpointHealth home(IpAddress source);

    /// The weight in force of `endpoint`, to be compared with those of the others; at least 1.
    int share(@Nullable EndpointHealth endpoint);

    /// Where a new `WeightedTurns` among these Directors begins.
    int nextFirstTurn();

    /// All endpoints that may be picked now.
    List<EndpointHealth> selectable();

    /// Whether `endpoint` may be picked now: it belongs to the service, is healthy, is not being drained, and
    /// neither its weight nor its zone speak against it.
    boolean isSelectable(EndpointHealth endpoint);

    /// Whether `endpoint` still belongs to the service, whatever its state.
    boolean contains(EndpointHealth endpoint);

    /// Whether a Director still waits for the result of its first health check.
    boolean hasUnchecked();

    /// Whether there may be a Director in a moment: after its first check, or after the switch to a fallback.
    default boolean expectsDirector() {
        return hasUnchecked() || routed().target().fallback() != null;
    }

    /// Whether a syslog Director other than `endpoint` is in rotation, and answers.
    default boolean hasAnsweringPeer(EndpointHealth endpoint) {
        return selectable().stream()
                .anyMatch(other ->
                        !other.equals(endpoint) && !other.judge().status().silent());
    }

    HealthSettings healthSettings();

    /// Why nothing can be picked.
    RejectionCause noDirectorCause();
}
