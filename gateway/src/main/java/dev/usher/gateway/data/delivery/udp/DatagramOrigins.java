package dev.usher.gateway.data.delivery.udp;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.queue.BatchOrigins;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolBatch.Kind;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.delivery.spool.SpooledAttributes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Records the origin of each datagram in the batches that many sources share on their way to a TCP connection. The
/// spool gets them as the datagrams of their own sources, so that they can be routed, exported and replayed by UDP like
/// any others.
///
/// The notes lie in the batch and not on the heap, so that forged sources take no memory that is not counted. *Confined
/// to one event loop.*
final class DatagramOrigins implements BatchOrigins {
    private static final int ADDRESS_BYTES = 2 * Long.BYTES + Short.BYTES;

    /// The origin that [#note] writes for the next message. The caller sets it before each append.
    @Nullable
    SpoolOrigin next;

    /// The attributes of all these datagrams, as the spool stores them.
    private final String tlvs;

    DatagramOrigins(Map<String, String> attributes) {
        this.tlvs = SpooledAttributes.toTlv(attributes);
    }

    /// Consecutive datagrams of one source.
    private static final class Run {
        final SpoolOrigin origin;
        final ByteArrayOutputStream payload = new ByteArrayOutputStream();
        /// How many datagrams of the same source come before this run in the batch.
        final int earlier;

        int datagrams;

        Run(SpoolOrigin origin, int earlier) {
            this.earlier = earlier;
            this.origin = origin;
        }
    }

    @Override
    public int noteBytes() {
        return 2 * ADDRESS_BYTES;
    }

    @Override
    public void note(ByteBuf bytes, int index) {
        var origin = Objects.requireNonNull(next);
        write(bytes, index, origin.source(), origin.sourcePort());
        write(bytes, index + ADDRESS_BYTES, origin.destination(), origin.destinationPort());
    }

    @Override
    public IpAddress sourceAt(ByteBuf bytes, int index) {
        return new IpAddress(bytes.getLong(index), bytes.getLong(index + Long.BYTES));
    }

    private static void write(ByteBuf bytes, int index, IpAddress address, int port) {
        bytes.setLong(index, address.high())
                .setLong(index + Long.BYTES, address.low())
                .setShort(index + 2 * Long.BYTES, port);
    }

    @Override
    public void spool(BatchOrigins.Spilled batch, BiConsumer<SpoolBatch, Runnable> queue) {
        var bytes = ByteBufUtil.getBytes(batch.bytes(), 0, batch.bytes().capacity());
        var messages = ByteBuffer.wrap(bytes, 0, batch.bytes().writerIndex());
        batch.bytes().release();
        var origins = new ArrayDeque<SpoolOrigin>();
        for (var notes = ByteBuffer.wrap(bytes).position(batch.notesStart()); notes.hasRemaining(); ) {
            origins.addFirst(
                    new SpoolOrigin(address(notes), notes.getChar(), address(notes), notes.getChar(), "", tlvs));
        }
        var runs = new ArrayList<Run>();
        var latest = new HashMap<IpAddress, Run>();
        new SpoolBatch(origins.getFirst(), batch.kind(), 0, false, batch.messages(), messages)
                .forEachMessage((start, length) -> {
                    var origin = origins.removeFirst();
                    var run = latest.get(origin.source());
                    if (run == null || !run.origin.equals(origin)) {
                        run = new Run(origin, run == null ? 0 : run.earlier + run.datagrams);
                        runs.add(run);
                        latest.put(origin.source(), run);
                    }
                    run.payload.write(length >> Byte.SIZE);
                    run.payload.write(length);
                    run.payload.write(bytes, start, length);
                    run.datagrams++;
                });
        var export = batch.export();
        var firstStamps = new HashMap<IpAddress, Long>();
        long nextStamp = export == null ? 0 : export.stamp();
        for (var run : runs) {
            var source = run.origin.source();
            if (export != null && run.earlier == 0) {
                var last = Objects.requireNonNull(latest.get(source));
                firstStamps.put(source, nextStamp);
                nextStamp += last.earlier + last.datagrams;
            }
            var payload = ByteBuffer.wrap(run.payload.toByteArray());
            queue.accept(
                    new SpoolBatch(
                            run.origin,
                            Kind.DATAGRAMS,
                            batch.arrivalMillis(),
                            batch.sentBefore(),
                            run.datagrams,
                            payload,
                            export == null
                                    ? null
                                    : new SpoolBatch.Export(
                                            Objects.requireNonNull(firstStamps.get(source)) + run.earlier,
                                            export.refused())),
                    () -> {});
        }
    }

    private static IpAddress address(ByteBuffer notes) {
        return new IpAddress(notes.getLong(), notes.getLong());
    }
}
