package dev.usher.gateway.data.count;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.Trouble;
import org.jspecify.annotations.Nullable;

/// Adds up the occurrences of one [Trouble] in a step. *Not thread-safe.*
final class TroubleTally {
    /// The tenants whose requests failed at a Director, or were refused by the bulkhead.
    final SeenTenants tenants = new SeenTenants();

    private final SenderTally senders = new SenderTally();
    private long all;
    private long known;
    private @Nullable IpAddress example;
    private @Nullable DirectorName director;
    private @Nullable String quote;

    /// When the first request failed at a Director; null if none did. Only requests that began later show that
    /// other tenants were served meanwhile.
    private @Nullable Long firstFailedNanos;

    void onFailedAt(long nanos) {
        if (firstFailedNanos == null || nanos - firstFailedNanos < 0) {
            firstFailedNanos = nanos;
        }
    }

    void add(long count, long ofKnownSenders, @Nullable IpAddress sender) {
        if (sender != null && (ofKnownSenders > 0 || known == 0 || example == null)) {
            example = sender;
        }
        all += count;
        known += ofKnownSenders;
    }

    void attribute(IpAddress sender, long count) {
        example = example == null ? sender : example;
        senders.add(sender, count);
    }

    /// Records the Director that is at fault, with the words of its answer. A Director without words does not
    /// replace one that was quoted, so that a quote stays with the Director that said it.
    void blame(@Nullable DirectorName atFault, @Nullable String words) {
        if (atFault != null && (words != null || quote == null)) {
            director = atFault;
            quote = words;
        }
    }

    void addAll(TroubleTally other) {
        add(other.all, other.known, other.example);
        senders.addAll(other.senders);
        tenants.addAll(other.tenants);
        blame(other.director, other.quote);
        if (other.firstFailedNanos != null) {
            onFailedAt(other.firstFailedNanos);
        }
    }

    private boolean wereOthersServed(PairTally pair, String tenant) {
        return pair.servedTenants.hasOtherThan(tenant)
                && (firstFailedNanos == null || pair.hasServedSince(firstFailedNanos));
    }

    /// Returns the counted occurrences as an immutable value.
    ///
    /// @param pair the traffic of the senders that the trouble affected, which shows whether other tenants were
    ///     served; null if none was counted
    Trouble.Occurrences occurrences(@Nullable PairTally pair) {
        var tenant = tenants.only();
        var soleTenant =
                tenant == null ? null : new Trouble.SoleTenant(tenant, pair != null && wereOthersServed(pair, tenant));
        return new Trouble.Occurrences(
                all, known, example, director, senders.amounts(), quote, false, null, soleTenant);
    }
}
