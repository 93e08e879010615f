package dev.usher.gateway.data.loop;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenTraffic;
import dev.usher.gateway.core.status.TokenUsageProvider;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects token use and connection counts from all event loops. *Thread-safe:* each is read on its own
/// thread.
public record TokenUsageCollector(EventLoops loops) implements TokenUsageProvider {

    @Override
    public CompletableFuture<Map<TokenDigest, Integer>> inFlightExchanges() {
        return loops.collect(
                state -> {
                    var counts = new HashMap<TokenDigest, Integer>();
                    state.http.clients.liveExchanges().forEach(exchange -> count(exchange.authenticated(), counts));
                    state.forEachTcpRelay((exchange, _) -> count(exchange, counts));
                    return counts;
                },
                TokenUsageCollector::sum);
    }

    @Override
    public CompletableFuture<Map<TokenDigest, Integer>> takeCutExchanges(Set<TokenDigest> tokens) {
        return loops.collect(state -> state.tokenUsage.takeCutExchanges(tokens), TokenUsageCollector::sum);
    }

    @Override
    public CompletableFuture<Set<TokenDigest>> takeUsedTokens() {
        return loops.collect(state -> state.tokenUsage.takeUsed(), (one, other) -> {
            one.addAll(other);
            return one;
        });
    }

    @Override
    public CompletableFuture<Map<TokenDigest, TokenTraffic>> takeTraffic(long nowMillis) {
        return loops.collect(
                        state -> {
                            long now = state.http.loop.clock.nanos();
                            state.http
                                    .clients
                                    .liveExchanges()
                                    .forEach(each -> state.tokenTraffic.count(each.authenticated(), 0, 0, now));
                            state.forEachTcpRelay((exchange, _) -> state.tokenTraffic.count(exchange, 0, 0, now));
                            return Stream.of(state.tokenTraffic.take());
                        },
                        Stream::concat)
                .thenApplyAsync(taken -> taken.flatMap(counts -> counts.entrySet().stream())
                        .collect(Collectors.toMap(
                                each -> each.getKey().digest(),
                                each -> each.getValue().toTraffic(nowMillis),
                                TokenTraffic::plus)));
    }

    private static void count(AuthenticatedExchange exchange, Map<TokenDigest, Integer> counts) {
        var token = exchange.token();
        if (token != null && token.jwt() == null) {
            counts.merge(token.digest(), 1, Integer::sum);
        }
    }

    private static Map<TokenDigest, Integer> sum(Map<TokenDigest, Integer> one, Map<TokenDigest, Integer> other) {
        other.forEach((token, count) -> one.merge(token, count, Integer::sum));
        return one;
    }
}
