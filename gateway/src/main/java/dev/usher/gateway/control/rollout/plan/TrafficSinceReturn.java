package dev.usher.gateway.control.rollout.plan;

/// How a Director and the rest of its cluster have served gateways since it was last taken out. *Immutable.*
///
/// @param errors exchanges that it failed, or rejected while its peers accepted such requests
/// @param ejected whether its health checks pass, but live traffic has ejected one of its services
public record TrafficSinceReturn(long requests, long errors, long otherRequests, long otherErrors, boolean ejected) {
    public static final TrafficSinceReturn NONE = new TrafficSinceReturn(0, 0, 0, 0, false);

    private static final int ERRORS_MIN = 5;
    private static final double ERROR_SHARE_MIN = 0.2;
    private static final int TIMES_OTHERS_MIN = 4;

    /// Errors that the others have too are not those of its version, so no Agent fails a rollout by bad requests.
    boolean isFarWorseThanOthers() {
        double share = (double) errors / Math.max(1, requests);
        double otherShare = (double) otherErrors / Math.max(1, otherRequests);
        return errors >= ERRORS_MIN && share >= Math.max(ERROR_SHARE_MIN, TIMES_OTHERS_MIN * otherShare);
    }

    public TrafficSinceReturn minus(TrafficSinceReturn earlier) {
        return new TrafficSinceReturn(
                requests - earlier.requests,
                errors - earlier.errors,
                otherRequests - earlier.otherRequests,
                otherErrors - earlier.otherErrors,
                ejected);
    }

    TrafficSinceReturn plus(TrafficSinceReturn other) {
        return new TrafficSinceReturn(
                requests + other.requests,
                errors + other.errors,
                otherRequests + other.otherRequests,
                otherErrors + other.otherErrors,
                ejected || other.ejected);
    }

    TrafficSinceReturn withEjected(boolean value) {
        return new TrafficSinceReturn(requests, errors, otherRequests, otherErrors, value);
    }
}
