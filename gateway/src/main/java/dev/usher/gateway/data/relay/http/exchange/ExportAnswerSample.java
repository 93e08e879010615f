package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.data.relay.exportsplit.ExportFormat;
import dev.usher.gateway.data.relay.exportsplit.ExportResponses;
import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.PathRewrite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Passes the successful answer to an OTLP export on, and keeps its start to see whether it is a partial success.
/// *Confined to one event loop.*
final class ExportAnswerSample implements BodySink {
    private static final byte[] EMPTY = {};

    private final ExportFormat format;
    private final BodySink client;
    private byte[] start = EMPTY;
    private int length;

    private ExportAnswerSample(ExportFormat format, BodySink client) {
        this.format = format;
        this.client = client;
    }

    /// Creates the sample for a successful `response`. Returns null if `request` is no OTLP export, or if the
    /// response announces a body that is too short to reject anything.
    static @Nullable ExportAnswerSample of(
            HttpHead request, @Nullable PathRewrite rewrite, HttpHead response, BodySink client) {
        boolean tooShort = response.contentLength != HttpHead.NO_LENGTH
                && response.contentLength < ExportResponses.PROTOBUF_BYTES_MIN;
        if (tooShort || ExportPaths.signalOf(request, rewrite) == null) {
            return null;
        }
        var format = request.isGrpc ? ExportFormat.GRPC : ExportFormat.ofContentType(response.valueOf("content-type"));
        // OTLP answers in the format of the request, also if a server forgets to say so.
        format = format == null ? ExportFormat.ofContentType(request.valueOf("content-type")) : format;
        return format == null ? null : new ExportAnswerSample(format, client);
    }

    @Override
    public void write(ByteBuf in, int count) {
        int kept = Math.min(count, ExportResponses.ANSWER_BYTES_MAX - length);
        if (length + kept > start.length) {
            start = Arrays.copyOf(start, Math.clamp(2L * length, length + kept, ExportResponses.ANSWER_BYTES_MAX));
        }
        in.getBytes(in.readerIndex(), start, length, kept);
        length += kept;
        client.write(in, count);
    }

    @Override
    public void end(byte[] trailer) {
        client.end(trailer);
    }

    /// Returns the partial success in the complete answer, or null if the answer rejects no record.
    @Nullable
    ExportResponses rejection() {
        if (!ExportResponses.mayReject(format, start, length)) {
            return null;
        }
        var answer = new ExportResponses(format);
        answer.addSuccess(Unpooled.wrappedBuffer(start, 0, length));
        return answer.rejectedSpans() > 0 ? answer : null;
    }
}
