package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.data.delivery.queue.MessageBatch;
import dev.usher.gateway.data.delivery.queue.Suspicion;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The batches of one request of a [LogExport], with those of each backlog together and in order. *Confined to one
/// event loop.*
final class ExportPart {
    private final List<Item> items;

    /// The other half of a rejected part. If this half is accepted, that one was the cause.
    @Nullable
    ExportPart rest;

    /// When the two halves were rejected together.
    long rejectedNanos;

    record Item(ExportShare share, MessageBatch batch) {}

    ExportPart(List<Item> items) {
        this.items = new ArrayList<>(items);
    }

    /// Without those that their backlogs have taken back.
    List<Item> items() {
        items.removeIf(each -> !each.share.isOpen());
        return items;
    }

    /// Those of `share`, also if it has just left.
    Stream<MessageBatch> batchesOf(ExportShare share) {
        return items.stream().filter(each -> each.share.equals(share)).map(Item::batch);
    }

    int messages() {
        return items().stream().mapToInt(each -> each.batch.messages).sum();
    }

    boolean isOfOneBacklog() {
        return items().getFirst().share.equals(items.getLast().share);
    }

    /// Null unless it is one message.
    @Nullable
    Suspicion suspicion() {
        if (messages() != 1) {
            return null;
        }
        var batch = items.getFirst().batch;
        batch.suspicion = batch.suspicion == null ? new Suspicion() : batch.suspicion;
        return batch.suspicion;
    }

    /// Removes and returns its second half. The batches of a backlog stay together while there are several backlogs.
    ExportPart halve() {
        if (isOfOneBacklog()) {
            return splitOff(messages() / 2);
        }
        var shares = items.stream().map(Item::share).distinct().toList();
        var first = shares.get(shares.size() / 2);
        return cutAt((int)
                items.stream().takeWhile(each -> !each.share.equals(first)).count());
    }

    /// Removes and returns its last `messages`.
    ExportPart splitOff(int messages) {
        int index = items().size();
        int surplus = -messages;
        while (surplus < 0) {
            surplus += items.get(--index).batch.messages;
        }
        if (surplus > 0) {
            var share = items.get(index).share;
            var pieces = share.queue.split(items.get(index).batch, surplus);
            share.openBatches++;
            items.set(index, new Item(share, pieces.getFirst()));
            items.add(++index, new Item(share, pieces.getLast()));
        }
        return cutAt(index);
    }

    private ExportPart cutAt(int index) {
        var tail = items.subList(index, items.size());
        var part = new ExportPart(tail);
        tail.clear();
        return part;
    }

    LogRequestBody body(LogExporter exporter) {
        var body = new LogRequestBody(exporter.listenerName(), exporter::deviceName);
        items().forEach(each ->
                body.add(each.batch, index -> Objects.requireNonNull(each.share.queue.sourceOf(each.batch, index))));
        return body;
    }
}
