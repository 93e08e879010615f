package dev.usher.gateway.data.delivery.spool;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.model.ListenerName;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Runs the real spool of one listener without a thread, a clock or a file, and the same way for the same seed.
///
/// The spool logs nothing, and what it would log as an error is thrown. *Confined to one thread.*
public final class SimulatedDisk {
    private static final SpoolFolder FOLDER = new SpoolFolder(Path.of("/sim.udp"), new ListenerName("sim"), "udp");

    /// For the spools that are opened from now on.
    public int deviceQueuesMax = SideQueues.DEVICE_QUEUES_MAX;

    final SimulatedStorage storage;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final List<Mount> mounts = new ArrayList<>();
    private final List<Lock> locks = new ArrayList<>();

    private record Lock(ProcessLocks holder, long start, long end) {}

    public SimulatedDisk(RandomGenerator random, Ticker ticker) {
        this.random = random;
        this.ticker = ticker;
        this.storage = new SimulatedStorage(FOLDER.path(), random, ticker);
    }

    /// Starts the spool of one process. Several may be open at once, as in a takeover.
    public Mount open(Timers timers, long sizeBytes) {
        var mount = new Mount(timers, sizeBytes);
        mounts.add(mount);
        return mount;
    }

    /// A write that fails may leave a part of its bytes. Files can still be cut and deleted.
    public void failWrites(boolean fail) {
        storage.failsWrites = fail;
    }

    /// A sync that fails leaves its pages only in the cache, and the next sync succeeds without them.
    public void failSyncs(boolean fail) {
        storage.failsSyncs = fail;
    }

    /// Kills all mounts, and keeps what was synced and a random part of the rest. So a cursor may be an earlier one,
    /// and what was read since its last sync may come again without `sentBefore`.
    public void powerFailure() {
        List.copyOf(mounts).forEach(Mount::kill);
        storage.losePower();
    }

    /// Visits the unconfirmed batches that a new process would find now, and their templates. Changes nothing.
    public void forEachStored(Consumer<SpoolBatch> visitor) {
        forEachStoredByQueue((_, batch) -> visitor.accept(batch));
    }

    /// The same, with the name of each batch's queue folder.
    public void forEachStoredByQueue(BiConsumer<String, SpoolBatch> visitor) {
        try {
            for (var name : storage.segments(FOLDER.path())) {
                var segment = Segment.open(name, storage, storage::read);
                while (!segment.isConfirmed() && segment.hasUnread()) {
                    var part = segment.peek();
                    segment.advancePast(part);
                    part.batches().forEach(batch -> visitor.accept(name.queue(), batch));
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// The spool of one process. It must not be ended from within one of the spool's callbacks.
    public final class Mount {
        private final ProcessLocks lockFile = new ProcessLocks();
        private final SimulatedSpoolThreads threads;
        private final Spool spool;

        private Mount(Timers timers, long sizeBytes) {
            threads = new SimulatedSpoolThreads(timers, random);
            var environment = new SpoolEnvironment(
                    storage, lockFile, threads, ticker, random, new ThrowingLog(), deviceQueuesMax);
            spool = new Spool(FOLDER, environment, sizeBytes);
            spool.startChecks();
        }

        public Spool spool() {
            return spool;
        }

        /// Runs the queued tasks and [Spool#close] before it returns.
        public void close() {
            spool.close();
            kill();
        }

        /// Nothing more runs, the locks are released, and the page cache stays.
        public void kill() {
            threads.shutdown();
            lockFile.close();
            mounts.remove(this);
        }
    }

    private final class ProcessLocks implements SpoolLockFile {
        @Override
        public @Nullable Closeable tryLock(long position, long length) {
            var wanted = new Lock(this, position, position + length);
            for (var lock : locks) {
                if (lock.start < wanted.end && wanted.start < lock.end) {
                    return null;
                }
            }
            locks.add(wanted);
            return () -> locks.remove(wanted);
        }

        @Override
        public boolean createAgainIfDeleted() {
            return false;
        }

        @Override
        public void checkOwner(boolean inUse) {}

        @Override
        public void recordOwner() {}

        @Override
        public void close() {
            locks.removeIf(lock -> lock.holder.equals(this));
        }
    }

    private static final class ThrowingLog implements System.Logger {
        @Override
        public String getName() {
            return "spool";
        }

        @Override
        public boolean isLoggable(Level level) {
            return level == Level.ERROR;
        }

        @Override
        public void log(
                Level level, @Nullable ResourceBundle bundle, @Nullable String text, @Nullable Throwable cause) {
            if (isLoggable(level)) {
                throw new AssertionError(text, cause);
            }
        }

        @Override
        public void log(
                Level level,
                @Nullable ResourceBundle bundle,
                @Nullable String text,
                @Nullable Object @Nullable ... values) {
            if (isLoggable(level)) {
                throw new AssertionError(text);
            }
        }
    }
}
