package dev.usher.gateway.core.config;

import dev.usher.foundation.crypto.Sha256;
import dev.usher.gateway.core.config.cluster.AccessTokenSettings;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.cluster.ServiceTenant;
import dev.usher.gateway.core.config.listener.ClusterOf;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RouteMatch;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.net.IpRange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Warns of the listeners and routes of a file that turn every sender away, or every sender of one cluster.
///
/// It follows a request through the stages: limits, route, cluster, addresses, token and service. What a cluster shows
/// by itself, such as an empty allow-list, is left to [ClusterWarnings]. Tokens expire, so this check needs the time,
/// and runs after the file is read. *Confined to one thread.*
public final class ClosedRoutes {
    /// The lowest useful limit of a request's body, in bytes. No request with telemetry has a smaller body.
    private static final int BODY_BYTES_MIN = 16;

    /// The SHA-256 digest of an empty text, which `sha256sum` prints for a variable that is not set. A token
    /// with it never matches, as an empty credential counts as missing.
    private static final TokenDigest DIGEST_OF_NOTHING =
            TokenDigest.of(Sha256.create().digest());

    private final GatewayConfiguration file;
    private final Instant now;
    /// A cache of the addresses that clusters admit. Its keys hold only the allow-list and the deny list, as
    /// many clusters may name one long list.
    private final Map<ClusterAccessSettings, AdmittedAddresses> addresses = new HashMap<>();

    private final List<String> warnings = new ArrayList<>();

    private ClosedRoutes(GatewayConfiguration file, Instant now) {
        this.file = file;
        this.now = now;
    }

    public static List<String> warnings(GatewayConfiguration file, Instant now) {
        var search = new ClosedRoutes(file, now);
        file.listeners().forEach(search::checkListener);
        file.clusters().forEach(cluster -> search.warnings.addAll(search.unservedSendersOf(cluster)));
        return List.copyOf(search.warnings);
    }

    /// Returns a note for each cluster that lacks the service of a route with `cluster_of`, but has no token or
    /// issuer that it cannot serve.
    public static List<String> notes(GatewayConfiguration file, Instant now) {
        var search = new ClosedRoutes(file, now);
        return file.clusters().stream()
                .filter(cluster -> search.unservedSendersOf(cluster).isEmpty())
                .flatMap(cluster -> Stream.ofNullable(new MissingServices(cluster, file.listeners(), true).note()))
                .toList();
    }

    /// Returns the warnings about the tokens and issuers that the cluster cannot serve because it lacks a
    /// service. Devices are left out: they are in the store, so only a running gateway can name them.
    private List<String> unservedSendersOf(ClusterSettings cluster) {
        return new MissingServices(cluster, file.listeners(), true)
                .unserved(
                        List::of,
                        () -> MissingServices.validTokens(
                                cluster.access().tokens().list(), now));
    }

    private void checkListener(ListenerSettings listener) {
        var subject = "listener " + listener.name();
        long bodyBytes = listener.limits().bodyBytes();
        if (bodyBytes < BODY_BYTES_MIN) {
            warnings.add(subject + " refuses every request with data: its limits.body_size is " + bodyBytes
                    + "B (expected: a size such as 64MiB, or unlimited)");
        }
        var routes = listener.routes();
        for (int i = 0; i < routes.size(); i++) {
            var problem = problemOf(listener, routes.get(i));
            if (problem != null) {
                warnings.add((routes.size() == 1 ? "" : "routes[" + i + "] of ") + subject + " " + problem);
            }
        }
    }

    /// Returns why the route serves no sender, as the end of a sentence about the route; null if no such reason
    /// is found. Routes with `cluster_of: device`, and routes to clusters that the file lacks, are checked only
    /// for conditions that contradict each other.
    private @Nullable String problemOf(ListenerSettings listener, RoutingRule route) {
        if (excludesItsIngest(route.match())) {
            return "matches no request: match.ingest uses none of its methods (expected: no match.method)";
        }
        if (route.clusterOf() != null) {
            return route.clusterOf() == ClusterOf.TOKEN ? problemOfTokenOwners(listener, route) : null;
        }
        return file.clusters().stream()
                .filter(cluster -> route.leadsTo(cluster.name()))
                .findFirst()
                .map(cluster -> problemAt(cluster, listener, route))
                .orElse(null);
    }

