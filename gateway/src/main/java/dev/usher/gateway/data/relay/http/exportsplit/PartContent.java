package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.exportsplit.BodyEncoding;
import dev.usher.gateway.data.relay.exportsplit.MemoryAllowance;
import dev.usher.gateway.data.relay.exportsplit.SplitPart;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Some spans or resources of an export as a complete request body, with the history of the attempts to deliver
/// them. *Immutable,* but for the buffer.
///
/// @param isSendersBody whether the body is as the sender wrote it
/// @param failed the Directors that must not get this content
/// @param broken how many Directors may have received this content and then failed
/// @param repeated whether the content's present Director has been given a second attempt
/// @param atFallback whether the content is at the route's fallback, so that `failed` lists Directors of the
///     fallback
record PartContent(
        ByteBuf body,
        BodyEncoding encoding,
        boolean isSendersBody,
        Items items,
        List<DirectorRuntimeState> failed,
        int broken,
        boolean repeated,
        boolean atFallback) {

    /// Says which data of the export a body has.
    ///
    /// @param tenant the tenant of the data; null unless a split by tenant has found it
    /// @param ordinals the position of each span or resource in the export; empty if none were counted yet
    /// @param halved whether the data comes from a part that a Director has found too large
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Items(@Nullable String tenant, int[] ordinals, boolean halved) {
        static final Items UNKNOWN = new Items(null, new int[0], false);
    }

    static PartContent ofSender(ByteBuf body, BodyEncoding encoding, boolean atFallback) {
        return new PartContent(body, encoding, true, Items.UNKNOWN, List.of(), 0, false, atFallback);
    }

    /// Returns the number of spans or resources; 0 if none were counted.
    int count() {
        return items.ordinals.length;
    }

    @Nullable
    String tenant() {
        return items.tenant;
    }

    /// Returns a `part` into which this content was split.
    PartContent part(SplitPart part, BodyEncoding partEncoding) {
        var ordinals = count() == 0
                ? part.ordinals()
                : Arrays.stream(part.ordinals()).map(i -> items.ordinals[i]).toArray();
        var partItems = new Items(items.tenant, ordinals, items.halved);
        return new PartContent(part.body(), partEncoding, false, partItems, failed, broken, false, atFallback);
    }

    /// Returns this content after a split has found that it has so many `resources`, and has left it whole.
    PartContent counted(int resources) {
        var ordinals = count() == 0 ? IntStream.range(0, resources).toArray() : items.ordinals;
        return with(new Items(items.tenant, ordinals, items.halved));
    }

    PartContent uncounted() {
        return with(new Items(items.tenant, Items.UNKNOWN.ordinals, items.halved));
    }

    PartContent of(@Nullable String tenant) {
        return with(new Items(tenant, items.ordinals, items.halved));
    }

    PartContent halved() {
        return with(new Items(items.tenant, items.ordinals, true));
    }

    /// Whether a split could give smaller bodies: by dividing the items, or by compressing a single one harder.
    boolean canShrink() {
        return count() > 1 || (count() == 1 && encoding == BodyEncoding.GZIP && !isSendersBody && !items.halved);
    }

    private PartContent with(Items other) {
        return new PartContent(body, encoding, isSendersBody, other, failed, broken, false, atFallback);
    }

    PartContent again() {
        return new PartContent(body, encoding, isSendersBody, items, failed, broken, true, atFallback);
    }

    PartContent without(List<DirectorRuntimeState> directors, boolean hasGotThem) {
        var more = Stream.concat(failed.stream(), directors.stream()).toList();
        return new PartContent(
                body, encoding, isSendersBody, items, more, hasGotThem ? broken + 1 : broken, false, atFallback);
    }

    /// Returns this content for the service that `routed` names now. If the export has moved to its fallback
    /// meanwhile, the result has no failed Directors and no second attempt on record.
    PartContent at(RoutedExchange routed) {
        boolean fallback = routed.fallbackFrom() != null;
        return fallback == atFallback
                ? this
                : new PartContent(body, encoding, isSendersBody, items, List.of(), broken, false, fallback);
    }

    void release(MemoryAllowance memory) {
        memory.release(body.capacity());
        body.release();
    }
}
