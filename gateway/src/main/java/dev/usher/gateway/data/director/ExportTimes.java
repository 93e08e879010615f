package dev.usher.gateway.data.director;

import java.time.Duration;

/// The durations of the rules for refused exports, in nanoseconds.
public final class ExportTimes {
    /// The usual wait after a refusal.
    public static final long WAIT = seconds(1);

    /// The wait before a smaller request, if the answer has found fault with the data.
    public static final long SHORT_WAIT = WAIT / 10;

    /// Waits double up to this. It also limits how long messages wait for a token or for a search.
    public static final long WAIT_MAX = seconds(30);

    /// The longest `Retry-After` for one Device.
    public static final long RETRY_AFTER_MAX = seconds(300);

    /// The same for several, as it may be meant for only one of them.
    public static final long SHARED_RETRY_AFTER_MAX = seconds(20);

    /// The wait of a retry at a Director that refuses everything.
    public static final long RETRY_WAIT = seconds(10);

    /// After a pause. It spans two periodic runs, so that each event loop has one in it.
    public static final long HEAD_START = WAIT / 5;

    /// How long a batch is repeated before it is divided.
    public static final long REPEAT = seconds(2);

    /// The same after 502, 503 or 504 from a working Director, which a message seldom causes.
    public static final long REPEAT_UNAVAILABLE = seconds(10);

    /// For so long after an acceptance a Director counts as working, and a limited one gets repeats.
    public static final long WORKING = seconds(15);

    /// How recent an acceptance must be to count against a message.
    public static final long EVIDENCE = seconds(10);

    /// How long refusals must last before a message loses its place.
    public static final long LASTING = seconds(3);

    /// The same if they throttle or are transient, and before a Device's newest message is a probe. An outage of
    /// push-backs that lasts so long is a lockout.
    public static final long LASTING_LONG = seconds(12);

    /// Refusals, or shortages of tokens, with shorter gaps between them count as lasting. Without a spool, Devices wait
    /// for a check through so long a shortage.
    public static final long GAP = seconds(5);

    /// For how long a Director's limit, and a message that was set aside, have consequences.
    public static final long MEMORY = seconds(60);

    /// The pause between small full batches at the beginning of a slow start.
    public static final long SLOW_START_GAP = seconds(2);

    /// The length of a slow start, in which that pause shrinks to nothing.
    public static final long SLOW_START = seconds(300);

    /// Loki refuses for good what is an hour behind a message that it has, so a request spans at most this.
    public static final long SPAN_MAX = seconds(20 * 60);

    private ExportTimes() {}

    private static long seconds(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
