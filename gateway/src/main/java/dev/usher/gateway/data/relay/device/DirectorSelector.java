package dev.usher.gateway.data.relay.device;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.TrafficCounters;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The Directors of one service of a cluster, as the current snapshot has them. *Confined to one event loop.*
public interface DirectorSelector {
    /// Picks an endpoint by the cluster's balancing policy; null if there is none.
    ///
    /// @param avoided picked only if there is no other
    @Nullable
    EndpointHealth pick(Set<DirectorRuntimeState> avoided);

    /// All endpoints that may be picked now.
    List<EndpointHealth> selectable();

    /// Whether `endpoint` may be picked now: it belongs to the service, is healthy, and is not being drained.
    boolean isSelectable(EndpointHealth endpoint);

    /// Whether `endpoint` still belongs to the service, whatever its state.
    boolean contains(EndpointHealth endpoint);

    /// Whether a Director still waits for the result of its first health check.
    boolean hasUnchecked();

    /// Why nothing can be picked.
    RejectionCause noDirectorCause();

    /// Adds to the ledger of the cluster.
    void count(TrafficCounters.Count count, long amount);
}
