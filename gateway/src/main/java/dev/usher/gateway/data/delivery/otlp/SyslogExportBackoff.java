package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.data.delivery.otlp.SyslogExportBudget.Purpose;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/// Says when a Device whose OTLP export one endpoint has refused may try that endpoint again.
///
/// While the endpoint accepts nothing, it has pauses that grow. In each pause, up to 64 of the refused Devices have one
/// try, in turns. If the endpoint pushes back, the number of tries halves with each pause, because a limit may count
/// the requests that it refuses. *Thread-safe:* one monitor.
final class SyslogExportBackoff {

    private static final int DOUBLINGS_MAX = 5;
    private static final int REFUSALS_OF_OUTAGE = 3;
    private static final int TRIES_MAX = 64;
    private static final int DEVICES_MAX = 65_536;

    /// The Devices that were refused, with their waits, in the order of their latest refusals, the oldest first.
    private final SequencedMap<Object, Refused> devices = new LinkedHashMap<>();

    /// The tries of the present outage for each purpose of a request. After push-backs each purpose has tries of
    /// its own, so that refused Devices do not take the few tries from Devices which are more likely to pass.
    private final Map<Purpose, Turns> turnsByPurpose = new EnumMap<>(Purpose.class);

    private int refusalsInARow;
    private String lastAnswer = "";
    private int pauses;
    private long outageNanos;
    private long pauseEndNanos;

    /// Whether the endpoint's last refusal was one that a limit or an overload may give.
    private boolean mayBeLimit;

    /// Whether more than a few Devices, other than suspects, have competed for the tries of the present outage.
    private boolean hasWaitingDevices;

    private record Refused(long firstNanos, long lastNanos, long untilNanos) {}

    /// Counts the tries that the requests of one purpose have used in an outage.
    private static final class Turns {
        /// The start of the current round of tries. Devices that were last refused before this time have a
        /// try left.
        long roundNanos;

        int triesInPause;

        /// Whether a Device has found no try left in the present pause, so that the round has to go on.
        boolean hasWaiting;

        void beginPause(long lastEndNanos) {
            roundNanos = hasWaiting || triesInPause >= TRIES_MAX ? roundNanos : lastEndNanos;
            hasWaiting = false;
            triesInPause = 0;
        }
    }

    synchronized void onAccepted() {
        refusalsInARow = 0;
        lastAnswer = "";
        pauses = 0;
    }

    synchronized void onRefusalSeen(boolean mayComeFromLimit) {
        mayBeLimit = mayComeFromLimit;
    }

    /// Returns how long the endpoint has refused everything, if its last refusal is one that a limit or an
    /// overload may give; else a negative number.
    synchronized long pushBackNanos(long nowNanos) {
        return mayBeLimit ? outageNanos(nowNanos) : -1;
    }

    synchronized boolean hasWaitingDevices() {
        return hasWaitingDevices;
    }

    /// Counts a refusal that may be part of an outage. From the third in a row on, a refusal begins a pause unless
    /// one is running.
    ///
    /// @param expected whether the request's Device is known to be refused, so that other messages may well pass
    synchronized void onRefused(String answer, boolean expected, long nowNanos) {
        lastAnswer = expected ? lastAnswer : answer;
        refusalsInARow = Math.min(refusalsInARow + 1, REFUSALS_OF_OUTAGE);
        if (refusalsInARow == REFUSALS_OF_OUTAGE && !isPaused(nowNanos)) {
            beginPause(nowNanos);
        }
    }

    private void beginPause(long nowNanos) {
        if (pauses == 0) {
            outageNanos = nowNanos;
            hasWaitingDevices = false;
            pauseEndNanos = nowNanos;
            turnsByPurpose.clear();
        }
        for (var purpose : Purpose.values()) {
            turnsByPurpose.computeIfAbsent(purpose, _ -> new Turns()).beginPause(pauseEndNanos);
        }
        long nanos = Math.min(SyslogExportTimes.WAIT_MAX, SyslogExportTimes.WAIT << Math.min(pauses++, DOUBLINGS_MAX));
        // The jitter keeps gateways out of step.
        pauseEndNanos = nowNanos + nanos - Math.floorMod(HashKeys.mix(nowNanos), nanos / 10);
    }

    synchronized boolean isPaused(long nowNanos) {
        return pauses > 0 && nowNanos - pauseEndNanos < 0;
    }

    /// How long the present pause still lasts; 0 if there is none.
    synchronized long pauseLeftNanos(long nowNanos) {
        return isPaused(nowNanos) ? pauseEndNanos - nowNanos : 0;
    }

