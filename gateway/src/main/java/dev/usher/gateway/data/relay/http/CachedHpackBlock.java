package dev.usher.gateway.data.relay.http;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The header block that a repeated head was written as, so that it need not be encoded again. *Confined to one event
/// loop.*
final class CachedHpackBlock {

    /// What the block depends on besides the head: which of its fields were withheld, and the writer's options.
    private final boolean[] withheld;

    private int options;
    private byte @Nullable [] block;
    private int fieldCount;

    CachedHpackBlock(int fields) {
        withheld = new boolean[fields];
    }

    /// Appends the block that was stored for the same head and `newOptions`; returns false if there is none.
    boolean writeTo(HpackWriter out, HttpHead head, int newOptions) {
        int fields = withheld.length;
        if (block == null || options != newOptions || !Arrays.equals(withheld, 0, fields, head.withheld, 0, fields)) {
            return false;
        }
        out.writeBlock(block, fieldCount);
        return true;
    }

    void store(HpackWriter written, HttpHead head, int newOptions) {
        System.arraycopy(head.withheld, 0, withheld, 0, withheld.length);
        options = newOptions;
        block = Arrays.copyOf(written.bytes(), written.length());
        fieldCount = written.fieldCount();
    }
}
