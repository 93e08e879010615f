package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The spans or resources of one export that Directors have accepted, now or before its sender repeated it. They are
/// known by their positions in the export and not by their parts, since a repeat may be divided differently.
/// *Confined to one event loop.*
final class AcceptedItems {
    private static final BitSet NONE = new BitSet(0);

    private final HttpExchange exchange;
    private final ExportRouting routing;
    private final RefusedExports refused;
    private final Map<String, BitSet> ordinals = new HashMap<>();
    private long bodyHash;
    private long rejectedRecords;
    private String message = "";
    private @Nullable ExportIdentity identity;

    /// Whether `refused` lacks something of this object.
    private boolean changed;

    private boolean stored;

    AcceptedItems(HttpExchange exchange, ExportRouting routing, RefusedExports refused) {
        this.exchange = exchange;
        this.routing = routing;
        this.refused = refused;
    }

    /// Takes over and returns what was accepted of an earlier attempt, or returns null if the export is no repeat.
    RefusedExports.@Nullable Accepted recall(long hashOfBody) {
        bodyHash = hashOfBody;
        var earlier = refused.isEmpty() || isCopy() ? null : refused.take(identity(), exchange.eventNanos());
        if (earlier != null) {
            earlier.ordinals().forEach((name, set) -> ordinals.put(name, (BitSet) set.clone()));
            addRejected(earlier.rejectedRecords(), earlier.message());
            changed = true;
        }
        return earlier;
    }

    /// Returns the ordinals of what is accepted of `content`, which must not be counted yet. If the splitter finds
    /// no items in it, the ordinal 0 stands for all of it.
    BitSet of(PartContent content) {
        return ordinals.getOrDefault(nameOf(content), NONE);
    }

    void add(PartContent content) {
        var set = ordinals.computeIfAbsent(nameOf(content), _ -> new BitSet());
        for (int ordinal : content.items().ordinals()) {
            set.set(ordinal);
        }
        if (content.count() == 0) {
            set.set(0);
        }
        changed = true;
    }

    /// Notes the records that a Director has rejected in a part that it has accepted, so that the answer to a
    /// repeat can still report them.
    void addRejected(long records, String reason) {
        rejectedRecords += Math.min(records, Integer.MAX_VALUE);
        message = records > 0 && message.isEmpty() ? reason : message;
    }

    /// Returns the name of the content in which the items of `content` are numbered. With routing, the data of each
    /// tenant is split like an export of its own.
    private String nameOf(PartContent content) {
        return routing == ExportRouting.NONE ? "" : Objects.requireNonNullElse(content.tenant(), "");
    }

    /// Makes what is accepted so far known to a repeat of the export.
    void remember() {
        if (changed && !isCopy()) {
            var copy = new HashMap<String, BitSet>();
            ordinals.forEach((name, set) -> copy.put(name, (BitSet) set.clone()));
            refused.put(identity(), new RefusedExports.Accepted(copy, rejectedRecords, message), exchange.eventNanos());
            changed = false;
            stored = true;
        }
    }

    /// Forgets the export, because it has got its final answer.
    void forget() {
        if (stored) {
            var _ = refused.take(identity(), exchange.eventNanos());
        }
        changed = false;
        stored = false;
    }

    /// Whether the export is a copy for `copy_to`, which nobody repeats.
    private boolean isCopy() {
        return exchange.client().isOwnRequest();
    }

    private ExportIdentity identity() {
        if (identity == null) {
            identity = ExportIdentity.of(exchange.authenticated(), exchange.requestHead(), routing, bodyHash);
        }
        return identity;
    }
}
