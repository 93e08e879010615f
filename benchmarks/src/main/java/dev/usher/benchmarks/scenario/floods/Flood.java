package dev.usher.benchmarks.scenario.floods;

import dev.usher.benchmarks.director.FloodedDirectors;
import dev.usher.benchmarks.director.FullDirectors.Limit;
import dev.usher.benchmarks.load.TenantLoad.Habits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One workload of the scenario `floods`. *Immutable.*
///
/// @param limit the rule by which the stub Directors refuse requests; null for real Collectors
/// @param flooders the number of tenants that together send four times the Directors' capacity
/// @param trouble the fault that takes the place of a flood; null for a flood
record Flood(
        String name,
        @Nullable Limit limit,
        Habits habits,
        int flooders,
        int eventLoops,
        int gateways,
        @Nullable FloodTrouble trouble) {
    private static final int SMALL = 2000;

    /// The mean size in bytes of a body that is sent to real Collectors. Small requests would need minutes to
    /// fill a Collector's memory.
    private static final int LARGE = 20_000;

    static final List<Flood> OF_STUBS = List.of(
            new Flood("http", Limit.STEADY, new Habits(false, SMALL, false, false), 1, 1, 1),
            new Flood("grpc-unequal-16-loops", Limit.STEADY, new Habits(true, SMALL, true, false), 2, 16, 1),
            new Flood("http-repeating-two-gateways", Limit.STEADY, new Habits(false, SMALL, true, true), 1, 1, 2),
            new Flood("http-whole-seconds", Limit.WHOLE_SECONDS, new Habits(false, SMALL, false, false), 1, 16, 1),
            new Flood(
                    "grpc-whole-seconds-repeating", Limit.WHOLE_SECONDS, new Habits(true, SMALL, true, true), 2, 1, 1),
            new Flood(
                    "grpc-whole-seconds-two-gateways",
                    Limit.WHOLE_SECONDS,
                    new Habits(true, SMALL, true, false),
                    1,
                    1,
                    2),
            new Flood("quotas", FloodTrouble.OVER_QUOTAS),
            new Flood("blocked-traces", FloodTrouble.BLOCKED_TRACES),
            new Flood("blip", FloodTrouble.BLIP),
            new Flood("outage", FloodTrouble.OUTAGE),
            new Flood("bad-director", FloodTrouble.BAD_DIRECTOR));

    static final List<Flood> OF_COLLECTORS = List.of(
            new Flood("http-collectors", null, new Habits(false, LARGE, false, false), 1, 1, 1),
            new Flood("grpc-collectors-repeating", null, new Habits(true, LARGE, true, true), 2, 1, 1));

    Flood(String name, @Nullable Limit limit, Habits habits, int flooders, int eventLoops, int gateways) {
        this(name, limit, habits, flooders, eventLoops, gateways, null);
    }

    Flood(String name, FloodTrouble trouble) {
        this(name, Limit.STEADY, new Habits(false, SMALL, false, false), 0, 1, 1, trouble);
    }

    /// Returns how many bytes both Directors together process in a second.
    int bytesPerSecond() {
        return FloodedDirectors.REQUESTS_PER_SECOND * habits.bodyBytes();
    }
}
