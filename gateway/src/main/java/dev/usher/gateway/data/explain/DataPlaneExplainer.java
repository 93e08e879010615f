package dev.usher.gateway.data.explain;

import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.ExchangeExplainer;
import dev.usher.gateway.core.explain.ExplainQuery;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.explain.Explanation.Kind;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.data.access.ConnectionAdmission;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoops;
import dev.usher.gateway.data.observability.DecisionHistory;
import dev.usher.gateway.data.observability.DecisionRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/// Answers `explain` from the records of the event loops, and by running the stages on a hypothetical exchange.
/// *Thread-safe.*
public record DataPlaneExplainer(
        Map<ListenerName, ListenerContext> listeners,
        EventLoops loops,
        ConnectionAdmission admission,
        DecisionHistory refusals,
        SnapshotHolder snapshots)
        implements ExchangeExplainer {

    private static final List<String> EXPORT_PATHS = List.of(
            IngestProtocol.HTTP_TRACES_PATH,
            IngestProtocol.HTTP_LOGS_PATH,
            IngestProtocol.HTTP_METRICS_PATH,
            IngestProtocol.GRPC_TRACES_PATH,
            IngestProtocol.GRPC_LOGS_PATH,
            IngestProtocol.GRPC_METRICS_PATH);

    @Override
    public CompletableFuture<Explanation> explain(HypotheticalExchange exchange) {
        var listener = listeners.get(exchange.listener());
        if (listener == null) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("listener: " + exchange.listener() + " (expected: one that listens)"));
        }
        return exchange.path().isEmpty() ? explainExport(listener, exchange, 0) : run(listener, exchange);
    }

    /// Explains `exchange` at the first of the [#EXPORT_PATHS], from `index` on, that has a route. If none has, it
    /// is explained at the first of them all.
    private CompletableFuture<Explanation> explainExport(
            ListenerContext listener, HypotheticalExchange exchange, int index) {
        if (index == EXPORT_PATHS.size()) {
            return run(listener, exchange.at(EXPORT_PATHS.getFirst()));
        }
        return run(listener, exchange.at(EXPORT_PATHS.get(index))).thenCompose(found -> {
            var cause = found.exchange().cause();
            return cause == RejectionCause.NO_ROUTE || cause == RejectionCause.NOT_INGEST
                    ? explainExport(listener, exchange, index + 1)
                    : CompletableFuture.completedFuture(found);
        });
    }

    private CompletableFuture<Explanation> run(ListenerContext listener, HypotheticalExchange exchange) {
        // Each event loop finds out by itself that a Director does not speak HTTP/2.
        return loops.collect(
                state -> new HypotheticalRun(listener, state, exchange).explain(admission),
                BinaryOperator.maxBy(Comparator.comparingLong(DataPlaneExplainer::countWithoutHttp2)));
    }

    private static long countWithoutHttp2(Explanation explanation) {
        return explanation.directors().stream()
                .filter(director -> director.reason() == ExclusionReason.NO_HTTP2)
                .count();
    }

    @Override
    public CompletableFuture<List<Explanation>> find(ExplainQuery filter, int limit) {
        var live = filter.live()
                ? loops.collectAll(state -> state.liveRecords(filter::matches, limit))
                : CompletableFuture.completedFuture(List.<DecisionRecord>of());
        // Read after the live ones, so that an exchange that ends meanwhile is not missed; and not on an event loop.
        return live.thenApplyAsync(records -> {
            var snapshot = snapshots.current();
            var inFlight = records.stream().map(record -> new ExplanationBuilder(Kind.LIVE, record, snapshot));
            var ended = ended(filter, limit).map(record -> new ExplanationBuilder(Kind.ENDED, record, snapshot));
            return Stream.concat(inFlight, ended)
                    .sorted(Comparator.comparingLong(
                            one -> -one.record().entry().startedAtMillis()))
                    .limit(limit)
                    .map(ExplanationBuilder::build)
                    .toList();
        });
    }

    private Stream<DecisionRecord> ended(ExplainQuery filter, int limit) {
        var histories = new ArrayList<DecisionHistory>();
        if (filter.refused()) {
            histories.add(refusals);
        }
        if (filter.served()) {
            loops.states().forEach(state -> histories.add(state.served));
        }
        return histories.stream()
                .flatMap(history -> history.newestFirst()
                        .filter(record -> filter.matches(record.entry()))
                        .limit(limit));
    }
}
