package dev.usher.gateway.control.rollout.plan;

import dev.usher.gateway.core.status.AnswerCounts;

/// Compares the answers of one service of a Director with those of that service at the others. *Immutable.*
public record ServiceAnswers(AnswerCounts own, AnswerCounts others) {

    /// The other Directors count as refusing if they refuse more than one in this many requests, which is the
    /// circuit breaker's 3 %.
    private static final int REQUESTS_PER_STRAY_REFUSAL = 33;

    /// Returns how many of the Director's faults do not count against it. Those are its refusals, if it still
    /// accepts requests while its peers refuse too. Such a Director is full and not broken (decision 0068).
    long excusedRefusals() {
        boolean peersRefuse = others.refusals() * REQUESTS_PER_STRAY_REFUSAL > others.requests();
        return peersRefuse ? refusalsWhileAccepting() : 0;
    }

    private long refusalsWhileAccepting() {
        boolean accepts = own.requests() > own.faults() + own.waiting();
        // A refusal is counted a moment before its fault.
        return accepts ? Math.min(own.refusals(), own.faults()) : 0;
    }

    public boolean isFarWorseThanOthers() {
        return isFarWorseWithout(excusedRefusals());
    }

    /// Whether the service is far worse than at the other Directors, and further answers of those cannot excuse it.
    /// Peers that have answered only a few requests may still turn out to be full.
    public boolean isSurelyFarWorse() {
        boolean peersAreKnown = others.requests() - others.waiting() >= TrafficSinceReturn.ERRORS_MIN;
        return isFarWorseWithout(peersAreKnown ? excusedRefusals() : refusalsWhileAccepting());
    }

    private boolean isFarWorseWithout(long excusedFaults) {
        long faults = own.faults() - excusedFaults;
        return faults >= TrafficSinceReturn.ERRORS_MIN && isFarLarger(faults, others.faults());
    }

    /// Whether the service's answers so far are inconclusive, so that it may still turn out far worse than at the
    /// other Directors. One request is enough for that, as the balancer sends no more to a Director that keeps one
    /// waiting. Peers that fail too keep a version from being rolled back, but only its own good answers speak for
    /// it.
    public boolean isInDoubt() {
        long excused = excusedRefusals();
        boolean mostlyGood = own.requests() - excused - own.waiting() > 2 * (own.faults() - excused);
        return (own.faults() + own.waiting() > 0 && !mostlyGood)
                || isFarLarger(own.unanswered() + own.waiting(), others.unanswered() + others.waiting());
    }

    /// Whether the service has failed requests and answered none well at this Director, unlike at the others.
    public boolean hasOnlyFailed() {
        return own.faults() > 0
                && own.faults() + own.waiting() >= own.requests()
                && isFarLarger(own.requests(), others.faults());
    }

    private boolean isFarLarger(long count, long otherCount) {
        return TrafficSinceReturn.isFarLargerShare(count, own.requests(), otherCount, others.requests());
    }

    ServiceAnswers plus(ServiceAnswers other) {
        return new ServiceAnswers(own.plus(other.own), others.plus(other.others));
    }

    ServiceAnswers since(ServiceAnswers earlier) {
        return new ServiceAnswers(own.since(earlier.own), others.since(earlier.others));
    }
}
