package dev.usher.gateway.data.relay.http.traces;

import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.otlp.BodyEncoding;
import dev.usher.gateway.data.relay.otlp.MemoryAllowance;
import dev.usher.gateway.data.relay.otlp.TracePart;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.stream.Stream;

/// Some spans of an export as a complete request body, and what was tried with them. *Immutable,* but for the buffer.
///
/// @param count 0 for the sender's own body, whose spans are not counted yet
/// @param failed the Directors that must not get them
/// @param broken how many Directors have got them and failed
/// @param repeated whether their present Director has been given a second attempt
/// @param atFallback whether `failed` are Directors of the route's fallback
record Spans(
        ByteBuf body,
        BodyEncoding encoding,
        int count,
        List<DirectorRuntimeState> failed,
        int broken,
        boolean repeated,
        boolean atFallback) {

    static Spans ofSender(ByteBuf body, BodyEncoding encoding, boolean atFallback) {
        return new Spans(body, encoding, 0, List.of(), 0, false, atFallback);
    }

    Spans part(TracePart part, BodyEncoding partEncoding) {
        return new Spans(part.body(), partEncoding, part.spans(), failed, broken, false, atFallback);
    }

    boolean isSendersBody() {
        return count == 0;
    }

    Spans again() {
        return new Spans(body, encoding, count, failed, broken, true, atFallback);
    }

    Spans without(List<DirectorRuntimeState> directors, boolean hasGotThem) {
        var more = Stream.concat(failed.stream(), directors.stream()).toList();
        return new Spans(body, encoding, count, more, hasGotThem ? broken + 1 : broken, false, atFallback);
    }

    /// For the service that the export has now, which may have become the fallback.
    Spans at(RoutedExchange routed) {
        boolean fallback = routed.fallbackFrom() != null;
        return fallback == atFallback ? this : new Spans(body, encoding, count, List.of(), broken, false, fallback);
    }

    void release(MemoryAllowance memory) {
        memory.release(body.capacity());
        body.release();
    }
}
