package dev.usher.gateway.control.monitoring;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.MetricSource;
import dev.usher.gateway.core.status.MetricWriter;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Publishes the [TokenGauges] of the current snapshot. *Thread-safe.*
public final class TokenMetrics implements MetricSource {

    private final SnapshotHolder snapshots;
    private final Supplier<DeclaredClustersAndListeners> declarations;
    private final Function<TokenDigest, @Nullable Long> lastUses;
    private final @Nullable TokenSilenceCache silence;
    private final Ticker ticker;

    public TokenMetrics(
            SnapshotHolder snapshots,
            Supplier<DeclaredClustersAndListeners> declarations,
            Function<TokenDigest, @Nullable Long> lastUses,
            @Nullable Store store,
            Ticker ticker) {
        this.snapshots = snapshots;
        this.declarations = declarations;
        this.lastUses = lastUses;
        this.silence = store == null ? null : new TokenSilenceCache(store, ticker);
        this.ticker = ticker;
    }

    @Override
    public void writeMetrics(MetricWriter out) {
        var declared = declarations.get();
        var gauges = new TokenGauges(
                cluster -> declared.cluster(cluster) != null,
                lastUses,
                silence == null ? Map.of() : silence.current(),
                ticker.epochMillis());
        gauges.write(snapshots.current().clusters().values(), out);
    }
}
