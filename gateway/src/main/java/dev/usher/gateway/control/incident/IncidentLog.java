package dev.usher.gateway.control.incident;

import dev.usher.foundation.time.SteadyClock;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.verdict.GatewayOverview;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records the incidents of this process, and lists those of all gateways. The sampler only adds to memory; the disk
/// and
/// the store are written on another thread, one round at a time. *Thread-safe:* one monitor, under which nothing
/// blocks.
public final class IncidentLog implements MeterBinder {
    /// How often an idle process notes that it is alive.
    private static final long ALIVE_NANOS = Duration.ofSeconds(10).toNanos();

    /// Longer than two rounds can wait for a store that hangs.
    private static final long STOP_SECONDS = 10;

    private static final long FIRST_ROUND_SECONDS = 1;

    private final GatewayInstance self;
    private final @Nullable StoredIncidents store;
    private final IncidentWriter writer;
    private final Executor executor;
    private final Ticker ticker;
    private final SteadyClock clock;

    /// Those of this process with steady times, so that they keep their age when the clock is set.
    private final IncidentSet own;

    private CompletableFuture<?> round = CompletableFuture.completedFuture(true);
    private volatile CompletableFuture<?> firstRound = round;
    private @Nullable Incident ifKilled;
    private boolean writing;
    private long writtenNanos;
    private long writtenAmount;

    public enum Place {
        STORE,
        FOLDER,
        MEMORY
    }

    /// How complete a list is.
    ///
    /// @param sinceEpochMillis nothing is known of the time before
    /// @param limitReached whether small incidents have to make room for new ones
    public record Coverage(Place keptIn, long sinceEpochMillis, boolean limitReached, boolean storeUnavailable) {}

    /// @param incidents the latest first
    public record Listing(List<Incident> incidents, Coverage coverage) {}

    /// @param self its process must differ from all earlier ones
    /// @param folder null if the gateway has none that outlasts it
    /// @param executor may block
    public IncidentLog(
            GatewayInstance self, @Nullable Store store, @Nullable Path folder, Executor executor, Ticker ticker) {
        this.self = self;
        this.store = store == null ? null : new StoredIncidents(store);
        this.writer = new IncidentWriter(self, this.store, folder, ticker);
        this.executor = executor;
        this.ticker = ticker;
        this.clock = new SteadyClock(ticker);
        this.own = new IncidentSet(ticker);
    }

    /// Call it once, before [#start].
    public void observe(GatewayOverview overview) {
        var tracker = new IncidentTracker(self, overview, clock);
        onStep(List.of(), tracker.ifKilled());
        overview.afterEachStep(() -> {
            var grown = tracker.onStep();
            if (!overview.isAtRest() || isRoundDue(0)) {
                onStep(grown, tracker.ifKilled());
            }
        });
    }

    /// From now on, an end without [#stop] is unclean.
    public synchronized void start() {
        writing = true;
        startRound(Objects.requireNonNull(ifKilled));
        firstRound =
                round.copy().orTimeout(FIRST_ROUND_SECONDS, TimeUnit.SECONDS).handle((_, _) -> true);
    }

    private synchronized void onStep(List<Incident> grown, Incident next) {
        own.addAll(grown);
        writer.add(byWallClock(grown));
        ifKilled = next;
        if (writing && isRoundDue(next.amount()) && round.isDone()) {
            startRound(next);
        }
    }

    private List<Incident> byWallClock(List<Incident> steady) {
        long steppedMillis = clock.steppedMillis();
        return steady.stream().map(each -> each.movedBy(steppedMillis)).toList();
    }

    /// @param inMemory how many messages the end of the process would lose
    private synchronized boolean isRoundDue(long inMemory) {
        return writer.hasWork() || inMemory != writtenAmount || ticker.nanos() - writtenNanos >= ALIVE_NANOS;
    }

    private void startRound(Incident next) {
        writtenNanos = ticker.nanos();
        writtenAmount = next.amount();
        enqueue(next);
    }

    private synchronized CompletableFuture<?> enqueue(@Nullable Incident next) {
        round = round.thenRunAsync(() -> Timers.runAndLogExceptions(() -> writer.write(next)), executor);
        return round;
    }

    /// Saves what the last step has added. Blocks for a moment.
    public void stop() {
        synchronized (this) {
            writing = false;
        }
        enqueue(null)
                .orTimeout(STOP_SECONDS, TimeUnit.SECONDS)
                .handle((_, _) -> true)
                .join();
    }

    /// The last unclean end that this process has discovered.
    public Optional<Incident> uncleanEnd() {
        return Optional.ofNullable(writer.uncleanEnd());
    }

    /// Blocks for a moment at most.
    public Listing read() {
        firstRound.join();
        var stored = store == null ? Optional.of(List.<Incident>of()) : store.read();
        var all = new IncidentSet(ticker);
        all.addAll(Stream.concat(writer.known().stream(), stored.orElse(List.of()).stream())
                .toList());
        byWallClock(own.list()).forEach(all::replace);
        var incidents = all.list().stream().sorted(Incident.LATEST_FIRST).toList();
        long since =
                incidents.stream().mapToLong(Incident::startedEpochMillis).reduce(writer.sinceEpochMillis(), Math::min);
        return new Listing(
                incidents,
                new Coverage(
                        place(),
                        Math.max(since, ticker.epochMillis() - IncidentRetention.AGE_MAX.toMillis()),
                        incidents.size() >= IncidentRetention.COUNT_MAX,
                        stored.isEmpty()));
    }

    private Place place() {
        if (store != null) {
            return Place.STORE;
        }
        return writer.hasUsableFolder() ? Place.FOLDER : Place.MEMORY;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder(
                        "usher_unclean_end_timestamp_seconds",
                        () -> uncleanEnd().map(Incident::endedEpochMillis).orElse(0L) / 1000)
                .description("When the process before this one was last alive, if it ended uncleanly, else 0.")
                .register(registry);
        Gauge.builder(
                        "usher_unclean_end_messages",
                        () -> uncleanEnd().map(Incident::amount).orElse(0L))
                .description("About how many messages a process that ended uncleanly had only in memory, else 0.")
                .register(registry);
    }
}
