package dev.usher.gateway.data.delivery.otlp;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.otlp.SyslogExportBudget.Purpose;
import dev.usher.gateway.data.delivery.queue.MessageBatch;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Sends the batches that one event loop has in a [SyslogExportGroup] to one Director by OTLP. As a rule the group
/// makes one request. Some Devices get extra requests beside it, as far as the `SyslogExportBudget` allows.
///
/// Batches stay in their queues, and leave them when they are accepted or set aside. Whatever is left at the end waits
/// again in its backlog. *Confined to one event loop.*
final class SyslogExport {

    /// How long a message waits for further messages to share its request.
    private static final long LINGER_NANOS = Duration.ofMillis(100).toNanos();

    final SyslogExportGroup group;

    private final EndpointHealth endpoint;
    private final SyslogExportHistory history;
    private final SyslogExportCallbacks callbacks;
    private final DirectorSelector directors;

    /// The backlogs' shares in this export, each with the batches that it has brought. The map is emptied at the
    /// start.
    private final Map<ShareProgress, SyslogExportPart> shares = new LinkedHashMap<>();

    private long dueNanos;
    private Timers.@Nullable ScheduledTask timer;
    private boolean started;
    private int sequences;

    /// The batches of a Device that wants an extra request.
    private record Apart(
            SyslogExportPart part, RefusalPolicy policy, IpAddress device, Purpose purpose, int devicesMax) {}

    SyslogExport(EndpointHealth endpoint, SyslogExportCallbacks callbacks, SyslogExportGroup group) {
        this.history = SyslogExportHistory.of(endpoint);
        this.endpoint = endpoint;
        this.callbacks = callbacks;
        this.directors = callbacks.directors().copy().withAttributes(group.attributes());
        this.group = group;
    }

    /// Adds a batch of `share` to this export, and schedules the start.
    ///
    /// @param lingers whether the batch waits 100 ms from its arrival for further batches
    void add(ShareProgress share, MessageBatch batch, boolean lingers) {
        shares.computeIfAbsent(share, _ -> new SyslogExportPart()).add(new SyslogExportPart.Item(share, batch));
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

    /// Removes `share`, whose backlog takes its batches back. If it was the last share before the start, the export
    /// ends without a request.
    void onLeft(ShareProgress share) {
        if (shares.remove(share) != null && shares.isEmpty()) {
            start(null);
        }
    }

    /// Sends the export's requests, unless it has started already.
    ///
    /// @param merged the request that this export shares with other event loops; null if no other has batches in
    ///     the group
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
        var shared = new SyslogExportPart();
        var alone = new ArrayList<Apart>();
        try {
            shares.forEach((share, all) -> alone.addAll(divide(share, all, shared)));
        } catch (RuntimeException | OutOfMemoryError error) {
            var cause = callbacks.onInternalError(error);
            shares.keySet().forEach(share -> share.failure = "its export ended with " + cause.code());
            return;
        }
        var isSolo = alone.stream()
                .collect(Collectors.partitioningBy(
                        each -> each.purpose == Purpose.SOLO && !each.policy.repeats(each.device)));
        var searches = extraRequests(isSolo.getOrDefault(false, List.of()), shared);
        var soloRequests = extraRequests(isSolo.getOrDefault(true, List.of()), shared);
        var full = new SharedRequests(shared, callbacks, target(false), false);
        full.merged = merged;
        sequences += 1 + searches.size() + soloRequests.size();
        if (!shares.isEmpty()) {
            group.onSent(callbacks.nowNanos());
        }
        // A Director may have room for only the first. What was refused goes before what is new.
        searches.forEach(this::startExtra);
        full.start(this::onSequenceEnded);
        soloRequests.forEach(this::startExtra);
    }

    private void startExtra(RequestSequence requests) {
        requests.start(() -> {
            history.budget.release();
            onSequenceEnded();
        });
    }

    /// Sorts the batches `all` of one share by Device. It adds the batches that need no extra request to `shared`,
    /// and returns a part for each Device that needs one and is not held back.
    private List<Apart> divide(ShareProgress share, SyslogExportPart all, SyslogExportPart shared) {
        var policy = share.devices.policy;
        long nowNanos = callbacks.nowNanos();
        // The policy is asked only once for each Device, as another event loop may change the answer.
        var known = new HashMap<IpAddress, Optional<Purpose>>();
        Function<IpAddress, Optional<Purpose>> ask =
                device -> Optional.ofNullable(policy.purposeOf(device, history, nowNanos));
        Predicate<IpAddress> apart =
                device -> known.computeIfAbsent(device, ask).isPresent();
        var alone = new LinkedHashMap<IpAddress, SyslogExportPart>();
        for (var item : all.items()) {
            for (var piece : item.splitByDevice(apart)) {
                var device = piece.device(0);
                (apart.test(device) ? alone.computeIfAbsent(device, _ -> new SyslogExportPart()) : shared).add(piece);
            }
        }
        share.hasDevicesApart = !alone.isEmpty() && known.size() > 1;
        var due = new ArrayList<Apart>();
        alone.forEach((device, part) -> {
            if (!policy.isHeldBack(device, history, nowNanos)) {
                var purpose = known.computeIfAbsent(device, ask).orElseThrow();
                due.add(new Apart(
                        part, policy, device, purpose, policy.devicesMax(device, purpose, history, nowNanos)));
            }
        });
        return due;
    }

    /// Returns the extra requests for those of the `wanted` parts that get a permit. The smallest parts come first,
    /// as they are nearest to the cause of a refusal. A Device without a permit joins `full`, or waits again in its
    /// backlog.
    private List<RequestSequence> extraRequests(List<Apart> wanted, SyslogExportPart full) {
        long nowNanos = callbacks.nowNanos();
        var requests = new ArrayList<RequestSequence>();
        var due = wanted.stream()
                .sorted(Comparator.comparingInt(Apart::devicesMax))
                .toList();
        int index = 0;
        while (index < due.size()) {
            var first = due.get(index);
            var together = due.subList(index, index + Math.min(due.size() - index, first.devicesMax));
            index += together.size();
            if (history.tryAcquireExtra(first.purpose, nowNanos)) {
                requests.add(requestOf(together));
                continue;
            }
            for (var each : together) {
                if (!each.policy.waitsForPermit(each.device, each.purpose, history, nowNanos)) {
                    full.addAll(each.part);
                }
            }
        }
        return requests;
    }

    private RequestSequence requestOf(List<Apart> together) {
        var first = together.getFirst();
        boolean outage = history.backoff.outageNanos(callbacks.nowNanos()) > 0;
        if (together.size() == 1) {
            boolean suspect = first.policy.kind.isAsideReplay() || first.policy.isSearched(first.device) && !outage;
            return new DeviceRequests(first.part, callbacks, target(suspect));
        }
        var part = new SyslogExportPart();
        together.forEach(each -> part.addAll(each.part));
        return new SharedRequests(part, callbacks, target(!outage), true);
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
