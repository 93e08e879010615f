package dev.usher.gateway.core.config;

import dev.usher.gateway.core.config.cluster.AttributeSource;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.IssuerSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.cluster.ServiceTenant;
import dev.usher.gateway.core.config.listener.ClusterOf;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.process.OidcSettings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Warns of a cluster's issuers whose tokens can never be served, or which admit more than was meant.
///
/// @param warning gets the path of the key and the problem
record IssuerWarnings(ClusterSettings cluster, BiConsumer<String, String> warning) {

    /// Matches a value of `issuer` that no token's `iss` can equal: a wildcard, a placeholder, a document of
    /// the provider, or Entra ID's address for several tenants.
    private static final Pattern NO_ISS =
            Pattern.compile("[*{<]|/\\.well-known/|microsoftonline\\.com/(common|organizations|consumers)\\b");

    static String pathOf(int issuer) {
        return "access.tokens.issuers[" + issuer + "]";
    }

    void find(List<ListenerSettings> listeners, List<ClusterSettings> clusters, @Nullable OidcSettings oidc) {
        var issuers = cluster.access().tokens().issuers();
        if (issuers.isEmpty()) {
            return;
        }
        checkListeners(listeners);
        var services = services(listeners, clusters);
        for (int i = 0; i < issuers.size(); i++) {
            var issuer = issuers.get(i);
            var path = pathOf(i);
            checkUrls(path, issuer);
            checkClaims(path, issuer);
            checkAudience(path + ".audience", issuer, oidc);
            checkSubjects(path + ".subjects", issuer, issuers.subList(0, i));
            services.forEach((name, service) -> checkAttributes(path + ".attributes", issuer, name, service));
        }
    }

    private void checkListeners(List<ListenerSettings> listeners) {
        if (listeners.stream().flatMap(this::routesWithTokens).findAny().isPresent()) {
            return;
        }
        if (cluster.access().tokens().enabled()
                && listeners.stream()
                        .flatMap(listener -> RoutingRule.servicesOf(listener.routes()).stream())
                        .anyMatch(target -> target.cluster().equals(cluster.name()))) {
            warning.accept("access.tokens.issuers", "never used, as no route asks for the tokens of this cluster");
        }
    }

    private Stream<RoutingRule> routesWithTokens(ListenerSettings listener) {
        boolean asks = switch (listener.tokenRequirement()) {
            case AS_CLUSTER -> cluster.access().tokens().enabled() && !listener.cannotMeetClusterTokens();
            case REQUIRED, FIRST_LINE -> true;
            case NOT_REQUIRED, CLIENT_CERTIFICATE -> false;
        };
        return listener.routes().stream()
                .filter(route -> (asks || route.clusterOf() == ClusterOf.TOKEN)
                        && route.token() == null
                        && route.cluster().equals(cluster.name()));
    }

    /// Returns the settings of the services that get requests with this cluster's tokens, by name: the
    /// cluster's own, and those of fallbacks in other clusters.
    private Map<String, ServiceSettings> services(List<ListenerSettings> listeners, List<ClusterSettings> clusters) {
        var services = new TreeMap<String, ServiceSettings>();
        var fallbacks = listeners.stream()
                .flatMap(this::routesWithTokens)
                .flatMap(route -> Stream.ofNullable(route.target().fallback()))
                .toList();
        for (var target : fallbacks) {
            for (var other : clusters) {
                if (other.name().equals(target.cluster()) && !other.name().equals(cluster.name())) {
                    services.put(
                            target.toString(),
                            ServiceTenant.of(other.policies(), target.service()).settings());
                }
            }
        }
        cluster.policies().services().forEach((name, service) -> services.put(name.value(), service));
        return services;
    }

