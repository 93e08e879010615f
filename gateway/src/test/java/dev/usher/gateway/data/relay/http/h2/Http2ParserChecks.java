package dev.usher.gateway.data.relay.http.h2;

import static dev.usher.gateway.data.relay.http.ParserChecks.requireEqual;

import dev.usher.gateway.data.relay.http.h2.Http2FrameEvent.FrameType;
import dev.usher.gateway.data.relay.http.h2.Http2FrameRecorder.Block;
import dev.usher.gateway.data.relay.http.message.ParsedHead;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.List;

/// What must hold for any bytes that are read as HTTP/2:
///
/// - The same frames, heads, trailers and errors are found however the bytes are split, and whether repeated header
///   blocks are decoded again or taken from memory.
/// - Limits are kept, only errors of the protocol are thrown, and no buffer leaks.
/// - A head or trailer that is forwarded says the same as before.
/// - Up to the first error of either, Netty's reader finds the same frames and fields.
public final class Http2ParserChecks {

    /// Fields that the gateway writes itself, from pseudo fields or from several others.
    private static final String[] REWRITTEN = {"host", "cookie", "sec-websocket-key"};

    private Http2ParserChecks() {}

    public static void check(byte[] bytes, boolean requests, int headBytesMax, int pieceBytes) {
        var whole = Http2FrameRecorder.read(bytes, requests, headBytesMax, bytes.length, false);
        var inPieces = Http2FrameRecorder.read(bytes, requests, headBytesMax, pieceBytes, true);
        requireEqual("frames in pieces", inPieces.events, whole.events);
        requireEqual("header blocks in pieces and from memory", inPieces.blocks, whole.blocks);
        compareWithNetty(whole, NettyFrameRecorder.read(bytes), requests);
    }

    private static void compareWithNetty(Http2FrameRecorder ours, NettyFrameRecorder netty, boolean requests) {
        var accepted = ours.events.stream()
                .takeWhile(event -> event.type() != FrameType.ERROR)
                .toList();
        int common = Math.min(accepted.size(), netty.events.size());
        requireEqual("frames for Netty", netty.events.subList(0, common), accepted.subList(0, common));
        if (!netty.failed && accepted.size() == ours.events.size()) {
            // Netty waits for the end of a DATA frame.
            boolean withinData = accepted.size() > common && accepted.getLast().type() == FrameType.DATA;
            requireEqual("number of frames for Netty", netty.events.size(), accepted.size() - (withinData ? 1 : 0));
        }
        long blocks = accepted.stream()
                .limit(common)
                .filter(event -> event.type() == FrameType.HEADERS)
                .count();
        for (int i = 0; i < blocks; i++) {
            var fields = netty.blocks.get(i);
            switch (ours.blocks.get(i)) {
                case Block.Head head -> compareHead(head, fields, requests);
                case Block.Trailer(var lines) ->
                    requireEqual(
                            "Netty finds the forwarded fields of the trailer",
                            ParsedHead.fields(fields).containsAll(ParsedHead.fields(lines)),
                            true);
                case Block.Rejected _ -> {}
            }
        }
    }

    private static void compareHead(Block.Head ours, Http2Headers netty, boolean requests) {
        var start = requests
                ? (ours.webSocket() ? "GET" : netty.method()) + " " + netty.path()
                : String.valueOf(netty.status());
        requireEqual("start of a head for Netty", start, ours.head().start());
        List<String> fields = ours.head().fields();
        requireEqual(
                "fields for Netty",
                ParsedHead.without(ParsedHead.fields(netty), REWRITTEN),
                ParsedHead.without(fields, REWRITTEN));
        if (requests) {
            var host = netty.authority() == null ? netty.get("host") : netty.authority();
            requireEqual(
                    "the host that Netty finds",
                    fields.stream().filter(field -> field.startsWith("host: ")).toList(),
                    host == null ? List.of() : List.of("host: " + host));
        }
    }
}
