package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The queue of a spool that a backlog gets its messages from. *Confined to one event loop.*
public interface ReplayedQueue {

    /// 0 unless its messages were set aside before.
    int asideLevel();

    /// Whether the replay has yet to read some of it.
    boolean hasUnread();

    /// Its last message, if that is known.
    @Nullable
    SpoolBatch newest();

    /// The Devices of which a Director has accepted a request of their own in this replay. The caller limits them.
    Set<IpAddress> acceptedDevices();

    /// Notes that a Director has accepted some of its messages.
    void onAccepted();

    /// Whether what stays refused has to be given up, as the spool has no room for it.
    boolean lacksRoom();

    boolean canSetAside();

    void setAside(List<SpoolBatch> batches);

    /// Notes messages that were counted as lost.
    void onGivenUp(int messages);
}
