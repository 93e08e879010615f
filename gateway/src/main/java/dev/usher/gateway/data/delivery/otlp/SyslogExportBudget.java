package dev.usher.gateway.data.delivery.otlp;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Limits the extra OTLP requests that one endpoint gets. An extra request goes beside the *full batch*, which has the
/// messages of all other Devices, and only serves to find out what the endpoint refuses.
///
/// The budget is a bucket of 64 permits. An extra request holds a permit while it is in flight, and spends it if the
/// endpoint pushes back. Once the endpoint has shown a limit, every extra request spends its permit, and permits come
/// back slowly.
///
/// The budget also has the pauses in which all Devices wait. Those follow a push-back, and in a cool-down they follow
/// each small full batch. *Thread-safe:* all event loops share it.
final class SyslogExportBudget {
    private static final int PERMITS = 64;
    private static final int PERMITS_A_SECOND = 64;

    /// The permits that searches and suspects must leave to the other Devices. At a limit they leave only one, as
    /// it would take long to save up more.
    private static final int RESERVED_PERMITS = 16;

    /// The level to which time alone fills the bucket once the endpoint has shown a limit. Solo requests get only
    /// the permits that accepted full batches add above it.
    private static final int LIMITED_PERMITS = 24;

    private static final int LIMITED_PERMITS_A_SECOND = 4;

    /// The level to which time fills the bucket in a cool-down. It is low, because a burst of searches would make
    /// the endpoint refuse everything again.
    private static final int COOL_DOWN_PERMITS = 4;

    /// The permits that come back during a cool-down in the time of one pause between full batches.
    private static final double COOL_DOWN_PERMITS_A_GAP = 2;

    private static final double PERMITS_OF_ACCEPTANCE = 1.0 / 8;

    private static final int PAUSES_PER_SEARCH = 3;

    private volatile int pauses;
    private double permits = PERMITS;
    private long filledNanos;
    private int inFlight;
    private volatile @Nullable Long limitNanos;
    private volatile @Nullable Long coolDownNanos;
    private @Nullable Long largeBatchNanos;
    private volatile @Nullable Pause pause;
    private @Nullable Repeat lastRepeat;
    private @Nullable Shortage shortage;

    enum Purpose {
        /// The request sends one Device alone to see that it is accepted, since the answer to a shared
        /// request may not tell.
        SOLO,
        /// The request sends some Devices of a refused request, to find the Device that has caused the
        /// refusal. A search among one Device's messages has this purpose too if it has met a
        /// push-back.
        DIVISION,
        /// The request serves to find which messages of a Device get an answer that no limit gives, or
        /// it sends alone a Device of which a message was lately set aside.
        SEARCH,
        /// The request sends, or searches, the messages of a Device that is known to be refused, or it
        /// replays messages that were set aside.
        SUSPECT
    }

    /// A time in which all Devices wait.
    ///
    /// @param asked whether the pause must run to its end, as when the endpoint has named the time
    private record Pause(long endNanos, boolean asked) {}

    private record Repeat(Object device, long nanos) {}

    private record Shortage(long firstNanos, long lastNanos) {}

    /// Takes a permit for one extra request, and returns false if none is available for `purpose`. After a success
    /// the caller must call [#release].
    synchronized boolean tryAcquire(Purpose purpose, long nowNanos) {
        fill(nowNanos);
        int left = switch (purpose) {
            case SOLO -> isLimited(nowNanos) ? LIMITED_PERMITS : 0;
            case DIVISION -> 0;
            case SEARCH, SUSPECT -> isLimited(nowNanos) ? 1 : RESERVED_PERMITS;
        };
        if (permits - inFlight - 1 < left) {
            return false;
        }
        inFlight++;
        return true;
    }

    synchronized void release() {
        inFlight--;
    }

    /// Adds the permits that have come back since the last call. None come back in a pause. `nowNanos` may lie
    /// before the last call, as the clock of one event loop can be behind that of another.
    private void fill(long nowNanos) {
        if (permits < PERMITS && nowNanos - filledNanos < 0) {
            return;
        }
        var last = pause;
        long nanos = Math.min(nowNanos - filledNanos, last == null ? Long.MAX_VALUE : nowNanos - last.endNanos);
        double seconds = Math.max(0, nanos) / 1e9;
        double gapSeconds = coolDownGapNanos(nowNanos) / 1e9;
        double rate = Math.min(LIMITED_PERMITS_A_SECOND, COOL_DOWN_PERMITS_A_GAP / gapSeconds);
        int level = gapSeconds > 0 ? COOL_DOWN_PERMITS : LIMITED_PERMITS;
        double filled = isLimited(nowNanos)
                ? Math.min(level + inFlight, permits + seconds * rate)
                : permits + seconds * PERMITS_A_SECOND;
        permits = Math.clamp(filled, permits, PERMITS);
        filledNanos = nowNanos;
    }

    synchronized void onExtraAnswered(boolean pushedBack, long nowNanos) {
        fill(nowNanos);
        permits -= pushedBack || isLimited(nowNanos) ? 1 : 0;
        shortage = pushedBack ? null : shortage;
    }

