package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.data.delivery.queue.MessageBatch;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Gathers the batches of one request, with a [SyslogExport] for each event loop that brings some, and starts those
/// together. *Thread-safe:* guarded by the lock of its lane.
final class SyslogExportGroup {
    /// The size from which a request is sent without waiting for further messages.
    private static final int WORTHWHILE_BYTES = 512 << 10;

    /// The group's number within its lane: the lowest that no other group had when this one began.
    final int place;

    private final SyslogExportLanes.Lane lane;
    private final Map<Executor, SyslogExport> exports = new LinkedHashMap<>();
    private int gatheredBytes;
    private int gatheredMessages;
    private int gatheredResourceBytes;

    /// The number of the lane's last turn that the group waits for before it starts; null until the group is due.
    private @Nullable Long lastTurn;

    private boolean started;
    private volatile @Nullable Long sentNanos;

    SyslogExportGroup(SyslogExportLanes.Lane lane, int place) {
        this.place = place;
        this.lane = lane;
    }

    /// Returns the attributes, such as the tenant, that all messages of the group have.
    Map<String, String> attributes() {
        return lane.key.attributes();
    }

    /// Adds `batch` to the group, and returns the export that has taken it. Returns null if the group has started
    /// or is full, and a full group then starts. A group always takes two messages, so that a refused one has a
    /// test message.
    @Nullable
    SyslogExport add(SyslogExportShare share, MessageBatch batch) {
        synchronized (lane.lock) {
            var endpoint = lane.key.endpoint();
            int resource = LogRequestBody.resourceBytes(batch.originOr(share.progress.origin));
            int bytes = gatheredBytes
                    + batch.bytes.readableBytes()
                    + batch.messages * LogRecords.OVERHEAD_BYTES
                    + (share.progress.openBatches == 0 ? resource : 0);
            int resourceBytes = gatheredResourceBytes + batch.messages * resource;
            int messages = gatheredMessages + batch.messages;
            if (started
                    || gatheredMessages > 1
                            && !SyslogExportHistory.of(endpoint)
                                    .takes(bytes, messages, resourceBytes, share.callbacks.nowNanos())) {
                start();
                return null;
            }
            gatheredBytes = bytes;
            gatheredMessages = messages;
            gatheredResourceBytes = resourceBytes;

            var export =
                    exports.computeIfAbsent(share.eventLoop, _ -> new SyslogExport(endpoint, share.callbacks, this));
            export.add(share.progress, batch, bytes < WORTHWHILE_BYTES);
            return export;
        }
    }

    /// Whether the group still takes batches, because it has not started. The caller must hold the lane's lock.
    boolean takesBatches() {
        return !started;
    }

    /// Marks the group as due, so that it starts once the backlogs that wait now have had their turns. It is called
    /// when one of its messages has waited long enough.
    void onDue() {
        synchronized (lane.lock) {
            if (lastTurn == null) {
                lastTurn = lane.lastTurnOfWaiting();
            }
            lane.advance();
        }
    }

    /// Starts the group if it is due, and the backlogs that it waits for have had their turns. The caller must hold
    /// the lane's lock.
    void startIfDue() {
        if (lastTurn != null && lane.isPast(lastTurn)) {
            start();
        }
    }

    private void start() {
        if (!started) {
            started = true;
            var merged = exports.size() > 1 ? new MergedRequest(lane.key.endpoint(), place, exports.size()) : null;
            exports.forEach((eventLoop, export) -> eventLoop.execute(() -> export.start(merged)));
        }
    }

    void onSent(long nowNanos) {
        sentNanos = nowNanos;
    }

    long stalledNanos(long nowNanos) {
        var since = sentNanos;
        return since == null ? 0 : nowNanos - since;
    }

    void onEnded(Executor eventLoop) {
        synchronized (lane.lock) {
            exports.remove(eventLoop);
            if (exports.isEmpty()) {
                lane.onEnded(this);
            }
        }
    }
}
