package dev.usher.gateway.data.spool;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The segments of one queue that this process owns, in their order. *Confined to the spool's thread.*
final class SegmentList {
    /// A part of a file that the disk has failed to read so often counts as damaged.
    private static final int READ_ATTEMPTS_MAX = 50;

    /// For so many attempts, one a second, a segment that cannot be opened holds later ones back.
    private static final int OPEN_ATTEMPTS_MAX = 300;

    final SegmentWriter writer;

    /// The first segment that another process owns, or that cannot be opened yet. Those after it wait, for the order.
    @Nullable
    Path firstAwaited;

    private final NavigableMap<Path, Segment> segments = new TreeMap<>();
    private final SpoolDisk disk;
    private final Map<SegmentName, Long> failedOpens = new HashMap<>();
    private int failedReads;

    SegmentList(SpoolDisk disk, String queue) {
        this.disk = disk;
        this.writer = new SegmentWriter(disk, queue, segments);
    }

    Collection<Segment> all() {
        return segments.values();
    }

    /// To be called for the last segment first.
    void adopt(SegmentName name) throws IOException {
        if (segments.containsKey(name.file())) {
            return;
        }
        var segment = open(name);
        if (segment.isConfirmed()) {
            segment.delete();
            return;
        }
        segments.put(name.file(), segment);
        disk.usedBytes.addAndGet(segment.bytes);
        disk.adopted += segment.unconfirmedMessages();
        writer.endSegment();
    }

    private Segment open(SegmentName name) throws IOException {
        try {
            return Segment.open(name);
        } catch (IOException failure) {
            // The order is not worth new messages, which a full spool would lose.
            boolean givesUp = failure instanceof Segment.NewerFormatException || disk.usedBytes.get() >= disk.sizeBytes;
            if (failedOpens.merge(name, givesUp ? OPEN_ATTEMPTS_MAX : 1L, Long::sum) < OPEN_ATTEMPTS_MAX) {
                firstAwaited = name.file();
            }
            throw failure;
        }
    }

    /// Null if there is nothing to read now.
    ///
    /// @param consume false to get the same batches again with the next read, unless there are none
    @Nullable
    SpoolChunk read(boolean consume) throws IOException {
        for (var segment : (firstAwaited == null ? segments : segments.headMap(firstAwaited)).values()) {
            if (segment.hasUnread()) {
                var part = peek(segment);
                if (consume || part.batches().isEmpty()) {
                    segment.advancePast(part);
                    segment.saveCursor();
                }
                return new SpoolChunk(part.batches(), new SpoolChunk.Receipt(segment, part));
            }
        }
        return null;
    }

    private Segment.Part peek(Segment segment) throws IOException {
        try {
            var part = segment.peek();
            failedReads = 0;
            return part;
        } catch (IOException failure) {
            // A file that cannot be opened, for lack of permissions or descriptors, is not damaged.
            if (failure instanceof FileSystemException || ++failedReads < READ_ATTEMPTS_MAX) {
                throw failure;
            }
            failedReads = 0;
            return segment.unreadablePart();
        }
    }

    void confirm(List<SpoolChunk.Receipt> receipts) {
        var changed = new LinkedHashSet<Segment>();
        for (var receipt : receipts) {
            var segment = receipt.segment;
            int messages = segment.confirm(receipt.end);
            disk.written += segment.unwritten == null ? 0 : messages;
            disk.replayed += messages - receipt.damagedMessages;
            disk.damaged += receipt.damagedMessages;
            if (receipt.damagedMessages > 0) {
                disk.reportLoss(receipt.damagedMessages, segment.name.file().getFileName() + " is damaged");
            }
            changed.add(segment);
        }
        changed.forEach(segment -> disk.runNow(() -> saveOrDelete(segment)));
    }

    private void saveOrDelete(Segment segment) throws IOException {
        segment.saveCursor();
        if (!segment.isConfirmed()) {
            segment.findOldest();
            return;
        }
        writer.onDeleted(segment);
        // One that cannot be deleted stays listed, or it would be adopted again.
        segment.delete();
        segments.remove(segment.name.file());
        disk.usedBytes.addAndGet(-segment.bytes);
    }
}
