package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.config.listener.RouteMatch;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.net.IpAddress;
import java.util.List;

/// A request, or a TLS server name, of which only the route that it took is known.
///
/// It meets the conditions of that route, and not those of the routes that it passed by. Any other condition needs a
/// guess, so a caller routes it once for each guess that is possible. *Confined to one thread.*
public final class RememberedRequest implements RoutableRequest {
    private final RoutingRule taken;
    private final List<RoutingRule> passedBy;
    private final boolean waiverDenied;
    private int missesToGuess;
    private int unknownRoutes;

    /// @param routes those that its listener had at the time
    /// @param waiverDenied whether its route waives the token, but not for this request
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

    /// Whether it meets what `route` asks of a request, by knowledge or by the present guess.
    public boolean matches(RoutingRule route) {
        if (route.matchesAllRequestsOf(taken)) {
            return true;
        }
        return passedBy.stream().noneMatch(each -> each.matchesAllRequestsOf(route))
                && unknownRoutes++ == missesToGuess;
    }

    /// Turns to the next guess; false if the last routing has left none.
    public boolean guessAgain() {
        boolean guessedMatch = unknownRoutes > missesToGuess++;
        unknownRoutes = 0;
        return guessedMatch;
    }

    @Override
    public boolean hasDataDespiteMethod() {
        return waiverDenied;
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