    /// Notes that the endpoint has accepted a full batch, which adds an eighth of a permit. It also ends a pause
    /// that was not asked for, since an endpoint that limits its concurrent requests has room again.
    ///
    /// In a cool-down, a pause lets the next batch gather messages. A larger batch causes a shorter pause, so that
    /// no queue overflows. The small rest that directly follows a large batch causes none.
    ///
    /// @param fullness from 0 for an empty batch to 1 for a large one
    synchronized void onFullBatchAccepted(double fullness, long nowNanos) {
        permits = Math.min(PERMITS, permits + PERMITS_OF_ACCEPTANCE);
        if (isPaused(nowNanos) && !Objects.requireNonNull(pause).asked) {
            pause = new Pause(nowNanos, false);
        }
        largeBatchNanos = fullness >= 1 ? Long.valueOf(nowNanos) : largeBatchNanos;
        long gapNanos = (long) (coolDownGapNanos(nowNanos) * (1 - fullness));
        if (gapNanos > 0 && (largeBatchNanos == null || nowNanos - largeBatchNanos > SyslogExportTimes.HEAD_START)) {
            pause(gapNanos, false, nowNanos);
        }
    }

    /// Returns the pause that follows an empty full batch. It shrinks during a cool-down, and is 0 outside one.
    long coolDownGapNanos(long nowNanos) {
        var start = coolDownNanos;
        double left = start == null ? 0 : 1 - (double) (nowNanos - start) / SyslogExportTimes.COOL_DOWN;
        return (long) (Math.max(0, left) * SyslogExportTimes.COOL_DOWN_GAP);
    }

    /// Makes all Devices wait for `nanos`, so that they share the next request. Each new pause takes one of the
    /// permits that solo requests may use.
    synchronized void pause(long nanos, boolean asked, long nowNanos) {
        if (!isPaused(nowNanos)) {
            fill(nowNanos);
            pauses = (pauses + 1) % PAUSES_PER_SEARCH;
            permits -= permits > LIMITED_PERMITS ? 1 : 0;
        }
        if (!isPaused(nowNanos + nanos)) {
            pause = new Pause(nowNanos + nanos, asked);
        }
    }

    /// Whether a backlog must still wait because of the last pause. After a pause, repeats have a head start over
    /// new messages, and after every third pause, searches have one over both. Else the same backlog could always
    /// take the endpoint's last room.
    boolean holdsBack(boolean repeat, boolean search, long nowNanos) {
        int ahead = search ? 0 : (repeat ? 0 : 1) + (pauses == 0 ? 1 : 0);
        return isPaused(nowNanos - ahead * SyslogExportTimes.HEAD_START);
    }

    /// Whether the latest pause of all Devices ends after `nanos`. For a time in the past, that tells whether there
    /// has been a pause since.
    boolean isPaused(long nanos) {
        var last = pause;
        return last != null && nanos - last.endNanos < 0;
    }

    /// Notes that the endpoint has accepted messages which it had pushed back. That shows a limit of the endpoint
    /// if it concerns several Devices; for one Device, the limit may be that Device's own.
    ///
    /// @param alone whether `device` had the refused request to itself
    synchronized void onRepeatAccepted(Object device, boolean alone, long nowNanos) {
        if (!alone || followsRepeatOfAnother(device, nowNanos)) {
            onLimitShown(nowNanos);
        }
        lastRepeat = alone ? new Repeat(device, nowNanos) : null;
    }

    synchronized void onPushedBackAlone(Object device, long nowNanos) {
        if (followsRepeatOfAnother(device, nowNanos)) {
            onLimitShown(nowNanos);
            lastRepeat = null;
        }
    }

    private boolean followsRepeatOfAnother(Object device, long nowNanos) {
        return lastRepeat != null
                && !lastRepeat.device.equals(device)
                && nowNanos - lastRepeat.nanos < SyslogExportTimes.WORKING;
    }

    /// Notes the first acceptance after a ban, a long time in which the endpoint has pushed back on everything.
    /// That shows a limit, and the bucket starts empty, so that the Devices which have waited share the full batch.
    ///
    /// @param coolsDown whether the rate of full batches has to rise slowly too
    synchronized void onBanEnded(boolean coolsDown, long nowNanos) {
        onLimitShown(nowNanos);
        permits = 0;
        coolDownNanos = coolsDown ? Long.valueOf(nowNanos) : coolDownNanos;
    }

    /// Records that the endpoint has shown a limit now. A cool-down that is running begins anew.
    private void onLimitShown(long nowNanos) {
        fill(nowNanos);
        limitNanos = nowNanos;
        coolDownNanos = coolDownGapNanos(nowNanos) > 0 ? Long.valueOf(nowNanos) : null;
    }

    boolean isLimited(long nowNanos) {
        return hasShownLimitSince(nowNanos - SyslogExportTimes.MEMORY) || coolDownGapNanos(nowNanos) > 0;
    }

    boolean hasShownLimitSince(long nanos) {
        var last = limitNanos;
        return last != null && last - nanos >= 0;
    }

    /// Notes that a Device has got no permit. Returns how long that shortage has lasted without a push-back of an
    /// extra request.
    synchronized long onShortage(long nowNanos) {
        boolean goesOn = shortage != null && nowNanos - shortage.lastNanos <= SyslogExportTimes.GAP;
        shortage = new Shortage(goesOn ? Objects.requireNonNull(shortage).firstNanos : nowNanos, nowNanos);
        return nowNanos - shortage.firstNanos;
    }
}
