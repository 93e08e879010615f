package dev.usher.gateway.data.delivery.spool;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.SpoolSettings;
import dev.usher.gateway.core.status.MetricSource;
import dev.usher.gateway.core.status.MetricWriter;
import dev.usher.gateway.core.status.SpoolStatus;
import dev.usher.gateway.data.delivery.spool.SpoolOwner.ForeignSpoolException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// All spools of a gateway, also those whose listener is gone. *Thread-safe.*
public final class Spools implements MetricSource {
    private static final System.Logger LOG = System.getLogger(Spools.class.getName());

    private final SpoolOwner gateway;
    private final Path dataDir;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final Predicate<Spool> isInUse;

    /// The open spools, by the folder that their settings name. A spool may lie in a namesake of that folder.
    private final Map<SpoolFolder, Spool> open = new ConcurrentHashMap<>();

    private volatile Map<SpoolFolder, SpoolStatus> orphans = Map.of();

    /// Whether another process uses a spool of this `data_dir`, which becomes an orphan when that process ends.
    private volatile boolean hasSpoolsOfOthers;

    /// Creates the registry of a gateway's spools, without opening any.
    ///
    /// @param random the source of the segments' markers, which must be unpredictable and thread-safe
    public Spools(SpoolOwner gateway, Ticker ticker, RandomGenerator random, Predicate<Spool> isInUse) {
        this.gateway = gateway;
        this.dataDir = gateway.dataDir();
        this.ticker = ticker;
        this.random = random;
        this.isInUse = isInUse;
    }

    /// Opens the spool of `listener`, or returns it if it is open already, as after a reload. Returns null if the
    /// listener has no spool. It blocks.
    ///
    /// @throws ForeignSpoolException if `spool.dir` names the spool of another gateway
    public synchronized @Nullable Spool open(ListenerSettings listener) throws ForeignSpoolException {
        var settings = listener.protocol().spool();
        if (settings == null) {
            return null;
        }
        var folder = SpoolFolder.of(dataDir, listener);
        var spool = open.get(folder);
        if (spool == null) {
            spool = settings.dir() == null
                    ? openFirstOwn(folder.withNamesakes(), gateway.withListenerAt(listener.address()), settings)
                    : openFirstOwn(List.of(folder), gateway, settings);
            open.put(folder, spool);
        }
        try {
            folder.register(dataDir);
        } catch (IOException failure) {
            warn(folder.path(), failure);
        }
        return spool;
    }

    /// Opens the first of `folders` that belongs to no other gateway.
    private Spool openFirstOwn(List<SpoolFolder> folders, SpoolOwner owner, SpoolSettings settings)
            throws ForeignSpoolException {
        ForeignSpoolException refusal = null;
        for (var folder : folders) {
            var spool = new Spool(folder, owner, settings.sizeBytes(), ticker, random);
            refusal = spool.refusal();
            if (refusal == null) {
                return spool;
            }
            spool.close();
        }
        throw Objects.requireNonNull(refusal);
    }

    /// Returns the statuses of the spools of all listeners, and of the orphaned spools that are not empty. It does
    /// not block.
    public List<SpoolStatus> statuses() {
        if (open.isEmpty() && orphans.isEmpty()) {
            return List.of();
        }
        var all = new HashMap<>(orphans);
        open.values().stream().filter(isInUse).forEach(spool -> all.put(spool.folder, spool.status(false)));
        return all.values().stream()
                .sorted(Comparator.comparing(SpoolStatus::listener).thenComparing(SpoolStatus::folder))
                .toList();
    }

