package dev.usher.gateway.data.relay.http.h1;

import static dev.usher.gateway.data.relay.http.ParserChecks.requireAtMost;
import static dev.usher.gateway.data.relay.http.ParserChecks.requireEqual;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.gateway.data.relay.http.LeakCheckedChannel;
import dev.usher.gateway.data.relay.http.h1.Http1MessageRecorder.Message;
import dev.usher.gateway.data.relay.http.message.ForwardingChecks;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import dev.usher.gateway.data.relay.http.message.ParsedHead;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.Arrays;
import java.util.List;

/// What must hold for any bytes that are read as HTTP/1.1:
///
/// - The same messages are found however the bytes are split, and the rest is rejected alike.
/// - Limits are kept, nothing is thrown, and no buffer leaks.
/// - A message that is forwarded says the same as before.
/// - Where Netty's decoder accepts a message too, received or forwarded, it finds the same head, body and end.
public final class Http1ParserChecks {

    private static final int TRAILER_BYTES_MAX = 8 * 1024;
    private static final int NETTY_BYTES_MAX = 1 << 20;

    private Http1ParserChecks() {}

    public static void check(byte[] bytes, boolean requests, int headBytesMax, int pieceBytes) {
        var whole = Http1MessageRecorder.read(bytes, requests, headBytesMax, bytes.length);
        var inPieces = Http1MessageRecorder.read(bytes, requests, headBytesMax, pieceBytes);
        requireEqual("messages in pieces", inPieces.messages, whole.messages);
        requireEqual("unfinished body in pieces", inPieces.unfinishedBody(), whole.unfinishedBody());
        requireEqual("malformed body in pieces", inPieces.bodyMalformed, whole.bodyMalformed);
        int start = 0;
        for (int i = 0; i < whole.messages.size(); i++) {
            var message = whole.messages.get(i);
            requireAtMost("bytes of a head", message.headBytes(), headBytesMax);
            if (requests) {
                requireAtMost("fields of a request", message.head().fields().size(), HttpHead.FIELDS_MAX);
            }
            requireAtMost("bytes of a trailer", message.trailer().length(), TRAILER_BYTES_MAX);
            compareWithNetty(Arrays.copyOfRange(bytes, start, message.end()), requests, message);
            checkForwarded(inPieces.forwarded.get(i), requests, message);
            start = message.end();
        }
        var rest = new String(bytes, start, bytes.length - start, ISO_8859_1);
        checkRejection(whole.headResult, inPieces.headResult, rest, headBytesMax);
    }

    /// In pieces a malformed head may be noticed only at its end. One that is too large as well may be called either.
    private static void checkRejection(int whole, int inPieces, String rest, int headBytesMax) {
        if (rest.length() > headBytesMax) {
            requireEqual("a long head is rejected in pieces", inPieces < 0, whole < 0);
            requireEqual("a long head is waited for", whole == HttpHeadParser.INCOMPLETE, false);
        } else if (inPieces != HttpHeadParser.INCOMPLETE || rest.contains("\r\n\r\n")) {
            requireEqual("result for the last head in pieces", Math.min(inPieces, 1), Math.min(whole, 1));
        }
    }

    private static void checkForwarded(byte[] forwarded, boolean requests, Message received) {
        ForwardingChecks.checkTrailer(received.trailer().getBytes(ISO_8859_1));
        var again = Http1MessageRecorder.read(forwarded, requests, NETTY_BYTES_MAX, forwarded.length);
        if (again.headResult < 0) {
            return; // ForwardingChecks knows for which heads that is right.
        }
        requireEqual("forwarded messages", again.messages.size(), 1);
        var message = again.messages.getFirst();
        requireEqual("end of the forwarded message", message.end(), forwarded.length);
        requireEqual("forwarded body", message.body(), received.body());
        requireEqual("forwarded trailer", message.trailer(), received.trailer());
        compareWithNetty(forwarded, requests, message);
    }

    /// @param bytes exactly one message
    private static void compareWithNetty(byte[] bytes, boolean requests, Message ours) {
        if (ours.head().start().equals("101")) {
            return; // Netty reads what follows some of these as the body that a draft of WebSocket had.
        }
        var config =
                new HttpDecoderConfig().setMaxInitialLineLength(NETTY_BYTES_MAX).setMaxHeaderSize(NETTY_BYTES_MAX);
        try (var netty = new LeakCheckedChannel()) {
            var channel = netty.channel;
            channel.pipeline().addLast(requests ? new HttpRequestDecoder(config) : new HttpResponseDecoder(config));
            channel.writeInbound(Unpooled.wrappedBuffer(bytes, 0, bytes.length - 1));
            boolean endsEarly = channel.inboundMessages().stream().anyMatch(LastHttpContent.class::isInstance);
            channel.writeInbound(Unpooled.wrappedBuffer(bytes, bytes.length - 1, 1));
            var parts = channel.inboundMessages().stream()
                    .map(HttpObject.class::cast)
                    .toList();
            if (parts.stream().allMatch(part -> part.decoderResult().isSuccess())) {
                requireEqual("Netty finds the end earlier", endsEarly, false);
                compare(parts, ours);
            }
        }
    }

    private static void compare(List<HttpObject> parts, Message ours) {
        requireEqual("Netty finds the end", !parts.isEmpty() && parts.getLast() instanceof LastHttpContent, true);
        var head = (HttpMessage) parts.getFirst();
        // Netty leaves out framing fields that have no effect.
        String[] framing = {"content-length", "transfer-encoding"};
        requireEqual(
                "fields for Netty",
                ParsedHead.without(ParsedHead.fields(head.headers()), framing),
                ParsedHead.without(ours.head().fields(), framing));
        if (head instanceof HttpResponse response) {
            requireEqual(
                    "status for Netty",
                    String.valueOf(response.status().code()),
                    ours.head().start());
        } else if (head instanceof HttpRequest request && request.uri().startsWith("/")) {
            requireEqual(
                    "request for Netty",
                    request.method() + " " + request.uri(),
                    ours.head().start());
        }
        var body = new StringBuilder();
        for (var part : parts) {
            if (part instanceof HttpContent piece) {
                body.append(new String(ByteBufUtil.getBytes(piece.content()), ISO_8859_1));
            }
        }
        requireEqual("body for Netty", body.toString(), ours.body());
        var trailer = ParsedHead.fields(((LastHttpContent) parts.getLast()).trailingHeaders());
        var ourTrailer = ParsedHead.without(ParsedHead.fields(ours.trailer()), "trailer");
        requireEqual("Netty finds the forwarded fields of the trailer", trailer.containsAll(ourTrailer), true);
    }
}
