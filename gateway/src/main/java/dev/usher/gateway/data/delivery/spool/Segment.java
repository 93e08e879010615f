package dev.usher.gateway.data.delivery.spool;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One append-only file of records, and how far it is read and confirmed. *Confined to one thread.*
final class Segment {
    private static final int READ_BYTES = 256 << 10;
    private static final int CURSOR_BYTES = 20;
    private static final Position START = new Position(SegmentFormat.FILE_HEADER_BYTES, 0);

    final SegmentName name;
    final ClockRun clockRun;

    /// Whether another process wrote it, or a discard has made the places of its messages in the queue unknown.
    boolean adopted;

    /// Whether the [SourcePositions] of its queue have its sources.
    boolean sourcesKnown;

    final long marker;
    int bytes;
    int messages;
    long oldestMillis;

    /// The arrival of its last record; the least value if that is not known.
    long newestMillis = Long.MIN_VALUE;

    /// How far the wall clock had been set, while this process ran, when the segment was written.
    long steppedMillis;

    /// Its content while the disk does not take it; it is replayed from here all the same.
    @Nullable
    ByteBuffer unwritten;

    /// Null unless a sync has failed.
    @Nullable
    UnsyncedTail unsyncedTail;

    /// How many of its messages newer ones can no longer overtake.
    int deliveredMessages;

    private final SpoolStorage storage;
    private final Reader reader;
    private Position synced = new Position(0, 0);
    private Position confirmed = START;
    private Position read = START;

    /// A Director may have got the records before this offset.
    private int sentOffset;

    /// What the next process would take for `sentOffset`.
    private int savedSentOffset;

    /// Whether the cursor was changed, and whether a write of it has failed, since [#prepareCursorSync].
    private boolean cursorChanged;

    private boolean cursorWriteFailed;

    interface Reader {
        /// Fewer bytes if the file ends before, and none if it is missing.
        ByteBuffer read(Path file, long offset, int length) throws IOException;
    }

    interface Visitor {
        void visit(List<SpoolBatch> batches) throws IOException;
    }

    /// @param messages how many lie before `offset`
    record Position(int offset, int messages) {}

    /// @param damagedMessages how many were skipped
    record Part(List<SpoolBatch> batches, Position end, int damagedMessages) {}

    /// Waiting does not make such a file readable.
    static final class NewerFormatException extends IOException {
        private static final long serialVersionUID = 1;

        NewerFormatException(Path file, int version) {
            super(file + ": format " + version + " (expected: 1; a newer release wrote it)");
        }
    }

    Segment(SegmentName name, long marker, boolean adopted, SpoolStorage storage, Reader reader) {
        this.storage = storage;
        this.reader = reader;
        this.name = name;
        this.clockRun = ClockRun.of(name);
        this.marker = marker;
        this.adopted = adopted;
        this.sourcesKnown = !adopted;
    }

    /// Reads only the ends of the file, unless its tail is cut. A file that is missing was cut to nothing.
    ///
    /// @throws IOException also if it has a newer format
    static Segment open(SegmentName name, SpoolStorage storage, Reader reader) throws IOException {
        var file = name.file();
        var header = SegmentFormat.readFileHeader(reader.read(file, 0, SegmentFormat.FILE_HEADER_BYTES));
        if (header != null && header.version() != SegmentFormat.VERSION) {
            throw new NewerFormatException(file, header.version());
        }
        // Before the size, as a gateway may be appending.
        var cursor = readCursor(name, storage);
        var segment = new Segment(name, header == null ? name.marker() : header.marker(), true, storage, reader);
        segment.readAttributes();
        segment.countMessages();
        segment.applyCursor(cursor);
        segment.findOldest();
        return segment;
    }

    private void readAttributes() throws IOException {
        var attributes = storage.attributes(name.file());
        if (attributes == null) {
            oldestMillis = storage.modifiedMillis(name.cursorFile());
        } else {
            bytes = (int) Math.min(attributes.bytes(), Integer.MAX_VALUE - SegmentFormat.RECORD_BYTES_MAX);
            oldestMillis = attributes.modifiedMillis();
        }
    }

