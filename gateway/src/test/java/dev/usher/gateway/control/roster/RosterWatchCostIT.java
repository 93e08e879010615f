package dev.usher.gateway.control.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.membership.app.SidecarCluster;
import dev.usher.membership.app.SidecarCluster.Tls;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Measures the threads and heap that a gateway needs for each watched cluster, with several watchers of
/// one cluster.
@Isolated("counts the threads and the heap of the whole JVM")
@Tag("soak")
@Tag("control")
class RosterWatchCostIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int ADDED_WATCHERS = 5;
    private static final int THREADS_MAX = 20;
    private static final long HEAP_MAX = 3L << 20;

    private final List<HazelcastRosterWatcher> watchers = new ArrayList<>();
    private final AtomicInteger connected = new AtomicInteger();

    @TempDir
    private Path folder;

    @Test
    void anotherWatchedClusterNeedsFewThreadsAndLittleHeap() throws IOException {
        try (var cluster = SidecarCluster.prepare(folder, "cost-it", Tls.OWN_KEYS)) {
            cluster.start(1);
            addWatcher(cluster);
            int threadsBefore = threadCount();
            long heapBefore = usedHeap();

            for (int number = 0; number < ADDED_WATCHERS; number++) {
                addWatcher(cluster);
            }

            double threadsEach = (threadCount() - threadsBefore) / (double) ADDED_WATCHERS;
            long heapEach = (usedHeap() - heapBefore) / ADDED_WATCHERS;
            System.out.printf("one more watched cluster: %.1f threads, %,d bytes of heap%n", threadsEach, heapEach);
            assertThat(threadsEach).isLessThanOrEqualTo(THREADS_MAX);
            assertThat(heapEach).isLessThanOrEqualTo(HEAP_MAX);
        } finally {
            watchers.forEach(HazelcastRosterWatcher::close);
        }
    }

    private void addWatcher(SidecarCluster cluster) {
        var readings = new AtomicInteger();
        var target = new RosterWatchTarget(new ClusterName(cluster.name()), cluster.peers(), cluster.gatewaySecurity());
        var watcher = new HazelcastRosterWatcher(target, Ticker.system(), roster -> {
            if (!roster.entries().isEmpty() && readings.getAndIncrement() == 0) {
                connected.incrementAndGet();
            }
        });
        watchers.add(watcher);
        watcher.start(Timers.on(ForkJoinPool.commonPool()));
        Eventually.holds("the watcher has read an entry", LIMIT, () -> connected.get() == watchers.size());
    }

    private static int threadCount() {
        return ManagementFactory.getThreadMXBean().getThreadCount();
    }

    private static long usedHeap() {
        for (int collection = 0; collection < 3; collection++) {
            System.gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