    /// Looks for spools that no listener uses and that have messages or a fault, and logs each once. It blocks.
    public synchronized void findOrphans() {
        var found = new HashMap<SpoolFolder, SpoolStatus>();
        var own = open.values().stream().collect(Collectors.toMap(spool -> spool.folder, spool -> spool));
        boolean ofOthers = false;
        try {
            for (var folder : SpoolFolder.findAll(dataDir)) {
                var spool = own.get(folder);
                try {
                    if (spool == null && folder.isInUse()) {
                        ofOthers = true;
                    } else if (spool == null || !isInUse.test(spool)) {
                        found.put(folder, folder.status(true));
                    }
                } catch (IOException failure) {
                    found.put(folder, folder.statusAsUnreadable(failure));
                }
            }
        } catch (IOException failure) {
            warn(dataDir, failure);
        }
        hasSpoolsOfOthers = ofOthers;
        found.values().removeIf(status -> status.messages() == 0 && status.fault() == null);
        found.forEach((folder, status) -> {
            if (orphans.containsKey(folder)) {
                return;
            }
            if (status.fault() != null) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "spool {0}: no listener replays it, and it cannot be read: {1}",
                        folder.path(),
                        status.fault());
            } else {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "spool {0}: no listener replays its {1} messages (expected: {2})",
                        folder.path(),
                        Long.toString(status.messages()),
                        whatReplays(folder));
            }
        });
        orphans = found;
    }

    /// Returns a warning for each spool with messages that none of `listeners` would replay. It blocks.
    public List<String> leftBehindBy(List<ListenerSettings> listeners) {
        var kept = listeners.stream()
                .filter(listener -> listener.protocol().spool() != null)
                .map(listener -> SpoolFolder.of(dataDir, listener))
                .map(named -> open.containsKey(named) ? open.get(named).folder : named)
                .map(folder -> folder.path().toString())
                .toList();
        return statuses().stream()
                .filter(spool -> spool.messages() > 0 && !kept.contains(spool.folder()))
                .map(spool -> "spool %s: left behind with %s, as no listener of this file replays it (expected: %s)"
                        .formatted(
                                spool.folder(),
                                spool.messages() + (spool.messages() == 1 ? " message" : " messages"),
                                whatReplays(
                                        new SpoolFolder(Path.of(spool.folder()), spool.listener(), spool.protocol()))))
                .toList();
    }

    private String whatReplays(SpoolFolder folder) {
        var owner = SpoolOwner.read(folder.path());
        boolean hasNamesake = open.values().stream()
                .anyMatch(
                        spool -> isInUse.test(spool) && spool.folder.listener().equals(folder.listener()));
        return owner == null
                        || gateway.succeeds(owner, folder.path()) && (!hasNamesake || owner.hasFile(gateway.file()))
                ? "a " + folder.protocol() + " listener " + folder.listener() + " with this spool"
                : "that its owner does, which is " + owner;
    }

    /// Whether [#findOrphans] could give a new result without a reload: there are orphaned spools or spools of
    /// other processes, or an open spool is no longer in use.
    public boolean mayHaveOrphans() {
        return !orphans.isEmpty()
                || hasSpoolsOfOthers
                || !open.values().stream().allMatch(isInUse);
    }

    /// Closes all spools, and blocks until each has written and synced what was appended, for up to 20 s each.
    /// Empty spools are deleted.
    public synchronized void close() {
        for (var spool : open.values()) {
            spool.close(() -> deleteIfEmpty(spool.folder));
            long messages = spool.status(false).messages();
            if (messages > 0) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "spool {0}: {1} messages are kept for the next process",
                        spool.folder.path(),
                        Long.toString(messages));
            }
        }
        open.clear();
    }

    private void deleteIfEmpty(SpoolFolder folder) {
        try {
            folder.deleteIfEmpty(dataDir);
        } catch (IOException _) {
            // The folder cannot be written, which the spool has reported. What stays does no harm.
        }
    }

    private static void warn(Path path, IOException failure) {
        LOG.log(System.Logger.Level.WARNING, "spool {0}: {1}", path, SpoolFiles.describe(failure));
    }

    @Override
    public void writeMetrics(MetricWriter out) {
        statuses().forEach(spool -> writeSpool(spool, ticker.epochMillis(), out));
    }

    static void writeSpool(SpoolStatus spool, long nowEpochMillis, MetricWriter out) {
        String[] labels = {"listener", spool.listener().value(), "folder", spool.folder()};
        out.gauge("usher_spool_messages", "Messages on disk that no Director has confirmed.")
                .add(spool.messages(), labels);
        out.gauge("usher_spool_aside_messages", "The part of a spool's messages that stays refused, and is set aside.")
                .add(spool.aside(), labels);
        out.gauge("usher_spool_aside_bytes", "The part of a spool's disk space that is taken by messages set aside.")
                .add(spool.asideBytes(), labels);
        out.gauge("usher_spool_used_bytes", "Disk space that a spool takes.").add(spool.bytes(), labels);
        out.gauge(
                        "usher_spool_limit_bytes",
                        "Disk space that a spool may take, without its reserve; 0 for an orphaned one.")
                .add(spool.sizeBytes(), labels);
        out.gauge(
                        "usher_spool_oldest_message_age_seconds",
                        "Time since the oldest message of a spool arrived, apart from those aside; 0 if it has none.")
                .add(ageSeconds(spool.oldestArrival(), nowEpochMillis), labels);
        out.gauge("usher_spool_faulty", "1 while a spool's files cannot be written or read, else 0.")
                .add(spool.fault() == null ? 0 : 1, labels);
        out.gauge("usher_spool_orphaned", "1 for a spool that no listener replays, else 0.")
                .add(spool.orphaned() ? 1 : 0, labels);
        out.counter("usher_spool_written", "Messages written to a spool.").add(spool.written(), labels);
        out.counter("usher_spool_replayed", "Messages that left a spool for a Director, or were deleted from it.")
                .add(spool.replayed(), labels);
        out.counter("usher_spool_damaged", "Messages lost in damaged files of a spool.")
                .add(spool.damaged(), labels);
        out.counter(
                        "usher_spool_dropped",
                        "Messages given up because a spool was full or faulty, or discarded from it.")
                .add(spool.dropped(), labels);
    }

    private static long ageSeconds(@Nullable Instant arrival, long nowEpochMillis) {
        return arrival == null
                ? 0
                : Math.max(0, TimeUnit.MILLISECONDS.toSeconds(nowEpochMillis - arrival.toEpochMilli()));
    }
}
