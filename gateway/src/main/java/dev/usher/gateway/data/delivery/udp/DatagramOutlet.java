package dev.usher.gateway.data.delivery.udp;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.delivery.DatagramQueue;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.director.EndpointHealth;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The socket and the flow templates by which a [DatagramBacklog] sends. *Confined to one event loop.*
public interface DatagramOutlet {
    /// The result of [#write] for a datagram that the kernel does not take although it has room.
    int REJECTED = -1;

    DirectorSelector directors();

    /// Null while it has no open socket.
    @Nullable
    EndpointHealth endpoint();

    boolean isWritable();

    /// Picks a Director and opens a socket, unless there is none or that is not `allowed`.
    void connect(Predicate<EndpointHealth> allowed);

    /// Gives up its socket and its Director, if it has any.
    void leave();

    /// Closes its socket after a [#REJECTED], and opens no other until the next periodic run.
    void suspend();

    /// Sends the templates that are due, and returns whether data may follow now.
    boolean sendTemplates();

    /// Sends up to `countMax` of the first datagrams of `queue`, which stay there.
    ///
    /// @return how many; 0 if it is no longer writable; or [#REJECTED]
    int write(DatagramQueue queue, int countMax);

    /// Whether no Director in rotation can ever be reached from its source's address.
    boolean isUnroutable();

    /// Whether the datagrams of other backlogs may need its waiting ones, which then must not be paced.
    boolean hasDependants();

    /// What a Director needs to read the first waiting datagram.
    List<SpoolBatch> neededTemplates();

    /// Called before the first datagram leaves `queue`, wherever it goes.
    void onRemoving(DatagramQueue queue);

    /// Why its waiting datagrams would be given up now.
    RejectionCause dropCause();

    /// Logs datagrams that were given up while they waited.
    void onDropped(int datagrams);

    /// Logs one that was given up after a [#REJECTED].
    void onRejected();

    /// Logs datagrams that a Director has failed with.
    void onPossiblyLost(long datagrams);
}
