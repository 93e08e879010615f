package dev.usher.gateway.data.state;

import dev.usher.gateway.core.config.listener.ServiceTarget;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/// Whether the traffic for one service goes to its fallback. All event loops share it, so they switch together.
/// *Thread-safe:* changes are synchronised.
public final class FallbackSwitch {
    private static final System.Logger LOG = System.getLogger(FallbackSwitch.class.getName());
    private static final long RETURN_NANOS = Duration.ofSeconds(30).toNanos();

    /// The time that a pool has for finding its first Directors.
    private static final long DISCOVERY_NANOS = Duration.ofMillis(1500).toNanos();

    /// Routes with the same two services share a switch.
    public record Services(ServiceTarget first, ServiceTarget fallback) {}

    /// Whether a service can take traffic.
    public enum Availability {
        UP,
        DOWN,
        /// No Director is up, but one awaits its first health check.
        UNCHECKED,
        /// The cluster has no Directors at all.
        EMPTY,
        /// The cluster is disabled or missing.
        DISABLED
    }

    private final Services services;
    private final long createdNanos;
    private final LongAdder activations = new LongAdder();
    private long lastOutageNanos;
    private volatile boolean active;

    public FallbackSwitch(Services services, long nowNanos) {
        this.services = services;
        this.createdNanos = nowNanos;
    }

    public boolean isActive() {
        return active;
    }

    public long activations() {
        return activations.sum();
    }

    /// How often it has switched, in either direction.
    public synchronized long changes() {
        return 2 * activations() - (active ? 1 : 0);
    }

    /// Switches if the two services call for it. While neither is up, the traffic stays where it is.
    public synchronized void update(Availability first, Availability fallback, long nowNanos) {
        if (first != Availability.UP) {
            lastOutageNanos = nowNanos;
        }
        boolean fallbackUp = fallback == Availability.UP;
        boolean next = switch (first) {
            case UP -> active && fallbackUp && nowNanos - lastOutageNanos < RETURN_NANOS;
            case DOWN -> active || fallbackUp;
            case EMPTY -> active || fallbackUp && nowNanos - createdNanos >= DISCOVERY_NANOS;
            case UNCHECKED -> active;
            case DISABLED -> false;
        };
        setActive(next && fallback != Availability.DISABLED);
    }

    private void setActive(boolean next) {
        if (next && !active) {
            activations.increment();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "service {0} has no Director: its traffic goes to the fallback {1}",
                    services.first,
                    services.fallback);
        } else if (active && !next) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "service {0} has left its fallback {1}",
                    services.first,
                    services.fallback);
        }
        active = next;
    }
}
