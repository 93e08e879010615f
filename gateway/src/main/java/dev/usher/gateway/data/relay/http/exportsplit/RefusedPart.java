package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.data.relay.exportsplit.ExportRefused;
import dev.usher.gateway.data.relay.exportsplit.ExportSplit;
import dev.usher.gateway.data.relay.exportsplit.MemoryAllowance;
import dev.usher.gateway.data.relay.exportsplit.RecordCount;
import dev.usher.gateway.data.relay.exportsplit.SplitLimits;
import io.netty.buffer.ByteBufAllocator;

/// Counts the records in a part with resources that a Director has refused or that has no tenant, as
/// `partial_success` must state their number. A split by resource reads the records of no other part. *Confined to one
/// event loop.*
final class RefusedPart {
    private final PartContent content;
    private final RecordCount count;
    private final ExportSplit work;
    private final MemoryAllowance memory;
    private boolean complete;

    /// Prepares the count, and takes over `content`, which [#release] releases.
    RefusedPart(PartContent content, ExportHeaders headers, ByteBufAllocator allocator, MemoryAllowance memory) {
        this.content = content;
        this.memory = memory;
        count = new RecordCount(headers.signal());
        // With one Director and no limit for parts, the split ends after its scan and writes nothing.
        work = new ExportSplit(
                count,
                headers.format(),
                content.encoding(),
                content.body().retain(),
                SplitLimits.WIDEST,
                (_, _) -> 0,
                allocator,
                memory);
    }

    /// Counts some more of the refused part's records. Returns true when the counting is over, because it is
    /// complete or because damage or a lack of memory has ended it early.
    boolean step() {
        try {
            complete = work.step();
            return complete;
        } catch (ExportRefused _) {
            return true;
        }
    }

    /// Returns the number of records in the part. If damage or a lack of memory has ended the count early,
    /// returns the larger of the records counted so far and the number of resources.
    int records() {
        return complete ? count.records() : Math.max(count.records(), content.count());
    }

    void release() {
        work.release();
        content.release(memory);
    }
}
