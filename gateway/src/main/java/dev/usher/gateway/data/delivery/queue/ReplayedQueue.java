package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The spool queue from which a replayed backlog gets its messages, and through which it sets refused messages aside.
/// *Confined to one event loop.*
public interface ReplayedQueue {

    /// Returns the queue's level among the queues of messages that were set aside, from 1; 0 for any other queue.
    int asideLevel();

    /// Whether the queue has messages that the replay has not read yet.
    boolean hasUnread();

    /// Returns the queue's last message as a batch of one; null if it is not known.
    @Nullable
    SpoolBatch newest();

    /// Returns the mutable set of the Devices of which a Director has accepted a request of their own in this
    /// replay. The caller fills the set, limits its size, and may remove a Device that is refused later.
    Set<IpAddress> acceptedDevices();

    /// Notes that a Director has accepted some messages of this queue.
    void onAccepted();

    /// Whether messages that stay refused have to be dropped, because the spool has no room to set them aside.
    boolean lacksRoom();

    /// Whether this is a target's main queue, and the messages of `device` can move from it to another queue now.
    boolean canMoveFromMainQueue(IpAddress device);

    boolean canSetAside();

    void setAside(List<SpoolBatch> batches);

    /// Tells the spool that the replay has dropped `messages` of this queue, and has counted them as lost.
    void onGivenUp(int messages);
}