    private static boolean excludesItsIngest(RouteMatch match) {
        return !match.ingest().isEmpty()
                && !match.methods().isEmpty()
                && match.ingest().stream()
                        .flatMap(protocol -> protocol.endpoints().stream())
                        .allMatch(endpoint -> Collections.disjoint(endpoint.methods(), match.methods()));
    }

    /// Returns why a route with `cluster_of: token` serves no sender; null if it can serve one. It can as long
    /// as one cluster with tokens does, or if only the store can have such clusters.
    private @Nullable String problemOfTokenOwners(ListenerSettings listener, RoutingRule route) {
        var problems = new ArrayList<String>();
        for (var cluster : file.clusters()) {
            if (!cluster.access().tokens().isEmpty()) {
                var problem = problemAt(cluster, listener, route);
                if (problem == null) {
                    return null;
                }
                problems.add(problem);
            }
        }
        if (problems.isEmpty()) {
            return file.store() != null
                    ? null
                    : "refuses every sender: no cluster has a token or an issuer (expected: one for cluster_of: token)";
        }
        return problems.getFirst() + (file.store() == null ? "" : "; only a stored cluster could serve its senders");
    }

    private @Nullable String problemAt(ClusterSettings cluster, ListenerSettings listener, RoutingRule route) {
        var refusal = refusalBy(cluster, listener, route);
        if (refusal != null) {
            return "refuses every sender: " + refusal;
        }
        if (addressesOf(cluster).denyAllIpv4At(listener)
                && !addressesOf(cluster).isEmpty()) {
            return "refuses every IPv4 sender: cluster " + cluster.name() + " denies them all (expected: an"
                    + " allow-list in access.restriction, to admit only some)";
        }
        return null;
    }

    private @Nullable String refusalBy(ClusterSettings cluster, ListenerSettings listener, RoutingRule route) {
        var name = "cluster " + cluster.name();
        if (!cluster.enabled() && !listener.protocol().keepsMessages()) {
            return name + " is disabled (expected: enabled: true)";
        }
        var admitted = addressesOf(cluster);
        if (admitted.isEmpty()) {
            // ClusterWarnings names the key.
            return null;
        }
        if (!admitted.includeOneAt(listener, List.of())) {
            return name + " admits no address that can reach " + listener.address()
                    + " (expected: the addresses of the senders in its allow-list, and not in its deny list)";
        }
        if (route.match().source() != null && !admitted.includeOneAt(listener, sourcesOf(route))) {
            return name + " admits no address of match.source that can reach " + listener.address()
                    + " (expected: addresses that the route and the cluster have in common)";
        }
        boolean isHttp = listener.protocol() instanceof HttpListenerSettings;
        // Health checks and preflights pass without the headers if their route waives the token.
        boolean needsHeaders = isHttp && route.token() == null;
        var tenant = ServiceTenant.of(cluster.policies(), route.service());
        if (needsHeaders && tenant.problem() != null) {
            return "in " + name + ", " + tenant.problem();
        }
        if (needsToken(cluster, listener, route)) {
            return refusalOfTokens(cluster, listener, route);
        }
        // A certificate or a registered Device can supply an attribute, unless the route waives the token.
        Predicate<String> lacking = attribute -> route.token() != null
                || file.store() == null && !listener.clientAttributes().containsKey(attribute);
        var prefix = tenant.settings().pathPrefix();
        if (isHttp && prefix != null && prefix.attribute() != null && lacking.test(prefix.attribute())) {
            return "the path " + prefix + " of " + name + " needs the attribute of a token, but the route asks for no"
                    + " token (expected: a route that requires one, or a path_prefix without an attribute)";
        }
        if (isHttp && tenant.settings().query().attributes().stream().anyMatch(lacking)) {
            return "the query of " + name + " needs the attribute of a token, but the route asks for no token"
                    + " (expected: a route that requires one, or a query without an attribute)";
        }
        return tenant.settings().headers().set().entrySet().stream()
                .filter(header -> needsHeaders
                        && header.getValue() instanceof HeaderSource.Attribute(var attribute)
                        && lacking.test(attribute))
                .map(header -> "the header " + header.getKey() + " of " + name + " needs the attribute of a token, but"
                        + " the route asks for no token (expected: token: required, or a fixed value in services."
                        + route.service() + ".headers.set)")
                .findFirst()
                .orElse(null);
    }

