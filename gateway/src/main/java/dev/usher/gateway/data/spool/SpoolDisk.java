package dev.usher.gateway.data.spool;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// What the queues of one spool share: the thread, the limits and the counts. *Confined to that thread,* except the
/// volatile and atomic fields and [#run].
final class SpoolDisk {
    private static final System.Logger LOG = System.getLogger(SpoolDisk.class.getName());

    /// What may wait for the thread. More stays in the queues of connections and sessions.
    static final int PENDING_BYTES_MAX = 8 << 20;

    /// How far a shutdown may exceed the size, so as not to lose what was accepted.
    private static final long RESERVE_BYTES = 256 << 20;

    final Path folder;
    final SpoolLocks locks;
    final ScheduledExecutorService thread;
    final AtomicLong pendingBytes = new AtomicLong();
    final AtomicLong usedBytes = new AtomicLong();

    /// Messages that were never appended, for lack of room.
    final AtomicLong refused = new AtomicLong();

    final Set<Path> unsynced = ConcurrentHashMap.newKeySet();
    volatile long sizeBytes;

    /// Why nothing can be written; null if it can.
    volatile @Nullable String writeFault;

    /// Any other failure, until the next look at the folder.
    volatile @Nullable String otherFault;

    /// Whether the segments are left to the next process, so that no task may touch them.
    boolean closed;

    long adopted;
    long written;
    long replayed;
    long damaged;

    /// Messages that were appended, and could not be written before the end.
    long abandoned;

    private final LongConsumer onLost;
    private final Runnable afterTask;
    private @Nullable ByteBuffer buffer;
    private boolean loggedFull;
    private volatile @Nullable String loggedFault;

    interface Task {
        void run() throws IOException;
    }

    SpoolDisk(Path folder, RandomGenerator random, LongConsumer onLost, Runnable afterTask) {
        this.folder = folder;
        this.locks = new SpoolLocks(folder, random);
        this.onLost = onLost;
        this.afterTask = afterTask;
        var executor = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("spool").factory(), new ThreadPoolExecutor.DiscardPolicy());
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        this.thread = executor;
    }

    /// Runs `task` on the thread; the result completes even if it fails.
    CompletableFuture<Void> run(Task task) {
        return CompletableFuture.runAsync(() -> runNow(task), thread);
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
            LOG.log(System.Logger.Level.ERROR, "spool " + folder + ": internal error", bug);
        }
        warnIfFull();
        afterTask.run();
    }

    /// Once, and again after half of it has been free.
    private void warnIfFull() {
        long used = usedBytes.get();
        if (!loggedFull && used > 0 && used >= sizeBytes) {
            loggedFull = true;
            LOG.log(System.Logger.Level.WARNING, "spool {0}: full, so TCP waits and datagrams are dropped", folder);
        } else if (used < sizeBytes / 2) {
            loggedFull = false;
        }
    }

    boolean hasRoom(boolean closing) {
        long pending = pendingBytes.get();
        return writeFault == null
                && pending < PENDING_BYTES_MAX
                && usedBytes.get() + pending < sizeBytes + (closing ? RESERVE_BYTES : 0);
    }

    /// Small enough to free space soon, and large enough for a start to open few files.
    long segmentBytes() {
        return Math.min(sizeBytes / 16, Math.clamp(sizeBytes / 1024, 32 << 20, 256 << 20));
    }

    /// Has room for the largest record, and is valid until the next call.
    ByteBuffer emptyBuffer() {
        if (buffer == null) {
            buffer = ByteBuffer.allocate(SegmentFormat.RECORD_BYTES_MAX);
        }
        return buffer.clear();
    }

    /// Logs a failure unless it is the same as the last, and returns its description.
    String report(IOException failure) {
        var fault = SpoolFiles.describe(failure);
        if (!fault.equals(loggedFault)) {
            loggedFault = fault;
            LOG.log(System.Logger.Level.WARNING, "spool {0}: {1}", folder, fault);
        }
        return fault;
    }

    void reportLoss(long messages, String reason) {
        if (messages > 0) {
            onLost.accept(messages);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "spool {0}: {1} messages are lost: {2}",
                    folder,
                    Long.toString(messages),
                    reason);
        }
    }
}
