package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.queue.BacklogContext;
import dev.usher.gateway.data.delivery.queue.MessageBatch;
import dev.usher.gateway.data.delivery.queue.MessageQueue;
import dev.usher.gateway.data.delivery.queue.ReplayedQueue;
import dev.usher.gateway.data.delivery.spool.CertificateNames;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.delivery.spool.SpooledAttributes;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Gives the exports and the [RefusalPolicy] of one backlog access to that backlog's queue, its spool and its state.
/// *Confined to one event loop.*
final class BacklogDevices implements RefusalPolicy.BacklogFacts {
    final MessageQueue queue;
    final RefusalPolicy policy;

    /// The spool queue from which the backlog is replayed; null for live messages.
    final @Nullable ReplayedQueue replayed;

    private final BacklogContext backlog;

    /// The Device for which [#isIgnored] was last true; else null.
    private @Nullable IpAddress ignored;

    BacklogDevices(BacklogContext backlog, MessageQueue queue, DeviceStandings standings) {
        this.backlog = backlog;
        this.queue = queue;
        this.replayed = backlog.owner().replayed();
        this.policy = new RefusalPolicy(MessageKind.of(replayed), this, standings);
    }

    @Override
    public boolean canSpool() {
        return backlog.canSpool().getAsBoolean();
    }

    @Override
    public boolean isUrgent() {
        return backlog.owner().isCritical() || backlog.owner().isClosing();
    }

    @Override
    public boolean isLastTry() {
        return policy.kind.isAsideReplay() && Objects.requireNonNull(replayed).lacksRoom();
    }

    @Override
    public @Nullable Set<IpAddress> passedSoloInReplay() {
        return replayed != null && replayed.acceptedDevices().size() < DeviceStandings.DEVICES_MAX
                ? replayed.acceptedDevices()
                : null;
    }

    /// Whether the backlog's request may be abandoned before `messages.confirm_timeout`: it replays a Device whose
    /// last request got no answer either, and that Device could move to a queue where it has the whole timeout.
    boolean mayAbandonEarly() {
        var device = backlog.owner().source();
        return device != null
                && replayed != null
                && policy.wasUnanswered(device)
                && replayed.canMoveFromMainQueue(device);
    }

    /// Notes that the backlog's request waits for its answer, although a later request was accepted. That counts as
    /// a delay by the Device if its last request got no answer without other Devices in it.
    void onOvertaken(long nowNanos) {
        var device = backlog.owner().source();
        if (device != null && policy.wasUnansweredAlone(device)) {
            policy.onDelayed(nowNanos);
        }
    }

    /// Whether the status names `device` as the reason why its own request has no answer: its previous request got
    /// none either, and Directors have accepted others meanwhile. That holds until the Device gets an answer,
    /// because it may keep the others from sending.
    ///
    /// @param overtaken whether a request was accepted that was sent no earlier than that of the Device
    boolean isIgnored(IpAddress device, boolean overtaken) {
        boolean named = policy.wasUnanswered(device) && (overtaken || device.equals(ignored));
        if (named || device.equals(ignored)) {
            ignored = named ? device : null;
        }
        return named;
    }

    /// Whether more messages wait, in the backlog or in the replayed queue, behind those that are in an export.
    boolean hasMore() {
        return queue.waitingBytes() > 0 || replayed != null && replayed.hasUnread();
    }

    /// Returns the last message of the replayed queue if it is known, is from `device`, has arrived with the
    /// attributes and the certificate of `origin`, and is in no export yet; else null.
    @Nullable
    SpoolBatch newestOf(IpAddress device, SpoolOrigin origin) {
        var newest = hasMore() && replayed != null ? replayed.newest() : null;
        return newest != null
                        && newest.export() != null
                        && newest.origin().source().equals(device)
                        && SpooledAttributes.of(newest.origin()).equals(SpooledAttributes.of(origin))
                        && CertificateNames.of(newest.origin()).equals(CertificateNames.of(origin))
                ? newest
                : null;
    }

    /// Sets aside unconfirmed batches of `device` that stay refused, or drops them if they are live or the spool
    /// lacks room. Returns false, and changes nothing, if the spool cannot take them at the moment.
    boolean trySetAside(IpAddress device, List<MessageBatch> batches, TrafficCounter.Answered cause) {
        int messages = batches.stream().mapToInt(batch -> batch.messages).sum();
        if (replayed == null || replayed.lacksRoom()) {
            batches.forEach(batch -> queue.onRejected(batch, cause));
            if (replayed != null) {
                replayed.onGivenUp(messages);
            }
            return true;
        }
        if (!replayed.canSetAside()) {
            return false;
        }
        replayed.setAside(batches.stream().map(queue::takeForSpool).toList());
        if (!policy.kind.isAsideReplay()) {
            queue.accounting.onSetAside(cause, messages, device);
        }
        return true;
    }
}
