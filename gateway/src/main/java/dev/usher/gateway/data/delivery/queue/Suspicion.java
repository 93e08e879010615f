package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The evidence that one message is why Directors reject requests.
///
/// A wrong set-up or an outage rejects everything. So a message is at fault only if one Director has rejected it, has
/// then accepted other messages, and has then rejected it alone. After an internal error that is only an accusation,
/// which must last. *Confined to one event loop.*
public final class Suspicion {
    /// For so long, and so many times in a row, an internal error must recur before messages are blamed.
    public static final long LASTING_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int ERRORS_MIN = 10;

    /// When each Director first rejected it.
    private final Map<EndpointHealth, Long> rejectedNanos = new HashMap<>(2);

    private @Nullable Long accusedNanos;
    private int errors;

    public void onRejected(EndpointHealth endpoint, long nanos) {
        rejectedNanos.putIfAbsent(endpoint, nanos);
    }

    public boolean hasWitness(EndpointHealth endpoint) {
        var nanos = rejectedNanos.get(endpoint);
        return nanos != null && endpoint.exports.hasAcceptedSince(nanos);
    }

    public boolean isAccused() {
        return accusedNanos != null;
    }

    /// Notes an internal error for the message alone, after a witness, and returns whether the message is at fault.
    public boolean onErrorAfterWitness(EndpointHealth endpoint, long nowNanos) {
        accusedNanos = accusedNanos == null ? nowNanos : accusedNanos;
        errors += endpoint.exports.isFailing() ? 0 : 1;
        return errors >= ERRORS_MIN && nowNanos - accusedNanos >= LASTING_NANOS;
    }
}
