package dev.usher.gateway.data.relay.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.GRPC_PREFIX_BYTES;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Splits one export into parts, so that all spans of a trace, or all records of a resource, go to one Director.
/// *Confined to one event loop.*
///
/// The body is decompressed and scanned to its end. Then the parts are planned and written. Spans, resources and all
/// other fields are copied as bytes, and keep their order within a Director's parts. Every stage can pause, so the
/// caller can serve other connections between the steps of a large export. A part is a valid export, and can be split
/// again. A split by resource writes no part if the body can be passed on [#whole].
public final class ExportSplit {
    /// The budget of one step in the units of a [StepBudget], which is about a millisecond of work.
    private static final int STEP_UNITS = 1_000_000;

    private enum Phase {
        NEW,
        DECODING,
        SCANNING,
        PLANNING,
        WRITING,
        COMPRESSING,
        DONE,
        RELEASED
    }

    /// The result of a split whose body one Director can take as it is.
    ///
    /// @param director the index of that Director
    /// @param resources the number of resources in the body
    public record Whole(int director, int resources) {}

    private final @Nullable ResourceVisitor resources;
    private final ExportFormat format;
    private final BodyEncoding encoding;
    private final SplitLimits limits;
    private final MemoryAllowance allowance;
    private final EnvelopeSyntax syntax;
    private final int prefixBytes;

    /// Holds the body and the decoder's buffers, and later those of the compression.
    private final HeldMemory scratch;
    /// Holds the allowance for the memory that a decoder keeps on the heap.
    private final HeldMemory heap;

    /// Holds the message and its index.
    private final HeldMemory source;

    private final HeldMemory plainPart;
    private final HeldMemory compressedPart;

    private final ByteBuf body;
    private final int bodyBytes;
    private final BytePages message;
    private final ExportIndex index;
    /// The plans of the parts that are not finished yet. The first is the plan of the part that is being
    /// written or compressed.
    private final Queue<PartPlanning.Plan> plans = new ArrayDeque<>();

    private final List<SplitPart> parts = new ArrayList<>();
    private Phase phase = Phase.NEW;
    private SplitStage stage = _ -> true;
    private BytePages written;
    private int[] writtenOrdinals = {};
    private @Nullable PartCompression compression;
    private @Nullable Whole whole;

    /// Prepares the split of `body`, which is the whole request body. Takes over one reference to `body`, and
    /// leaves its indices and bytes as they are. The memory of `body` is not taken from the allowance.
    ///
    /// @param resources the visitor that gives each resource its key; null to split a trace export by trace id
    public ExportSplit(
            @Nullable ResourceVisitor resources,
            ExportFormat format,
            BodyEncoding encoding,
            ByteBuf body,
            SplitLimits limits,
            PartRouter router,
            ByteBufAllocator allocator,
            MemoryAllowance allowance) {
        this.resources = resources;
        this.format = format;
        this.encoding = encoding;
        this.limits = limits;
        this.allowance = allowance;
        var signal = resources == null ? OtlpSignal.TRACES : resources.signal;
        syntax = format == ExportFormat.JSON ? new JsonEnvelopes(signal) : new ProtobufEnvelopes();
        prefixBytes = format == ExportFormat.GRPC ? GRPC_PREFIX_BYTES : 0;
        scratch = new HeldMemory(allocator, allowance);
        heap = new HeldMemory(allocator, allowance.heap());
        source = new HeldMemory(allocator, allowance);
        plainPart = new HeldMemory(allocator, allowance);
        compressedPart = new HeldMemory(allocator, allowance);
        this.body = body.slice();
        bodyBytes = body.capacity();
        scratch.retain(body);
        body.release();
        // One byte more than the limit shows that a stream goes on.
        message = new BytePages(source, limits.exportBytesMax() + 1);
        index = new ExportIndex(source, router, resources == null ? ExportIndex.SPAN : ExportIndex.RESOURCE);
        written = new BytePages(plainPart, 0);
    }

    /// Keeps the spans or resources with these [SplitPart#ordinals] out of the parts. Call it before the first
    /// step.
    public void leaveOut(BitSet ordinals) {
        index.leaveOut(ordinals);
    }

    /// Whether the body has a span or resource that [#leaveOut] has named.
    public boolean hasLeftOut() {
        return index.leftOut() > 0;
    }

