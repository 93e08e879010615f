package dev.usher.gateway.estate.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// Checks that no two Directors of a cluster are out at once, without the rollout's own record: by the states that
/// each gateway shows, and by the Directors' records of their stops and starts. *Thread-safe.*
final class RotationAudit implements AutoCloseable {
    private static final Set<String> TAKEN_OUT = Set.of("draining", "drained", "updating");

    private final Set<String> violations = ConcurrentHashMap.newKeySet();
    private final Map<RestartableGateway, String> ignored = new ConcurrentHashMap<>();
    private final AtomicInteger samples = new AtomicInteger();
    private volatile boolean closed;

    RotationAudit(List<RestartableGateway> gateways, String cluster) {
        for (var gateway : gateways) {
            Thread.ofVirtual().start(() -> {
                while (!closed) {
                    sample(gateway, cluster);
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
                }
            });
        }
    }

    /// Leaves out what `gateway` shows of `director` from now on.
    void ignore(RestartableGateway gateway, String director) {
        ignored.put(gateway, director);
    }

    private void sample(RestartableGateway gateway, String cluster) {
        try {
            var out = gateway.directors(cluster).stream()
                    .filter(director -> TAKEN_OUT.contains(director.getString("state")))
                    .filter(director -> !director.getString("name").equals(ignored.get(gateway)))
                    .map(director -> director.getString("name") + " " + director.getString("state"))
                    .toList();
            samples.incrementAndGet();
            if (out.size() > 1) {
                violations.add(gateway.name() + ": " + out);
            }
        } catch (IllegalStateException _) {
            // The gateway was killed or frozen.
        }
    }

    /// @param lifecycle has no line for the end of a Director that the test has killed
    void assertNeverTwoOut(List<String> lifecycle) {
        assertThat(samples).hasPositiveValue();
        assertThat(violations).as("Directors out of rotation at once").isEmpty();
        var stopped = new HashSet<String>();
        for (var line : lifecycle) {
            var director = line.substring(0, line.indexOf(' '));
            if (line.contains(" down ")) {
                stopped.add(director);
            } else {
                stopped.remove(director);
            }
            assertThat(stopped).as("Directors stopped at once in %s", lifecycle).hasSizeLessThan(2);
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
