package dev.usher.gateway.data.count;

import dev.usher.gateway.core.snapshot.Token;
import org.jspecify.annotations.Nullable;

/// Remembers whether some requests came from no tenant, from exactly one, or from several. A request without a token,
/// or of a relay, counts as several tenants, because nobody knows whose it is. *Not thread-safe.*
final class SeenTenants {
    /// The token of the last request, for as long as all requests had one tenant.
    private @Nullable Token token;

    private boolean several;

    @SuppressWarnings("ReferenceEquality") // It only saves the look-up of the tenants' names.
    void add(@Nullable Token next) {
        if (!several && (next != token || next == null)) {
            several = next == null
                    || next.tenantSelection().isEnabled()
                    || token != null && !token.tenant().equals(next.tenant());
            token = next;
        }
    }

    void addAll(SeenTenants other) {
        several |= other.several;
        if (other.token != null) {
            add(other.token);
        }
    }

    /// Returns the tenant of all requests, or null if there were no requests, several tenants, or a request
    /// without a token.
    @Nullable
    String only() {
        return several || token == null ? null : token.tenant();
    }

    boolean hasOtherThan(String tenant) {
        return several || token != null && !token.tenant().equals(tenant);
    }
}
