package dev.usher.gateway.data.delivery.simulation;

import dev.usher.gateway.data.delivery.simulation.MessageAudit.Message;
import java.util.List;

/// The log store behind all Directors of OTLP, which decides the answer to each export.
final class SimulatedStore {
    /// Stands for a connection that is closed without an answer.
    static final int CLOSED = 0;
    static final int NO_DEVICE = -1;

    /// Each request with a message of this Device gets 429.
    int throttledDevice = NO_DEVICE;

    int randomRejectionPercent;
    int statusOfRandomRejection = 400;

    /// Whether it keeps the first half of a request that it refuses.
    boolean keepsHalf;

    private final SimulatedWorld world;

    enum Reason {
        ACCEPTED,
        OUTAGE,
        TOO_LARGE,
        THROTTLED_DEVICE,
        INVALID_MESSAGE,
        RANDOM
    }

    record Decision(int status, Reason reason) {
        boolean accepts() {
            return reason == Reason.ACCEPTED;
        }
    }

    SimulatedStore(SimulatedWorld world) {
        this.world = world;
    }

    Decision decide(SimulatedCollector director, List<Message> export) {
        if (director.status == 413 && export.size() > 3) {
            return new Decision(413, Reason.TOO_LARGE);
        }
        if (director.status != 200 && director.status != 413) {
            return new Decision(director.status, Reason.OUTAGE);
        }
        if (export.stream().anyMatch(each -> each.device == throttledDevice)) {
            return new Decision(429, Reason.THROTTLED_DEVICE);
        }
        if (export.stream().anyMatch(each -> each.invalid)) {
            return new Decision(world.statusOfInvalid, Reason.INVALID_MESSAGE);
        }
        return randomRejectionPercent > 0 && world.random.nextInt(100) < randomRejectionPercent
                ? new Decision(statusOfRandomRejection, Reason.RANDOM)
                : new Decision(200, Reason.ACCEPTED);
    }

    void read(List<Message> export, Decision decision) {
        boolean failsAfterwards = (decision.status == 500 || decision.status == 502) && world.random.nextBoolean();
        int kept = decision.accepts() || failsAfterwards ? export.size() : keepsHalf ? export.size() / 2 : 0;
        for (int i = 0; i < export.size(); i++) {
            var message = export.get(i);
            world.audit.onArrived(
                    message, i < kept && (decision.accepts() || !message.invalid && message.device != throttledDevice));
        }
    }
}