    /// Does up to about a millisecond of work, and returns true when the split is done. If it throws
    /// `ExportRefused`, the split has been released.
    public boolean step() throws ExportRefused {
        return step(STEP_UNITS);
    }

    boolean step(int units) throws ExportRefused {
        if (phase == Phase.RELEASED) {
            throw new IllegalStateException("split: released (expected: in work)");
        }
        var budget = new StepBudget(units);
        try {
            while (phase != Phase.DONE && budget.isLeft() && stage.advance(budget)) {
                phase = nextPhase();
            }
            if (phase == Phase.DECODING) {
                reserveRest();
            }
        } catch (ExportRefused refused) {
            long needed = refused.kind() == ExportRefused.Kind.NO_MEMORY ? neededBytes() : 0;
            release();
            ExportRefused.requireFit(needed, allowance);
            throw refused;
        } catch (RuntimeException e) {
            release();
            throw e;
        }
        return phase == Phase.DONE;
    }

    /// Reserves the memory that the rest of the split will need, if the rest of the body expands as its beginning
    /// has. Large exports would otherwise grow side by side until memory is used up, and be refused half done.
    private void reserveRest() throws ExportRefused {
        // These two decoders have the whole message from the start, or save no work by being refused early.
        if (body.readerIndex() == 0 || stage instanceof SnappyBlockDecoding || stage instanceof IdentityDecoding) {
            return;
        }
        long total = Math.min((long) message.size() * body.writerIndex() / body.readerIndex(), limits.exportBytesMax());
        long forParts = limits.gzipParts()
                ? Math.min(total, limits.partBytesMax()) + 2L * body.writerIndex() + PartCompression.WORKING_BYTES
                : total;
        int rest = Math.clamp(total - message.size() + forParts, 0, SplitLimits.BYTES_MAX);
        if (!allowance.tryReserve(rest)) {
            throw ExportRefused.noMemory(rest);
        }
    }

    /// The least memory that the body and its split need at one time, by what is known so far.
    private long neededBytes() {
        long inWork = scratch.wantedBytes() + plainPart.wantedBytes() + compressedPart.wantedBytes();
        long unwritten = plans.isEmpty()
                ? message.size()
                : plans.stream().mapToLong(PartPlanning.Plan::bytes).sum();
        return bodyBytes
                + source.wantedBytes()
                + parts.stream().mapToLong(part -> part.body().capacity()).sum()
                + Math.max(inWork, limits.gzipParts() ? 0 : unwritten);
    }

    /// Returns the one Director that can take the body unchanged. Returns null unless a split by resource is
    /// done, and has found no reason to write parts; see [SplitLimits.Rewrite].
    public @Nullable Whole whole() {
        return whole;
    }

    /// Passes the parts to the caller, in the order of their Directors. There are none if the export has nothing to
    /// route, or stays [#whole].
    public List<SplitPart> takeParts() {
        if (phase != Phase.DONE) {
            throw new IllegalStateException("split: " + phase + " (expected: DONE)");
        }
        var taken = List.copyOf(parts);
        parts.clear();
        return taken;
    }

    /// Releases all buffers and allowance, except those of the parts that were taken. It may be called at any
    /// time, and more than once.
    public void release() {
        releaseAllButParts();
        for (var part : parts) {
            allowance.release(part.body().capacity());
            part.body().release();
        }
        parts.clear();
        phase = Phase.RELEASED;
    }

    private Phase nextPhase() throws ExportRefused {
        return switch (phase) {
            case NEW -> begin(Phase.DECODING, decoding());
            case DECODING -> {
                stage.close();
                scratch.release();
                heap.release();
                yield begin(Phase.SCANNING, scan());
            }
            case SCANNING -> beginPlanning();
            case PLANNING -> beginPart();
            case WRITING -> limits.gzipParts() ? beginCompression() : endPart(plainPart);
            case COMPRESSING -> endPart(compressedPart);
            case DONE, RELEASED -> phase;
        };
    }

    private Phase begin(Phase next, SplitStage nextStage) {
        stage = nextStage;
        return next;
    }