    /// Empty if it cannot be read, which must not hold the segment back.
    private static ByteBuffer readCursor(SegmentName name, SpoolStorage storage) {
        try {
            return storage.read(name.cursorFile(), 0, CURSOR_BYTES);
        } catch (IOException _) {
            return ByteBuffer.allocate(0);
        }
    }

    private void countMessages() throws IOException {
        int length = SegmentFormat.TRAILER_BYTES;
        messages = bytes <= START.offset ? 0 : SegmentFormat.readTrailer(bytesAt(bytes - length, length), marker);
        if (messages < 0) {
            while (hasUnread()) {
                read = peek().end;
            }
            messages = read.messages;
            rewind();
        }
    }

    /// Without an intact cursor everything is replayed, and counts as possibly duplicated.
    private void applyCursor(ByteBuffer cursor) {
        sentOffset = bytes;
        if (SegmentFormat.endsWithChecksum(cursor, 0, CURSOR_BYTES)) {
            confirmed = new Position(cursor.getInt(), cursor.getInt());
            sentOffset = cursor.getInt();
            int written = cursor.getInt();
            if (written > messages) {
                // The file was cut. One missing byte stands for the rest, so that the replay counts the loss.
                messages = written;
                bytes = Math.max(bytes, confirmed.offset) + (written > confirmed.messages ? 1 : 0);
            }
            deliveredMessages = confirmed.messages;
            // Its process may have been killed before the sync.
            cursorChanged = true;
        }
        savedSentOffset = sentOffset;
    }

    void saveCursor() {
        if (unwritten != null) {
            return;
        }
        var cursor = ByteBuffer.allocate(CURSOR_BYTES);
        cursor.putInt(confirmed.offset)
                .putInt(confirmed.messages)
                .putInt(sentOffset)
                .putInt(messages);
        cursor.putInt(SegmentFormat.checksum(cursor, 0, cursor.position()));
        cursorChanged = true;
        try {
            storage.write(name.cursorFile(), 0, cursor.flip());
            savedSentOffset = sentOffset;
        } catch (IOException _) {
            // The cursor only spares duplicates, and a full disk must not stop the replay that frees it.
            cursorWriteFailed = true;
            if (sentOffset > savedSentOffset) {
                // The old one would say of sent records that no Director has got them.
                storage.tryDelete(name.cursorFile());
            }
        }
    }

    /// Repeats a failed write of the cursor, and adds to `paths` what has to be synced for the cursor.
    void prepareCursorSync(Set<Path> paths) {
        if (cursorWriteFailed) {
            cursorWriteFailed = false;
            saveCursor();
            paths.add(name.folder());
        }
        if (cursorChanged) {
            cursorChanged = false;
            paths.add(name.cursorFile());
        }
    }

    void findOldest() throws IOException {
        var next = SegmentFormat.readHeader(bytesAt(confirmed.offset, SegmentFormat.HEADER_BYTES), 0, marker);
        oldestMillis = next == null ? oldestMillis : next.arrivalMillis();
    }

    /// Looks for the last record, as the file's own time may be from after a step of the clock, or from a copy.
    void findNewest() {
        try {
            var tail = storage.read(name.file(), Math.max(0, bytes - READ_BYTES), Math.min(bytes, READ_BYTES));
            for (int start = tail.limit() - SegmentFormat.HEADER_BYTES; start >= 0; start--) {
                var last = SegmentFormat.readHeader(tail, start, marker);
                if (last != null) {
                    newestMillis = last.arrivalMillis();
                    return;
                }
            }
        } catch (IOException _) {
            // The replay is only slower without it, and reports the damage itself.
        }
    }

    int unconfirmedMessages() {
        return messages - confirmed.messages;
    }

    int confirmedBytes() {
        return confirmed.offset - START.offset;
    }

    boolean isConfirmed() {
        return confirmed.offset >= bytes;
    }

    Position end() {
        return new Position(bytes, messages);
    }

    /// False while some of it is only in memory or in the kernel's cache, and has to be written again.
    boolean isWritten() {
        return unwritten == null && unsyncedTail == null;
    }

