package dev.usher.benchmarks.scenario.floods;

import dev.usher.benchmarks.director.FullDirectors.Fault;
import dev.usher.foundation.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// A fault of Directors that have room, around which fair shares must do no harm. *Immutable.*
///
/// @param length how long the fault lasts
/// @param senders the loads, whose rates together stay below the Directors' capacity
record FloodTrouble(Kind kind, Duration length, List<Sender> senders) {
    private static final List<Sender> THREE = List.of(
            new Sender("flood-1", false, 50, false),
            new Sender("quiet-1", false, 12, false),
            new Sender("quiet-2", false, 3, false));

    private static final Map<String, Integer> QUOTAS = Map.of("flood-1", 10, "quiet-1", 3);

    static final FloodTrouble OVER_QUOTAS = new FloodTrouble(
            Kind.QUOTAS,
            Duration.ofSeconds(20),
            List.of(
                    new Sender("flood-1", false, 50, false),
                    new Sender("quiet-1", false, 6, false),
                    new Sender("quiet-2", false, 40, true)));

    static final FloodTrouble BLOCKED_TRACES = new FloodTrouble(
            Kind.TRACES,
            Duration.ofSeconds(20),
            List.of(
                    new Sender("flood-1", true, 30, false),
                    new Sender("flood-1", false, 30, true),
                    new Sender("quiet-1", true, 5, false),
                    new Sender("quiet-1", false, 5, true)));

    static final FloodTrouble BLIP = new FloodTrouble(Kind.NINE_IN_TEN, Duration.ofSeconds(3), THREE);
    static final FloodTrouble OUTAGE = new FloodTrouble(Kind.ALL, Duration.ofSeconds(20), THREE);
    static final FloodTrouble BAD_DIRECTOR = new FloodTrouble(Kind.ONE_DIRECTOR, Duration.ofSeconds(20), THREE);

    /// Which requests the Directors refuse.
    enum Kind {
        QUOTAS,
        TRACES,
        NINE_IN_TEN,
        ALL,
        /// The first Director refuses nine requests in ten.
        ONE_DIRECTOR
    }

    /// One load of a tenant.
    ///
    /// @param traces whether it sends traces in place of logs
    /// @param innocent whether the fault spares all its requests
    record Sender(String tenant, boolean traces, int perSecond, boolean innocent) {}

    /// Returns the fault for the Directors of one proxy, which call it on one thread.
    Fault newFault() {
        var random = new Random(1);
        var usedUntil = new HashMap<String, Long>();
        return (director, tenant, path) -> switch (kind) {
            case QUOTAS -> QUOTAS.containsKey(tenant) && !takeFromQuota(tenant, usedUntil);
            case TRACES -> path.endsWith("/traces");
            case NINE_IN_TEN -> random.nextInt(10) > 0;
            case ALL -> true;
            case ONE_DIRECTOR -> director == 0 && random.nextInt(10) > 0;
        };
    }

    private static boolean takeFromQuota(String tenant, Map<String, Long> usedUntil) {
        long nowNanos = Ticker.system().nanos();
        long aheadNanos = Math.max(0, usedUntil.getOrDefault(tenant, nowNanos) - nowNanos);
        boolean taken = aheadNanos < 1_000_000_000;
        if (taken) {
            usedUntil.put(tenant, nowNanos + aheadNanos + 1_000_000_000 / QUOTAS.getOrDefault(tenant, 1));
        }
        return taken;
    }
}
