package dev.usher.foundation.probe;

import java.time.Duration;

/// Interval of health checks, and how many results in a row change the health. *Immutable.*
public record ProbeIntervalAndThresholds(Duration interval, int healthyAfter, int unhealthyAfter) {

    public ProbeIntervalAndThresholds {
        if (interval.compareTo(Duration.ofMillis(10)) < 0) {
            throw new IllegalArgumentException("interval: " + interval + " (expected: at least 10ms)");
        }
        check("healthy_after", healthyAfter);
        check("unhealthy_after", unhealthyAfter);
    }

    private static void check(String field, int value) {
        if (value < 1 || value > 100) {
            throw new IllegalArgumentException(field + ": " + value + " (expected: 1..100)");
        }
    }
}
