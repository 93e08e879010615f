package dev.usher.gateway.data.count;

import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.exchange.RememberedRequest;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.UncheckedTokens;
import dev.usher.gateway.core.lockout.Lockouts;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.status.DeviceStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Remembers how a source address was admitted: with which token, and by which kind of route. Two instances are
/// equal if address, token and kind of route are equal. An instance refers to no configuration snapshot,
/// because it would keep that snapshot in memory for a day.
///
/// *Thread-safe* for event loops that note traffic, one sampler, and any reader.
final class RememberedAccess {
    final IpAddress source;

    /// Whether [RememberedAccesses] has dropped this entry, so that a cached reference to it must not be used
    /// again.
    volatile boolean forgotten;

    private final @Nullable UncheckedTokens unchecked;
    private final boolean waiverDenied;

    /// The number of an Agent's requests since its rate was last computed. Null for a Device, whose
    /// [DeviceAccount] has its rate.
    private volatile @Nullable LongAdder requests;

    private volatile Latest latest;
    private volatile boolean seen;
    private volatile long lastNanos;
    private volatile float requestRate;

    /// The listener's routes, the index of the route taken, the token and the attributes, as the latest snapshot
    /// that admitted the sender had them.
    private record Latest(
            List<RoutingRule> routes, int route, @Nullable Token token, Map<String, String> attributes) {}

    RememberedAccess(
            IpAddress source, RoutedExchange routed, @Nullable Token token, @Nullable UncheckedTokens unchecked) {
        this.source = source;
        this.unchecked = unchecked;
        this.waiverDenied = isWaiverDenied(routed);
        this.latest = new Latest(routed.listener().routes(), routed.route(), token, routed.senderAttributes());
    }

    private static boolean isWaiverDenied(RoutedExchange routed) {
        return !routed.tokenWaived()
                && routed.listener().routes().get(routed.route()).token() != null;
    }

    /// Whether this entry describes an exchange with the given route and tokens. The test allocates nothing
    /// because it compares by identity, so it may return false for an equal admission.
    @SuppressWarnings("ReferenceEquality") // Unchanged parts are the same objects in the next snapshot.
    boolean isSameAs(RoutedExchange routed, @Nullable Token token, @Nullable UncheckedTokens offered) {
        var known = latest;
        return known.routes == routed.listener().routes()
                && known.route == routed.route()
                && known.token == token
                && known.attributes == routed.senderAttributes()
                && waiverDenied == isWaiverDenied(routed)
                && Objects.equals(unchecked, offered);
    }

    @SuppressWarnings("ReferenceEquality") // It only spares a write.
    void updateFrom(RememberedAccess equal) {
        var known = latest;
        var next = equal.latest;
        if (known.routes != next.routes
                || known.route != next.route
                || known.token != next.token
                || known.attributes != next.attributes) {
            latest = next;
        }
    }

    /// Sets the time of the first traffic, and creates the request counter for an Agent. Call it before other
    /// threads can see this entry.
    void begin(long clockNanos, boolean ofAgent) {
        lastNanos = clockNanos;
        requests = ofAgent ? new LongAdder() : null;
    }

    void note(int newRequests) {
        var count = requests;
        if (count != null) {
            count.add(newRequests);
        }
        if (!seen) {
            seen = true;
        }
    }

    boolean isUnchecked() {
        return unchecked != null;
    }

    boolean isSeenInThisStep() {
        return seen;
    }

    void endStep(long clockNanos) {
        if (seen && clockNanos > lastNanos) {
            var count = requests;
            requestRate = count == null ? 0 : (float) (count.sumThenReset() * 1e9 / (clockNanos - lastNanos));
            lastNanos = clockNanos;
            seen = false;
        }
    }

    long idleNanos(long clockNanos) {
        return seen ? 0 : Math.max(0, clockNanos - lastNanos);
    }

    /// Returns an immutable view of this entry, with the sender's present rate and idle time.
    ///
    /// @param ofDevice the rate from the Device's account; null for an Agent, whose request rate is used
    ///     instead
    RememberedSender read(long clockNanos, DeviceStatus.@Nullable Rate ofDevice) {
        var known = latest;
        long idleSeconds = TimeUnit.NANOSECONDS.toSeconds(idleNanos(clockNanos));
        var rate = ofDevice == null ? new DeviceStatus.Rate(Math.rint(requestRate * 100.0) / 100, 0) : ofDevice;
        return new RememberedSender(
                source,
                known.token,
                unchecked,
                known.attributes,
                () -> new RememberedRequest(known.routes, known.route, source, waiverDenied),
                idleSeconds < Lockouts.RECENT.toSeconds() ? rate : new DeviceStatus.Rate(0, 0),
                idleSeconds);
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof RememberedAccess other
                && source.equals(other.source)
                && Objects.equals(credential(), other.credential())
                && waiverDenied == other.waiverDenied
                && route().matchesAllRequestsOf(other.route())
                && other.route().matchesAllRequestsOf(route());
    }

    @Override
    public int hashCode() {
        return 31 * source.hashCode() + Objects.hashCode(credential());
    }

    private @Nullable Object credential() {
        var token = latest.token;
        return token == null ? unchecked : token.digest();
    }

    private RoutingRule route() {
        var known = latest;
        return known.routes.get(known.route);
    }
}
