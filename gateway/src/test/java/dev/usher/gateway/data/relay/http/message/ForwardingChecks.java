package dev.usher.gateway.data.relay.http.message;

import static dev.usher.gateway.data.relay.http.ParserChecks.requireEqual;
import static dev.usher.gateway.data.relay.http.message.HttpCharacters.bytes;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.gateway.data.relay.http.h2.frame.HpackWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.List;
import java.util.stream.IntStream;

/// Checks that a head or trailer that was accepted says the same after the gateway has written it anew, in HTTP/1.1
/// and in HTTP/2.
public final class ForwardingChecks {

    private static final ForwardingHeaders FORWARDING = new ForwardingHeaders(
            bytes("X-Forwarded-For: 192.0.2.1\r\n"),
            bytes("192.0.2.1"),
            bytes("for=192.0.2.1;proto=http"),
            bytes("X-Forwarded-Proto: http\r\n"),
            false,
            () -> new byte[0]);

    /// How many fields the gateway adds to a request at most.
    private static final int ADDED_FIELDS_MAX = 9;

    private static final String DEFAULT_HOST = "director:80";

    private static final int LIMIT_BYTES = 1 << 20;

    private ForwardingChecks() {}

    /// The head as the next hop gets it in HTTP/1.1.
    public static ByteBuf write(HttpHead head) {
        var out = Unpooled.buffer();
        if (head.isRequest) {
            head.ensureRequestId(() -> 0);
            HttpHeadWriter.writeRequest(
                    head, head.hostEnd > 0 ? null : bytes(DEFAULT_HOST), FORWARDING, head.fieldCount % 2 == 0, out);
        } else {
            HttpHeadWriter.writeResponse(head, head.chunked, HttpHeadWriter.END, out);
        }
        return out;
    }

    public static void checkHead(HttpHead head) {
        checkAsHttp2(head);
        // The gateway itself takes no more fields.
        if (head.fieldCount <= HttpHead.FIELDS_MAX - ADDED_FIELDS_MAX) {
            checkAsHttp1(head);
        }
    }

    private static void checkAsHttp1(HttpHead head) {
        var written = write(head);
        var again = new HttpHead(head.isRequest);
        int length = HttpHeadParser.parse(written, again, LIMIT_BYTES);
        requireEqual("length of " + written.toString(ISO_8859_1), length, written.readableBytes());
        int ownVia = IntStream.range(0, again.fieldCount)
                .filter(i -> head.isRequest && again.indexOf("via", i) == i)
                .max()
                .orElse(-1);
        requireEqual(
                "forwarded head",
                ParsedHead.of(again, i -> again.field[i] == KnownHeader.OTHER && i != ownVia),
                ParsedHead.of(
                        head, i -> head.field[i] == KnownHeader.OTHER && HttpHeadWriter.isForwarded(head, i, true)));
        requireEqual("forwarded as chunked", again.chunked, head.chunked);
        requireEqual("a field of the gateway's own", again.knownFields.contains(KnownHeader.X_USHER), false);
        if (head.isRequest) {
            requireEqual("forwarded length", again.contentLength, head.contentLength);
            requireEqual("forwarded upgrade", again.isWebSocketUpgrade(), head.isWebSocketUpgrade());
            requireEqual(
                    "forwarded host",
                    again.text(again.hostStart, again.hostEnd),
                    head.hostEnd > 0 ? head.text(head.hostStart, head.hostEnd) : DEFAULT_HOST);
        }
    }

    private static void checkAsHttp2(HttpHead head) {
        var block = new HpackWriter();
        if (head.isRequest) {
            block.writeMethod(head.bytes, head.methodStart, head.methodEnd);
            block.writePath(head.bytes, head.pathStart, head.queryEnd);
        } else {
            block.writeStatus(head.status);
        }
        for (int i = 0; i < head.fieldCount; i++) {
            block.writeField(head, i);
        }
        var decoded = decode(block);
        var start = head.isRequest ? decoded.method() + " " + decoded.path() : String.valueOf(decoded.status());
        requireEqual("head in HPACK", new ParsedHead(start, ParsedHead.fields(decoded)), ParsedHead.of(head));
    }

    /// @param lines each with its line break
    public static void checkTrailer(byte[] lines) {
        List<String> fields = ParsedHead.fields(new String(lines, ISO_8859_1));
        var block = new HpackWriter();
        block.writeLines(lines);
        requireEqual("trailer in HPACK", ParsedHead.fields(decode(block)), fields);
    }

    private static Http2Headers decode(HpackWriter block) {
        try {
            return new DefaultHttp2HeadersDecoder(false, LIMIT_BYTES)
                    .decodeHeaders(1, Unpooled.wrappedBuffer(block.bytes(), 0, block.length()));
        } catch (Http2Exception e) {
            throw new AssertionError(e);
        }
    }
}
