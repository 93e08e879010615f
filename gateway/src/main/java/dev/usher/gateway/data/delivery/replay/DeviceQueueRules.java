package dev.usher.gateway.data.delivery.replay;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.queue.SyslogBacklog;

/// The replay of a Device's own queue reads little, as hundreds of them can run at once. It never moves its Device,
/// which holds up no other here. *Confined to one event loop.*
final class DeviceQueueRules extends QueueRules {

    DeviceQueueRules(SpoolReader reader) {
        super(reader);
    }

    /// These queues divide one round between them. A Device that is still refused needs only a quarter of its part.
    @Override
    long shareOf(long roundBytes, boolean hasAcceptedDevice) {
        int parts = queue.deviceQueues.ownCount() * (hasAcceptedDevice ? 1 : 4);
        return roundBytes / Math.max(1, parts) + 1;
    }

    /// One message can fill so small a share.
    @Override
    boolean readsOnForProbe() {
        return true;
    }

    @Override
    boolean isMoveDue(IpAddress device, SyslogBacklog backlog, boolean full, boolean finishing) {
        return false;
    }
}
