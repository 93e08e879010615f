package dev.usher.gateway.data.delivery.tcp;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.data.delivery.queue.ConfirmationSchedule;
import java.util.concurrent.TimeUnit;

/// All times by which closes are judged, in nanoseconds. *Immutable.*
///
/// @param outlive an endpoint that fails ends all connections within this time, and rejects a message within it
/// @param proof how old a monitor must get. HAProxy without its collector keeps a connection for 3 s.
/// @param stagger between the openings of two monitors
/// @param silence an endpoint that leaves a question unanswered for this long hangs
/// @param longSilence the same where messages have nowhere else to go
record CloseTimes(long outlive, long proof, long stagger, long silence, long longSilence) {

    static final long TICK = millis(100);

    /// Between the last message and the end of the output. syslog-ng at its limit has rejected a connection by then.
    static final long QUIET = millis(10);

    /// Between attempts. An answer that takes this much longer than usual shows a pause.
    static final long RETRY = millis(1_000);

    static final long PROOF = ConfirmationSchedule.YOUNG_NANOS;

    /// HAProxy tries for 20 s to reach a machine that is gone.
    static final long GIVE_UP_MAX = millis(25_000);

    /// A monitor is replaced at this age, before a firewall forgets it. The judge rests when it was unused as long.
    static final long MONITOR_MAX = millis(40_000);

    /// An endpoint that has been ejected for this long gets traffic again, and with that a new trial.
    static final long FAILING_MAX = millis(600_000);

    private static final long OUTLIVE = millis(500);

    static CloseTimes of(SyslogSettings settings, HealthSettings health) {
        long silence = Math.max(health.silenceTimeout().toNanos(), PROOF);
        long longSilence = Math.max(GIVE_UP_MAX, settings.confirmTimeout().toNanos());
        return new CloseTimes(OUTLIVE, PROOF, 3 * OUTLIVE, silence, longSilence);
    }

    /// For a collector that ends a connection after `idleNanos` without a message.
    CloseTimes within(long idleNanos) {
        return new CloseTimes(
                Math.min(outlive, idleNanos / 5),
                Math.min(proof, idleNanos / 2),
                Math.min(stagger, idleNanos / 5 * 2),
                silence,
                longSilence);
    }

    private static long millis(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
