package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.queue.BacklogContext;
import dev.usher.gateway.data.delivery.queue.BacklogOwner;
import dev.usher.gateway.data.delivery.queue.MessageQueue;
import dev.usher.gateway.data.delivery.queue.SyslogTransport;
import dev.usher.gateway.data.delivery.queue.Transfer;
import dev.usher.gateway.data.delivery.queue.Transfers;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Puts the batches of one backlog into exports. *Confined to one event loop.*
public final class OtlpTransfers implements Transfers {

    /// The wait before the next transfer, after an export that could send none of the backlog's batches.
    private static final long UNSENT_WAIT_NANOS = Duration.ofMillis(50).toNanos();

    private final OtlpTransport transport = new OtlpTransport();
    private final SyslogExportLanes lanes;
    private final SyslogExportCallbacks callbacks;
    private final BacklogOwner owner;
    private final MessageQueue queue;
    private final BacklogDevices devices;

    /// The Device of all the backlog's messages; null if several Devices share the backlog.
    private final @Nullable IpAddress device;

    private @Nullable SyslogExportShare share;
    private int messages;
    private long firstStamp;
    private long notBeforeNanos;
    private @Nullable EndpointHealth pausedAt;

    public OtlpTransfers(BacklogContext backlog, SyslogExportLanes lanes, SyslogExportCallbacks callbacks) {
        this.lanes = lanes;
        this.callbacks = callbacks;
        this.owner = backlog.owner();
        this.queue = new MessageQueue(
                callbacks,
                backlog.accounting(),
                backlog.owner(),
                callbacks.exporter().stamps());
        this.devices = new BacklogDevices(
                backlog, queue, lanes.devicesOf(backlog.accounting().listener()));
        this.device = backlog.owner().source();
        this.notBeforeNanos = callbacks.nowNanos();
    }

    @Override
    public SyslogTransport transport() {
        return transport;
    }

    @Override
    public MessageQueue queue() {
        return queue;
    }

    @Override
    public EndpointHealth target(EndpointHealth usual) {
        var directors = callbacks.directors();
        int delay = delayAt(usual);
        if (delay == 0) {
            return usual;
        }
        var selectable = directors.selectable();
        var noBetter = selectable.stream()
                .filter(each -> each.equals(usual) || delayAt(each) >= delay)
                .map(EndpointHealth::director)
                .collect(Collectors.toSet());
        return noBetter.size() == selectable.size()
                ? usual
                : Objects.requireNonNullElse(directors.pick(noBetter), usual);
    }

    /// Ranks `endpoint` by the delay to expect there: 2 if the backlog has to wait or the Director has failed, 1 if
    /// a refusal is likely, and else 0.
    private int delayAt(EndpointHealth endpoint) {
        if (isHeldBackAt(endpoint) || transport.hasFailed(endpoint)) {
            return 2;
        }
        return SyslogExportHistory.of(endpoint).backoff.isPaused(callbacks.nowNanos()) ? 1 : 0;
    }

    private boolean isHeldBackAt(EndpointHealth endpoint) {
        long nowNanos = callbacks.nowNanos();
        boolean repeat = queue.waitingBytes() > 0 && queue.next().wasTried();
        var history = SyslogExportHistory.of(endpoint);
        return history.budget.holdsBack(repeat, device != null && devices.policy.isSearched(device), nowNanos)
                || device != null && devices.policy.isHeldBack(device, history, nowNanos);
    }

    @Override
    public boolean prepare(EndpointHealth target, boolean settled, long nowNanos) {
        pausedAt = isHeldBackAt(target) ? target : null;
        if (device != null && devices.policy.isHeldBack(device, SyslogExportHistory.of(target), nowNanos)) {
            devices.policy.onDelayed(nowNanos);
        }
        return pausedAt == null && nowNanos - notBeforeNanos >= 0;
    }

    @Override
    public boolean mayReturnMessages() {
        return share != null
                && (queue.hasReturned()
                        || SyslogExportHistory.of(share.endpoint()).backoff.outageNanos(callbacks.nowNanos()) >= 0);
    }

    @Override
    public boolean isPaused() {
        return pausedAt != null && isHeldBackAt(pausedAt);
    }

    /// Returns how long refusals have delayed the backlog; negative if they do not. A pause counts as a refusal
    /// that has just begun, so a replay that ends moves paused messages like refused ones.
    @Override
    public long refusedNanos() {
        return Math.max(devices.policy.delayedNanos(callbacks.nowNanos()), awaitsPause() ? 0 : -1);
    }

    private boolean awaitsPause() {
        return pausedAt != null && queue.waitingBytes() > 0;
    }

    @Override
    public Transfer begin(EndpointHealth target, Runnable wake, long nowNanos) {
        messages = 0;
        firstStamp = queue.next().stamp;
        boolean unanswered = owner.isIsolated() || device != null && devices.policy.wasUnansweredAlone(device);
        var directors = callbacks.directors();
        var lane = new SyslogExportLanes.Key(
                target,
                queue.accounting.listener(),
                queue.accounting.replays(),
                unanswered,
                directors.routed().attributesInRequest(directors.attributes()));
        share = new SyslogExportShare(lane, devices, lanes, callbacks, wake);
        return share;
    }

    /// Whether the next batch may join the current export; always true if several Devices share the backlog.
    /// During a search for refused messages, the backlog takes only the room for its next request and a test
    /// message. Replayed messages must also be close enough in time.
    @Override
    public boolean admitsNext(long nowNanos) {
        var current = Objects.requireNonNull(share);
        if (device == null) {
            return true;
        }
        if (devices.policy.hasEnough(device, messages, SyslogExportHistory.of(current.endpoint()), nowNanos)) {
            current.progress.isCutShort = true;
            return false;
        }
        return messages < 2 || devices.policy.maySpan(device, queue.next().stamp - firstStamp);
    }

    @Override
    public boolean writeNext(Transfer current) {
        var batch = queue.next();
        boolean taken = current.offer(batch, false);
        if (taken) {
            messages += batch.messages;
            queue.onWritten();
        }
        return taken;
    }

    @Override
    public void isolateBlockingSources() {
        devices.policy.isolateBlockingDevices(owner);
    }

    @Override
    public void onEnded() {
        var progress = Objects.requireNonNull(share).progress;
        if (progress.state == Transfer.State.RETURNED && !progress.wasSent) {
            notBeforeNanos = callbacks.nowNanos() + UNSENT_WAIT_NANOS;
        }
        share = null;
    }
}