    private static boolean needsToken(ClusterSettings cluster, ListenerSettings listener, RoutingRule route) {
        return route.token() == null
                && switch (listener.tokenRequirementAt(route)) {
                    case REQUIRED, FIRST_LINE -> true;
                    case NOT_REQUIRED, CLIENT_CERTIFICATE -> false;
                    case AS_CLUSTER -> cluster.access().tokens().enabled();
                };
    }

    /// Returns why none of the cluster's tokens can be used on this route; null if one can. It is null too for
    /// a cluster with issuers, which [IssuerWarnings] judges, and for one without any token, which
    /// [ClusterWarnings] does.
    private @Nullable String refusalOfTokens(ClusterSettings cluster, ListenerSettings listener, RoutingRule route) {
        var tokens = cluster.access().tokens();
        if (tokens.list().isEmpty() || !tokens.issuers().isEmpty()) {
            return null;
        }
        var service = serviceOf(cluster, route);
        var reasons = new TreeSet<String>();
        var sources = new ArrayList<IpRange>();
        for (var token : tokens.list()) {
            var reason = whyUnusable(token, listener, service);
            if (reason != null) {
                reasons.add(reason);
            } else if (token.sources().isEmpty()) {
                return null;
            } else {
                reasons.add("is only for other addresses than those that the route admits");
                sources.addAll(token.sources());
            }
        }
        var lists = new ArrayList<>(sourcesOf(route));
        lists.add(sources);
        return addressesOf(cluster).includeOneAt(listener, lists)
                ? null
                : "each token of cluster " + cluster.name() + " " + String.join(", or ", reasons)
                        + " (expected: a token that is valid there)";
    }

    private @Nullable String whyUnusable(
            AccessTokenSettings token, ListenerSettings listener, ServiceSettings service) {
        if (token.digest().equals(DIGEST_OF_NOTHING)) {
            return "has the digest of an empty text";
        }
        if (token.expires() != null && !now.isBefore(token.expires())) {
            return "has expired";
        }
        if (!token.listeners().isEmpty() && !token.listeners().contains(listener.name())) {
            return "is only for other listeners";
        }
        return listener.protocol() instanceof HttpListenerSettings && lacksAttribute(token, service)
                ? "lacks an attribute that the service's headers or path can use"
                : null;
    }

    private static boolean lacksAttribute(AccessTokenSettings token, ServiceSettings service) {
        var prefix = service.pathPrefix();
        return (prefix != null && prefix.segment(token.attributes()) == null)
                || service.query().missingAttribute(token.attributes()) != null
                || service.headers().set().values().stream()
                        .anyMatch(source -> source instanceof HeaderSource.Attribute(var attribute)
                                && !token.attributes().containsKey(attribute));
    }

    /// The list of `match.source`, if the route has one.
    private static List<List<IpRange>> sourcesOf(RoutingRule route) {
        var source = route.match().source();
        return source == null ? List.of() : List.of(source.addresses().ranges());
    }

    private static ServiceSettings serviceOf(ClusterSettings cluster, RoutingRule route) {
        return ServiceTenant.of(cluster.policies(), route.service()).settings();
    }

    private AdmittedAddresses addressesOf(ClusterSettings cluster) {
        var access = cluster.access();
        var lists = new ClusterAccessSettings(
                access.restriction(), access.deny(), access.denyFile(), ClusterAccessSettings.OPEN.tokens());
        return addresses.computeIfAbsent(lists, AdmittedAddresses::new);
    }
}
