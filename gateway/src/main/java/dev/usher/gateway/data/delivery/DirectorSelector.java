package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.CountedRoute;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Lists and picks the Directors of one service of a cluster, according to the current configuration snapshot.
/// *Confined to one event loop.*
public interface DirectorSelector extends CountedRoute {

    /// Returns a selector that stays with the present service, even if this selector later gets another route.
    DirectorSelector copy();

    /// Returns the attributes, such as the tenant, of the messages for which this selector picks. They are empty
    /// unless the messages go by OTLP.
    default Map<String, String> attributes() {
        return Map.of();
    }

    /// Returns a selector for messages with other `attributes`, which follows the route of this one. Such selectors
    /// are equal if their attributes are.
    default DirectorSelector withAttributes(Map<String, String> attributes) {
        return this;
    }

    /// Whether no Director can be picked because the service needs an attribute that these messages lack. Those of
    /// other senders may have it.
    default boolean lacksAttribute() {
        return false;
    }

    /// Picks an endpoint by the cluster's balancing policy; null if there is none.
    ///
    /// @param avoided the Directors that are picked only if there is no other
    @Nullable
    EndpointHealth pick(Set<DirectorRuntimeState> avoided);

    /// Picks an endpoint by the cluster's balancing policy for `source`, which is one of the many senders on a UDP
    /// socket. Returns null if there is no endpoint.
    @Nullable
    EndpointHealth pickFor(IpAddress source);

    /// Returns the endpoint that the policy `consistent_hash` assigns to `source`, whatever the endpoint's
    /// load. Returns null with any other policy, or if no Director is in rotation.
    @Nullable
    EndpointHealth home(IpAddress source);

    /// Returns the effective balancing weight of `endpoint`, which is at least 1 and is relative to the weights of
    /// the other endpoints.
    int share(@Nullable EndpointHealth endpoint);

    /// Returns the starting position for a new `WeightedTurns`, the weighted round robin among these Directors.
    int nextFirstTurn();

    /// All endpoints that may be picked now.
    List<EndpointHealth> selectable();

    /// Whether `endpoint` may be picked now, because it belongs to the service and is in rotation. Its health,
    /// a drain, its weight or its zone can keep an endpoint out of rotation.
    boolean isSelectable(EndpointHealth endpoint);

    /// Whether `endpoint` still belongs to the service, whatever its state.
    boolean contains(EndpointHealth endpoint);

    /// Whether any of the Directors still waits for the result of its first health check.
    boolean hasUnchecked();

    /// Whether a Director may become available in a moment, because one still waits for its first health check,
    /// or the route has a fallback cluster.
    default boolean expectsDirector() {
        return hasUnchecked() || routed().target().fallback() != null;
    }

    /// Whether a syslog Director other than `endpoint` is in rotation, and answers.
    default boolean hasAnsweringPeer(EndpointHealth endpoint) {
        return selectable().stream()
                .anyMatch(other ->
                        !other.equals(endpoint) && !other.judge().status().silent());
    }

    /// Whether the cluster has been deleted, so that no Director can be expected.
    default boolean isClusterGone() {
        return false;
    }

    HealthSettings healthSettings();

    /// Returns the cause code that says why no Director can be picked.
    RejectionCause noDirectorCause();
}
