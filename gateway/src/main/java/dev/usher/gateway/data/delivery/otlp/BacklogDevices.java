package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.ListenerCounts;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.queue.BacklogContext;
import dev.usher.gateway.data.delivery.queue.MessageBatch;
import dev.usher.gateway.data.delivery.queue.MessageQueue;
import dev.usher.gateway.data.delivery.queue.ReplayedQueue;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.director.ExportHistory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// What the answers have shown of the Devices of one backlog. *Confined to one event loop.*
final class BacklogDevices {

    private static final int SEARCHES_MAX = 8192;

    /// Refusals with shorter gaps between them count as lasting.
    private static final long GAP_NANOS = Duration.ofSeconds(5).toNanos();

    final BacklogContext backlog;
    final MessageQueue queue;

    /// Null for live messages.
    final @Nullable ReplayedQueue replayed;

    private final AcceptedDevices accepted;
    private final SequencedMap<IpAddress, RefusalSearch> searches = new LinkedHashMap<>();

    /// Another backlog of the same address may be accepted meanwhile, which says nothing of these messages.
    private final SequencedMap<IpAddress, SharedRefusal> sharedRefusals = new LinkedHashMap<>();

    private @Nullable Long firstRefusalNanos;
    private long lastRefusalNanos;

    private record SharedRefusal(EndpointHealth endpoint, long nanos) {}

    private record Key(ListenerCounts listener, IpAddress device, boolean retry) {}

    BacklogDevices(BacklogContext backlog, MessageQueue queue, AcceptedDevices accepted) {
        this.backlog = backlog;
        this.queue = queue;
        this.replayed = backlog.owner().replayed();
        this.accepted = accepted;
    }

    /// Whether its messages were set aside before, so that their refusal says nothing of a Device or a Director.
    boolean isRetry() {
        return replayed != null && replayed.asideLevel() > 0;
    }

    boolean isLastTry() {
        return isRetry() && Objects.requireNonNull(replayed).lacksRoom();
    }

    /// Whether messages follow those that are in an export.
    boolean hasMore() {
        return queue.waitingBytes() > 0 || replayed != null && replayed.hasUnread();
    }

    /// Names `device` for an [ExportBackoff].
    Object keyOf(IpAddress device) {
        return new Key(queue.accounting.listener(), device, isRetry());
    }

    boolean mayShare(IpAddress device, long nowNanos) {
        return !isSuspect(device)
                && !sharedRefusals.containsKey(device)
                && accepted.mayShare(device, nowNanos)
                && (!tracksReplay()
                        || Objects.requireNonNull(replayed).acceptedDevices().contains(device));
    }

    boolean sharesAt(EndpointHealth endpoint, IpAddress device, long nowNanos) {
        return mayShare(device, nowNanos)
                || needsSharing(endpoint, nowNanos) && mayShareUnderOverload(device, nowNanos);
    }

    /// Whether overload makes Devices share requests although none of their own was accepted.
    boolean needsSharing(EndpointHealth endpoint, long nowNanos) {
        return endpoint.exports.overload.isPresent(nowNanos) && !waitsForOwnRequests(endpoint);
    }

    /// Waiting in a spool costs only time, while a hidden rejection is a loss.
    boolean waitsForOwnRequests(EndpointHealth endpoint) {
        return endpoint.exports.overload.mayHideRejections()
                && (replayed != null || backlog.canSpool().getAsBoolean());
    }

    boolean mayShareUnderOverload(IpAddress device, long nowNanos) {
        return !isRetry() && accepted.mayShareUnderOverload(device, nowNanos);
    }

    private boolean tracksReplay() {
        return replayed != null && replayed.acceptedDevices().size() < AcceptedDevices.DEVICES_MAX;
    }

    /// Whether its messages were refused in a request of their own.
    boolean isSuspect(IpAddress device) {
        return isRetry() || searches.containsKey(device);
    }

    boolean isHeldBack(IpAddress device, EndpointHealth endpoint, long nowNanos) {
        return !sharesAt(endpoint, device, nowNanos)
                && !isLastTry()
                && endpoint.exports.backoff.holdsBack(keyOf(device), nowNanos);
    }

