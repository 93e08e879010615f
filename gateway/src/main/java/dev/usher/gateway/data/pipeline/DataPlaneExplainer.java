package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.explain.ExchangeExplainer;
import dev.usher.gateway.core.explain.ExplainQuery;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.explain.Explanation.Kind;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.data.explain.DecisionHistory;
import dev.usher.gateway.data.explain.DecisionRecord;
import dev.usher.gateway.data.explain.ExplanationBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Answers `explain` from the records of the event loops, and by running the stages on a hypothetical exchange.
/// *Thread-safe.*
record DataPlaneExplainer(DataPlane dataPlane, DataPlaneDependencies shared) implements ExchangeExplainer {
    private record Found(Kind kind, DecisionRecord record) {}

    @Override
    public CompletableFuture<Explanation> explain(HypotheticalExchange exchange) {
        var listener = dataPlane.listeners.get(exchange.listener());
        if (listener == null) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("listener: " + exchange.listener() + " (expected: one that listens)"));
        }
        return DataPlane.collect(
                dataPlane.states().getFirst(), state -> new HypotheticalRun(listener, state, exchange).explain());
    }

    @Override
    public CompletableFuture<List<Explanation>> find(ExplainQuery filter, int limit) {
        var live = filter.live()
                ? dataPlane.collect(
                        state -> state.liveRecords(filter::matches, limit),
                        (one, other) ->
                                Stream.concat(one.stream(), other.stream()).toList())
                : CompletableFuture.completedFuture(List.<DecisionRecord>of());
        // Read after the live ones, so that an exchange that ends meanwhile is not missed; and not on an event loop.
        return live.thenApplyAsync(records -> {
            var snapshot = shared.snapshots().current();
            return Stream.concat(records.stream().map(record -> new Found(Kind.LIVE, record)), ended(filter, limit))
                    .sorted(Comparator.comparingLong(
                            found -> -found.record.entry().startedAtMillis()))
                    .limit(limit)
                    .map(found -> new ExplanationBuilder(found.kind, found.record, snapshot).build())
                    .toList();
        });
    }

    private Stream<Found> ended(ExplainQuery filter, int limit) {
        var histories = new ArrayList<DecisionHistory>();
        if (filter.refused()) {
            histories.add(dataPlane.refusals);
        }
        if (filter.served()) {
            dataPlane.states().forEach(state -> histories.add(state.served));
        }
        return histories.stream()
                .flatMap(history -> history.newestFirst()
                        .filter(record -> filter.matches(record.entry()))
                        .limit(limit))
                .map(record -> new Found(Kind.ENDED, record));
    }
}
