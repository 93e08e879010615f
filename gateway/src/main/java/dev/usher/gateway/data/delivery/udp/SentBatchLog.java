package dev.usher.gateway.data.delivery.udp;

import dev.usher.gateway.data.delivery.DatagramQueue;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongUnaryOperator;

/// A FIFO store for copies of sent batches of datagrams. Its owner must limit its size. *Confined to one event loop.*
///
/// Every relayed datagram passes through it, and nearly all are forgotten unread. So adding a batch makes no object,
/// and forgetting one does not touch its bytes, which have long left the processor's cache.
final class SentBatchLog {
    /// The number of values that each batch has in [#headers]: its stamp, the time at which it was sent, and its
    /// numbers of datagrams and of bytes.
    private static final int HEADER_LONGS = 3;

    /// The bytes that are counted for each batch on top of its payload: the header, two references, and a part of
    /// the objects that those keep alive.
    private static final int OVERHEAD_BYTES = 64;

    private final BlockQueue payloads = new BlockQueue();
    private final ArrayDeque<SpoolOrigin> senders = new ArrayDeque<>();
    private final ArrayDeque<List<SpoolBatch>> templates = new ArrayDeque<>();
    /// How many batches need each set of flow templates, so that each set is counted once in the log's size. The
    /// sets must count, as an exporter may change them with every datagram.
    private final IdentityHashMap<SpoolBatch, Integer> templateUses = new IdentityHashMap<>();

    /// The headers of all batches, from the index `first` up to `end`.
    private long[] headers = new long[16 * HEADER_LONGS];

    private int first;
    private int end;
    private long bytes;

    boolean isEmpty() {
        return first == end;
    }

    long bytes() {
        return bytes;
    }

    /// Copies the first `count` datagrams of `queue`, which must have one source, without their PROXY headers.
    void add(DatagramQueue queue, int count, List<SpoolBatch> needed, long stamp, long sentNanos) {
        var source = queue.firstSource();
        var array = queue.bytes().array();
        int start = queue.bytes().arrayOffset() + queue.bytes().readerIndex();
        int payloadBytes = 0;
        for (int i = 0; i < count; i++) {
            int length = queue.length(i) - source.prefixBytes();
            payloads.addWithLength(array, start + source.prefixBytes(), length);
            start += queue.length(i);
            payloadBytes += Short.BYTES + length;
        }
        if (end == headers.length) {
            makeRoomForHeaders();
        }
        headers[end++] = stamp;
        headers[end++] = sentNanos;
        headers[end++] = (long) count << Integer.SIZE | payloadBytes;
        senders.add(source.origin());
        addTemplates(needed);
        bytes += OVERHEAD_BYTES + payloadBytes;
    }

    /// Moves the headers to the start of their array, or to a new one unless they fill a quarter to a half of it.
    private void makeRoomForHeaders() {
        int used = end - first;
        if (used > headers.length / 2 || used < headers.length / 4) {
            headers = Arrays.copyOfRange(headers, first, first + Math.max(3 * used, 16 * HEADER_LONGS));
        } else {
            System.arraycopy(headers, first, headers, 0, used);
        }
        first = 0;
        end = used;
    }

    private void addTemplates(List<SpoolBatch> needed) {
        templates.add(needed);
        for (int i = 0; i < needed.size(); i++) {
            var each = needed.get(i);
            boolean isNew = templateUses.merge(each, 1, Integer::sum) == 1;
            bytes += Long.BYTES + (isNew ? each.payload().limit() : 0);
        }
    }

    long firstStamp() {
        return headers[first];
    }

    /// Discards the oldest batch.
    void forgetFirst() {
        int payloadBytes = (int) headers[first + 2];
        payloads.skip(payloadBytes);
        removeHeader(payloadBytes);
        senders.removeFirst();
        removeTemplates();
    }

    /// Removes the oldest batch, passes it with its flow templates to `withTemplates`, and returns how many
    /// datagrams it had.
    ///
    /// @param toEpochMillis converts the time at which the batch was sent to its time of arrival
    int removeFirst(LongUnaryOperator toEpochMillis, BiConsumer<SpoolBatch, List<SpoolBatch>> withTemplates) {
        long arrivalMillis = toEpochMillis.applyAsLong(headers[first + 1]);
        int datagrams = (int) (headers[first + 2] >>> Integer.SIZE);
        var payload = ByteBuffer.wrap(payloads.remove((int) headers[first + 2]));
        removeHeader(payload.limit());
        var origin = senders.removeFirst();
        withTemplates.accept(
                new SpoolBatch(origin, SpoolBatch.Kind.DATAGRAMS, arrivalMillis, true, datagrams, payload),
                removeTemplates());
        return datagrams;
    }

    private void removeHeader(int payloadBytes) {
        first += HEADER_LONGS;
        bytes -= OVERHEAD_BYTES + payloadBytes;
    }

    private List<SpoolBatch> removeTemplates() {
        var needed = templates.removeFirst();
        for (int i = 0; i < needed.size(); i++) {
            var each = needed.get(i);
            boolean last = templateUses.computeIfPresent(each, (_, uses) -> uses == 1 ? null : uses - 1) == null;
            bytes -= Long.BYTES + (last ? each.payload().limit() : 0);
        }
        return needed;
    }
}
