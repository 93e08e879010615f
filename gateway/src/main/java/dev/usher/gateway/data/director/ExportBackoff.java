package dev.usher.gateway.data.director;

import dev.usher.gateway.core.exchange.HashKeys;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Says when a Device that one endpoint has refused may try it again. Other Devices never wait.
///
/// While the endpoint accepts nothing, it has pauses that grow. In each, a limited number of the refused Devices have
/// one try, in turns. *Thread-safe:* one monitor.
public final class ExportBackoff {

    private static final int DOUBLINGS_MAX = 5;
    private static final int REFUSALS_OF_OUTAGE = 3;
    private static final int TRIES_MAX = 64;
    private static final int DEVICES_MAX = 65_536;

    /// The one with the oldest refusal first.
    private final SequencedMap<Object, Refused> devices = new LinkedHashMap<>();

    private int refusalsInARow;
    private String lastAnswer = "";
    private int pauses;
    private long outageNanos;
    private long pauseEndNanos;

    /// Devices that were last refused before this time have a try left.
    private long turnNanos;

    private int triesLeft;

    private record Refused(long firstNanos, long lastNanos, long untilNanos) {}

    synchronized void onAccepted() {
        refusalsInARow = 0;
        lastAnswer = "";
        pauses = 0;
    }

    /// Notes a refusal that may be part of an outage.
    ///
    /// @param expected whether its Device is known to be refused, so that other messages may well pass
    public synchronized void onRefused(String answer, boolean expected, long nowNanos) {
        lastAnswer = expected ? lastAnswer : answer;
        refusalsInARow = Math.min(refusalsInARow + 1, REFUSALS_OF_OUTAGE);
        if (refusalsInARow < REFUSALS_OF_OUTAGE || isPaused(nowNanos)) {
            return;
        }
        if (pauses == 0) {
            outageNanos = nowNanos;
            turnNanos = nowNanos;
        } else if (triesLeft > 0) {
            turnNanos = pauseEndNanos;
        }
        triesLeft = TRIES_MAX;
        long nanos = Math.min(ExportTimes.WAIT_MAX, ExportTimes.WAIT << Math.min(pauses++, DOUBLINGS_MAX));
        // The jitter keeps gateways out of step.
        pauseEndNanos = nowNanos + nanos - Math.floorMod(HashKeys.mix(nowNanos), nanos / 10);
    }

    public synchronized boolean isPaused(long nowNanos) {
        return pauses > 0 && nowNanos - pauseEndNanos < 0;
    }

    /// Whether `answer` is that of an outage, and so says nothing of its request.
    public synchronized boolean refusesAllWith(String answer) {
        return pauses > 0 && answer.equals(lastAnswer);
    }

    public synchronized boolean isOutage() {
        return pauses > 0;
    }

    /// For how long it has refused everything; negative if it does not.
    public synchronized long outageNanos(long nowNanos) {
        return pauses > 0 ? nowNanos - outageNanos : -1;
    }

    /// Lets a refused Device wait for at least `nanos`.
    public synchronized void delay(Object device, long nanos, long nowNanos) {
        devices.putLast(device, new Refused(refusedSince(device, nowNanos), nowNanos, nowNanos + nanos));
        if (devices.size() > DEVICES_MAX) {
            devices.pollFirstEntry();
        }
    }

    /// A wait that doubles while the Device stays refused.
    public long growingDelay(Object device, long nowNanos) {
        return Math.clamp(nowNanos - refusedSince(device, nowNanos), ExportTimes.WAIT, ExportTimes.WAIT_MAX);
    }

    /// `nowNanos` if it was not refused lately.
    public synchronized long refusedSince(Object device, long nowNanos) {
        var refused = devices.get(device);
        return refused == null || nowNanos - refused.untilNanos > 2 * ExportTimes.WAIT_MAX
                ? nowNanos
                : refused.firstNanos;
    }

    public synchronized void forget(Object device) {
        devices.remove(device);
    }

    /// Whether the Device's own wait goes on.
    public synchronized boolean delays(Object device, long nowNanos) {
        var refused = devices.get(device);
        return refused != null && nowNanos - refused.untilNanos < 0;
    }

    public synchronized boolean holdsBack(Object device, long nowNanos) {
        var refused = devices.get(device);
        return refused != null
                && (nowNanos - refused.untilNanos < 0
                        || isPaused(nowNanos) && (triesLeft <= 0 || refused.lastNanos - turnNanos >= 0));
    }

    /// Notes a request of `device`, and returns whether it is a repeat within an outage.
    public synchronized boolean onTry(Object device) {
        boolean repeat = pauses > 0 && devices.containsKey(device);
        triesLeft -= repeat ? 1 : 0;
        return repeat;
    }
}
