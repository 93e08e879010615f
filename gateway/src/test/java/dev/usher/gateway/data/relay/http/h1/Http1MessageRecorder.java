package dev.usher.gateway.data.relay.http.h1;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.gateway.data.relay.http.LeakCheckedChannel;
import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.ForwardingChecks;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.IncrementalHeadParser;
import dev.usher.gateway.data.relay.http.message.ParsedHead;
import dev.usher.gateway.data.relay.http.message.PendingInput;
import dev.usher.gateway.data.relay.http.message.RefusalStyle;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads HTTP/1.1 messages with the gateway's parsers, as its handlers do, and forwards them into memory. Keeps what
/// it has found and what it has written.
final class Http1MessageRecorder implements BodySink {

    /// More messages on one connection show nothing new, and slow the fuzzer down.
    private static final int MESSAGES_MAX = 4;

    /// @param end how many bytes of the connection were read with it
    record Message(ParsedHead head, int headBytes, String body, String trailer, int end) {}

    final List<Message> messages = new ArrayList<>();
    final List<byte[]> forwarded = new ArrayList<>();

    /// Of the last attempt to parse a head.
    int headResult;

    boolean bodyMalformed;

    private final LeakCheckedChannel connection;
    private final HttpOutputBuffer out;
    private final IncrementalHeadParser parser = new IncrementalHeadParser();
    private final HttpHead head;
    private final int headBytesMax;
    private final StringBuilder bodyText = new StringBuilder();
    private @Nullable ProxiedMessageBody body;
    private String trailer = "";
    private int readBytes;

    private Http1MessageRecorder(LeakCheckedChannel connection, boolean requests, int headBytesMax) {
        this.connection = connection;
        this.out = new HttpOutputBuffer(connection.channel);
        this.head = new HttpHead(requests);
        this.headBytesMax = headBytesMax;
    }

    static Http1MessageRecorder read(byte[] bytes, boolean requests, int headBytesMax, int pieceBytes) {
        try (var connection = new LeakCheckedChannel()) {
            var recorder = new Http1MessageRecorder(connection, requests, headBytesMax);
            var pending = new PendingInput();
            for (int start = 0; start < bytes.length && recorder.wantsMore(); start += pieceBytes) {
                var piece = connection.piece(bytes, start, pieceBytes);
                recorder.onPiece(piece, pending);
                piece.release();
            }
            pending.release();
            recorder.out.flush();
            return recorder;
        }
    }

    String unfinishedBody() {
        return bodyText.toString();
    }

    private boolean wantsMore() {
        return headResult >= 0 && !bodyMalformed && messages.size() < MESSAGES_MAX;
    }

    private void onPiece(ByteBuf piece, PendingInput pending) {
        if (pending.isEmpty()) {
            process(piece);
            if (piece.isReadable()) {
                pending.hold(piece, connection.channel);
            }
        } else {
            pending.append(piece, connection.channel);
            process(Objects.requireNonNull(pending.bytes()));
            if (pending.readableBytes() == 0) {
                pending.release();
            }
        }
    }

    private void process(ByteBuf in) {
        while (in.isReadable() && wantsMore() && (body != null || readHead(in))) {
            int available = in.readableBytes();
            var progress = Objects.requireNonNull(body).relay(in, this);
            readBytes += available - in.readableBytes();
            bodyMalformed = progress == ProxiedMessageBody.Progress.MALFORMED;
            if (progress == ProxiedMessageBody.Progress.COMPLETE) {
                finishMessage();
            }
        }
    }

    private boolean readHead(ByteBuf in) {
        headResult = parser.parse(in, head, headBytesMax);
        if (head.isRequest) {
            // A request can be refused after any byte, so this must not throw.
            var _ = RefusalStyle.of(head);
        }
        if (headResult <= 0) {
            return false;
        }
        in.skipBytes(headResult);
        readBytes += headResult;
        ForwardingChecks.checkHead(head.compactCopy());
        var written = ForwardingChecks.write(head);
        out.startMessage(written.readableBytes(), 0).writeBytes(written);
        out.setChunked(head.chunked && hasBody());
        body = createBody();
        return true;
    }

    private boolean hasBody() {
        return head.isRequest || head.status >= 200 && head.status != 204 && head.status != 304;
    }

    private ProxiedMessageBody createBody() {
        if (!hasBody()) {
            return ProxiedMessageBody.ofLength(0);
        }
        if (head.chunked) {
            return ProxiedMessageBody.ofChunks();
        }
        return head.contentLength == HttpHead.NO_LENGTH && !head.isRequest
                ? ProxiedMessageBody.untilClose()
                : ProxiedMessageBody.ofLength(Math.max(0, head.contentLength));
    }

    @Override
    public void write(ByteBuf in, int count) {
        bodyText.append(in.toString(in.readerIndex(), count, ISO_8859_1));
        out.write(in, count);
    }

    @Override
    public void end(byte[] lines) {
        trailer = new String(lines, ISO_8859_1);
        out.end(lines);
    }

    private void finishMessage() {
        messages.add(new Message(ParsedHead.of(head), head.length, bodyText.toString(), trailer, readBytes));
        bodyText.setLength(0);
        body = null;
        out.flush();
        var written = new ByteArrayOutputStream();
        while (connection.channel.readOutbound() instanceof ByteBuf piece) {
            written.writeBytes(ByteBufUtil.getBytes(piece));
            piece.release();
        }
        forwarded.add(written.toByteArray());
    }
}
