package dev.usher.gateway.data.delivery.udp;

import dev.usher.foundation.time.EventClock;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import java.util.function.Consumer;

/// The event loop on which datagrams are delivered, and the time of its current event, which spares each datagram a
/// look at the clock. *Confined to that event loop.*
public final class DeliveryLoop {
    public final Ticker ticker;
    public final EventClock clock;
    public final Timers timers;

    private final Consumer<Throwable> onInternalError;

    public DeliveryLoop(Ticker ticker, Timers timers, Consumer<Throwable> onInternalError) {
        this.ticker = ticker;
        this.clock = new EventClock(ticker);
        this.timers = timers;
        this.onInternalError = onInternalError;
    }

    public long nowNanos() {
        return clock.nanos();
    }

    /// Runs the reaction to an event, so that a bug in it does not disturb the event loop.
    public void handle(Runnable reaction) {
        try {
            clock.during(reaction);
        } catch (RuntimeException bug) {
            onInternalError.accept(bug);
        }
    }
}
