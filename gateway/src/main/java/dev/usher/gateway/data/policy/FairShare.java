package dev.usher.gateway.data.policy;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides which tenants of one cluster must wait, from the first refusals of its Directors until [#isOver] is
/// true.
///
/// It keeps a limit for the bytes of all tenants together, which [TenantShares] divides. The limit falls to the
/// [CapacityEstimate] when the Directors push back by refusing requests, and rises while they do not. That is
/// decided in steps of about a second, which the requests themselves end, so there is no timer. Decision 0075
/// has the reasons. *Thread-safe:* synchronised.
public final class FairShare {
    /// What [#admit] returns for a request that must wait.
    public static final long HELD_BACK = -1;

    /// The bytes that are added to each request's body for its head, so that a flood of empty requests has a
    /// weight.
    private static final int HEAD_BYTES = 200;

    private static final long STEP_NANOS = Duration.ofSeconds(1).toNanos();

    /// The nanoseconds after which a step may end early if there is no limit yet, enough requests were refused,
    /// and the step already shows the capacity. The limit should start soon, because quiet tenants are refused
    /// until then.
    private static final long SHORT_STEP_NANOS = Duration.ofMillis(250).toNanos();

    /// The least part of a step's requests that the Directors must refuse for the step to count as pushback.
    private static final double PUSHBACK_PART = 0.02;

    /// The least number of refusals before a limit starts. The refusals must also be at least `START_PART` of
    /// all answers.
    private static final int START_REFUSALS = 20;

    private static final double START_PART = 0.125;

    /// The part of their allowance that held-back tenants get while the Directors' queues are to shrink. It
    /// applies for the rest of a step in which the Directors have refused such a tenant, and in the step after
    /// the limit has started or was cut.
    private static final double DRAINING_PART = 0.6;

    /// The greatest number of recent cuts of the limit at which held-back tenants still get only
    /// [#DRAINING_PART] of their allowance. After more cuts, shorter queues have not helped, and the tenants
    /// get their whole allowance.
    private static final int DRAINING_CUTS_MAX = 2;

    /// The most by which the limit rises in one step, as a part of the limit, or of the highest mean rate that
    /// the Directors have taken if that is more. A gateway whose limit rose faster would take the capacity from
    /// another one.
    private static final double RISE_MAX = 0.05;

    /// The number of steps without pushback in which the limit's rise grows from nothing to [#RISE_MAX]. So the
    /// limit stays near the capacity for long, and still follows a capacity that has grown.
    private static final double RAMP_STEPS = 40;

    /// The nanoseconds after a limit's start in which the estimate rests on few answers, and can be far too low.
    private static final long EARLY_NANOS = Duration.ofSeconds(5).toNanos();

    /// The number of [#RAMP_STEPS] that are skipped after a cut within [#EARLY_NANOS], so that the limit soon
    /// finds the capacity again.
    private static final int EARLY_SKIPPED_STEPS = 30;

    /// The least part by which a cut lowers the limit, for each recent cut before it, so that the limit follows
    /// a falling capacity. It applies if the Directors refuse some requests while they take others, and a cut
    /// at most halves the limit.
    private static final double CUT = 0.03;

    /// The nanoseconds without a taken request after which the Directors count as down, so that no tenant is
    /// held back.
    private static final long DOWN_NANOS = Duration.ofSeconds(2).toNanos();

    /// The nanoseconds for which no tenant must have been held back for the limit to end, at a step without
    /// pushback.
    private static final long UNUSED_NANOS = Duration.ofSeconds(5).toNanos();

    /// The nanoseconds after which the measuring ends if the Directors have taken no request, or if there was
    /// no pushback and no limit is holding a tenant back.
    private static final long OVER_NANOS = Duration.ofSeconds(15).toNanos();

    /// The seconds for which a limit must have lasted before the mean rate that the Directors take under it is
    /// used.
    private static final double MEAN_SECONDS_MIN = 3;

    /// The nanoseconds for which no limit starts after two limits in a row were each given up within this same
    /// time.
    private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    /// What the end of a request says about the cluster's capacity.
    public enum Answer {
        TAKEN,
        /// A Director had no room, while the cluster as a whole was not full.
        REFUSED,
        /// A Director had no room, and all Directors of the service were full.
        REFUSED_BY_FULL_CLUSTER,
        /// The end of the request says nothing about the capacity, as with a 429 that may be about one
        /// tenant's quota.
        OTHER
    }

    /// A request that has ended.
    ///
    /// @param director the index of the request's Director in the cluster; 0 if it had none or several
    /// @param chargedBytes what [#admit] has returned for the request, or 0 if that method was not called
    public record Request(Tenant tenant, int director, long bodyBytes, long chargedBytes) {}

    private final boolean enforced;
    private final TenantShares tenants = new TenantShares();
    private CapacityEstimate capacity;

    /// The bytes that all tenants together may send in a second, which `allowance` gives for each tenant. Both
    /// are 0 while there is no limit.
    private double limit;

    private volatile double allowance;

    /// The limit without its latest cuts, in bytes a second: its value at its start, or after the last step
    /// without pushback.
    private double uncutLimit;

    private long stepStartNanos;

    /// Whether the Directors have, in this step, refused a request of a tenant that was lately held back.
    private boolean refusedHeldTenant;

    /// Whether the Directors refused a request in the previous step after they had been taking requests for a
    /// while. It is kept because they may have begun to refuse only in that step's last moments.
    private boolean wasRefusingWhileTaking;

    /// Whether the cluster was full at the last refusal.
    private boolean clusterFull;

    /// The number of refused requests since the measuring began or the last limit ended. `answers` counts the
    /// taken and the refused requests of the same time.
    private long refusals;

    private long answers;

    /// The number of steps without pushback since the limit started or was last cut. Each such step also takes
    /// half a cut from `cuts`, the number of recent cuts.
    private int calmSteps;

    private double cuts;

    /// Whether the last cut of the limit came within [#EARLY_NANOS] of its start.
    private boolean wasCutEarly;

    /// The bytes that the Directors have taken since the limit started. `provenRate` is the highest mean of
    /// these bytes so far, in bytes a second.
    private long takenBytes;

    private double provenRate;

    private boolean hasFailedToHelp;
    private long limitedSinceNanos;
    private long heldNanos;
    private long pushbackNanos;
    private long pausedUntilNanos;
    private @Nullable Tenant dominant;

    /// Starts to measure a cluster, without a limit yet.
    ///
    /// @param enforced false to hold nobody back, and only to find the [#dominant] tenant
    public FairShare(boolean enforced, long nowNanos) {
        this.enforced = enforced;
        this.capacity = new CapacityEstimate(nowNanos);
        this.stepStartNanos = nowNanos;
        this.pushbackNanos = nowNanos;
        this.pausedUntilNanos = nowNanos;
    }

    public boolean isEnforced() {
        return enforced;
    }

    /// Decides whether a new request of `tenant` may pass. Under a limit, the request passes whole if the
    /// tenant has not overdrawn its allowance, or if the Directors seem to be down. As the request's size may
    /// be unknown, the tenant is charged the size of its last request, and [#onEnded] corrects that.
    ///
    /// @return the bytes that were charged, which are 0 without a limit, or [#HELD_BACK]
    public synchronized long admit(Tenant tenant, long nowNanos) {
        endStepIfDue(nowNanos);
        if (limit == 0) {
            return 0;
        }
        var share = tenants.of(tenant, nowNanos);
        if (!share.isInDebt(allowanceOf(share, nowNanos), nowNanos)) {
            share.charge(share.requestBytes);
            return share.requestBytes;
        }
        if (capacity.nanosSinceTaken(nowNanos) >= DOWN_NANOS) {
            return 0;
        }
        share.onHeld(nowNanos);
        heldNanos = nowNanos;
        return HELD_BACK;
    }

    /// Returns the bytes that one tenant may send in a second. Pushback costs only the tenants that are held back
    /// already, because cuts in a row may overshoot, or may not help at all.
    private double allowanceOf(TenantShares.Share share, long nowNanos) {
        if (!share.wasHeld(nowNanos)) {
            return Math.max(allowance, uncutLimit / tenants.size());
        }
        boolean drains = (refusedHeldTenant || calmSteps == 0) && cuts <= DRAINING_CUTS_MAX;
        return drains ? DRAINING_PART * allowance : allowance;
    }

    /// Records the end of a request that was not held back.
    public synchronized void onEnded(Request request, Answer answer, long nowNanos) {
        endStepIfDue(nowNanos);
        var share = tenants.of(request.tenant, nowNanos);
        long bytes = HEAD_BYTES + request.bodyBytes;
        switch (answer) {
            case TAKEN -> {
                share.onSent(bytes);
                share.charge(bytes - request.chargedBytes);
                share.requestBytes = bytes;
                capacity.onTaken(request.director, bytes, nowNanos);
                takenBytes += bytes;
                answers++;
            }
            case REFUSED, REFUSED_BY_FULL_CLUSTER -> {
                // A Director may refuse a request before its body has arrived.
                long refusedBytes = Math.max(bytes, share.requestBytes);
                share.onSent(refusedBytes);
                share.onRefused(nowNanos);
                capacity.onRefused(request.director, refusedBytes);
                refusals++;
                answers++;
                refusedHeldTenant |= share.wasHeld(nowNanos);
                clusterFull = answer == Answer.REFUSED_BY_FULL_CLUSTER;
            }
            case OTHER -> {}
        }
    }

    private void endStepIfDue(long nowNanos) {
        long stepNanos = nowNanos - stepStartNanos;
        boolean urgent = limit == 0 && refusals >= START_REFUSALS && capacity.isSteady(stepNanos, nowNanos);
        if (stepNanos < (urgent ? SHORT_STEP_NANOS : STEP_NANOS)) {
            return;
        }
        var step = capacity.endStep(stepNanos, nowNanos);
        tenants.age(stepNanos / 1e9, nowNanos);
        boolean pushback = step.refusedPart() >= PUSHBACK_PART;
        pushbackNanos = pushback ? stepStartNanos : pushbackNanos;
        if (limit > 0) {
            adjustLimit(step, pushback, nowNanos);
        } else if (pushback && (step.refusedWhileTaking() || wasRefusingWhileTaking) && isUnfair(nowNanos)) {
            dominant = tenants.dominant();
            startLimit(step, nowNanos);
        }
        stepStartNanos = nowNanos;
        refusedHeldTenant = false;
        wasRefusingWhileTaking = step.refusedWhileTaking();
    }

    /// Whether the cluster is full, has refused enough requests for a limit to start, and has lately refused
    /// both its heaviest tenant and a light one.
    private boolean isUnfair(long nowNanos) {
        return clusterFull
                && refusals >= Math.max(START_REFUSALS, START_PART * answers)
                && tenants.hasRefusedHeavyAndLight(nowNanos);
    }

    private void startLimit(CapacityEstimate.Result step, long nowNanos) {
        if (enforced && nowNanos - pausedUntilNanos >= 0) {
            limit = step.bytesPerSecond();
            uncutLimit = limit;
            allowance = tenants.divide(limit, nowNanos);
            tenants.cancelCreditAbove(allowance, nowNanos);
            heldNanos = nowNanos;
            calmSteps = 0;
            cuts = 0;
            wasCutEarly = false;
            limitedSinceNanos = nowNanos;
            takenBytes = 0;
            provenRate = 0;
        }
    }

    private void adjustLimit(CapacityEstimate.Result step, boolean pushback, long nowNanos) {
        if (!pushback) {
            calmSteps++;
            double ramp = Math.min(1, (calmSteps + (wasCutEarly ? EARLY_SKIPPED_STEPS : 0)) / RAMP_STEPS);
            // The rise is a part of the proven rate if that is higher, so that a gateway regains the
            // capacity that it has lost to another one or in an outage.
            limit += Math.max(limit, provenRate) * RISE_MAX * ramp * ramp;
            uncutLimit = limit;
            cuts = Math.max(0, cuts - 0.5);
        } else if (refusedHeldTenant) {
            double part = step.refusedWhileTaking() ? Math.max(0.5, 1 - CUT * cuts++) : 1;
            limit = Math.clamp(step.bytesPerSecond(), limit / 2, limit * part);
            wasCutEarly = nowNanos - limitedSinceNanos < EARLY_NANOS;
            calmSteps = 0;
        }
        double seconds = (nowNanos - limitedSinceNanos) / 1e9;
        provenRate = seconds < MEAN_SECONDS_MIN ? 0 : Math.max(provenRate, takenBytes / seconds);
        if (limit < provenRate / 2) {
            giveUp(nowNanos);
        } else if ((nowNanos - heldNanos >= UNUSED_NANOS && !pushback) || tenants.size() < 2) {
            endLimit();
        } else {
            allowance = tenants.divide(limit, nowNanos);
        }
    }

    /// Ends a limit under which the Directors refuse requests at half the load that they have taken before. Either
    /// their capacity has collapsed, which a new estimate shows at once, or the load is not what makes them refuse.
    private void giveUp(long nowNanos) {
        endLimit();
        capacity = new CapacityEstimate(nowNanos);
        boolean failedSoon = nowNanos - limitedSinceNanos < PAUSE_NANOS;
        pausedUntilNanos = nowNanos + (hasFailedToHelp && failedSoon ? PAUSE_NANOS : 0);
        hasFailedToHelp = failedSoon;
    }

    private void endLimit() {
        limit = 0;
        allowance = 0;
        refusals = 0;
        answers = 0;
    }

    /// Returns the bytes that each tenant may send in a second, or 0 if there is no limit. It takes no lock.
    public double allowance() {
        return allowance;
    }

    /// Returns the tenants that were held back in the last seconds, the heaviest first.
    public synchronized List<Tenant> held(long nowNanos) {
        return tenants.held(nowNanos);
    }

    /// Returns the tenant that sent more than all others together when the full cluster, without a limit, was
    /// last found to refuse a light tenant. Returns null if there was no such tenant.
    public synchronized @Nullable Tenant dominant() {
        return dominant;
    }

    /// Whether the measuring can end and this object be dropped, because the cluster has had room for a while,
    /// or has taken no request for a while.
    public synchronized boolean isOver(long nowNanos) {
        return capacity.nanosSinceTaken(nowNanos) >= OVER_NANOS
                || (nowNanos - pushbackNanos >= OVER_NANOS && (limit == 0 || nowNanos - heldNanos >= OVER_NANOS));
    }
}
