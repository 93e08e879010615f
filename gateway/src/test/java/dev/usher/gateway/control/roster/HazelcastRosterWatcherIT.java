package dev.usher.gateway.control.roster;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.DirectorRosterEntry.State;
import dev.usher.gateway.core.status.LastReadClusterRoster;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.membership.mesh.SidecarMeshAddress;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.protocol.RosterConstants;
import dev.usher.membership.protocol.proto.DirectorState;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serial;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class HazelcastRosterWatcherIT {

    private static final DirectorName FIRST = new DirectorName("director-1");
    private static final DirectorName THIRD = new DirectorName("director-3");
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final long THREADS_MAX = 20;

    private final Ticker ticker = Ticker.system();
    private final BlockingQueue<LastReadClusterRoster> rosters = new LinkedBlockingQueue<>();
    private final ThreeHazelcastMembers sidecars = new ThreeHazelcastMembers();
    private final HazelcastRosterWatcher watcher = new HazelcastRosterWatcher(sidecars.target(), ticker, rosters::add);

    @AfterEach
    void close() {
        watcher.close();
        sidecars.close();
    }

    @Test
    void reportsMembersAndEntriesFromFirstJoinToLastLeave() throws InterruptedException {
        watcher.start(Timers.on(ForkJoinPool.commonPool()));
        assertThat(await("first reading", roster -> true).connected()).isFalse();
        assertThat(countClientThreads()).as("threads without sidecars").isZero();

        sidecars.joinAll();
        sidecars.publish(1, DirectorState.HEALTHY);
        await("all present", roster -> roster.presentDirectors() == 3 && hasState(roster, FIRST, State.HEALTHY));

        sidecars.publish(1, DirectorState.UPDATING);
        var updating = await("changed entry", roster -> hasState(roster, FIRST, State.UPDATING));
        assertThat(updating.connected()).isTrue();
        assertThat(entry(updating, FIRST).memberPresent()).isTrue();
        assertThat(entry(updating, FIRST).ageKnown()).isTrue();
        assertThat(entry(updating, FIRST).version()).isEqualTo("2.5.0");
        assertThat(countClientThreads()).isBetween(1L, THREADS_MAX);

        sidecars.leave(1);
        await("one member left", roster -> roster.presentDirectors() == 2 && roster.entry(FIRST) == null);

        sidecars.publish(3, DirectorState.HEALTHY);
        await("entry of the third", roster -> hasState(roster, THIRD, State.HEALTHY));
        sidecars.leave(2);
        sidecars.publish(3, DirectorState.DRAINING);
        await(
                "changed entry of the last member",
                roster -> roster.presentDirectors() == 1 && hasState(roster, THIRD, State.DRAINING));
    }

    @Test
    void keepsTheLastEntriesWhileTheClusterIsDown() throws InterruptedException {
        sidecars.joinAll();
        watcher.start(Timers.on(ForkJoinPool.commonPool()));
        sidecars.publish(3, DirectorState.HEALTHY);
        await("all present", roster -> roster.presentDirectors() == 3 && hasState(roster, THIRD, State.HEALTHY));

        sidecars.killAll();

        var disconnected = await("not connected", roster -> !roster.connected());
        assertThat(disconnected.presentDirectors()).isZero();
        assertThat(entry(disconnected, THIRD).state()).isEqualTo(State.HEALTHY);
        assertThat(entry(disconnected, THIRD).memberPresent()).isFalse();

        sidecars.joinAll();
        assertThat(await("all present again", roster -> roster.presentDirectors() == 3)
                        .connected())
                .isTrue();
    }

    @Test
    @Tag("soak")
    void keepsEntriesWhenDirectorsAreReplaced() throws InterruptedException {
        sidecars.joinAll();
        watcher.start(Timers.on(ForkJoinPool.commonPool()));
        sidecars.publish(1, DirectorState.HEALTHY);
        sidecars.publish(3, DirectorState.HEALTHY);
        await(
                "both entries",
                roster -> hasState(roster, FIRST, State.HEALTHY) && hasState(roster, THIRD, State.HEALTHY));
        sidecars.publish(3, DirectorState.DRAINING);
        await("changed entry", roster -> hasState(roster, THIRD, State.DRAINING));
        var all = sidecars.target().sidecars();
        var fourth = new SidecarMeshAddress("director-4", "127.0.0.1", FreePorts.reserveConsecutive(2));

        watcher.updateTarget(target(List.of(all.get(1), all.get(2), fourth)));

        var next = await("no entry of the first", roster -> roster.entry(FIRST) == null);
        assertThat(next.connected()).isTrue();
        assertThat(next.presentDirectors()).isEqualTo(2);
        assertThat(entry(next, THIRD).state()).isEqualTo(State.DRAINING);
        assertThat(entry(next, THIRD).ageKnown()).isTrue();
    }

    @Test
    @Tag("soak")
    void connectsToSidecarsAtTheirNewAddresses() throws InterruptedException {
        var before = sidecars.target().sidecars().stream()
                .map(each -> new SidecarMeshAddress(each.name(), each.address(), FreePorts.reserveConsecutive(2)))
                .toList();
        try (var movedWatcher = new HazelcastRosterWatcher(target(before), ticker, rosters::add)) {
            movedWatcher.start(Timers.on(ForkJoinPool.commonPool()));
            await("not connected at the old addresses", roster -> !roster.connected());
            sidecars.joinAll();

            movedWatcher.updateTarget(sidecars.target());

            assertThat(await("all present", roster -> roster.presentDirectors() == 3)
                            .connected())
                    .isTrue();
        }
    }

    @Test
    @Tag("soak")
    void aClosedWatcherLeavesNoClientThreads() throws InterruptedException {
        sidecars.joinAll();
        for (int round = 0; round < 10; round++) {
            var connected = new CountDownLatch(1);
            var closedWatcher = new HazelcastRosterWatcher(sidecars.target(), ticker, roster -> {
                if (roster.connected()) {
                    connected.countDown();
                }
            });
            closedWatcher.start(Timers.on(ForkJoinPool.commonPool()));
            assertThat(connected.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            closedWatcher.close();
        }

        ConnectionFaults.await("all clients have ended", () -> countClientThreads() == 0);
    }

    @Test
    void hasAClientOnlyWithAPermitAndGivesBothUpWithoutSidecars() throws IOException {
        var permits = new Semaphore(0);
        var time = new FakeTicker();
        int port = FreePorts.reserveConsecutive(2);
        var target = target(List.of(new SidecarMeshAddress("director-1", "127.0.0.1", port)));
        try (var limited = new HazelcastRosterWatcher(target, time, rosters::add, permits)) {
            try (var _ = new ServerSocket(RosterConstants.clientPort(port), 10, InetAddress.getLoopbackAddress())) {
                limited.start(Timers.on(ForkJoinPool.commonPool()));
                Eventually.holds(
                        "refused", LIMIT, () -> limited.rejectionCounts().containsKey("limit"));
                assertThat(countClientThreads()).isZero();

                permits.release();
                limited.updateTarget(target);
                Eventually.holds("a client", LIMIT, () -> countClientThreads() > 0);
                assertThat(permits.availablePermits()).isZero();
            }
            Eventually.holds("no client", LIMIT, () -> {
                time.advance(SidecarPortCheck.SEEN_FOR);
                return permits.availablePermits() == 1 && countClientThreads() == 0;
            });
        }
    }

    @Test
    void deserialisesNoJavaObjects() throws InterruptedException {
        sidecars.joinAll();
        watcher.start(Timers.on(ForkJoinPool.commonPool()));
        sidecars.publish(1, DirectorState.HEALTHY);
        await("entry of the first", roster -> hasState(roster, FIRST, State.HEALTHY));
        DeserialisationDetector.READ.set(0);

        var config = HazelcastClientConfig.of(sidecars.target(), Set.of());
        config.getConnectionStrategyConfig().setAsyncStart(false);
        var attacker = HazelcastClient.newHazelcastClient(config);
        try {
            attacker.<String, Object>getMap(RosterConstants.MAP_NAME).set(FIRST.value(), new DeserialisationDetector());
        } finally {
            attacker.getLifecycleService().terminate();
        }
        sidecars.publish(3, DirectorState.DRAINING);

        var next = await("changed entry of the third", roster -> hasState(roster, THIRD, State.DRAINING));
        assertThat(entry(next, FIRST).state()).isEqualTo(State.HEALTHY);
        assertThat(DeserialisationDetector.READ).hasValue(0);
    }

    private RosterWatchTarget target(List<SidecarMeshAddress> peers) {
        return new RosterWatchTarget(sidecars.target().cluster(), peers, new SidecarToSidecarEncryption.Plaintext());
    }

    private LastReadClusterRoster await(String description, Predicate<LastReadClusterRoster> satisfied)
            throws InterruptedException {
        long start = ticker.nanos();
        while (true) {
            long nanosLeft = LIMIT.toNanos() - (ticker.nanos() - start);
            var roster = rosters.poll(Math.max(nanosLeft, 0), TimeUnit.NANOSECONDS);
            assertThat(roster).as("within %s: %s", LIMIT, description).isNotNull();
            if (satisfied.test(Objects.requireNonNull(roster))) {
                return roster;
            }
        }
    }

    private static boolean hasState(LastReadClusterRoster roster, DirectorName director, State state) {
        var entry = roster.entry(director);
        return entry != null && entry.state() == state;
    }

    private static DirectorRosterEntry entry(LastReadClusterRoster roster, DirectorName director) {
        return Objects.requireNonNull(roster.entry(director));
    }

    /// Counts the threads of all Hazelcast clients that this process has for the cluster.
    private long countClientThreads() {
        var prefix = HazelcastClientConfig.threadNamePrefix(sidecars.target().cluster());
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(prefix))
                .count();
    }

    /// Counts how often it is deserialised.
    private static final class DeserialisationDetector implements Serializable {

        @Serial
        private static final long serialVersionUID = 1;

        static final AtomicInteger READ = new AtomicInteger();

        @Serial
        private void readObject(ObjectInputStream stream) {
            READ.incrementAndGet();
        }
    }
}
