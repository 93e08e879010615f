package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.config.listener.RouteMatch;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.net.IpAddress;
import java.util.List;

/// Stands for an earlier request or TLS server name of which only the route that it took is known, so that it
/// can be routed again.
///
/// The request meets the conditions of that route, and not those of the routes that it passed by. Any other
/// condition needs a guess, so a caller routes it once for each possible guess. *Confined to one thread.*
public final class RememberedRequest implements RoutableRequest {
    private final RoutingRule taken;
    private final List<RoutingRule> passedBy;
    private final boolean waiverDenied;
    private int missesToGuess;
    private int unknownRoutes;

    /// Creates a stand-in for a request from `source` that took the route with the index `route`.
    ///
    /// @param routes the routes that the listener had at the time
    /// @param waiverDenied whether the route waives the token, but did not do so for this request
    public RememberedRequest(List<RoutingRule> routes, int route, IpAddress source, boolean waiverDenied) {
        this.taken = routes.get(route);
        this.passedBy = routes.stream()
                .limit(route)
                .filter(each -> each.clusterOf() == null && surelyAppliesTo(each.match(), source))
                .toList();
        this.waiverDenied = waiverDenied;
    }

    private static boolean surelyAppliesTo(RouteMatch match, IpAddress source) {
        var sources = match.source();
        return match.deviceCluster() == null
                && (sources == null || sources.addresses().contains(source));
    }

    /// Whether the request meets the conditions of `route`. Where the route that it once took does not tell,
    /// the current guess decides.
    public boolean matches(RoutingRule route) {
        if (route.matchesAllRequestsOf(taken)) {
            return true;
        }
        return passedBy.stream().noneMatch(each -> each.matchesAllRequestsOf(route))
                && unknownRoutes++ == missesToGuess;
    }

    /// Moves on to the next guess of which route the request matches. Returns false if the last routing has
    /// left no guess to try.
    public boolean guessAgain() {
        boolean guessedMatch = unknownRoutes > missesToGuess++;
        unknownRoutes = 0;
        return guessedMatch;
    }

    @Override
    public boolean hasDataDespiteMethod() {
        return waiverDenied;
    }

    /// The method is not remembered, and routes waive the token for such requests.
    @Override
    public boolean mayBeCheckOrPreflight() {
        return true;
    }

    @Override
    public boolean pathStartsWith(String prefix) {
        return false;
    }

    @Override
    public boolean pathHasParentSegment() {
        return false;
    }

    @Override
    public boolean hostIs(String host) {
        return false;
    }

    @Override
    public boolean hostEndsWith(String suffix) {
        return false;
    }

    @Override
    public boolean hasField(String name, String value) {
        return false;
    }
}
