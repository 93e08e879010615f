package dev.usher.gateway.control.channel;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.GatewayReportRows;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.model.DirectorName;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Gives [DuplicateSidecars] the sidecars of this gateway and, through a shared store, those of the others.
///
/// A gateway writes its row when its sidecars change, and in each round while two may share a key. Each write has a
/// new number, so a reader knows without any wall clock that a changed row is newer than its previous reading.
/// *Confined to the channel's event loop, except for the transaction.*
final class SightingExchange {
    private static final String PART = "sidecars";
    private static final long ROUND_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long REFRESH_NANOS = Duration.ofSeconds(30).toNanos();
    private static final Duration ROW_LIFETIME = Duration.ofMinutes(1);

    private final GatewayInstance self;
    private final @Nullable Store store;
    private final Executor eventLoop;
    private final Ticker ticker;
    private final long createdNanos;
    private final DuplicateSidecars duplicates = new DuplicateSidecars();
    private volatile Set<SidecarSighting> own = Set.of();
    private Set<SidecarSighting> written = Set.of();
    private Map<GatewayInstance, String> lastRows = Map.of();
    private Map<DirectorName, String> confirmed = Map.of();
    private long roundNanos;
    private long writtenNanos;
    private long readNanos;
    private boolean running;

    /// The result of one transaction with the store.
    ///
    /// @param written the sidecars that this gateway has written to its row, or null if the round only read
    private record Round(
            long startNanos, @Nullable Set<SidecarSighting> written, List<GatewayReportRows.OverviewRow> rows) {}

    /// Creates the object through which the gateway `self` tells the other gateways which sidecars are connected to
    /// it, and learns which are connected to them.
    ///
    /// @param store the store if other gateways can use it too, and otherwise null
    SightingExchange(GatewayInstance self, @Nullable Store store, Executor eventLoop, Ticker ticker) {
        this.self = self;
        this.store = store;
        this.eventLoop = eventLoop;
        this.ticker = ticker;
        this.roundNanos = ticker.nanos();
        this.createdNanos = roundNanos;
    }

    /// Begins a round if one is due, and returns the latest [DuplicateSidecars#confirmed].
    Map<DirectorName, String> tick(Supplier<Set<SidecarSighting>> connected) {
        long now = ticker.nanos();
        if (now - roundNanos >= ROUND_NANOS) {
            roundNanos = now;
            own = connected.get();
            duplicates.update(self, own, now, now);
            confirmed = duplicates.confirmed(now);
            if (store != null && !running) {
                running = true;
                exchange(store, now).whenCompleteAsync((round, _) -> onEnded(round), eventLoop);
            }
        }
        return confirmed;
    }

    private CompletableFuture<Round> exchange(Store shared, long now) {
        boolean repeats = !own.isEmpty() && (now - writtenNanos >= REFRESH_NANOS || duplicates.hasCandidates());
        if (own.equals(written) && !repeats) {
            return shared.read(
                    rows -> new Round(now, null, rows.gatewayReports().overviews(PART, ROW_LIFETIME)));
        }
        return shared.writeInternalState(rows -> {
            // Read the sidecars only now, as the transaction may have waited for long.
            var sidecars = own;
            var lines = sidecars.stream().map(SidecarSighting::format).collect(Collectors.joining());
            rows.gatewayReports().putOverview(self, PART, now + "\n" + lines, ROW_LIFETIME);
            return new Round(now, sidecars, rows.gatewayReports().overviews(PART, ROW_LIFETIME));
        });
    }

    /// Passes the other gateways' changed rows to [DuplicateSidecars], and forgets the gateways whose rows are
    /// gone.
    ///
    /// @param round the transaction's result, or null if the store is unavailable, which the store logs itself
    private void onEnded(@Nullable Round round) {
        running = false;
        if (round == null) {
            return;
        }
        if (round.written != null) {
            written = round.written;
            writtenNanos = round.startNanos;
        }
        var rows = new HashMap<GatewayInstance, String>();
        round.rows.forEach(row -> rows.put(row.gateway(), row.content()));
        rows.remove(self);
        rows.forEach((gateway, content) -> {
            var before = lastRows.get(gateway);
            if (!content.equals(before)) {
                // A row that appears may be an old one, after the database's clock was set back.
                long earliestNanos = before == null ? createdNanos : readNanos;
                duplicates.update(gateway, SidecarSighting.parse(content), earliestNanos, ticker.nanos());
            }
        });
        lastRows.keySet().stream().filter(gateway -> !rows.containsKey(gateway)).forEach(duplicates::forget);
        lastRows = rows;
        readNanos = round.startNanos;
    }
}
