package dev.usher.gateway.data.count;

import dev.usher.gateway.core.snapshot.Token;
import org.jspecify.annotations.Nullable;

/// Remembers whether some requests came from no tenant, from exactly one, or from several. A request without a
/// tenant, or of a relay, counts as several tenants, because nobody knows whose it is. *Not thread-safe.*
final class SeenTenants {
    private @Nullable Token lastToken;

    /// The tenant of the last request, for as long as all requests had one tenant.
    private @Nullable String tenant;

    private boolean several;

    /// Adds the tenant of a request.
    ///
    /// @param tenantWithoutToken the tenant of the sender's certificate or Device, which counts if it has no token
    @SuppressWarnings("ReferenceEquality") // It only saves the look-up of the tenants' names.
    void add(@Nullable Token token, @Nullable String tenantWithoutToken) {
        if (token == null) {
            add(tenantWithoutToken);
        } else if (!several && token != lastToken) {
            lastToken = token;
            add(token.tenantSelection().isEnabled() ? null : token.tenant());
        }
    }

    private void add(@Nullable String next) {
        several |= next == null || (tenant != null && !tenant.equals(next));
        tenant = next;
    }

    void addAll(SeenTenants other) {
        several |= other.several;
        if (other.tenant != null) {
            add(other.tenant);
        }
    }

    /// Returns the tenant of all requests, or null if there were no requests, several tenants, or a request
    /// without a tenant.
    @Nullable
    String only() {
        return several ? null : tenant;
    }

    boolean hasOtherThan(String one) {
        return several || (tenant != null && !tenant.equals(one));
    }
}