    private void checkUrls(String path, IssuerSettings issuer) {
        if (NO_ISS.matcher(issuer.issuer()).find()) {
            warning.accept(
                    path + ".issuer", "is taken literally, so no token fits (expected: exactly the tokens' iss)");
        }
        if (String.valueOf(issuer.keysUrl()).endsWith("/.well-known/openid-configuration")) {
            warning.accept(
                    path + ".keys_url", "names a discovery document, which has no keys (expected: its jwks_uri)");
        }
    }

    private void checkAudience(String path, IssuerSettings issuer, @Nullable OidcSettings oidc) {
        var audience = issuer.audience();
        if (SubjectSyntax.looksLikeSeveral(audience)) {
            warning.accept(
                    path, audience + " is taken literally, and not as a list or a pattern (expected: one audience)");
        }
        if (oidc != null
                && audience.equals(oidc.clientId())
                && withoutSlash(issuer.issuer())
                        .equals(withoutSlash(oidc.issuer().toString()))) {
            warning.accept(
                    path,
                    audience + " is also admin.oidc.client_id, so the ID token of a person may pass as an Agent's"
                            + " (expected: another audience than the console's client id)");
        }
    }

    private void checkClaims(String path, IssuerSettings issuer) {
        var claim = issuer.audienceClaim();
        if (claim.path().matches("/?iss")) {
            warning.accept(
                    path + ".audience_claim",
                    "iss is the same in all tokens, also in those meant for other services (expected: another claim)");
        }
        if (claim.equals(issuer.subjectClaim()) && !issuer.admits(issuer.audience())) {
            warning.accept(
                    path + ".subjects",
                    "no subject matches the audience, although both are read from the same claim, so no token fits"
                            + " (expected: " + issuer.audience() + ")");
        }
    }

    private static String withoutSlash(String url) {
        return url.replaceFirst("/$", "");
    }

    private void checkSubjects(String path, IssuerSettings issuer, List<IssuerSettings> earlier) {
        for (var subject : issuer.subjects()) {
            var problem = SubjectSyntax.problem(subject);
            if (problem != null) {
                warning.accept(path, problem);
            }
        }
        // Only a star matches a star. So an entry that admits a pattern's text admits all that the pattern does.
        var rivals = earlier.stream().filter(issuer::checksTokensLike).toList();
        if (issuer.subjects().stream().allMatch(subject -> rivals.stream().anyMatch(rival -> rival.admits(subject)))) {
            warning.accept(
                    path,
                    "issuer " + issuer.name() + " is never used, as the entries above it admit all its subjects"
                            + " (expected: the narrower entry first)");
        }
    }

    private void checkAttributes(String path, IssuerSettings issuer, String name, ServiceSettings service) {
        var needed = new TreeSet<>(service.query().attributes());
        for (var source : service.headers().set().values()) {
            if (source instanceof HeaderSource.Attribute(var attribute)) {
                needed.add(attribute);
            }
        }
        var result = ", so service " + name + " refuses each JWT of issuer " + issuer.name();
        var prefix = service.pathPrefix();
        var inPath = prefix == null ? null : prefix.attribute();
        if (prefix != null && inPath != null) {
            needed.add(inPath);
            if (examples(issuer, inPath).allMatch(text -> prefix.segment(Map.of(inPath, text)) == null)) {
                warning.accept(path, inPath + " is not one plain segment of the path " + prefix + result);
            }
        }
        needed.removeAll(issuer.attributes().keySet());
        needed.forEach(attribute -> warning.accept(path, "the attribute " + attribute + " is missing" + result));
    }

    /// Values that an attribute can have in an admitted token, with a plain word wherever any text may stand.
    private static Stream<String> examples(IssuerSettings issuer, String attribute) {
        var source = issuer.attributes().get(attribute);
        if (source instanceof AttributeSource.Fixed(var text)) {
            return Stream.of(text);
        }
        if (issuer.audienceClaim().equals(source)) {
            return Stream.of(issuer.audience());
        }
        return issuer.subjectClaim().equals(source)
                ? issuer.subjects().stream().map(subject -> subject.replace("*", "any"))
                : Stream.of("any");
    }
}
