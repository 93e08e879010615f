package dev.usher.gateway.data.delivery.simulation;

import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.data.director.CloseJudge;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.testkit.SampleClusters;
import java.util.ArrayList;
import java.util.List;

/// One process's health checks of one Director. It also works out, apart from the gateway's code, which losses that
/// process had no means to notice.
final class SimulatedHealth {
    static final int TICK_MILLIS = 100;

    private static final int TICKS_PER_CHECK = 5;
    private static final int SILENT_CHECKS_MAX = 8;
    private static final List<Director> CONFIGURED = SampleClusters.directors(4);

    final SimulatedCollector director;
    final EndpointHealth endpoint;

    private final SimulatedWorld world;
    private final List<Doubted> doubted = new ArrayList<>();
    private long healthyMillis;
    private int ticks;
    private DirectorHealth lastResult = DirectorHealth.UNKNOWN;
    private int sameResults;

    /// @param direct whether it was sent as it came, and so is in no spool
    private record Doubted(MessageAudit.Message message, int sends, boolean byUdp, boolean direct, long untilMillis) {}

    SimulatedHealth(SimulatedWorld world, SimulatedCollector director) {
        this.world = world;
        this.director = director;
        this.ticks = world.random.nextInt(TICKS_PER_CHECK);
        this.endpoint = new DirectorStateRegistry()
                .of(CONFIGURED.get(director.index))
                .endpoint(new EndpointHealth.Address(SampleClusters.HTTP, "127.0.0.1", director.index + 1));
    }

    DirectorHealth health() {
        return endpoint.director().checkedHealth();
    }

    /// Returns whether the Director has just been found down.
    boolean check() {
        if (++ticks % TICKS_PER_CHECK != 0) {
            return false;
        }
        var result = switch (director.condition) {
            case DEAD -> DirectorHealth.DOWN;
            case PAUSED -> world.setup.tcpCheck() ? DirectorHealth.UP : DirectorHealth.SILENT;
            case SLOW -> DirectorHealth.SLOW;
            case RUNNING, REFUSING, PROXY_WITHOUT_COLLECTOR -> DirectorHealth.UP;
        };
        sameResults = result == lastResult ? sameResults + 1 : 1;
        lastResult = result;
        endEjection();
        var next =
                result == DirectorHealth.SILENT && (sameResults > SILENT_CHECKS_MAX || health() == DirectorHealth.DOWN)
                        ? DirectorHealth.DOWN
                        : result;
        if (next == health() || sameResults < 2 && health() != DirectorHealth.UNKNOWN) {
            return false;
        }
        world.note("checked as " + next, director);
        endpoint.director().updateHealthCheckStatus(new DirectorRuntimeState.HealthStatus(next, "", 0));
        if (next != DirectorHealth.UP) {
            world.excuses.onFailureShown(director);
        }
        return next == DirectorHealth.DOWN;
    }

    private void endEjection() {
        var ejection = endpoint.ejection();
        if (ejection != null
                && world.time.nanos() - ejection.sinceNanos() > 500_000_000
                && (ejection.udp() ? director.hasUdpPort() : director.accepts())
                && endpoint.judge().status().phase() != CloseJudge.Phase.FAILING) {
            world.note("ejection ended", director);
            endpoint.endEjection(ejection);
        }
    }

    void eject(String reason) {
        world.note(reason, director);
        endpoint.ejectUnreachable(reason, world.time.nanos());
    }

    /// Notes a message that no close will confirm.
    void doubt(MessageAudit.Message message, boolean byUdp, boolean direct) {
        int millis = byUdp ? datagramDoubtMillis() : world.setup.confirmTimeoutMillis();
        doubted.add(new Doubted(
                message,
                message.sends,
                byUdp,
                direct && health() != DirectorHealth.SLOW,
                healthyMillis + millis - 2 * TICK_MILLIS));
    }

    int datagramDoubtMillis() {
        return world.setup.tcpCheck() ? 60_000 : 3_000;
    }

    /// To be called before the gateway looks at the Director.
    void watch(int passedMillis, boolean inRotation) {
        if (doubted.isEmpty()) {
            return;
        }
        if (health() == DirectorHealth.DOWN || health() == DirectorHealth.SILENT) {
            onFailureShown(health() == DirectorHealth.SILENT);
        } else if (health() == DirectorHealth.SLOW) {
            // A listener that ends takes this for a failure, and spools them.
            doubted.replaceAll(each -> new Doubted(each.message, each.sends, each.byUdp, false, each.untilMillis));
        } else if (health() == DirectorHealth.UP) {
            healthyMillis += passedMillis;
            boolean drained = !inRotation && endpoint.ejection() == null;
            doubted.removeIf(each -> age(each, drained));
        }
    }

    private boolean age(Doubted each, boolean drained) {
        if (each.sends != each.message.sends || each.message.read && !each.direct) {
            return true;
        }
        if (drained || healthyMillis >= each.untilMillis) {
            world.audit.allowLoss(
                    each.message,
                    drained ? GuaranteeException.FAILURE_AFTER_A_DRAIN : GuaranteeException.UNNOTICED_FAILURE);
        }
        boolean over = healthyMillis >= each.untilMillis + datagramDoubtMillis() / 3;
        each.message.settled = over && each.direct;
        return over;
    }

    void onFailureShown(boolean onlyToUdp) {
        doubted.removeIf(each -> {
            if (each.byUdp && each.sends == each.message.sends) {
                world.audit.onFailureShown(each.message);
            }
            return each.byUdp || !onlyToUdp;
        });
    }

    /// The gateway ends, or has ended its replay.
    void onStop() {
        if (health() == DirectorHealth.UP) {
            doubted.forEach(each -> world.audit.allowLoss(each.message, GuaranteeException.FAILURE_AFTER_A_STOP));
        }
    }
}
