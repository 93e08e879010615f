package dev.usher.gateway.data.delivery.udp;

import java.util.ArrayDeque;

/// A FIFO queue of bytes that outlive several garbage collections. They lie in blocks that are used again, so that
/// steady traffic gives the collector nothing to copy. Its owner must limit its size. *Confined to one event loop.*
final class BlockQueue {
    private static final int BLOCK_BYTES = 16 << 10;
    private static final byte[] NO_BLOCK = {};

    /// The number of emptied blocks that are kept however few are in use.
    private static final int SPARE_BLOCKS_MIN = 2;

    /// The divisor of the blocks in use that gives the emptied blocks which are kept besides. The owner removes about
    /// a twelfth of the bytes at a time.
    private static final int SPARE_SHARE = 6;

    private final ArrayDeque<byte[]> blocks = new ArrayDeque<>();
    private final ArrayDeque<byte[]> spare = new ArrayDeque<>();
    private byte[] last = NO_BLOCK;

    /// Where the oldest byte lies in the first block, and where the next one goes in the last.
    private int readIndex;

    private int writeIndex;

    /// Adds `length` as two bytes, and then that many bytes of `from`.
    void addWithLength(byte[] from, int start, int length) {
        add((byte) (length >>> Byte.SIZE));
        add((byte) length);
        for (int done = 0; done < length; ) {
            ensureRoom();
            int part = Math.min(BLOCK_BYTES - writeIndex, length - done);
            System.arraycopy(from, start + done, last, writeIndex, part);
            writeIndex += part;
            done += part;
        }
    }

    private void add(byte value) {
        ensureRoom();
        last[writeIndex++] = value;
    }

    private void ensureRoom() {
        if (writeIndex == last.length) {
            last = spare.isEmpty() ? new byte[BLOCK_BYTES] : spare.removeLast();
            blocks.add(last);
            writeIndex = 0;
        }
    }

    /// Removes and returns the oldest `length` bytes.
    byte[] remove(int length) {
        var removed = new byte[length];
        for (int done = 0; done < length; ) {
            int part = Math.min(BLOCK_BYTES - readIndex, length - done);
            System.arraycopy(blocks.getFirst(), readIndex, removed, done, part);
            skip(part);
            done += part;
        }
        return removed;
    }

    /// Discards the oldest `length` bytes.
    void skip(int length) {
        for (readIndex += length; readIndex >= BLOCK_BYTES; readIndex -= BLOCK_BYTES) {
            spare.add(blocks.removeFirst());
            while (spare.size() > SPARE_BLOCKS_MIN + blocks.size() / SPARE_SHARE) {
                spare.removeFirst();
            }
        }
    }
}
