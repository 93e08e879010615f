package dev.usher.gateway.data.director.health;

import dev.usher.foundation.probe.ProbeListener;
import dev.usher.foundation.probe.ProbeResult;
import dev.usher.foundation.probe.ProbedHealth;
import dev.usher.foundation.probe.RepeatedCheck;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.DirectorRuntimeState.HealthStatus;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.director.EndpointHealth.Ejection;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Checks the health of one Director and records whether it is up or down; restores its endpoints that live
/// traffic has ejected.
///
/// *Thread-safe:* its fields are guarded by its own lock, which is not held while it calls listeners.
final class DirectorHealthMonitor implements ProbeListener {

    private static final Logger LOG = System.getLogger(DirectorHealthMonitor.class.getName());

    /// Failed requests bring the next check forward, but not more often than this.
    private static final long EARLY_CHECK_INTERVAL_NANOS =
            Duration.ofMillis(100).toNanos();

    private final DirectorRuntimeState director;
    private final HealthCheckTargetAndSchedule check;
    private final HealthMonitorDependencies dependencies;
    private final ConcurrentHashMap<EndpointHealth, EjectedEndpointRecovery> recoveries;
    private @Nullable RepeatedCheck running;
    private long lastEarlyCheckNanos;

    private DirectorHealthMonitor(
            DirectorRuntimeState director,
            HealthCheckTargetAndSchedule check,
            ConcurrentHashMap<EndpointHealth, EjectedEndpointRecovery> recoveries,
            HealthMonitorDependencies dependencies) {
        this.director = director;
        this.check = check;
        this.recoveries = recoveries;
        this.dependencies = dependencies;
        this.lastEarlyCheckNanos = dependencies.ticker().nanos() - EARLY_CHECK_INTERVAL_NANOS;
    }

    static DirectorHealthMonitor start(
            DirectorRuntimeState director, HealthCheckTargetAndSchedule check, HealthMonitorDependencies dependencies) {
        return new DirectorHealthMonitor(director, check, new ConcurrentHashMap<>(), dependencies).startChecks();
    }

    /// Stops this monitor and starts one with `newCheck`. The known health stays if the target stays the
    /// same.
    DirectorHealthMonitor replaceCheck(HealthCheckTargetAndSchedule newCheck) {
        stopChecks();
        if (!check.hasSameTarget(newCheck)) {
            director.updateHealthCheckStatus(HealthStatus.NOT_CHECKED);
        }
        recoveries.forEach((endpoint, recovery) -> recovery.replaceCheck(newCheck.checkFor(endpoint.address())));
        return new DirectorHealthMonitor(director, newCheck, recoveries, dependencies).startChecks();
    }

    private synchronized DirectorHealthMonitor startChecks() {
        running = dependencies.scheduler().start(check, this);
        return this;
    }

    /// Stops the checks of the Director and of its ejected endpoints.
    void stop() {
        stopChecks();
        recoveries.values().forEach(EjectedEndpointRecovery::stop);
    }

    private synchronized void stopChecks() {
        if (running != null) {
            running.close();
            running = null;
        }
    }

    /// Stops checking ejected endpoints that the Director no longer has.
    void forgetRemovedEndpoints() {
        recoveries.entrySet().removeIf(entry -> {
            boolean removed = !director.hasEndpoint(entry.getKey());
            if (removed) {
                entry.getValue().stop();
            }
            return removed;
        });
    }

    HealthCheckTargetAndSchedule check() {
        return check;
    }

    /// Runs the next check at once, as a request to the Director failed.
    synchronized void requestFailed() {
        long now = dependencies.ticker().nanos();
        if (now - lastEarlyCheckNanos >= EARLY_CHECK_INTERVAL_NANOS) {
            lastEarlyCheckNanos = now;
            checkNow();
        }
    }

