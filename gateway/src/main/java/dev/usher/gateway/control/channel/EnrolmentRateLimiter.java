package dev.usher.gateway.control.channel;

import dev.usher.foundation.time.Ticker;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// Blocks addresses with ten failed enrolments within a minute until that minute is over. When there are
/// too many addresses, the one that failed longest ago is forgotten. *Confined to one thread.*
final class EnrolmentRateLimiter {

    static final int FAILURES_MAX = 10;
    static final int ADDRESSES_MAX = 1024;

    private static final long PERIOD_NANOS = Duration.ofMinutes(1).toNanos();

    private final Ticker ticker;
    private final Map<String, Failures> failures = new LinkedHashMap<>();

    private record Failures(int count, long sinceNanos) {}

    EnrolmentRateLimiter(Ticker ticker) {
        this.ticker = ticker;
    }

    boolean isBlocked(String address) {
        var recent = failures.get(address);
        return recent != null && !isOver(recent) && recent.count >= FAILURES_MAX;
    }

    void recordFailure(String address) {
        var recent = failures.remove(address);
        var next = recent == null || isOver(recent)
                ? new Failures(1, ticker.nanos())
                : new Failures(recent.count + 1, recent.sinceNanos);
        failures.put(address, next);
        if (failures.size() > ADDRESSES_MAX) {
            failures.remove(failures.keySet().iterator().next());
        }
    }

    private boolean isOver(Failures recent) {
        return ticker.nanos() - recent.sinceNanos >= PERIOD_NANOS;
    }
}
