package dev.usher.gateway.estate.net.field;

/// The limit on one client's requests that nginx has with `rate=50r/s` and `limit_req burst=100 nodelay`. *Confined to
/// one event loop.*
final class FieldRequestLimit {
    private static final int INTERVAL_MILLIS = 20;
    private static final int BURST = 100;

    /// When the admitted requests would have passed at the steady rate.
    private long passedAt;

    boolean admits(long now) {
        if (passedAt - now > BURST * INTERVAL_MILLIS) {
            return false;
        }
        passedAt = Math.max(passedAt, now) + INTERVAL_MILLIS;
        return true;
    }
}
