package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.ListenerCounts;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.queue.BacklogContext;
import dev.usher.gateway.data.delivery.queue.MessageBatch;
import dev.usher.gateway.data.delivery.queue.MessageQueue;
import dev.usher.gateway.data.delivery.queue.ReplayedQueue;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.director.ExportBackoff;
import dev.usher.gateway.data.director.ExportBudget.Purpose;
import dev.usher.gateway.data.director.ExportHistory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// What the answers have shown of the Devices of one backlog. *Confined to one event loop.*
final class BacklogDevices {

    private static final int SEARCHES_MAX = 8192;

    /// Refusals with shorter gaps between them count as lasting.
    private static final long GAP_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long TOKEN_WAIT_NANOS = Duration.ofSeconds(30).toNanos();

    final BacklogContext backlog;
    final MessageQueue queue;

    /// Null for live messages.
    final @Nullable ReplayedQueue replayed;

    private final DeviceStandings standings;
    private final SequencedMap<IpAddress, RefusalSearch> searches = new LinkedHashMap<>();

    /// Another backlog of the same address may be accepted meanwhile, which says nothing of these messages.
    private final SequencedMap<IpAddress, DeviceStanding> refused = new LinkedHashMap<>();

    private final SequencedMap<IpAddress, SharedRefusal> sharedRefusals = new LinkedHashMap<>();

    private @Nullable Long firstRefusalNanos;
    private long lastRefusalNanos;

    private record SharedRefusal(EndpointHealth endpoint, long nanos) {}

    private record Key(ListenerCounts listener, IpAddress device, boolean retry) {}

    BacklogDevices(BacklogContext backlog, MessageQueue queue, DeviceStandings standings) {
        this.backlog = backlog;
        this.queue = queue;
        this.replayed = backlog.owner().replayed();
        this.standings = standings;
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

    DeviceStanding standing(IpAddress device) {
        var own = refused.get(device);
        return own == null ? standings.of(device) : own;
    }

    DeviceStanding update(IpAddress device, UnaryOperator<DeviceStanding> change) {
        var next = change.apply(standing(device));
        if (isRetry()) {
            return next;
        }
        standings.put(device, next);
        if (next.state() == DeviceStanding.State.CLEAR || backlog.canSpool().getAsBoolean()) {
            refused.remove(device);
        } else if (refused.put(device, next) == null && refused.size() > SEARCHES_MAX) {
            refused.pollFirstEntry();
        }
        return next;
    }

    /// Why `device` wants an extra request; null if it goes in the full batch.
    @Nullable
    Purpose purposeOf(IpAddress device, ExportHistory director, long nowNanos) {
        var standing = standing(device);
        if (isRetry() || standing.state() == DeviceStanding.State.SUSPECT) {
            return Purpose.SUSPECT;
        }
        if (standing.state() == DeviceStanding.State.DIVIDED
                || standing.state() == DeviceStanding.State.CLEAR && searches.containsKey(device)) {
            var search = searches.get(device);
            return search != null && search.isForData() ? Purpose.SEARCH : Purpose.DIVISION;
        }
        boolean check =
                director.mayHideRejections() && (!standing.checked() || beginsReplay(device, director, nowNanos));
        return check || standings.wasLatelySetAside(device, nowNanos) ? Purpose.CHECK : null;
    }

    /// What is in the spool only for a limit's pause needs no check.
    private boolean beginsReplay(IpAddress device, ExportHistory director, long nowNanos) {
        return tracksReplay()
                && !Objects.requireNonNull(replayed).acceptedDevices().contains(device)
                && !director.budget.isLimited(nowNanos)
                && !repeats(device);
    }

    /// The most Devices in the extra request of `device`.
    int devicesMax(IpAddress device, Purpose purpose, ExportHistory director, long nowNanos) {
        var standing = standing(device);
        boolean alone = purpose != Purpose.DIVISION
                || standing.state() != DeviceStanding.State.DIVIDED
                || searches.containsKey(device)
                || director.mayHideRejections() && hasSpool() && !director.budget.isLimited(nowNanos);
        return alone ? 1 : standing.devicesMax();
    }

    /// Whether `device` waits for the extra request that it has not got, or else goes in the full batch.
    boolean waits(IpAddress device, Purpose purpose, ExportHistory director, long nowNanos) {
        if (purpose == Purpose.SUSPECT) {
            return true;
        }
        if (!hasSpool() && (backlog.owner().isCritical() || backlog.owner().isClosing())) {
            return false;
        }
        return !standing(device).mayBeInnocent()
                || !director.budget.isLimited(nowNanos)
                        && director.budget.onShortage(nowNanos)
                                < (hasSpool() || purpose != Purpose.CHECK
                                        ? TOKEN_WAIT_NANOS
                                        : ExportBackoff.FIRST_NANOS);
    }

    private boolean hasSpool() {
        return replayed != null || backlog.canSpool().getAsBoolean();
    }

    private boolean tracksReplay() {
        return replayed != null && replayed.acceptedDevices().size() < DeviceStandings.DEVICES_MAX;
    }

    /// Whether its messages were refused in a request of their own.
    boolean isSuspect(IpAddress device) {
        return isRetry() || searches.containsKey(device);
    }

    boolean isHeldBack(IpAddress device, EndpointHealth endpoint, long nowNanos) {
        var director = endpoint.exports;
        if (purposeOf(device, director, nowNanos) == null
                || isLastTry()
                || !isRetry() && standing(device).isExcused()) {
            return false;
        }
        return repeats(device)
                ? director.backoff.delays(keyOf(device), nowNanos)
                : director.backoff.holdsBack(keyOf(device), nowNanos);
    }

    boolean repeats(IpAddress device) {
        return !isRetry() && standing(device).state() == DeviceStanding.State.REPEATING;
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
    void onAccepted(IpAddress device) {
        searches.remove(device);
        sharedRefusals.remove(device);
        if (!isRetry()) {
            update(device, _ -> DeviceStanding.CHECKED);
        }
        if (tracksReplay()) {
            Objects.requireNonNull(replayed).acceptedDevices().add(device);
        }
    }

    /// Ends the search, and is no check.
    void onAcceptedWithOthers(IpAddress device) {
        searches.remove(device);
        sharedRefusals.remove(device);
        update(device, old -> old.checked() ? DeviceStanding.CHECKED : DeviceStanding.NEW);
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

    /// Returns whether the messages are only to be repeated.
    boolean onRefused(IpAddress device, DeviceStanding.Refusal refusal) {
        if (!isRetry() && standing(device).startsAfresh(refusal)) {
            searches.remove(device);
            sharedRefusals.remove(device);
            refusal.director().backoff.forget(keyOf(device));
        }
        if (!isRetry()
                && refusal.devices() == 1
                && refusal.answer().pushesBack()
                && standing(device).state() != DeviceStanding.State.SUSPECT) {
            refusal.director().budget.onPushedBackAlone(keyOf(device), refusal.nanos());
        }
        if (!isRetry() && update(device, old -> old.after(refusal)).state() == DeviceStanding.State.REPEATING) {
            searches.remove(device);
            sharedRefusals.remove(device);
            return true;
        }
        onDelayed(refusal.nanos());
        if (tracksReplay()) {
            Objects.requireNonNull(replayed).acceptedDevices().remove(device);
        }
        return false;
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
            update(device, DeviceStanding::afterSetAside);
            standings.onSetAside(device, nowNanos);
        }
        onMessagesLeft();
        return true;
    }
}