    /// Whether the endpoint is in an outage in which it gives `answer` to everything, so that the answer says
    /// nothing of its request.
    synchronized boolean refusesAllWith(String answer) {
        return pauses > 0 && answer.equals(lastAnswer);
    }

    synchronized boolean isOutage() {
        return pauses > 0;
    }

    /// Returns how long the endpoint has refused everything; negative if it does not.
    synchronized long outageNanos(long nowNanos) {
        return pauses > 0 ? nowNanos - outageNanos : -1;
    }

    /// Records a refusal of `device`, and makes that Device wait for at least `nanos`.
    synchronized void delay(Object device, long nanos, long nowNanos) {
        devices.putLast(device, new Refused(refusedSince(device, nowNanos), nowNanos, nowNanos + nanos));
        if (devices.size() > DEVICES_MAX) {
            devices.pollFirstEntry();
        }
    }

    /// Returns a wait for `device` that equals the time for which it has been refused, from 1 s to 30 s. So the
    /// wait doubles while the Device stays refused.
    long growingDelay(Object device, long nowNanos) {
        return Math.clamp(
                nowNanos - refusedSince(device, nowNanos), SyslogExportTimes.WAIT, SyslogExportTimes.WAIT_MAX);
    }

    /// Returns since when the endpoint has kept refusing `device`, or `nowNanos` if it has not refused that Device
    /// lately.
    synchronized long refusedSince(Object device, long nowNanos) {
        var refused = devices.get(device);
        return refused == null || nowNanos - refused.untilNanos > 2 * SyslogExportTimes.WAIT_MAX
                ? nowNanos
                : refused.firstNanos;
    }

    synchronized void forget(Object device) {
        devices.remove(device);
    }

    /// Whether the wait that [#delay] has set for `device` is still running.
    synchronized boolean delays(Object device, long nowNanos) {
        var refused = devices.get(device);
        return refused != null && nowNanos - refused.untilNanos < 0;
    }

    /// Whether a refused Device waits, for its own delay or for its turn in an outage.
    synchronized boolean holdsBack(Object device, Purpose purpose, long nowNanos) {
        var refused = devices.get(device);
        if (refused == null) {
            return false;
        }
        continueOutage(nowNanos);
        boolean delayed = nowNanos - refused.untilNanos < 0;
        if (delayed || !isPaused(nowNanos)) {
            return delayed;
        }
        var turns = turnsOf(purpose);
        if (refused.lastNanos - turns.roundNanos >= 0) {
            return true;
        }
        boolean waits = lacksTry(purpose);
        turns.hasWaiting |= waits;
        return waits;
    }

    /// Whether an extra request, one beside the full batch, may go now. In an outage of push-backs each needs one
    /// of the pause's tries, also the request of a new Device.
    synchronized boolean admitsExtra(Purpose purpose, long nowNanos) {
        continueOutage(nowNanos);
        return pauses == 0 || !mayBeLimit || !lacksTry(purpose);
    }

    synchronized void onExtraSent(Purpose purpose) {
        if (pauses > 0) {
            turnsOf(purpose).triesInPause++;
        }
    }

    /// Begins the next pause if the last one has ended in an outage of push-backs. In a gap between pauses, all
    /// Devices would send at once.
    private void continueOutage(long nowNanos) {
        if (pauses > 0 && mayBeLimit && !isPaused(nowNanos)) {
            beginPause(nowNanos);
        }
    }

    private Turns turnsOf(Purpose purpose) {
        return Objects.requireNonNull(turnsByPurpose.get(mayBeLimit ? purpose : Purpose.DIVISION));
    }

    /// Whether `purpose` has used all tries of the present pause. The first two pauses have 64 tries, and after
    /// push-backs their number then halves down to two.
    private boolean lacksTry(Purpose purpose) {
        int halvings = mayBeLimit ? Math.clamp(pauses - 2, 0, DOUBLINGS_MAX) : 0;
        boolean lacks = turnsOf(purpose).triesInPause >= TRIES_MAX >> halvings;
        // Even a few Devices lack the last two tries, and those Devices cause no burst when the outage ends.
        hasWaitingDevices |= lacks && purpose != Purpose.SUSPECT && halvings < DOUBLINGS_MAX;
        return lacks;
    }

    /// Whether a request of `device` would be a repeat within an outage.
    synchronized boolean isRepeatInOutage(Object device) {
        return pauses > 0 && devices.containsKey(device);
    }
}
