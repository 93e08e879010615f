package dev.usher.gateway.control.issuer;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.exchange.JwtVerdict;
import dev.usher.gateway.core.exchange.JwtVerifier;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenDigest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Caches the verdicts on JWTs by cluster and token digest. When the cache is full it drops the oldest verdicts, whose
/// tokens expire first. *Thread-safe* for reading; one thread writes.
final class VerdictCache {

    /// The estimated memory of an entry, without the claims of its token.
    private static final int ENTRY_BYTES = 600;

    private record Id(@Nullable ClusterName cluster, TokenDigest digest) {}

    private record Remembered(Id id, JwtVerdict verdict, long untilNanos, int bytes) {}

    private final Map<Id, Remembered> byId = new ConcurrentHashMap<>();
    private final ArrayDeque<Remembered> oldestFirst = new ArrayDeque<>();
    private final long bytesMax;
    private final long lifeNanos;
    private final Ticker ticker;
    private long bytes;

    VerdictCache(long bytesMax, Duration life, Ticker ticker) {
        this.bytesMax = bytesMax;
        this.lifeNanos = life.toNanos();
        this.ticker = ticker;
    }

    @Nullable
    JwtVerdict get(JwtVerifier.Question question) {
        var found = byId.get(idOf(question));
        return found == null || isOver(found) ? null : found.verdict;
    }

    void put(JwtVerifier.Question question, JwtVerdict verdict, int tokenBytes) {
        var added = new Remembered(idOf(question), verdict, ticker.nanos() + lifeNanos, ENTRY_BYTES + tokenBytes);
        byId.put(added.id, added);
        oldestFirst.add(added);
        bytes += added.bytes;
        while (!oldestFirst.isEmpty() && (bytes > bytesMax || isOver(oldestFirst.getFirst()))) {
            var oldest = oldestFirst.removeFirst();
            byId.remove(oldest.id, oldest);
            bytes -= oldest.bytes;
        }
    }

    void clear() {
        byId.clear();
        oldestFirst.clear();
        bytes = 0;
    }

    private boolean isOver(Remembered entry) {
        return ticker.nanos() - entry.untilNanos >= 0;
    }

    private static Id idOf(JwtVerifier.Question question) {
        var cluster = question.cluster();
        return new Id(cluster == null ? null : cluster.name(), question.digest());
    }
}
