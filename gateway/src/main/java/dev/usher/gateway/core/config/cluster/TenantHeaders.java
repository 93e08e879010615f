package dev.usher.gateway.core.config.cluster;

import dev.usher.gateway.core.config.shared.HeaderNames;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The headers from which backends take a tenant. A backend that knows several ways to name one may prefer the
/// client's to the gateway's, so a service that sets the tenant removes all of these. *Stateless.*
public final class TenantHeaders {

    /// A header from which a backend takes a tenant.
    ///
    /// @param name the header's name, in lower case and with `-` for `_`
    /// @param whole false if the header names only a part of the tenant
    private record TenantHeader(String name, boolean whole) {}

    private static final List<TenantHeader> TABLE = List.of(
            // Loki, Mimir, Tempo and Cortex (dskit, user/http.go), and the Loki endpoint of VictoriaLogs.
            new TenantHeader("x-scope-orgid", true),
            // VictoriaLogs, which prefers them to X-Scope-OrgID (app/vlinsert/loki/loki.go), VictoriaTraces, and
            // VictoriaMetrics if the path has no tenant (lib/httpserver/path.go).
            new TenantHeader("accountid", false),
            new TenantHeader("projectid", false),
            // Thanos, also if another header is configured and missing (pkg/tenancy/tenancy.go).
            new TenantHeader("thanos-tenant", true));

    /// The name of the token attribute that counts as a tenant, in whichever header or path a service puts it.
    private static final String ATTRIBUTE = "tenant";

    /// What comes before the tenant in the paths of VictoriaMetrics.
    private static final List<String> PATHS = List.of("/insert/", "/select/", "/delete/");

    private TenantHeaders() {}

    /// Returns the normalised names of the tenant headers, which a cluster with tenants removes from requests.
    public static List<String> names() {
        return TABLE.stream().map(TenantHeader::name).toList();
    }

    /// Whether a service with these settings tells its Directors a tenant.
    public static boolean setsTenant(ServiceSettings service) {
        return hasTenant(service.pathPrefix())
                || !service.query().withTenant().isEmpty()
                || service.headers().set().entrySet().stream().anyMatch(set -> isTenant(set.getKey(), set.getValue()));
    }

    static boolean hasTenant(@Nullable PathPrefix prefix) {
        return prefix != null
                && (ATTRIBUTE.equals(prefix.attribute()) || PATHS.stream().anyMatch(prefix.before()::endsWith));
    }

    /// Whether setting this header names the tenant or a part of it.
    static boolean isPartOfTenant(String header, HeaderSource source) {
        return isTenant(header, source) || names().contains(HeaderNames.fold(header));
    }

    /// Whether `names` has all tenant headers, as the names that a service with a tenant removes do.
    public static boolean areAllAmong(List<String> names) {
        for (int i = 0; i < TABLE.size(); i++) {
            if (!names.contains(TABLE.get(i).name)) {
                return false;
            }
        }
        return true;
    }

    /// Whether `names` has a tenant header, even one that names only a part of the tenant.
    public static boolean isAnyAmong(List<String> names) {
        for (int i = 0; i < TABLE.size(); i++) {
            if (names.contains(TABLE.get(i).name)) {
                return true;
            }
        }
        return false;
    }

    /// Whether setting this header names the tenant. A fixed part of a tenant leaves the other part to the client.
    public static boolean isTenant(String header, HeaderSource source) {
        var known = TABLE.stream().filter(each -> each.name.equals(HeaderNames.fold(header)));
        return source instanceof HeaderSource.Attribute(var attribute)
                ? attribute.equals(ATTRIBUTE) || known.findAny().isPresent()
                : known.anyMatch(TenantHeader::whole);
    }
}
