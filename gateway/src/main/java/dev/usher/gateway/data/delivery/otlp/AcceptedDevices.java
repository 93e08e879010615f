package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.director.ExportOverload;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The Devices of one listener whose messages may share a request. Loki's answer tells only of the last Device in a
/// request, so each first needs an accepted request of its own. *Thread-safe.*
final class AcceptedDevices {

    /// Further new Devices share requests at once, as their addresses may be forged.
    static final int DEVICES_MAX = 65_536;

    /// A Device whose messages stay refused is likely to send more of them.
    private static final long APART_NANOS = Duration.ofMinutes(1).toNanos();

    /// Under overload, a Device that stays refused goes alone for this long, and then shares requests again.
    private static final long SEARCH_NANOS = Duration.ofSeconds(30).toNanos();

    private final Map<IpAddress, Entry> entries = new ConcurrentHashMap<>();

    /// @param suspect whether it has got an answer that Loki could hide in a shared request
    /// @param aloneNanos from when on overload no longer explains its refusals; null if there are none to explain
    private record Entry(
            boolean accepted,
            long apartUntilNanos,
            boolean suspect,
            @Nullable Long aloneNanos) {
        boolean goesAlone(long nowNanos) {
            return aloneNanos != null && nowNanos - aloneNanos >= 0 && !needsNewTurn(nowNanos);
        }

        /// Whether no time alone is running or planned.
        boolean needsNewTurn(long nowNanos) {
            return aloneNanos == null || nowNanos - aloneNanos >= SEARCH_NANOS;
        }
    }

    boolean mayShare(IpAddress device, long nowNanos) {
        var entry = entries.get(device);
        return entry == null ? entries.size() >= DEVICES_MAX : entry.accepted && nowNanos - entry.apartUntilNanos >= 0;
    }

    /// An overloaded Director has no room for a request of each Device.
    boolean mayShareUnderOverload(IpAddress device, long nowNanos) {
        var entry = entries.get(device);
        return entry == null || nowNanos - entry.apartUntilNanos >= 0 && !entry.suspect && !entry.goesAlone(nowNanos);
    }

    void onAccepted(IpAddress device, boolean alone, long nowNanos) {
        update(device, nowNanos, old -> new Entry(alone || old.accepted, old.apartUntilNanos, false, null));
    }

    void onRefused(IpAddress device, LogExporter.Answer answer, boolean overloaded, long nowNanos) {
        update(device, nowNanos, old -> {
            var aloneNanos = old.aloneNanos;
            if (overloaded && !answer.isUnavailable()) {
                aloneNanos = nowNanos;
            } else if (overloaded && old.needsNewTurn(nowNanos)) {
                aloneNanos = nowNanos + ExportOverload.SHARING_NANOS;
            }
            boolean suspect = old.suspect
                    || answer.outcome() == ExchangeOutcome.INVALID
                    || answer.outcome() == ExchangeOutcome.THROTTLED;
            return new Entry(false, old.apartUntilNanos, suspect, aloneNanos);
        });
    }

    void onSetAside(IpAddress device, long nowNanos) {
        entries.replace(device, new Entry(false, nowNanos + APART_NANOS, true, null));
    }

    private void update(IpAddress device, long nowNanos, UnaryOperator<Entry> change) {
        if (entries.size() >= 2 * DEVICES_MAX) {
            entries.clear();
        }
        entries.compute(device, (_, old) -> change.apply(old == null ? new Entry(false, nowNanos, false, null) : old));
    }
}
