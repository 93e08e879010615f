package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.data.director.EndpointHealth;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The order in which a [LogExport] sends its parts. A rejected part is halved until single messages are left, which
/// are sent once more when the Director has accepted others.
///
/// That takes at most three requests for each message, and only a few in all while the Director accepts nothing.
/// *Confined to one event loop.*
final class ExportSearch {
    /// Enough to reach the first ten messages of the largest request.
    private static final int FRUITLESS_REJECTIONS_MAX = 40;

    private final EndpointHealth endpoint;
    private final ArrayDeque<ExportPart> parts = new ArrayDeque<>();
    private final ArrayDeque<ExportPart> suspects = new ArrayDeque<>();
    private final Set<ExportShare> yielded = new HashSet<>();
    private int rejections;
    private long firstRejectionNanos;
    private boolean witnessed;
    private boolean triesSuspects;

    ExportSearch(EndpointHealth endpoint) {
        this.endpoint = endpoint;
    }

    /// An accused message goes alone and last, so that it costs the others no further failure.
    void begin(List<ExportPart.Item> items) {
        Predicate<ExportPart.Item> accused =
                each -> each.batch().suspicion != null && each.batch().suspicion.isAccused();
        parts.add(new ExportPart(items.stream().filter(accused.negate()).toList()));
        items.stream().filter(accused).forEach(each -> parts.add(new ExportPart(List.of(each))));
    }

    /// Null if nothing is left that is worth sending.
    @Nullable
    ExportPart next() {
        parts.removeIf(each -> each.items().isEmpty());
        if (isFruitless()) {
            // The first messages may all be bad, so the last one gets a chance too.
            return rejections == FRUITLESS_REJECTIONS_MAX && !parts.isEmpty()
                    ? parts.getLast().splitOff(1)
                    : null;
        }
        if (!parts.isEmpty()) {
            return parts.removeFirst();
        }
        triesSuspects = true;
        for (var part = suspects.poll(); part != null; part = suspects.poll()) {
            var suspicion = part.suspicion();
            if (suspicion != null && suspicion.hasWitness(endpoint)) {
                return part;
            }
        }
        return null;
    }

    /// Whether the Director seems to reject everything.
    boolean isFruitless() {
        return rejections >= FRUITLESS_REJECTIONS_MAX
                && !witnessed
                && !endpoint.exports.hasAcceptedSince(firstRejectionNanos);
    }

    boolean hasBegun() {
        return rejections > 0;
    }

    /// For a part that is too large to be sent.
    void divide(ExportPart part) {
        part.rest = null;
        parts.addFirst(part.halve());
        parts.addFirst(part);
    }

    void onAccepted(ExportPart part) {
        var suspicion = part.rest == null ? null : part.rest.suspicion();
        if (suspicion != null) {
            suspicion.onRejected(endpoint, part.rejectedNanos);
        }
    }

    /// Notes a message that is rejected although the Director has accepted others.
    void onWitnessed() {
        witnessed = true;
    }

    /// For a part of a [MergedRequest], which goes alone next.
    void onRejectedWithOthers(ExportPart part, long nanos) {
        firstRejectionNanos = rejections++ == 0 ? nanos : firstRejectionNanos;
        var suspicion = part.suspicion();
        if (suspicion != null) {
            suspicion.onRejected(endpoint, nanos);
        }
        parts.addFirst(part);
    }

    void onRejected(ExportPart part, long nowNanos) {
        firstRejectionNanos = rejections++ == 0 ? nowNanos : firstRejectionNanos;
        var suspicion = part.suspicion();
        part.rest = null;
        if (suspicion != null) {
            suspicion.onRejected(endpoint, nowNanos);
            if (!triesSuspects) {
                suspects.add(part);
            }
            return;
        }
        // The search among the messages of one backlog can be long, so the other backlogs go first.
        boolean yields = part.isOfOneBacklog()
                && yielded.add(part.items().getFirst().share())
                && part.items().size() == part.items().getFirst().share().openBatches;
        var rest = part.halve();
        part.rest = rest;
        part.rejectedNanos = nowNanos;
        if (yields) {
            parts.addAll(List.of(part, rest));
        } else {
            parts.addFirst(rest);
            parts.addFirst(part);
        }
    }
}
