package dev.usher.gateway.control.rollout.plan;

import dev.usher.gateway.core.status.AnswerCounts;

/// Compares the answers of one service of a Director with those of that service at the others. *Immutable.*
public record ServiceAnswers(AnswerCounts own, AnswerCounts others) {

    public boolean isFarWorseThanOthers() {
        return own.faults() >= TrafficSinceReturn.ERRORS_MIN && isFarLarger(own.faults(), others.faults());
    }

    /// Whether it may still turn out far worse. One request is enough for that, as the balancer sends no more to a
    /// Director that keeps one waiting. Peers that fail too keep a version from being rolled back, but only
    /// its own good answers speak for it.
    public boolean isInDoubt() {
        boolean mostlyGood = own.requests() - own.waiting() > 2 * own.faults();
        return (own.faults() + own.waiting() > 0 && !mostlyGood)
                || isFarLarger(own.unanswered() + own.waiting(), others.unanswered() + others.waiting());
    }

    /// Whether it has failed requests and answered none well, unlike its peers.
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
