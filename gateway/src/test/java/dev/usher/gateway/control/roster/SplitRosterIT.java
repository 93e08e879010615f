package dev.usher.gateway.control.roster;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("soak")
class SplitRosterIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final AtomicInteger present = new AtomicInteger();

    @Test
    void aGatewayLeavesALoneMemberForTheLargerPartOfItsCluster() {
        try (var sidecars = new ThreeHazelcastMembers();
                var watcher = new HazelcastRosterWatcher(
                        sidecars.target(), Ticker.system(), roster -> present.set(roster.presentDirectors()))) {
            sidecars.joinApart(List.of(1));
            watcher.start(Timers.on(ForkJoinPool.commonPool()));
            Eventually.holds("the gateway sees one", LIMIT, () -> present.get() == 1);

            sidecars.joinApart(List.of(2, 3));

            Eventually.holds("the gateway sees two", LIMIT, () -> present.get() == 2);
        }
    }
}
