package dev.usher.gateway.data.delivery;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Lets the queues that have waited for a Director send in turns, together at one [ReplayPace], as a burst would
/// overflow the Director's receive buffer. Has one entry for each such sender, and a timer only while it has any.
/// *Confined to one event loop.*
final class PacedTurns {
    /// A full queue sends so many at a time ahead of the pace, rather than drop any.
    private static final int OVERFLOW_DATAGRAMS = 32;

    private final Timers timers;
    private final Ticker ticker;
    private final Executor handler;
    private final SequencedSet<Sender> turns = new LinkedHashSet<>();
    /// Null while no timer runs.
    private @Nullable ReplayPace pace;

    private @Nullable Sender inTurn;
    private long datagrams;
    private long spanNanos;
    private long appended;

    /// The owner of a queue.
    interface Sender {
        /// Sends what its [PacedTurns#allowance] permits.
        void flush();

        boolean isWritable();
    }

    /// @param handler runs a step at once, as an event of the relay
    PacedTurns(Timers timers, Ticker ticker, Executor handler) {
        this.timers = timers;
        this.ticker = ticker;
        this.handler = handler;
    }

    /// Gives `sender`, which has a Director now, its turns until [#remove].
    void add(Sender sender, int queued, long waitedNanos) {
        if (turns.add(sender)) {
            datagrams += queued;
            spanNanos = Math.max(spanNanos, waitedNanos);
        }
        if (pace == null) {
            pace = new ReplayPace(appended, ticker.nanos());
            scheduleStep(pace);
        }
    }

    void remove(Sender sender) {
        turns.remove(sender);
    }

    /// Counts a new datagram behind those that have waited.
    void onAppended() {
        appended++;
    }

    /// How many datagrams `sender` may send now.
    int allowance(Sender sender, boolean full) {
        int available = pace != null && sender.equals(inTurn) ? pace.available() : 0;
        return full ? Math.max(available, OVERFLOW_DATAGRAMS) : available;
    }

    void onSent(Sender sender, int sent) {
        if (pace != null && sender.equals(inTurn)) {
            pace.take(Math.min(sent, pace.available()));
        }
    }

    private void scheduleStep(ReplayPace current) {
        timers.after(ReplayPace.STEP, () -> {
            handler.execute(() -> step(current));
            inTurn = null;
            if (turns.isEmpty()) {
                pace = null;
                datagrams = 0;
                spanNanos = 0;
            } else {
                scheduleStep(current);
            }
        });
    }

    private void step(ReplayPace current) {
        current.observe(datagrams, Duration.ofNanos(spanNanos).toMillis(), appended, ticker.nanos());
        current.refill(null, appended, ticker.nanos());
        for (int left = turns.size(); left > 0 && !turns.isEmpty() && current.available() > 0; left--) {
            var sender = turns.getFirst();
            turns.addLast(sender);
            inTurn = sender;
            sender.flush();
            if (!sender.isWritable()) {
                turns.remove(sender);
            }
        }
    }
}
