package dev.usher.gateway.data.director;

import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.exchange.Sender;
import dev.usher.gateway.data.director.ServiceFailureDetector.Failure;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Whether the traffic for one service goes to its fallback. All event loops share it, so they switch together.
///
/// Health checks choose one of the two services. Requests that the chosen service fails go to the other one, if that
/// is up and does not fail them too.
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

    /// Whether the first service was ever up or down. Until then it has not failed, so it need not prove itself.
    private boolean firstWasChecked;

    private final ServiceFailureDetector firstRequests = new ServiceFailureDetector();
    private final ServiceFailureDetector fallbackRequests = new ServiceFailureDetector();
    private final Map<ServiceTarget, Failure> loggedFailures = new HashMap<>();

    /// Whether health checks have chosen the fallback.
    private volatile boolean outage;

    private volatile boolean firstUp;
    private volatile boolean fallbackUp;
    private volatile boolean active;

    public FallbackSwitch(Services services, long nowNanos) {
        this.services = services;
        this.createdNanos = nowNanos;
    }

    public Services services() {
        return services;
    }

    /// Whether the fallback gets traffic, if only that of one sender.
    public boolean isActive() {
        return active;
    }

    /// @param sender null for one of which nothing is known
    public boolean usesFallback(@Nullable Sender sender) {
        boolean chosen = outage;
        boolean turns = detector(chosen).failsFor(sender)
                && isUp(!chosen)
                && !detector(!chosen).failsFor(sender);
        return chosen != turns;
    }

    /// Whether a request shall try the service that it avoids. The fallback is tried only while it is needed.
    public boolean tryStartTrial(Sender sender, boolean atFallback, LongSupplier nowNanos) {
        var avoided = detector(!atFallback);
        return avoided.failsFor(sender)
                && isUp(!atFallback)
                && (atFallback || firstRequests.failsFor(sender))
                && avoided.tryStartTrial(sender, nowNanos.getAsLong());
    }

    public ServiceFailureDetector detector(boolean ofFallback) {
        return ofFallback ? fallbackRequests : firstRequests;
    }

    private boolean isUp(boolean fallback) {
        return fallback ? fallbackUp : firstUp;
    }

    /// Visits the two services, each with its failure or null.
    public void forEachService(BiConsumer<ServiceTarget, @Nullable Failure> action) {
        action.accept(services.first, firstRequests.failure());
        action.accept(services.fallback, fallbackRequests.failure());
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
        firstUp = first == Availability.UP;
        fallbackUp = fallback == Availability.UP;
        boolean next = switch (first) {
            case UP -> outage && firstWasChecked && fallbackUp && nowNanos - lastOutageNanos < RETURN_NANOS;
            case DOWN -> outage || fallbackUp;
            case EMPTY -> outage || fallbackUp && nowNanos - createdNanos >= DISCOVERY_NANOS;
            case UNCHECKED -> outage;
            case DISABLED -> false;
        };
        firstWasChecked |= firstUp || first == Availability.DOWN;
        outage = next && fallback != Availability.DISABLED;
        forEachService(this::logChange);
        var failure = firstRequests.failure();
        setActive(usesFallback(null) || failure != null && usesFallback(failure.only()));
    }

    private void logChange(ServiceTarget service, @Nullable Failure failure) {
        var before = failure == null ? loggedFailures.remove(service) : loggedFailures.put(service, failure);
        if (failure != null && !failure.equals(before)) {
            LOG.log(System.Logger.Level.WARNING, "service {0} {1}", service, failure);
        } else if (failure == null && before != null) {
            LOG.log(System.Logger.Level.INFO, "service {0} serves requests again", service);
        }
    }

    private void setActive(boolean next) {
        if (next && !active) {
            activations.increment();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "service {0} {1}: its traffic goes to the fallback {2}",
                    services.first,
                    firstUp ? "has failed" : "has no Director",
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
