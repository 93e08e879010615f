package dev.usher.gateway.data.delivery.spool;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Says which process owns which segments of a spool: the one that has locked the byte of their generation in the file
/// `lock`. The kernel releases the locks when a process ends, however it ends. *Confined to the spool's thread.*
final class SpoolLocks {
    static final String FILE_NAME = "lock";

    /// The position of the byte that the process locks which reads the listener's UDP sockets. The bytes of
    /// generations begin after it.
    private static final long SOCKETS = 0;

    /// The position of the byte that a process locks while it checks and records the owner, so that only one of two
    /// new gateways gets the spool.
    private static final long CLAIM = 1L << 40;

    private static final int CLAIM_ATTEMPTS_MAX = 2500;
    private static final Duration CLAIM_PAUSE = Duration.ofMillis(2);

    private final Path folder;
    private final SpoolStorage storage;
    private final RandomGenerator random;
    private final Map<Long, Closeable> held = new HashMap<>();
    private final SpoolLockFile file;

    /// The generation that this process gives its new segments; 0 until it has locked one.
    private long generation;
    private long number;

    SpoolLocks(Path folder, SpoolEnvironment environment) {
        this.folder = folder;
        this.storage = environment.storage();
        this.random = environment.random();
        this.file = environment.lockFile();
    }

    /// Claims the spool for this gateway, and locks a generation for this process unless it has one.
    ///
    /// @throws SpoolOwner.ForeignSpoolException if the spool belongs to another gateway
    void open() throws IOException {
        if (generation > 0) {
            lockAgainIfDeleted();
            file.recordOwner();
            return;
        }
        try (var _ = lockClaim()) {
            file.checkOwner(!isFreeFrom(SOCKETS + 1));
            takeGeneration();
            file.recordOwner();
        }
    }

    /// Whether a gateway has the spool in `folder` open. That gateway's own process must not call it, as it would
    /// lose its locks.
    static boolean isInUse(Path folder) throws IOException {
        // With the claim, a gateway that starts just now does not take this process for another gateway.
        try (var channel = FileChannel.open(folder.resolve(FILE_NAME));
                var claim = channel.tryLock(CLAIM, 1, true);
                var generations = claim == null ? null : channel.tryLock(SOCKETS + 1, Integer.MAX_VALUE, true)) {
            return generations == null;
        } catch (OverlappingFileLockException _) {
            return true;
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /// Locks the whole lock file until it is closed, and returns true, unless a process has the spool open or is
    /// opening it.
    static boolean tryExcludeOthers(FileChannel lockFile) throws IOException {
        try {
            return lockFile.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    boolean isOpen() {
        return generation > 0;
    }

    /// Locks the claim byte, and waits up to about five seconds for that. Returns null if another process still
    /// holds it, as a stopped one would for ever.
    private @Nullable Closeable lockClaim() throws IOException {
        var lock = file.tryLock(CLAIM, 1);
        for (int i = 0; lock == null && i < CLAIM_ATTEMPTS_MAX; i++) {
            LockSupport.parkNanos(CLAIM_PAUSE.toNanos());
            lock = file.tryLock(CLAIM, 1);
        }
        return lock;
    }

    /// Locks a new generation for this process, which is above those of all segments and all running processes.
    private void takeGeneration() throws IOException {
        long next = storage.segments(folder).stream()
                        .mapToLong(SegmentName::generation)
                        .max()
                        .orElse(0)
                + 1;
        for (long last = next + (1 << 16); next < last; next++) {
            if (isFreeFrom(next) && tryHold(next)) {
                generation = next;
                return;
            }
        }
        throw new IOException(folder.resolve(FILE_NAME) + " is locked by another program");
    }

    /// Takes all this process's locks again if the lock file was deleted. Locks on a deleted file stop nobody, so a
    /// successor would adopt segments that still grow.
    private void lockAgainIfDeleted() throws IOException {
        if (file.createAgainIfDeleted()) {
            var positions = List.copyOf(held.keySet());
            held.clear();
            for (long position : positions) {
                tryHold(position);
            }
        }
    }

    private boolean isFreeFrom(long position) throws IOException {
        try (var lock = file.tryLock(position, Integer.MAX_VALUE)) {
            return lock != null;
        }
    }

    /// Locks the segment's generation unless another process holds it, and returns whether this process now owns
    /// the segment.
    boolean tryOwn(SegmentName segment) throws IOException {
        if (!tryHold(segment.generation())) {
            return false;
        }
        generation = Math.max(generation, segment.generation());
        number = Math.max(number, segment.number());
        return true;
    }

    boolean owns(SegmentName segment) {
        return held.containsKey(segment.generation());
    }

    boolean isOfSuccessor(SegmentName segment) {
        return segment.generation() > generation;
    }

    /// Returns the name for a new segment of `queue`, with the next number and a random marker.
    ///
    /// @param clockSteps how often the wall clock was set while this process wrote to `queue`
    SegmentName nextName(String queue, long clockSteps) {
        long inRun = ++number + (clockSteps << ClockRun.SEGMENT_BITS);
        return SegmentName.in(folder.resolve(queue), generation, inRun, random.nextLong());
    }

    boolean tryOwnSockets() throws IOException {
        return tryHold(SOCKETS);
    }

    void releaseSockets() throws IOException {
        var lock = held.remove(SOCKETS);
        if (lock != null) {
            lock.close();
        }
    }

    void close() throws IOException {
        file.close();
    }

    private boolean tryHold(long position) throws IOException {
        var lock = held.containsKey(position) ? held.get(position) : file.tryLock(position, 1);
        if (lock != null) {
            held.put(position, lock);
        }
        return lock != null;
    }
}
