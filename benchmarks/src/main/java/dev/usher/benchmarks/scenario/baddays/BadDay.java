package dev.usher.benchmarks.scenario.baddays;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;

/// The faults of the scenario `bad-days`, in the order in which they run.
enum BadDay {
    STEADY("No fault", 2),
    /// The health endpoints of all Directors answer slowly, for longer than the 10 s for which Usher tolerates
    /// silence.
    SLOW_HEALTH("All health endpoints take 0.6 s, for %d s", 12),
    ALL_SLOW("All Directors take 0.6 s for everything, for %d s", 6),
    PAUSED("One Director is paused for %d s", 2),
    PROXY_PAUSED("The proxy is paused for %d s", 2),
    FULL("One Director is full for %d s", 6),
    ALL_FULL("All Directors are full, at four times their capacity, for %d s", 30),
    /// The name server does not answer, for longer than the 30 s for which Java keeps an address.
    DNS_AWAY("The name server is silent for %d s", 32),
    /// One Director stops gracefully by closing its port. This fault and the next two run late, because the JVM
    /// that replaces the Director is slow at first.
    STOP_CLOSING_PORT("One Director closes its port, finishes its requests, and ends after %d s", 8),
    /// One Director stops gracefully by failing its health check. It stays for 8 s, since HAProxy needs 6 s to
    /// notice and the last request takes another second.
    STOP_FAILING_CHECK("One Director fails its check, finishes its requests, and ends after %d s", 8),
    KILLED("One Director is killed", 3),
    SHORT_IDLE("All Directors close idle connections after 2 s, for %d s", 30),
    /// All Directors move to new addresses, where they stay for the rest of the run.
    ADDRESS_CHANGED("All addresses change, and the old ones end after %d s", 2),
    /// A firewall drops the packets of the open connections to one Director, for the rest of the run. This fault
    /// runs last, because a proxy that keeps those connections in its pool would not be ready for another fault.
    FORGOTTEN("A firewall forgets the connections to one Director, and senders go on for %d s", 35);

    final String title;
    final Duration duration;

    BadDay(String title, int seconds) {
        this.title = title.formatted(seconds);
        this.duration = Duration.ofSeconds(seconds);
    }

    static BadDay named(String name) {
        return Arrays.stream(values())
                .filter(day -> day.key().equals(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("--only: %s (expected: some of %s)"
                        .formatted(
                                name, Arrays.stream(values()).map(BadDay::key).toList())));
    }

    boolean endsOneDirector() {
        return this == STOP_CLOSING_PORT || this == STOP_FAILING_CHECK || this == KILLED;
    }

    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
