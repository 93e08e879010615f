package dev.usher.gateway.data.relay.exportsplit;

import io.netty.buffer.ByteBuf;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/// Compresses the parts of one export with gzip, one after the other. *Confined to one event loop.*
final class PartCompression implements SplitStage {
    private static final int DEFLATER_BYTES = 264 << 10;

    /// The memory that a compressor needs besides its input and output.
    static final int WORKING_BYTES = DEFLATER_BYTES + BytePages.PAGE_BYTES;

    private static final int INPUT_BYTES = 16 << 10;
    private static final int TRAILER_BYTES = 8;
    private static final int FAST_BYTE_PRICE = 10;
    private static final int HARD_BYTE_PRICE = 40;

    private final HeldMemory output;
    /// Collects compressed bytes until it is nearly full or the part ends, so that each buffer of the part can
    /// be allocated in its exact size.
    private final ByteBuf pending;

    private final CRC32 checksum = new CRC32();
    private final Deflater deflater;
    private final int bytePrice;
    private BytePages plain;
    private int position;

    /// Creates a compressor that allocates the buffers of each compressed part in `output`, and its working
    /// memory in `scratch`.
    ///
    /// @param hard whether to compress as hard as senders do. Otherwise the fastest level is used, because the
    ///     event loop pays for the compression.
    PartCompression(HeldMemory scratch, HeldMemory output, boolean hard) throws ExportRefused {
        this.output = output;
        plain = new BytePages(scratch, 0);
        pending = scratch.allocate(BytePages.PAGE_BYTES);
        scratch.reserve(DEFLATER_BYTES);
        bytePrice = hard ? HARD_BYTE_PRICE : FAST_BYTE_PRICE;
        deflater = new Deflater(hard ? Deflater.DEFAULT_COMPRESSION : Deflater.BEST_SPEED, true);
    }

    /// Begins to compress `message` as a new part. The first `prefixBytes` of the output are left for the
    /// caller to fill.
    void begin(BytePages message, int prefixBytes) {
        plain = message;
        position = 0;
        deflater.reset();
        checksum.reset();
        GzipHeader.write(pending.clear().writeZero(prefixBytes));
    }

    @Override
    public boolean advance(StepBudget budget) throws ExportRefused {
        while (!deflater.finished()) {
            if (!budget.isLeft()) {
                return false;
            }
            if (position == plain.size()) {
                deflater.finish();
            } else if (deflater.needsInput()) {
                var input = plain.view(position, budget.affordable(bytePrice, INPUT_BYTES));
                position += input.remaining();
                budget.spend((long) bytePrice * input.remaining());
                checksum.update(input);
                deflater.setInput(input.rewind());
            }
            int count = deflater.deflate(pending.nioBuffer(pending.writerIndex(), pending.writableBytes()));
            pending.writerIndex(pending.writerIndex() + count);
            budget.spendOnCopy(count);
            if (!pending.isWritable(TRAILER_BYTES)) {
                flush();
            }
        }
        pending.writeIntLE((int) checksum.getValue()).writeIntLE(plain.size());
        flush();
        return true;
    }

    @Override
    public void close() {
        deflater.end();
    }

    private void flush() throws ExportRefused {
        output.allocate(pending.readableBytes()).writeBytes(pending);
        pending.clear();
    }
}
