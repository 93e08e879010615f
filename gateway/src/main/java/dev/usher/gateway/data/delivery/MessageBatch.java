package dev.usher.gateway.data.delivery;

import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayList;
import java.util.List;

/// Whole messages in one framing, and what has happened to them. *Confined to one event loop.*
final class MessageBatch {

    /// After so many broken connections a batch is suspect, and after so many it is given up.
    static final int BREAKS_OF_SUSPECT = 2;

    static final int BREAKS_MAX = 4;

    /// About what the objects of a batch take, so that tiny messages cannot hold more memory than is counted.
    private static final int OVERHEAD_BYTES = 192;

    final ByteBuf bytes;
    final boolean countsOctets;

    /// Whether a Director may have got it before it was spooled.
    final boolean sentBefore;

    final long arrivalNanos;

    /// Since when it has been neither with a Director nor on disk.
    long waitingNanos;

    /// Where the notes of its [BatchOrigins] begin.
    int notesStart;

    int messages;

    /// The bits of the [MessageShape]s of its messages.
    int shapes;

    int withoutPriority;
    boolean written;

    /// How many Directors closed their connection while they had it.
    int brokenConnections;

    /// Suspects of different parts share no connection.
    long part;

    /// Whether the Director to which it was last written had taken other messages since it broke a connection.
    boolean onTrial;

    /// One message with its framing.
    ///
    /// @param noteIndex where the [BatchOrigins] have noted its source
    record Frame(MessageBatch batch, int start, int end, int noteIndex, MessageShape shape) {}

    MessageBatch(ByteBuf bytes, boolean countsOctets, boolean sentBefore, long arrivalNanos) {
        this.bytes = bytes;
        this.countsOctets = countsOctets;
        this.sentBefore = sentBefore;
        this.arrivalNanos = arrivalNanos;
        this.waitingNanos = arrivalNanos;
        this.notesStart = bytes.capacity();
    }

    int size() {
        return bytes.capacity() + OVERHEAD_BYTES;
    }

    SpoolBatch.Kind kind() {
        return countsOctets ? SpoolBatch.Kind.OCTET_COUNTED : SpoolBatch.Kind.LINES;
    }

    void count(MessageShape shape) {
        shapes |= shape.bit();
        withoutPriority += shape.hasPriority() ? 0 : 1;
    }

    boolean isUsual() {
        return (shapes & ~MessageShape.USUAL.bit()) == 0;
    }

    boolean isSuspect() {
        return brokenConnections >= BREAKS_OF_SUSPECT;
    }

    /// Whether it may be given up if one more connection breaks with it.
    boolean isLastAttempt() {
        return brokenConnections == BREAKS_MAX - 1;
    }

    List<Frame> frames(int noteBytes) {
        var frames = new ArrayList<Frame>();
        new SpoolBatch(
                        SpoolOrigin.NONE,
                        kind(),
                        0,
                        false,
                        messages,
                        bytes.nioBuffer().slice())
                .forEachMessage((start, length) -> frames.add(new Frame(
                        this,
                        frames.isEmpty() ? 0 : frames.getLast().end,
                        start + length + (countsOctets ? 0 : 1),
                        bytes.capacity() - (frames.size() + 1) * noteBytes,
                        MessageShape.of(bytes, start, length))));
        return frames;
    }

    /// A batch that was written before, with copies of `frames`, which are in order and have one framing.
    static MessageBatch of(List<Frame> frames, int noteBytes, ByteBufAllocator allocator) {
        int capacity = frames.stream()
                .mapToInt(each -> each.end - each.start + noteBytes)
                .sum();
        var first = frames.getFirst().batch;
        var batch = new MessageBatch(
                allocator.directBuffer(capacity, capacity), first.countsOctets, true, first.arrivalNanos);
        for (var frame : frames) {
            batch.notesStart -= noteBytes;
            batch.bytes
                    .writeBytes(frame.batch.bytes, frame.start, frame.end - frame.start)
                    .setBytes(batch.notesStart, frame.batch.bytes, frame.noteIndex, noteBytes);
            batch.count(frame.shape);
        }
        batch.messages = frames.size();
        batch.written = true;
        return batch;
    }
}
