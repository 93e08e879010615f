package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.exportsplit.PartRouter;
import dev.usher.gateway.data.relay.http.exchange.RequestDispatcher;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Finds the Directors for the parts of an OTLP export.
public interface PartDirectors {

    /// A fixed assignment of each trace or resource to one of a set of Directors.
    interface Ranking extends PartRouter {
        /// Returns the Director for an index that the router has chosen. Returns null if the service
        /// does not split the export, so that any of its Directors may get the part.
        @Nullable
        DirectorRuntimeState director(int index);

        List<DirectorRuntimeState> directors();

        /// Returns the names of the resource attributes that are hashed; an empty list stands for all
        /// attributes.
        List<String> resourceAttributes();
    }

    /// Returns a ranking of the service's Directors that can take parts now, leaving out `failed`; null if no
    /// Director is left.
    ///
    /// @param byResource whether the export is split by resource instead of by trace. A service that does not
    ///     split in that way takes parts at any Director.
    @Nullable
    Ranking rank(RoutedExchange routed, List<DirectorRuntimeState> failed, boolean byResource);

    /// Returns a dispatcher that connects the exchange of a part to `owner`, or to any Director if `owner` is
    /// null.
    ///
    /// @param onFailure is called when the Director fails, with the action that counts the failure towards the
    ///     Director's ejection
    /// @param ofTenant whether the part counts as a request of its own for its tenant's fair share
    RequestDispatcher dispatcherFor(
            @Nullable DirectorRuntimeState owner, boolean ofTenant, Consumer<Runnable> onFailure);

    /// Whether the gateway has more than one cluster.
    boolean hasSeveralClusters();

    ListenerTimeouts timeouts();
}
