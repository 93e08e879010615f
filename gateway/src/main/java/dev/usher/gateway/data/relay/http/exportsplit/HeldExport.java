package dev.usher.gateway.data.relay.http.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.GRPC_PREFIX_BYTES;

import dev.usher.gateway.core.config.cluster.TraceSettings;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.exportsplit.BodyEncoding;
import dev.usher.gateway.data.relay.exportsplit.ExportRefused;
import dev.usher.gateway.data.relay.exportsplit.MemoryAllowance;
import dev.usher.gateway.data.relay.exportsplit.SplitLimits;
import dev.usher.gateway.data.relay.http.exchange.DirectorStream;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/// Takes the body of an OTLP export in place of a Director, and hands it to an [ExportDelivery] when it is complete.
/// Nothing is sent before that. *Confined to one event loop.*
public final class HeldExport implements DirectorStream {

    /// The size in bytes that the buffer of a body may have from the start. A sender that only announces a
    /// large body gets no more than the larger of this size and [#GROWTH] times what it has sent.
    private static final int FIRST_BYTES = 16 << 10;

    private static final int GROWTH = 16;

    /// The multiple of its size that must be free for a compressed body, which stands for itself, its message and
    /// its parts. A body that could not be split is thus refused before it is read.
    private static final int COMPRESSED_FACTOR = 4;

    /// The interval at which an upload's progress is checked. The upload counts as stalled if one interval
    /// fills less than 1/[#INTERVALS_MAX] of its buffer.
    private static final long INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

    private static final int INTERVALS_MAX = 30;

    private final HttpExchange exchange;
    private final ExportDelivery delivery;
    private final MemoryAllowance memory;

    /// Two checksums of the body, by which a repeat of the export is recognised. Together they have 64 bits, and
    /// cost far less than a digest.
    private final CRC32 firstChecksum = new CRC32();

    private final CRC32C secondChecksum = new CRC32C();

    private final int bodyBytesMax;
    private final boolean compressed;
    private ByteBuf body = Unpooled.EMPTY_BUFFER;
    private boolean collecting = true;
    private long intervalStartNanos;
    private int bytesAtIntervalStart;

    private HeldExport(HttpExchange exchange, ExportDelivery delivery, MemoryAllowance memory, boolean compressed) {
        this.compressed = compressed;
        this.exchange = exchange;
        this.delivery = delivery;
        this.memory = memory;
        this.intervalStartNanos = exchange.eventNanos();

        this.bodyBytesMax = settings().exportBytesMax() + (exchange.requestHead().isGrpc ? GRPC_PREFIX_BYTES : 0);
    }

    /// Whether the request is an OTLP export that is split, for its cluster or for its token.
    public static boolean isExport(AuthenticatedExchange exchange, HttpHead request) {
        return ExportHeaders.signalOf(exchange, request) != null;
    }

    /// Whether the request is a relay's export, and not one of its parts.
    public static boolean isSplitByTenant(HttpExchange exchange) {
        return exchange.authenticated().isOfRelay()
                && !(exchange.client() instanceof PartRequest)
                && isExport(exchange.authenticated(), exchange.requestHead());
    }

    /// Takes over an export that waits for a Director, or rejects it if its head shows that it is too large.
    public static void start(HttpExchange exchange, PartDirectors directors, SplitQueue queue) {
        var head = exchange.requestHead();
        var signal = Objects.requireNonNull(ExportHeaders.signalOf(exchange.authenticated(), head));
        var cluster = exchange.authenticated().routed().cluster().name();
        var memory = queue.newAccount(directors.hasSeveralClusters() ? cluster : null);
        var headers = ExportHeaders.of(signal, head);
        var delivery = new ExportDelivery(exchange, headers, directors, queue, memory);
        var export = new HeldExport(exchange, delivery, memory, headers.encoding() != BodyEncoding.IDENTITY);
        if (head.contentLength > export.bodyBytesMax) {
            exchange.reject(RejectionCause.EXPORT_TOO_LARGE, export.sizeProblem());
        } else {
            exchange.sendTo(export);
        }
    }

    private TraceSettings settings() {
        var routed = exchange.authenticated().routed();
        return routed.cluster().traces(routed.service());
    }

    private String sizeProblem() {
        return "body: over the limit (expected: at most " + settings().exportBytesMax() + " bytes)";
    }

    @Override
    public void startRequest(HttpExchange started, HttpHead request, int bodyBytesHere) {
        if (request.expectContinue) {
            started.client().sendInterimResponse(DirectorAnswer.parse("HTTP/1.1 100 Continue\r\n\r\n"));
            started.client().flush();
        }
    }

    @Override
    public void write(ByteBuf in, int count) {
        if (collecting && (body.writableBytes() >= count || grow(in, count))) {
            body.writeBytes(in, count);
            var added = body.nioBuffer(body.writerIndex() - count, count);
            firstChecksum.update(added.duplicate());
            secondChecksum.update(added);
        } else {
            in.skipBytes(count);
        }
    }

