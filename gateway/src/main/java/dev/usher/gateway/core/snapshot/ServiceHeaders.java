package dev.usher.gateway.core.snapshot;

import dev.usher.foundation.configreader.SecretText;
import dev.usher.gateway.core.config.cluster.HeaderSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.PathPrefix;
import dev.usher.gateway.core.config.cluster.ServiceQuery;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.cluster.ServiceTenant;
import dev.usher.gateway.core.config.cluster.TenantHeaders;
import dev.usher.gateway.core.config.shared.HeaderNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The headers and query arguments of a service, prepared for requests. A folded header name is in lower case,
/// with `-` for `_`.
///
/// @param named the folded names of the headers in the settings `set` and `remove`
/// @param replaced the folded names of the headers that Directors do not get from the client: `named`, and the
///     [TenantHeaders] if the cluster has tenants
/// @param fixed the fixed values to set, both plain texts and secrets, by header name
/// @param secret the names in `fixed` whose values are secrets
/// @param complete whether every header has a value; false if a secret could not be decrypted
/// @param tenantOnlyInPath see [ServiceTenant#onlyInPath]
/// @param tenantProblem see [ServiceTenant#problem]
/// @param query the query arguments that the service sets
public record ServiceHeaders(
        List<String> named,
        List<String> replaced,
        Map<String, SecretText> fixed,
        Set<String> secret,
        List<FromAttribute> fromAttributes,
        boolean healthChecks,
        boolean complete,
        boolean tenantOnlyInPath,
        @Nullable String tenantProblem,
        ServiceQuery query) {
    public static final ServiceHeaders NONE = of(HeaderSettings.NONE);

    public record FromAttribute(String header, String attribute) {}

    /// Returns the prepared headers of a service that has no path prefix, and is the only one of its cluster.
    public static ServiceHeaders of(HeaderSettings settings) {
        var service = new ServiceSettings(ServiceSettings.Protocol.AUTO, null, settings);
        return of(new ServiceTenant(service, TenantHeaders.setsTenant(service), false, null));
    }

    public static ServiceHeaders of(ServiceTenant tenant) {
        var settings = tenant.settings().headers();
        var fixed = new TreeMap<String, SecretText>();
        var secret = new HashSet<String>();
        var fromAttributes = new ArrayList<FromAttribute>();
        settings.set().forEach((header, source) -> {
            switch (source) {
                case HeaderSource.Literal(var text) -> fixed.put(header, new SecretText(text));
                case HeaderSource.PlainSecret(var text) -> {
                    fixed.put(header, text);
                    secret.add(header);
                }
                case HeaderSource.Attribute(var name) -> fromAttributes.add(new FromAttribute(header, name));
                case HeaderSource.Secret _, HeaderSource.Ciphertext _ -> {}
            }
        });
        boolean complete =
                fixed.size() + fromAttributes.size() == settings.set().size();
        return new ServiceHeaders(
                settings.foldedNames(),
                union(settings.foldedNames(), tenant.hasTenants() ? TenantHeaders.names() : List.of()),
                Collections.unmodifiableMap(fixed),
                Set.copyOf(secret),
                List.copyOf(fromAttributes),
                settings.healthChecks(),
                complete,
                tenant.onlyInPath(),
                tenant.problem(),
                tenant.settings().query());
    }

    /// Returns the headers to use when this service is the fallback of a service with the headers `first`. A
    /// client still cannot set the headers that `first` replaces. Headers that `first` fills from token
    /// attributes carry over, unless this service names them too. The fixed texts and secrets of `first` do not
    /// carry over. Its query arguments do, unless this service has their names.
    public ServiceHeaders asFallbackOf(ServiceHeaders first) {
        if (named.containsAll(first.named) && replaced.containsAll(first.replaced) && first.query.isEmpty()) {
            return this;
        }
        var inherited = first.fromAttributes.stream().filter(each -> !named.contains(HeaderNames.fold(each.header)));
        return new ServiceHeaders(
                union(named, first.named),
                union(replaced, first.replaced),
                fixed,
                secret,
                Stream.concat(fromAttributes.stream(), inherited).toList(),
                healthChecks,
                complete,
                tenantOnlyInPath,
                tenantProblem,
                query.asFallbackOf(first.query));
    }

    private static List<String> union(List<String> some, List<String> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().toList();
    }

    /// Returns the name of an attribute that a header or the query needs and `attributes` lacks, or null if there
    /// is none. Allocates nothing.
    public @Nullable String missingAttribute(Map<String, String> attributes) {
        for (int i = 0; i < fromAttributes.size(); i++) {
            var attribute = fromAttributes.get(i).attribute;
            if (!attributes.containsKey(attribute)) {
                return attribute;
            }
        }
        return query.missingAttribute(attributes);
    }

    /// Calls `action` with the name and value of each header that has a fixed value. If the request's token is
    /// `waived`, the value of a secret is null.
    public void forEachFixed(boolean waived, BiConsumer<String, @Nullable String> action) {
        fixed.forEach((name, value) -> action.accept(name, waived && secret.contains(name) ? null : value.reveal()));
    }

    /// Whether requests get a secret, a tenant or an attribute of their token, by these headers, the query or
    /// `prefix`.
    public boolean lendIdentity(@Nullable PathPrefix prefix) {
        return !secret.isEmpty()
                || !complete
                || !query.isEmpty()
                || !fromAttributes.isEmpty()
                || (prefix != null && prefix.attribute() != null)
                || TenantHeaders.areAllAmong(replaced)
                || (!fixed.isEmpty() && TenantHeaders.isAnyAmong(named));
    }

    public Map<String, SecretText> ofHealthChecks() {
        return healthChecks ? fixed : Map.of();
    }
}
