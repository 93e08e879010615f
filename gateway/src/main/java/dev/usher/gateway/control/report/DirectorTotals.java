package dev.usher.gateway.control.report;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.cluster.DirectorHolds;
import dev.usher.gateway.control.cluster.DirectorWithCurrentState;
import dev.usher.gateway.control.json.RecordEncoder;
import dev.usher.gateway.control.report.DirectorReport.Figures;
import dev.usher.gateway.control.report.DirectorTotal.AtGateway;
import dev.usher.gateway.control.report.StoredDirectorReports.Received;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DirectorStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Exchanges [DirectorReport]s through the store, and adds them up.
///
/// *Thread-safe:* one read of the store runs at a time, and its result is in a volatile field.
public final class DirectorTotals {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final long READ_SECONDS_MAX = 1;

    private final GatewayInstance self;
    private final @Nullable Store store;
    private final @Nullable SharedGatewayRow part;
    private final DirectorHolds holds;
    private final DirectorReporter reporter;
    private final Ticker ticker;
    private CompletableFuture<?> reading = CompletableFuture.completedFuture(true);
    private volatile StoredDirectorReports lastRead;

    /// Creates the exchange of Director reports for the gateway process `self`.
    ///
    /// @param store the shared store; null unless other gateways can use it
    public DirectorTotals(
            GatewayInstance self,
            @Nullable Store store,
            DirectorHolds holds,
            DirectorReporter reporter,
            Ticker ticker) {
        this.self = self;
        this.store = store;
        this.part = store == null ? null : new SharedGatewayRow(StoredDirectorReports.PART, store, self, ticker);
        this.holds = holds;
        this.reporter = reporter;
        this.ticker = ticker;
        this.lastRead = new StoredDirectorReports(
                List.of(), List.of(), ticker.nanos() - GatewayDirectory.SILENCE_MAX.toNanos());
    }

    public DirectorReporter reporter() {
        return reporter;
    }

    /// Starts to exchange reports every second. The first report is made at once, as the others cannot count
    /// a gateway without one.
    public Timers.ScheduledTask start(Timers timers) {
        exchange();
        return timers.every(INTERVAL, this::exchange);
    }

    /// Stores this process's report, and reads those of the others while Directors are draining. The future
    /// completes when the store has the report. Without a shared store it only asks the replaced process for
    /// its report.
    CompletableFuture<?> exchange() {
        if (part == null) {
            reporter.askPredecessor(holds.deadlinesEpochMillis());
            return CompletableFuture.completedFuture(true);
        }
        if (reporter.hasDrainingDirectors()) {
            read();
        }
        return part.offer(RecordEncoder.encode(reporter.report()).encode());
    }

    /// Reads the other gateways' reports about Directors, unless the store is away or takes no writes. Blocks
    /// for at most one second.
    public void refresh() {
        read().thenApply(_ -> true)
                .exceptionally(_ -> false)
                .completeOnTimeout(false, READ_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }

    synchronized CompletableFuture<?> read() {
        if (store == null || !store.availability().writable()) {
            return CompletableFuture.completedFuture(false);
        }
        if (reading.isDone()) {
            reading = store.read(rows -> StoredDirectorReports.read(rows.gatewayReports(), self, ticker.nanos()))
                    .thenAccept(reports -> lastRead = reports);
        }
        return reading;
    }

    /// Returns the Director's load and figures at all gateways, from the reports that were last read.
    ///
    /// @param status the Director's status at this process; null if its data plane does not have the Director
    ///     yet
    public DirectorTotal of(DirectorWithCurrentState director, @Nullable DirectorStatus status) {
        var name = director.settings().name();
        return status == null
                ? total(name, 0, Map.of())
                : total(name, status.inFlight(), Map.of(name, Figures.of(director.eligibility(), status)));
    }

    /// Why a Director that has nothing in flight at this process is not drained yet; empty if it is. Never blocks.
    public String drainObstacle(DirectorName director) {
        var total = total(director, 0, Map.of());
        var busy = total.gateways().stream()
                .filter(gateway -> gateway.inFlight() > 0)
                .map(AtGateway::name)
                .distinct()
                .toList();
        if (!busy.isEmpty()) {
            return "Finishes its requests at " + String.join(", ", busy) + ".";
        }
        var unknown = total.storeUnavailable() ? "other gateways" : String.join(", ", total.unreportedGateways());
        return !unknown.isEmpty() && holds.isBeforeDeadline(director)
                ? "May have requests at " + unknown + " until the deadline."
                : "";
    }

    private DirectorTotal total(DirectorName name, int inFlight, Map<DirectorName, Figures> figures) {
        var drains = holds.deadlinesEpochMillis();
        var drain = drains.get(name);
        var read = lastRead;
        long readMillisAgo = TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - read.readNanos());
        boolean expired = store != null && readMillisAgo >= GatewayDirectory.SILENCE_MAX.toMillis();
        var others = expired ? read.expired() : read;

        var ownLoad = Map.of(name, reporter.ofPredecessor(name, drain).plus(inFlight));
        var reports = new ArrayList<>(others.reports());
        reports.addFirst(new Received(self, 0, new DirectorReport(0, false, drains, ownLoad, figures)));
        var gateways = new ArrayList<AtGateway>();
        for (var each : reports) {
            var load = each.report().load(name, drain);
            gateways.add(new AtGateway(
                    each.gateway().toString(),
                    each.gateway().name(),
                    each.gateway().equals(self) ? 0 : each.ageMillis() + readMillisAgo,
                    each.report().hasApplied(name, drain),
                    load.inFlight(),
                    each.report().figures().get(name)));
        }
        // A store that is merely slow must not end the wait.
        boolean readAwaited =
                expired && store != null && store.availability().writable() && holds.isBeforeDeadline(name);
        long sum = gateways.stream().mapToLong(AtGateway::inFlight).sum();
        return new DirectorTotal(
                Math.max(sum, readAwaited ? 1 : 0),
                others.unreported().stream().distinct().sorted().toList(),
                store != null,
                expired,
                gateways);
    }
}
