package dev.usher.gateway.data.director;

import dev.usher.gateway.core.model.ServiceName;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The endpoints of one service of a cluster, in the order of its Directors, and the rules by which they
/// are ejected.
///
/// Some requests make every Director fail that gets them. So endpoints that fail requests are ejected only
/// after several failures in a row, only up to a third of them unless the others succeed with the same
/// traffic, and the last one never. Endpoints that accept no connection are left out however many they are.
///
/// An endpoint that still accepts requests while the others refuse too is full and not broken, so it is not ejected.
/// *Confined to one event loop,* except for the methods that only read.
public final class EndpointOutlierDetector {

    public final PeerComparison peers;

    private final ClusterBalancingState cluster;
    private final @Nullable EndpointHealth[] endpoints;
    private final int endpointCount;

    public EndpointOutlierDetector(ClusterBalancingState cluster, ServiceName service) {
        this.cluster = cluster;
        this.endpoints = new @Nullable EndpointHealth[cluster.directorCount()];
        int count = 0;
        for (int i = 0; i < endpoints.length; i++) {
            var director = cluster.director(i);
            var port = director.services().get(service);
            if (port != null) {
                var address = new EndpointHealth.Address(service, director.address(), port);
                endpoints[i] = cluster.directorState(i).endpoint(address);
                count++;
            }
        }
        this.endpointCount = count;
        this.peers =
                new PeerComparison(Stream.of(endpoints).filter(Objects::nonNull).toList());
    }

    /// The endpoint of the Director at `index`, which must have the service.
    public EndpointHealth endpoint(int index) {
        return Objects.requireNonNull(endpoints[index]);
    }

    /// Returns a bit set with only the index of `endpoint`; 0 if the endpoint does not belong to this service.
    public long bitOf(EndpointHealth endpoint) {
        for (int i = 0; i < endpoints.length; i++) {
            if (endpoints[i] == endpoint) {
                return 1L << i;
            }
        }
        return 0;
    }

    /// Returns the Directors in the bit set `directors` whose endpoint may get a request. An endpoint that is
    /// unreachable or loops back is left out. One that was ejected for failed requests is included only if no other
    /// endpoint answers.
    public long selectable(long directors) {
        long reachable = 0;
        long healthy = 0;
        for (long remaining = directors; remaining != 0; remaining &= remaining - 1) {
            var endpoint = endpoints[Long.numberOfTrailingZeros(remaining)];
            var ejection = endpoint == null ? null : endpoint.ejection();
            if (endpoint == null || endpoint.loop() != null || (ejection != null && ejection.unreachable())) {
                continue;
            }
            long bit = Long.lowestOneBit(remaining);
            reachable |= bit;
            healthy |= ejection == null ? bit : 0;
        }
        return healthy == reachable || healthy == cluster.withHealth(healthy, DirectorHealth.SILENT)
                ? reachable
                : healthy;
    }

    /// Records a request that the endpoint failed, as by a reset, an invalid or late response, or a status such
    /// as 502, and ejects the endpoint if the rules allow that.
    ///
    /// @return whether this failure ejected the endpoint
    public boolean recordFailure(EndpointHealth endpoint, String reason, long nowNanos) {
        int count = endpoint.recordFailure(nowNanos);
        if (count == 1) {
            startComparison(endpoint, nowNanos);
        }
        if (count < cluster.cluster().balancing().circuitBreaker().failures()) {
            return false;
        }
        boolean stillAccepts = endpoint.refusals.accepts(nowNanos);
        if (stillAccepts && arePeersFull(endpoint, nowNanos)) {
            return false;
        }
        boolean ejected = mayEject(endpoint, nowNanos)
                && endpoint.ejectFailing(reason + ", " + count + " times in a row", nowNanos);
        if (ejected && stillAccepts) {
            endpoint.peersAreFull = laterNanos -> arePeersFull(endpoint, laterNanos);
        }
        return ejected;
    }

    /// Whether the peers of `endpoint` are overloaded: at least one refuses requests, and none accepts all that it
    /// gets. A peer without recent answers, such as a standby, is ignored.
    private boolean arePeersFull(EndpointHealth endpoint, long nowNanos) {
        boolean someRefuse = false;
        for (long bits = serving() & ~bitOf(endpoint); bits != 0; bits &= bits - 1) {
            var peer = endpoint(Long.numberOfTrailingZeros(bits)).refusals;
            if (peer.refuses(nowNanos)) {
                someRefuse = true;
            } else if (peer.accepts(nowNanos)) {
                return false;
            }
        }
        return someRefuse;
    }

    /// The endpoints that have just said that they have no room, as a bit set of their indexes.
    public long withoutRoom(long nowNanos) {
        long bits = 0;
        for (int i = 0; i < endpoints.length; i++) {
            bits |= endpoints[i] != null && endpoints[i].refusals.hasNoRoom(nowNanos) ? 1L << i : 0;
        }
        return bits;
    }

    /// Whether the service as a whole is full: of the endpoints that may be picked and are not ejected, none
    /// accepts all its requests, and at least one accepts a part.
    public boolean isFull(long nowNanos) {
        boolean keepsAccepting = false;
        for (long bits = serving(); bits != 0; bits &= bits - 1) {
            var refusals = endpoint(Long.numberOfTrailingZeros(bits)).refusals;
            if (refusals.accepts(nowNanos) && !refusals.refuses(nowNanos)) {
                return false;
            }
            keepsAccepting |= refusals.acceptsBetweenRefusals(nowNanos);
        }
        return keepsAccepting;
    }

    /// The endpoints that may be picked and are not ejected, as a bit set of their indexes.
    private long serving() {
        long serving = 0;
        for (long bits = cluster.candidates(); bits != 0; bits &= bits - 1) {
            var endpoint = endpoints[Long.numberOfTrailingZeros(bits)];
            serving |= endpoint != null && endpoint.ejection() == null ? Long.lowestOneBit(bits) : 0;
        }
        return serving;
    }

    /// Compares the results of the other endpoints with this one's from now on.
    private void startComparison(EndpointHealth endpoint, long nowNanos) {
        endpoint.comparisonStartNanos = nowNanos;
        for (var other : endpoints) {
            if (other != null && other != endpoint) {
                other.succeeded = false;
            }
        }
    }

    /// Whether `endpoint` may be ejected for failed requests. Another endpoint must remain, and either at most a
    /// third would be ejected, or the others succeed without failures. Two event loops that decide at the same
    /// moment may eject one more than a third.
    private boolean mayEject(EndpointHealth endpoint, long nowNanos) {
        long candidates = cluster.candidates();
        int ejected = 1;
        boolean othersRemain = false;
        boolean othersFail = false;
        boolean othersSucceed = false;
        for (int i = 0; i < endpoints.length; i++) {
            var other = endpoints[i];
            if (other == null || other == endpoint) {
                continue;
            }
            var ejection = other.ejection();
            if (ejection != null) {
                ejected += ejection.unreachable() ? 0 : 1;
            } else if ((candidates & 1L << i) != 0) {
                othersRemain = true;
                othersFail |= other.hasFailedSince(endpoint.comparisonStartNanos);
                othersSucceed |= other.succeeded;
            }
        }
        if (othersFail) {
            // Otherwise a single failure of another endpoint would prevent this ejection for good.
            startComparison(endpoint, nowNanos);
        }
        return othersRemain && (3 * ejected <= endpointCount || othersSucceed && !othersFail);
    }
}