    boolean isSyncedUpTo(Position end) {
        return synced.offset >= end.offset;
    }

    boolean isSynced() {
        return synced.offset >= bytes;
    }

    int unsyncedMessages() {
        return messages - Math.max(synced.messages, confirmed.messages);
    }

    void onSynced(Position end) {
        synced = end;
        if (unsyncedTail != null) {
            unsyncedTail = null;
            storage.tryDelete(name.unsyncedFile());
        }
    }

    void onSyncFailed() {
        if (unsyncedTail == null && !isConfirmed()) {
            unsyncedTail = UnsyncedTail.create(storage, name, synced.offset);
        }
    }

    boolean hasUnread() {
        return read.offset < bytes;
    }

    /// The next records. Of those that are confirmed it has only the templates, which later ones may need.
    Part peek() throws IOException {
        return peek(READ_BYTES);
    }

    /// The same with at most `readBytes`, unless the first record is larger.
    Part peek(int readBytes) throws IOException {
        var in = bytesAt(read.offset, readBytes);
        var first = SegmentFormat.readHeader(in, 0, marker);
        int wanted = first == null ? readBytes : Math.max(readBytes, first.bytes());
        in = wanted > readBytes ? bytesAt(read.offset, wanted) : in;
        return parse(in, in.limit() < wanted || read.offset + wanted >= bytes);
    }

    private Part parse(ByteBuffer in, boolean isLast) {
        var batches = new ArrayList<SpoolBatch>();
        int passed = read.messages;
        int intact = 0;
        int start = 0;
        int recordEnd = 0;
        while (start + SegmentFormat.HEADER_BYTES <= in.limit()) {
            var header = SegmentFormat.readHeader(in, start, marker);
            if (header == null) {
                start++;
                continue;
            }
            if (!isLast && start + header.bytes() > in.limit()) {
                break;
            }
            var batch = SegmentFormat.readBody(in, start, header, read.offset + start < sentOffset);
            if (batch != null && (read.offset + start >= confirmed.offset || batch.messages() == 0)) {
                batches.add(batch);
                intact += batch.messages();
            }
            passed = header.earlierMessages() + header.messages();
            start += header.bytes();
            recordEnd = start;
        }
        // While the messages are being counted, a tail without a header stands for one.
        int total = messages >= 0 ? messages : passed + (recordEnd < in.limit() ? 1 : 0);
        var end = isLast ? new Position(bytes, total) : new Position(read.offset + start, passed);
        return new Part(batches, end, Math.max(0, end.messages - Math.max(read.messages, confirmed.messages) - intact));
    }

    /// Visits what is not confirmed, without taking it for sent, and rewinds.
    void scan(Visitor visitor) throws IOException {
        try {
            rewind();
            while (hasUnread()) {
                var part = peek();
                read = part.end;
                visitor.visit(part.batches);
            }
        } finally {
            rewind();
        }
    }

    void advancePast(Part part) {
        read = part.end;
        sentOffset = Math.max(sentOffset, read.offset);
    }

    /// Returns how many more messages are confirmed now.
    int confirm(Position end) {
        int before = confirmed.messages;
        confirmed = new Position(Math.max(confirmed.offset, end.offset), Math.max(before, end.messages));
        deliveredMessages = Math.max(deliveredMessages, confirmed.messages);
        return confirmed.messages - before;
    }

    void rewind() {
        read = START;
        deliveredMessages = confirmed.messages;
    }

    void delete() throws IOException {
        if (unwritten == null) {
            storage.delete(name.unsyncedFile());
            storage.delete(name.file());
            storage.delete(name.cursorFile());
        }
    }

    private ByteBuffer bytesAt(int offset, int lengthMax) throws IOException {
        int length = Math.clamp((long) bytes - offset, 0, lengthMax);
        if (unwritten != null) {
            return unwritten.slice(offset, length);
        }
        return unsyncedTail == null
                ? reader.read(name.file(), offset, length)
                : unsyncedTail.read(reader, offset, length);
    }
}
