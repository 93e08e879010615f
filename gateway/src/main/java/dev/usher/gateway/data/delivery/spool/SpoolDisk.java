package dev.usher.gateway.data.delivery.spool;

import dev.usher.foundation.time.SteadyClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the queues of one spool share: the thread, the space and the faults. *Confined to that thread,* except the
/// volatile fields, [#space] and [#run].
final class SpoolDisk {
    /// The most bytes that may wait for the spool's thread to write them. More stays in the queues of connections
    /// and sessions.
    static final int PENDING_BYTES_MAX = 8 << 20;

    private static final int LOGGED_FAULTS_MAX = 4096;
    private static final String NEARLY_FULL = "the disk is nearly full, and the spool leaves the rest of it free";

    final Path folder;
    final SpoolLocks locks;
    final SpoolStorage storage;
    final DamageSkippingReader reader;
    final SpoolThreads thread;
    final SteadyClock clock;
    final System.Logger log;
    final SpoolSpace space = new SpoolSpace();

    final Set<Path> unsyncedFolders = new HashSet<>();

    /// The paths whose sync only records progress: cursors, files that were cut, and folders with deletions. Those
    /// syncs only spare duplicates after a power failure, so one that fails is repeated and is no fault.
    final Set<Path> unsyncedProgress = new HashSet<>();

    /// Why nothing can be written; null if it can.
    volatile @Nullable String writeFault;

    /// The folder in which the last write or sync failed, and so where the next one has to succeed.
    Path faultyFolder;

    /// Whether the next sync should test that the disk takes writes, although no write has failed.
    boolean probeWanted;

    /// The spool's clock in seconds. It counts the checks of the folder, which run once a second.
    long seconds;

    /// The description of a failure other than that of a write, until the next look at the folder; else null.
    volatile @Nullable String otherFault;

    /// Whether the segments are left to the next process, so that no task may touch them.
    boolean closed;

    private final Runnable afterTask;
    private @Nullable ByteBuffer buffer;
    private boolean loggedFull;
    private final Set<String> loggedFaults = new HashSet<>();

    interface Task {
        void run() throws IOException;
    }

    SpoolDisk(Path folder, SpoolEnvironment environment, Runnable afterTask) {
        this.folder = folder;
        this.faultyFolder = folder;
        this.locks = new SpoolLocks(folder, environment);
        this.storage = environment.storage();
        this.reader = new DamageSkippingReader(this);

        this.afterTask = afterTask;
        this.thread = environment.threads();
        this.clock = new SteadyClock(environment.ticker());
        this.log = environment.log();
    }

    /// Runs `task` on the spool's thread. The returned future completes normally even if the task fails.
    CompletableFuture<Void> run(Task task) {
        return thread.submit(() -> runNow(task));
    }

    void execute(Task task) {
        thread.execute(() -> runNow(task));
    }

    void runNow(Task task) {
        if (closed) {
            return;
        }
        try {
            task.run();
        } catch (IOException failure) {
            otherFault = report(failure);
        } catch (RuntimeException | OutOfMemoryError bug) {
            log.log(System.Logger.Level.ERROR, "spool " + folder + ": internal error", bug);
        }
        // Other spools take their room from the same disk, and faster than the checks of each second would show.
        if (space.hasGrownSinceMeasured()) {
            measure();
        }
        warnIfFull();
        afterTask.run();
    }

    void measure() {
        space.onDiskMeasured(storage.freeBytes(folder), storage.totalBytes(folder));
    }

    /// Logs a warning when the spool becomes full, and a note when half of it is free again. Only after that note
    /// can it warn again.
    private void warnIfFull() {
        long used = space.occupiedBytes();
        if (!loggedFull && used > 0 && used >= space.sizeBytes) {
            loggedFull = true;
            log.log(
                    System.Logger.Level.WARNING,
                    "spool {0}: full, so TCP senders must wait, and datagrams are lost once limits.queue_size is full too",
                    folder);
        } else if (loggedFull && used < space.sizeBytes / 2) {
            loggedFull = false;
            log.log(System.Logger.Level.INFO, "spool {0}: half of it is free again", folder);
        }
    }

    /// Returns a reused, empty buffer with room for `bytes`. It is valid until the next call.
    ByteBuffer emptyBuffer(int bytes) {
        if (buffer == null || buffer.capacity() < bytes) {
            buffer = ByteBuffer.allocate(bytes + bytes / 2);
        }
        return buffer.clear();
    }

    /// Records and logs that a write or sync of `path` has failed. Only [SpoolSync] ends that fault.
    void onWriteFailed(Path path, IOException failure) {
        faultyFolder = storage.isFolder(path) ? path : Objects.requireNonNull(path.getParent());
        writeFault = report(failure);
    }

    void onRepaired() {
        writeFault = null;
        loggedFaults.clear();
        log.log(System.Logger.Level.INFO, "spool {0}: the disk takes writes again", folder);
    }

    /// Returns the description of the spool's current fault, that of a write before any other; null if there is
    /// none.
    @Nullable
    String fault() {
        return Stream.of(writeFault, otherFault, reader.fault, space.lacksDisk() ? NEARLY_FULL : null)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /// Logs a failure unless it was logged lately, and returns its description.
    String report(IOException failure) {
        var fault = SpoolFiles.describe(failure);
        if (loggedFaults.size() >= LOGGED_FAULTS_MAX) {
            loggedFaults.clear();
        }
        if (loggedFaults.add(fault)) {
            log.log(System.Logger.Level.WARNING, "spool {0}: {1}", folder, fault);
        }
        return fault;
    }

    void reportLoss(long messages, String reason) {
        if (messages > 0) {

            log.log(
                    System.Logger.Level.WARNING,
                    "spool {0}: {1} lost: {2}",
                    folder,
                    messages == 1 ? "1 message is" : messages + " messages are",
                    reason);
        }
    }
}