    @Nullable
    RefusalSearch search(IpAddress device) {
        return searches.get(device);
    }

    RefusalSearch beginSearch(IpAddress device, long nowNanos) {
        if (searches.size() >= SEARCHES_MAX) {
            searches.pollFirstEntry();
        }
        return searches.computeIfAbsent(device, _ -> new RefusalSearch(replayed, nowNanos));
    }

    /// Notes that a request with all the messages that `device` had in an export, and no others, was accepted.
    void onAccepted(IpAddress device, long nowNanos) {
        searches.remove(device);
        sharedRefusals.remove(device);
        if (!isRetry()) {
            accepted.onAccepted(device, true, nowNanos);
        }
        if (tracksReplay()) {
            Objects.requireNonNull(replayed).acceptedDevices().add(device);
        }
    }

    /// Ends the search. The Device still needs a request of its own when the overload is over.
    void onAcceptedUnderOverload(IpAddress device, long nowNanos) {
        searches.remove(device);
        sharedRefusals.remove(device);
        accepted.onAccepted(device, false, nowNanos);
        firstRefusalNanos = searches.isEmpty() ? null : firstRefusalNanos;
    }

    void onRefusedWithOthers(IpAddress device, EndpointHealth endpoint, long sentNanos) {
        // With a spool, a replay takes over.
        if (!backlog.canSpool().getAsBoolean()) {
            sharedRefusals.put(device, new SharedRefusal(endpoint, sentNanos + 1));
        }
        if (sharedRefusals.size() > SEARCHES_MAX) {
            sharedRefusals.pollFirstEntry();
        }
    }

    /// Since when `endpoint` has refused `device`, alone or with others.
    long refusedSince(IpAddress device, EndpointHealth endpoint, long nowNanos) {
        var shared = sharedRefusals.remove(device);
        return shared != null && shared.endpoint.equals(endpoint)
                ? shared.nanos
                : endpoint.exports.backoff.refusedSince(keyOf(device), nowNanos);
    }

    void onRefused(IpAddress device, ExportHistory director, LogExporter.Answer answer, long nowNanos) {
        onDelayed(nowNanos);
        if (!isRetry()) {
            accepted.onRefused(device, answer, director.overload.isPresent(nowNanos), nowNanos);
        }
        if (tracksReplay()) {
            Objects.requireNonNull(replayed).acceptedDevices().remove(device);
        }
    }

    /// Notes a refusal, or a wait after one.
    void onDelayed(long nowNanos) {
        if (refusedNanos(nowNanos) < 0) {
            firstRefusalNanos = nowNanos;
        }
        lastRefusalNanos = nowNanos;
    }

    /// A retry expects refusals, and is only delayed while none of its messages leave.
    void onMessagesLeft() {
        if (isRetry()) {
            firstRefusalNanos = null;
        }
    }

    /// See [Transfers#refusedNanos].
    long refusedNanos(long nowNanos) {
        boolean over = searches.isEmpty() && nowNanos - lastRefusalNanos > GAP_NANOS;
        return firstRefusalNanos == null || over ? -1 : nowNanos - firstRefusalNanos;
    }

    /// Removes unconfirmed batches of `device` that stay refused, and returns false if that has to wait.
    boolean trySetAside(IpAddress device, List<MessageBatch> batches, TrafficCounter.Answered cause, long nowNanos) {
        int messages = batches.stream().mapToInt(batch -> batch.messages).sum();
        if (replayed == null || replayed.lacksRoom()) {
            batches.forEach(batch -> queue.onRejected(batch, cause));
            if (replayed != null) {
                replayed.onGivenUp(messages);
            }
        } else if (replayed.canSetAside()) {
            replayed.setAside(batches.stream().map(queue::takeForSpool).toList());
            if (!isRetry()) {
                queue.accounting.onSetAside(cause, messages, device);
            }
        } else {
            return false;
        }
        if (!isRetry()) {
            accepted.onSetAside(device, nowNanos);
        }
        onMessagesLeft();
        return true;
    }
}
