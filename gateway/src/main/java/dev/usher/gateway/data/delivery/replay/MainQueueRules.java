package dev.usher.gateway.data.delivery.replay;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.queue.SyslogBacklog;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import java.util.List;

/// The replay of a main queue reads whole rounds, and moves a Device that holds it up to one of the `DeviceQueues`.
/// *Confined to one event loop.*
final class MainQueueRules extends QueueRules {
    private final Ticker ticker;

    MainQueueRules(SpoolReader reader, Ticker ticker) {
        super(reader);
        this.ticker = ticker;
    }

    @Override
    long shareOf(long roundBytes, boolean hasAcceptedDevice) {
        return roundBytes;
    }

    /// Messages that a hung Director had can enter the spool after later ones.
    @Override
    boolean mayHaveOvertakenBatches() {
        return true;
    }

    @Override
    boolean isMoveDue(IpAddress device, SyslogBacklog backlog, boolean full, boolean finishing) {
        return holdsUpReplay(device, backlog, full, finishing);
    }

    /// A Device that is new in the `DeviceQueues` brings the next [PassDeadline] forward.
    @Override
    long move(IpAddress device, List<SpoolBatch> batches) {
        if (!isBehind(device)) {
            queue.deviceQueues.joinedNanos = ticker.nanos();
        }
        return super.move(device, batches);
    }
}
