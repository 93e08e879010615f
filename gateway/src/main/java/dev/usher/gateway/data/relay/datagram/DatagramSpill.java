package dev.usher.gateway.data.relay.datagram;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.SourceAddressMode;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.device.RouteQueue;
import dev.usher.gateway.data.spool.Spool;
import dev.usher.gateway.data.spool.SpoolBatch;
import dev.usher.gateway.data.spool.SpoolBatch.Kind;
import dev.usher.gateway.data.spool.SpoolQueue;
import dev.usher.gateway.data.state.DirectorHealth;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Decides when the datagrams of one queue go to the spool, and makes batches of them.
///
/// Once a source has datagrams in the spool, its later ones follow them. When the replay has nearly caught up, a few
/// wait in memory instead, or a Device that never pauses would never leave the spool. *Confined to one event loop.*
final class DatagramSpill {
    private static final long WAIT_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int NEARLY_REPLAYED = 1024;

    /// Those that wait for the replay are sent at once afterwards, so they must be few.
    private static final int WAITING_MAX = 256;

    private static final int BATCH_BYTES = 64 << 10;
    private static final int PROXY_FIXED_BYTES = 16;

    private final UdpListenerSettings settings;
    private final Ticker ticker;
    private final int port;
    private final RouteQueue queues;
    private final DatagramQueue datagrams;
    private final @Nullable SessionKey owner;

    /// The session of each datagram, if sources share the queue.
    private final ArrayDeque<SessionKey> senders = new ArrayDeque<>(0);

    record Listener(Spool spool, UdpListenerSettings settings, int port, Ticker ticker) {}

    /// @param owner null if sources share the queue
    DatagramSpill(Listener listener, DatagramQueue datagrams, @Nullable SessionKey owner) {
        this.settings = listener.settings;
        this.ticker = listener.ticker;
        this.port = listener.port;
        this.queues = new RouteQueue(listener.spool);
        this.datagrams = datagrams;
        this.owner = owner;
    }

    SpoolQueue queue(DirectorSelector directors) {
        return queues.of(directors);
    }

    long messagesAhead(DirectorSelector directors) {
        return queue(directors).messagesAhead(owner == null ? null : owner.source());
    }

    void onAppended(SessionKey sender) {
        if (owner == null) {
            senders.addLast(sender);
        }
    }

    void onRemoved(int count) {
        for (int i = 0; owner == null && i < count; i++) {
            senders.removeFirst();
        }
    }

    /// Whether the datagrams that could not be sent are likely to be sent soon.
    boolean mayWait(DirectorSelector directors, long waitedNanos) {
        if (waitedNanos >= WAIT_NANOS) {
            return false;
        }
        long ahead = messagesAhead(directors);
        if (ahead == 0) {
            return directors.expectsDirector() || hasAnsweringDirector(directors);
        }
        return ahead <= NEARLY_REPLAYED && datagrams.size() < WAITING_MAX && hasAnsweringDirector(directors);
    }

    private static boolean hasAnsweringDirector(DirectorSelector directors) {
        return directors.selectable().stream()
                .anyMatch(each -> each.director().checkedHealth() != DirectorHealth.SILENT);
    }

    SessionKey firstSender() {
        return owner == null ? senders.getFirst() : owner;
    }

    /// The first datagrams as far as they have one session, without their PROXY headers.
    SpoolBatch copyFirst(int countMax, boolean sent, long waitedNanos) {
        var key = firstSender();
        var in = datagrams.bytes();
        int start = in.readerIndex();
        int prefix = settings.sourceAddress() == SourceAddressMode.PROXY_V2
                ? PROXY_FIXED_BYTES + in.getUnsignedShort(start + PROXY_FIXED_BYTES - Short.BYTES)
                : 0;
        int count = 0;
        int bytes = 0;
        var keys = senders.iterator();
        while (count < countMax
                && bytes < BATCH_BYTES
                && (owner != null || keys.next().equals(key))) {
            bytes += Short.BYTES + datagrams.length(count++) - prefix;
        }
        var payload = ByteBuffer.allocate(bytes);
        for (int i = 0; i < count; i++) {
            int length = datagrams.length(i) - prefix;
            payload.putChar((char) length).put(in.array(), in.arrayOffset() + start + prefix, length);
            start += prefix + length;
        }
        long arrivalMillis = ticker.epochMillis() - TimeUnit.NANOSECONDS.toMillis(waitedNanos);
        return new SpoolBatch(key.toOrigin(port), Kind.DATAGRAMS, arrivalMillis, sent, count, payload.flip());
    }
}