    private SplitStage decoding() throws ExportRefused {
        int bytesMax = limits.exportBytesMax();
        return switch (format == ExportFormat.GRPC ? readGrpcPrefix() : encoding) {
            case IDENTITY -> new IdentityDecoding(body, message, bytesMax);
            case GZIP -> new DeflateDecoding(body, message, bytesMax, true, scratch);
            case ZLIB -> new DeflateDecoding(body, message, bytesMax, false, scratch);
            case ZSTD -> new ZstdDecoding(body, message, bytesMax, heap);
            case LZ4 -> new Lz4Decoding(body, message, bytesMax);
            case SNAPPY ->
                SnappyFramesDecoding.isFramed(body)
                        ? new SnappyFramesDecoding(body, message, bytesMax, scratch)
                        : new SnappyBlockDecoding(body, bytesMax, message::allocateWhole);
        };
    }

    /// Reads and checks the gRPC prefix, and returns the encoding of the message. A sender may leave the
    /// message uncompressed whatever its header says.
    private BodyEncoding readGrpcPrefix() throws ExportRefused {
        if (!body.isReadable(GRPC_PREFIX_BYTES)) {
            throw ExportRefused.malformed("gRPC", body.writerIndex(), "the end of the body", "a message");
        }
        int flag = body.readUnsignedByte();
        if (flag > (encoding == BodyEncoding.IDENTITY ? 0 : 1)) {
            throw ExportRefused.malformed("gRPC", 0, "a wrong compression flag", "0, or 1 with a grpc-encoding");
        }
        long length = body.readUnsignedInt();
        if (length > body.readableBytes()) {
            throw ExportRefused.malformed("gRPC", body.writerIndex(), "the end of the body", "the rest of the message");
        }
        if (length < body.readableBytes()) {
            throw ExportRefused.malformed(
                    "gRPC", GRPC_PREFIX_BYTES + (int) length, "bytes after the message", "one message");
        }
        return flag == 0 ? BodyEncoding.IDENTITY : encoding;
    }

    private SplitStage scan() throws ExportRefused {
        return format == ExportFormat.JSON
                ? new JsonScan(message, index, resources)
                : new ProtobufScan(message, index, resources);
    }

    private Phase beginPlanning() {
        boolean mayStayWhole = switch (limits.rewrite()) {
            case IF_DIVIDED -> true;
            case IF_DIVIDED_OR_LARGE -> message.size() <= limits.partBytesMax() || index.items() == 1;
            case ALWAYS, IN_HALVES -> false;
        };
        if (resources == null || !mayStayWhole || hasLeftOut() || index.onlyDirector() == ExportIndex.NONE) {
            return begin(Phase.PLANNING, new PartPlanning(index, syntax, limits.forMessage(message.size()), plans));
        }
        whole = new Whole(index.onlyDirector(), index.items());
        releaseAllButParts();
        return Phase.DONE;
    }

    private Phase beginPart() throws ExportRefused {
        var plan = plans.peek();
        if (plan == null) {
            releaseAllButParts();
            return Phase.DONE;
        }
        int roomForPrefix = limits.gzipParts() ? 0 : prefixBytes;
        written = new BytePages(plainPart, roomForPrefix + plan.bytes());
        written.extend(roomForPrefix);
        var writing = new PartWriting(message, index, syntax, plan, written);
        writtenOrdinals = writing.ordinals;
        return begin(Phase.WRITING, writing);
    }

    private Phase beginCompression() throws ExportRefused {
        if (compression == null) {
            boolean hard = limits.rewrite() == SplitLimits.Rewrite.IN_HALVES;
            compression = new PartCompression(scratch, compressedPart, hard);
        }
        compression.begin(written, prefixBytes);
        return begin(Phase.COMPRESSING, compression);
    }

    private Phase endPart(HeldMemory memory) throws ExportRefused {
        // A part that is shorter than its plan would show the Director what the pool's memory held before.
        if (!written.isFull()) {
            throw new IllegalStateException("part: " + written.size() + " bytes (expected: as many as planned)");
        }
        var plan = plans.remove();
        var bytes = memory.handOver();
        parts.add(new SplitPart(plan.director(), writtenOrdinals, bytes));
        if (format == ExportFormat.GRPC) {
            bytes.setBoolean(0, limits.gzipParts()).setInt(1, bytes.readableBytes() - GRPC_PREFIX_BYTES);
        }
        plainPart.release();
        return beginPart();
    }

    private void releaseAllButParts() {
        stage.close();
        if (compression != null) {
            compression.close();
        }
        scratch.release();
        heap.release();
        source.release();
        plainPart.release();
        compressedPart.release();
    }
}
