package dev.usher.gateway.data.delivery.otlp;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.queue.MessageBatch;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Sends the batches that one event loop has in an [ExportGroup] to one Director by OTLP. As a rule the group makes one
/// request. A Device that is not among the [AcceptedDevices] gets one of its own beside it.
///
/// Batches stay in their queues, and leave them when they are accepted or set aside. Whatever is left at the end waits
/// again in its backlog. *Confined to one event loop.*
final class LogExport {

    /// How long a message waits for others.
    private static final long LINGER_NANOS = Duration.ofMillis(100).toNanos();

    /// Searches leave so many of [ExportHistory#ownRequests] to the other Devices.
    private static final int RESERVED_REQUESTS = 16;

    final ExportGroup group;

    private final EndpointHealth endpoint;
    private final ExportCallbacks callbacks;
    private final DirectorSelector directors;

    /// Until the start, with the batches that they have brought.
    private final Map<ShareProgress, ExportPart> shares = new LinkedHashMap<>();

    private long dueNanos;
    private Timers.@Nullable ScheduledTask timer;
    private boolean started;
    private int sequences;

    LogExport(EndpointHealth endpoint, ExportCallbacks callbacks, ExportGroup group) {
        this.endpoint = endpoint;
        this.callbacks = callbacks;
        this.directors = callbacks.directors().copy();
        this.group = group;
    }

    /// @param lingers whether the batch waits for others
    void add(ShareProgress share, MessageBatch batch, boolean lingers) {
        shares.computeIfAbsent(share, _ -> new ExportPart()).add(new ExportPart.Item(share, batch));
        share.openBatches++;
        startAt(batch.arrivalNanos + (lingers ? LINGER_NANOS : 0));
    }

    void startSoon() {
        startAt(callbacks.nowNanos());
    }

    private void startAt(long nanos) {
        if (started || timer != null && nanos - dueNanos >= 0) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        dueNanos = nanos;
        timer = callbacks.timers().after(Duration.ofNanos(Math.max(0, nanos - callbacks.nowNanos())), group::onDue);
    }

    /// Called when a backlog takes its batches back.
    void onLeft(ShareProgress share) {
        if (shares.remove(share) != null && shares.isEmpty()) {
            start(null);
        }
    }

    /// @param merged null if no other event loop has batches in the group
    void start(@Nullable MergedRequest merged) {
        if (!started) {
            started = true;
            Objects.requireNonNull(timer).cancel();
            sequences = 1;
            send(merged);
            shares.keySet().forEach(ShareProgress::returnUnused);
            shares.clear();
            onSequenceEnded();
        }
        if (merged != null) {
            merged.onReady(callbacks, directors);
        }
    }

    private void send(@Nullable MergedRequest merged) {
        var shared = new ExportPart();
        var alone = new ArrayList<ExportPart>();
        try {
            shares.forEach((share, all) -> alone.addAll(divide(share, all, shared)));
        } catch (RuntimeException | OutOfMemoryError error) {
            var cause = callbacks.onInternalError(error);
            shares.keySet().forEach(share -> share.failure = "its export ended with " + cause.code());
            return;
        }
        var together = new SharedRequests(shared, callbacks, target(false));
        together.merged = merged;
        var rest = new ExportPart();
        var own = ownRequests(alone, rest);
        var ofRest = new SharedRequests(rest, callbacks, target(false));
        sequences += 2 + own.size();
        if (!shares.isEmpty()) {
            group.onSent(callbacks.nowNanos());
        }
        together.start(this::onSequenceEnded);
        ofRest.start(this::onSequenceEnded);
        own.forEach(each -> each.start(() -> {
            endpoint.exports.ownRequests.release();
            onSequenceEnded();
        }));
    }

    /// Returns a part for each Device that goes alone now, and adds those that need not to `shared`.
    private Collection<ExportPart> divide(ShareProgress share, ExportPart all, ExportPart shared) {
        var devices = share.devices;
        long nowNanos = callbacks.nowNanos();
        // Each is asked once, as another event loop may change the answer.
        var known = new HashMap<IpAddress, Boolean>();
        Function<IpAddress, Boolean> ask = device -> !devices.sharesAt(endpoint, device, nowNanos);
        Predicate<IpAddress> apart = device -> known.computeIfAbsent(device, ask);
        var alone = new LinkedHashMap<IpAddress, ExportPart>();
        for (var item : all.items()) {
            for (var piece : item.splitByDevice(apart)) {
                var device = piece.device(0);
                (apart.test(device) ? alone.computeIfAbsent(device, _ -> new ExportPart()) : shared).add(piece);
            }
        }
        share.hasDevicesApart = !alone.isEmpty() && known.size() > 1;
        alone.keySet().removeIf(device -> devices.isHeldBack(device, endpoint, nowNanos));
        return alone.values();
    }

    /// Parts that get no request wait again in their backlogs.
    ///
    /// @param rest gets those that cannot wait, if no request of a Device is free
    private List<RequestSequence> ownRequests(List<ExportPart> parts, ExportPart rest) {
        var permits = endpoint.exports.ownRequests;
        var own = new ArrayList<RequestSequence>();
        var granted = new ArrayList<ExportPart>();
        var mixed = new HashSet<ExportPart>();
        int dealt = 0;
        for (var part : parts) {
            var first = part.items().getFirst();
            var devices = first.share().devices;
            if (devices.isSuspect(first.device(0))) {
                if (permits.availablePermits() > RESERVED_REQUESTS && permits.tryAcquire()) {
                    boolean outage = endpoint.exports.backoff.outageNanos(callbacks.nowNanos()) > 0;
                    own.add(new DeviceRequests(part, callbacks, target(devices.isRetry() || !outage)));
                }
            } else if (permits.tryAcquire()) {
                granted.add(part);
            } else if (!canWait(devices)) {
                // The other half stays alone, so that ever fewer Devices wait.
                var host = granted.isEmpty() ? rest : granted.get(dealt++ % Math.ceilDiv(granted.size(), 2));
                host.addAll(part);
                mixed.add(host);
            }
        }
        for (var part : granted) {
            own.add(
                    mixed.contains(part)
                            ? new SharedRequests(part, callbacks, target(false))
                            : new DeviceRequests(part, callbacks, target(false)));
        }
        return own;
    }

    private boolean canWait(BacklogDevices devices) {
        if (devices.waitsForOwnRequests(endpoint)) {
            return true;
        }
        var owner = devices.backlog.owner();
        return !endpoint.exports.onNoOwnRequest(callbacks.nowNanos()) && !owner.isCritical() && !owner.isClosing();
    }

    private LogExporter.Target target(boolean suspect) {
        return new LogExporter.Target(directors, endpoint, group.place, suspect);
    }

    private void onSequenceEnded() {
        if (--sequences == 0) {
            group.onEnded(callbacks.eventLoop());
        }
    }
}
