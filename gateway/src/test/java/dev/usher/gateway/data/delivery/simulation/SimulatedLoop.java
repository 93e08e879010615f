package dev.usher.gateway.data.delivery.simulation;

import java.time.Duration;
import java.util.concurrent.Executor;

/// An event loop of one process, whose tasks run in their order after `delay`.
final class SimulatedLoop implements Executor {
    final Duration delay;
    private final SimulatedTime.OfProcess timers;

    SimulatedLoop(SimulatedTime.OfProcess timers, Duration delay) {
        this.timers = timers;
        this.delay = delay;
    }

    @Override
    public void execute(Runnable task) {
        timers.after(delay, task);
    }
}