    /// Makes room for `count` bytes of `in` and returns true. Refuses the export and returns false if it is too
    /// large or memory is used up.
    private boolean grow(ByteBuf in, int count) {
        long needed = (long) body.readableBytes() + count;
        if (needed > bodyBytesMax) {
            return refuse(RejectionCause.EXPORT_TOO_LARGE, sizeProblem());
        }
        long announced = announcedBytes(in, count);
        long wanted = announced >= needed
                ? Math.min(announced, Math.max(GROWTH * needed, FIRST_BYTES))
                : Math.max(needed, Math.min(Math.max(2 * needed, FIRST_BYTES), memory.bytesMax() / 2));
        int capacity = (int) Math.min(wanted, bodyBytesMax);
        try {
            long whenSplit = SplitLimits.memoryFor(
                    Math.clamp(announced, needed, bodyBytesMax), settings().gzipsParts(false));
            ExportRefused.requireFit(Math.max(whenSplit, (long) body.capacity() + capacity), memory);
        } catch (ExportRefused refused) {
            return refuse(RejectionCause.EXPORT_TOO_LARGE, String.valueOf(refused.getMessage()));
        }
        long inAll = compressed ? Math.min(COMPRESSED_FACTOR * announced, memory.bytesMax() / 2) : 0;
        if (!memory.tryTake(capacity, Math.max(0, inAll - capacity))) {
            return refuse(RejectionCause.OVERLOADED, "the memory for OTLP exports is used up");
        }
        ByteBuf larger;
        try {
            larger = exchange.client().allocator().directBuffer(capacity, capacity);
        } catch (OutOfMemoryError error) {
            memory.release(capacity);
            throw error;
        }
        larger.writeBytes(body);
        releaseBody();
        body = larger;
        return true;
    }

    /// Returns the announced length of the whole body, from the prefix of its gRPC message or else from
    /// `content-length`; negative if it is unknown.
    private long announcedBytes(ByteBuf in, int count) {
        var head = exchange.requestHead();
        var start = body.isReadable() ? body : in;
        boolean hasPrefix = (body.isReadable() ? body.readableBytes() : count) >= GRPC_PREFIX_BYTES;
        return head.isGrpc && hasPrefix
                ? GRPC_PREFIX_BYTES + start.getUnsignedInt(start.readerIndex() + 1)
                : head.contentLength;
    }

    private boolean refuse(RejectionCause cause, String detail) {
        collecting = false;
        releaseBody();
        delivery.refuse(cause, detail);
        return false;
    }

    @Override
    public void end(byte[] trailer) {
        if (collecting) {
            collecting = false;
            var whole = body;
            body = Unpooled.EMPTY_BUFFER;
            delivery.start(whole, firstChecksum.getValue() << Integer.SIZE | secondChecksum.getValue());
        }
    }

    private void releaseBody() {
        memory.release(body.capacity());
        body.release();
        body = Unpooled.EMPTY_BUFFER;
    }

    @Override
    public List<HttpExchange> parts() {
        return delivery.exchangesInFlight();
    }

    @Override
    public void onSenderLeft() {
        delivery.onSenderLeft();
    }

    @Override
    public void checkDeadlines(long now) {
        delivery.checkDeadlines(now);
        if (collecting && now - intervalStartNanos >= INTERVAL_NANOS) {
            giveWayIfStalled();
            intervalStartNanos = now;
            bytesAtIntervalStart = body.readableBytes();
        }
    }

    /// Refuses the export if memory is short and the upload has stalled in the last interval. Otherwise the
    /// stalled uploads of one sender could hold the memory of all until their timeouts. The cause is
    /// `OVERLOADED`, after which senders try again.
    private void giveWayIfStalled() {
        if (memory.isShort() && body.readableBytes() - bytesAtIntervalStart < body.capacity() / INTERVALS_MAX) {
            refuse(RejectionCause.OVERLOADED, "the upload stalled while memory was short");
        }
    }

    @Override
    public void release(boolean requestComplete) {
        collecting = false;
        releaseBody();
        delivery.release();
    }

    @Override
    public long receivedBytes() {
        return delivery.responseBytes();
    }

    /// Returns 0, because an export's bytes already count against the buffer memory when they are allocated,
    /// and hold back no other stream.
    @Override
    public long pendingBytes() {
        return 0;
    }

    @Override
    public boolean isWritable() {
        return true;
    }

    @Override
    public boolean holdsWholeBody() {
        return true;
    }

    @Override
    public boolean reportsUnprocessed() {
        return false;
    }

    @Override
    public void setReading(boolean enabled) {}

    @Override
    public void flush() {}

    @Override
    public void endOutput() {}
}
