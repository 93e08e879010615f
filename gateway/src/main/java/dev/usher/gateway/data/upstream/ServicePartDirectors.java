package dev.usher.gateway.data.upstream;

import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.RequestDispatcher;
import dev.usher.gateway.data.relay.http.exportsplit.PartDirectors;
import dev.usher.gateway.data.upstream.ClusterConnectionPools.ServicePools;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the Directors for the parts of OTLP exports among the services of one event loop, and connects the
/// parts to them. *Confined to one event loop.*
///
/// @param reports the dispatcher to which the Directors' failures are reported, and which knows the fair shares
record ServicePartDirectors(
        EventLoopClusters clusters,
        ListenerTimeouts timeouts,
        RequestDispatcher reports,
        BiConsumer<HttpExchange, @Nullable DirectorRuntimeState> connector)
        implements PartDirectors {

    @Override
    public @Nullable Ranking rank(RoutedExchange routed, List<DirectorRuntimeState> failed, boolean byResource) {
        var service = clusters.service(routed);
        long owners = service == null
                ? 0
                : service.rotation().traceOwners()
                        & ~service.rotation().cluster().bitsOf(failed);
        if (service == null || owners == 0) {
            return null;
        }
        var balancing = service.rotation().cluster().cluster().balancing();
        boolean splits = byResource ? balancing.splitsResources() : balancing.splitsTraces();
        return new ServiceRanking(service, owners, splits, balancing.hashOn().attributes());
    }

    @Override
    public boolean hasSeveralClusters() {
        return clusters.appliedSnapshot().clusters().size() > 1;
    }

    @Override
    public RequestDispatcher dispatcherFor(
            @Nullable DirectorRuntimeState owner, boolean ofTenant, Consumer<Runnable> onFailure) {
        return new RequestDispatcher() {
            @Override
            public void connectUpstream(HttpExchange part) {
                // A part that has further offers already was admitted as light at its first attempt.
                boolean admitted = part.triedDirectors().any() || part.furtherOffers != null;
                if (!ofTenant || admitted || reports.admitsShare(part)) {
                    connector.accept(part, owner);
                } else {
                    part.reject(RejectionCause.OVER_FAIR_SHARE);
                }
            }

            @Override
            public void onEnded(HttpExchange part) {
                // Only the last offer of a part counts with its bytes.
                if (ofTenant && (part.furtherOffers == null || !part.furtherOffers.isPlanned())) {
                    reports.onEnded(part);
                }
            }

            @Override
            public boolean tryWithdrawRetry(HttpExchange part) {
                return false;
            }

            @Override
            public void onDirectorFailure(InFlightSlot slot, String reason) {
                onFailure.accept(() -> reports.onDirectorFailure(slot, reason));
            }

            @Override
            public void onRefusalOfSendersHost(HttpExchange part, int status) {
                reports.onRefusalOfSendersHost(part, status);
            }
        };
    }

    /// Assigns each trace or resource to one of a service's Directors.
    ///
    /// @param owners the Directors that may get parts, as a bit set
    /// @param splits false if the cluster does not split exports this way, as a fallback that takes whole
    ///     exports; then no particular Director is assigned
    private record ServiceRanking(ServicePools service, long owners, boolean splits, List<String> resourceAttributes)
            implements Ranking {
        @Override
        public int directorOf(long keyHigh, long keyLow) {
            return splits ? service.picker().traceOwner(keyHigh, keyLow, owners) : 0;
        }

        @Override
        public @Nullable DirectorRuntimeState director(int index) {
            return splits ? service.rotation().cluster().directorState(index) : null;
        }

        @Override
        public List<DirectorRuntimeState> directors() {
            return IntStream.range(0, Long.SIZE)
                    .filter(index -> (owners >>> index & 1) != 0)
                    .mapToObj(service.rotation().cluster()::directorState)
                    .toList();
        }
    }
}
