package dev.usher.foundation.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.HostLookup;
import dev.usher.foundation.address.TestHostName;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Timers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Health checks of a host whose name is no longer resolved, and whose address another server takes.
class DeletedHostNameIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final TestHostName name = new TestHostName("127.0.0.1");
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final int port = FreePorts.reserveConsecutive(2);

    @AfterEach
    void stop() {
        scheduler.shutdownNow();
    }

    @Test
    void aTargetThatIsDownStaysDownUntilItsNameReturns() throws IOException {
        try (var _ = listen(port + 1);
                var neighbour = new Check(port + 1);
                var check = new Check(port)) {
            check.await(ProbedHealth.DOWN);
            neighbour.await(ProbedHealth.UP);
            name.delete();
            awaitProblem("DNS does not know it");
            check.awaitResults();

            try (var _ = listen(port)) {
                name.set();
                awaitProblem("no name server answers");
                check.awaitResults();
                assertThat(check.health).isEqualTo(ProbedHealth.DOWN);
                assertThat(neighbour.health).isEqualTo(ProbedHealth.UP);
                assertThat(HostLookup.addressesInUse(1_000)).doesNotContainKey(name.toString());

                name.set("127.0.0.1");
                check.await(ProbedHealth.UP);
            }
        }
    }

    @Test
    void aTargetReturnsWhileNameServersAreSilent() throws IOException {
        try (var check = new Check(port)) {
            check.await(ProbedHealth.DOWN);
            name.set();
            awaitProblem("no name server answers");
            check.awaitResults();

            try (var _ = listen(port)) {
                check.await(ProbedHealth.UP);
            }
        }
    }

    private void awaitProblem(String problem) {
        Eventually.holds(problem, LIMIT, () -> problem.equals(name.lookup().problem()));
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 4_000, InetAddress.getLoopbackAddress());
    }

    private final class Check implements ProbeListener, AutoCloseable {
        private final AtomicInteger results = new AtomicInteger();
        private volatile ProbedHealth health = ProbedHealth.UNKNOWN;
        private final PeriodicProbe probe;

        Check(int checkedPort) {
            probe = PeriodicProbe.start(
                    new ProbeTarget.Tcp(name.toString(), checkedPort, null),
                    new ProbeTimeouts(LIMIT, LIMIT.multipliedBy(2)),
                    new ProbeIntervalAndThresholds(Duration.ofMillis(50), 1, 1),
                    Timers.on(scheduler),
                    this);
        }

        void await(ProbedHealth expected) {
            Eventually.holds("it is " + expected, LIMIT, () -> health == expected);
        }

        void awaitResults() {
            int before = results.get();
            Eventually.holds("further checks have run", LIMIT, () -> results.get() > before + 2);
        }

        @Override
        public void onResult(ProbeResult result) {
            results.incrementAndGet();
        }

        @Override
        public void onHealthChanged(ProbedHealth next, ProbeResult result) {
            health = next;
        }

        @Override
        public void close() {
            probe.close();
        }
    }
}
