package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.data.director.ExportHistory;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// What the answers have shown of one Device. *Immutable.*
///
/// @param checked whether a request of its own was accepted
/// @param sinceNanos when it got into its state
/// @param devicesMax for `DIVIDED`: the most Devices in its next request
/// @param strikes how often it was refused alone while others were accepted
record DeviceStanding(
        State state,
        boolean checked,
        long sinceNanos,
        int devicesMax,
        int strikes,
        @Nullable Refusal last) {
    static final DeviceStanding NEW = new DeviceStanding(State.CLEAR, false, 0, Integer.MAX_VALUE, 0, null);
    static final DeviceStanding CHECKED = new DeviceStanding(State.CLEAR, true, 0, Integer.MAX_VALUE, 0, null);

    private static final int PARTS = 8;
    private static final int STRIKES_MAX = 3;
    private static final int FEW_DEVICES = 32;
    private static final long REPEAT_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long OVERLOAD_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long DIVIDED_NANOS = Duration.ofSeconds(30).toNanos();

    enum State {
        CLEAR,
        REPEATING,
        DIVIDED,
        SUSPECT
    }

    /// @param devices how many were in the request
    /// @param working whether the Director had lately accepted something
    /// @param inOutage whether it had been refusing everything
    record Refusal(
            ExportHistory director,
            LogExporter.Answer answer,
            int devices,
            int messages,
            boolean working,
            boolean inOutage,
            long nanos) {
        Refusal(ExportHistory director, LogExporter.Answer answer, int devices, int messages, long nanos) {
            this(
                    director,
                    answer,
                    devices,
                    messages,
                    director.hasAcceptedSince(nanos - ExportHistory.TRANSIENT_NANOS),
                    director.backoff.outageNanos(nanos) >= 0,
                    nanos);
        }
    }

    /// Whether the Director has come back since the Device's last refusal, which thus says nothing of this one.
    boolean startsAfresh(Refusal refusal) {
        return state == State.DIVIDED
                && last != null
                && refusal.nanos - sinceNanos >= DIVIDED_NANOS
                && last.director.equals(refusal.director)
                && !last.working
                && refusal.working
                && refusal.answer.pushesBack();
    }

    DeviceStanding after(Refusal refusal) {
        if (startsAfresh(refusal)) {
            return new DeviceStanding(State.CLEAR, false, sinceNanos, devicesMax, strikes, last).after(refusal);
        }
        int newStrikes = Math.min(STRIKES_MAX, strikes + strikesOf(refusal));
        var next = newStrikes == STRIKES_MAX ? State.SUSPECT : repeats(refusal) ? State.REPEATING : State.DIVIDED;
        boolean repeats = next == State.REPEATING;
        boolean mayHide = refusal.answer.throttles()
                && refusal.devices <= FEW_DEVICES
                && !refusal.director.budget.isLimited(refusal.nanos);
        return new DeviceStanding(
                next,
                checked && repeats && !mayHide,
                next == state
                        ? sinceNanos
                        : !repeats
                                        && (state == State.CLEAR
                                                || refusal.answer.throttles()
                                                        && refusal.nanos - sinceNanos < OVERLOAD_NANOS)
                                ? refusal.nanos - DIVIDED_NANOS
                                : refusal.nanos,
                repeats ? devicesMax : Math.clamp(refusal.devices / PARTS, 1, devicesMax),
                newStrikes,
                refusal);
    }

    private int strikesOf(Refusal refusal) {
        if (refusal.devices > 1 || last == null || !refusal.director.hasAcceptedSince(last.nanos)) {
            return 0;
        }
        if (!refusal.answer.pushesBack()) {
            return STRIKES_MAX;
        }
        return refusal.director.budget.hasShownLimitSince(last.nanos) || state == State.REPEATING ? 0 : 1;
    }

    private boolean repeats(Refusal refusal) {
        boolean limited = refusal.working && refusal.director.budget.isLimited(refusal.nanos);
        boolean overloaded = limited || refusal.working && refusal.answer.isUnavailable();
        long nanos = refusal.nanos - sinceNanos;
        return refusal.answer.pushesBack()
                && switch (state) {
                    case CLEAR -> overloaded || refusal.devices > 1 && (refusal.working || !refusal.inOutage);
                    case REPEATING ->
                        nanos < (limited ? ExportHistory.TRANSIENT_NANOS : overloaded ? OVERLOAD_NANOS : REPEAT_NANOS);
                    case DIVIDED -> overloaded && nanos >= DIVIDED_NANOS;
                    case SUSPECT -> false;
                };
    }

    DeviceStanding afterProbeAccepted(long nowNanos) {
        return state == State.DIVIDED ? new DeviceStanding(state, checked, nowNanos, devicesMax, strikes, last) : this;
    }

    DeviceStanding afterSetAside() {
        return new DeviceStanding(State.SUSPECT, false, sinceNanos, 1, STRIKES_MAX, last);
    }

    /// Whether its Director has come back or shown a limit since it pushed the Device back, so that the Device need not
    /// wait longer.
    boolean isExcused() {
        return state == State.DIVIDED
                && last != null
                && last.answer.pushesBack()
                && last.answer.waitMillis() < 0
                && (last.director.budget.hasShownLimitSince(last.nanos + 1)
                        || !last.working && last.director.hasAcceptedSince(last.nanos - ExportHistory.TRANSIENT_NANOS));
    }

    /// Whether a limit, or an outage that is over, can explain its last refusal.
    boolean mayBeInnocent() {
        return state != State.SUSPECT && (last == null || last.answer.pushesBack() || last.inOutage);
    }

    /// Tells the Director that had pushed the Device back, if the acceptance shows that no message was the cause.
    void onRepeatAccepted(Object device, int devices, int messages, long nowNanos) {
        if (last != null
                && last.answer.pushesBack()
                && state != State.SUSPECT
                && (last.working || state == State.REPEATING && !last.inOutage)
                && (devices > FEW_DEVICES || devices >= last.devices && messages >= last.messages)) {
            last.director.budget.onRepeatAccepted(device, last.devices == 1, nowNanos);
            last.director.onRepeatAccepted(last.answer.outcome(), nowNanos);
        }
    }
}