    /// Live traffic has just ejected `endpoint`: reports that, and checks when it may take requests again.
    void endpointEjected(EndpointHealth endpoint, Ejection ejection) {
        if (!director.hasEndpoint(endpoint)) {
            return;
        }
        // Before the checks start: they may report the recovery at once.
        report(endpoint, false, ejection.reason());
        recoveries
                .computeIfAbsent(
                        endpoint,
                        ejected -> new EjectedEndpointRecovery(ejected, dependencies, this::onEndpointRecovered))
                .begin(check.checkFor(endpoint.address()));
        checkNow();
    }

    private void onEndpointRecovered(EndpointHealth endpoint, ProbeResult result) {
        report(endpoint, true, reason(result, check.checkFor(endpoint.address())));
    }

    @Override
    public void onResult(ProbeResult result) {
        director.recordCheck(result.ok());
    }

    @Override
    public boolean healthKnown() {
        return director.checkedHealth() != DirectorHealth.UNKNOWN;
    }

    @Override
    public boolean takeTrafficAnswered() {
        return director.takeTrafficAnswered();
    }

    @Override
    public void onHealthChanged(ProbedHealth health, ProbeResult result) {
        var next = switch (health) {
            case UNKNOWN ->
                throw new IllegalStateException("health of " + director + ": UNKNOWN (expected: a known one)");
            case UP -> DirectorHealth.UP;
            case SLOW -> DirectorHealth.SLOW;
            case SILENT -> DirectorHealth.SILENT;
            case DOWN -> DirectorHealth.DOWN;
        };
        // New check settings do not give a Director that is down another silence timeout.
        boolean staysDown = next == DirectorHealth.SILENT && director.checkedHealth() == DirectorHealth.DOWN;
        if (!staysDown && recordHealth(next, result)) {
            report(health.name().toLowerCase(Locale.ROOT), next == DirectorHealth.UP, reason(result, check));
            if (next == DirectorHealth.DOWN) {
                dependencies.onDown().accept(director, cause(result));
            }
        }
    }

    /// @return whether the health changed
    private synchronized boolean recordHealth(DirectorHealth health, ProbeResult result) {
        if (running == null || director.checkedHealth() == health) {
            return false;
        }
        director.updateHealthCheckStatus(new HealthStatus(
                health, reason(result, check), dependencies.ticker().nanos()));
        if (health == DirectorHealth.DOWN) {
            // From now on these checks also decide about the endpoint whose port they check.
            recoveries.forEach((endpoint, recovery) -> {
                if (check.targets(endpoint.address()) && !endpoint.showsNoCollector()) {
                    recovery.stop();
                    endpoint.reset();
                }
            });
        }
        return true;
    }

    private void report(EndpointHealth endpoint, boolean healthy, String reason) {
        var service = endpoint.address().service();
        report(healthy ? "taking requests for " + service + " again" : "ejected for " + service, healthy, reason);
    }

    private void report(String state, boolean healthy, String reason) {
        LOG.log(healthy ? Level.INFO : Level.WARNING, "director {0} is {1}: {2}", director, state, reason);
        dependencies.onChange().run();
    }

    private synchronized void checkNow() {
        if (running != null) {
            running.checkNow();
        }
    }

    private static String reason(ProbeResult result, HealthCheckTargetAndSchedule check) {
        if (result.ok() && !check.probes()) {
            return "assumed for " + check.hostAndPort() + ", as health.check is none";
        }
        var cause = result.cause().name().toLowerCase(Locale.ROOT);
        return result.ok() && result.durationNanos() <= check.timeouts().slow().toNanos()
                ? cause + " " + check.hostAndPort()
                : cause + " " + check.hostAndPort() + ", " + result.description();
    }

    private static RejectionCause cause(ProbeResult result) {
        return result.cause() == ProbeResult.Cause.TIMEOUT
                ? RejectionCause.DIRECTOR_TIMEOUT
                : RejectionCause.DIRECTOR_RESET;
    }
}
