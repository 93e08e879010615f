package dev.usher.gateway.data.spool;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Says which process owns which segments of a spool: the one that has locked the byte of their generation in the file
/// `lock`. The kernel releases the locks when a process ends, however it ends. *Confined to the spool's thread.*
final class SpoolLocks {
    /// Locked by the process that reads the listener's UDP sockets. Generations begin after it.
    private static final long SOCKETS = 0;

    private final Path folder;
    private final RandomGenerator random;
    private final Map<Long, FileLock> held = new HashMap<>();
    private @Nullable FileChannel file;

    /// Of new segments; 0 until one is locked.
    private long generation;
    private long number;

    SpoolLocks(Path folder, RandomGenerator random) {
        this.folder = folder;
        this.random = random;
    }

    /// Takes a generation above those of all segments and all running processes, unless it has one.
    void open() throws IOException {
        if (generation > 0) {
            return;
        }
        long next = SpoolFiles.segments(folder).stream()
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
        throw new IOException(folder.resolve("lock") + " is locked by another program");
    }

    private boolean isFreeFrom(long position) throws IOException {
        try (var lock = tryLock(position, Integer.MAX_VALUE)) {
            return lock != null;
        }
    }

    /// Whether this process owns the segment, which it does from now on if no other one does.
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

    SegmentName nextName(String queue) {
        return SegmentName.in(folder.resolve(queue), generation, ++number, random.nextLong());
    }

    boolean tryOwnSockets() throws IOException {
        return tryHold(SOCKETS);
    }

    void releaseSockets() throws IOException {
        var lock = held.remove(SOCKETS);
        if (lock != null) {
            lock.release();
        }
    }

    void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    private boolean tryHold(long position) throws IOException {
        var lock = held.containsKey(position) ? held.get(position) : tryLock(position, 1);
        if (lock != null) {
            held.put(position, lock);
        }
        return lock != null;
    }

    private @Nullable FileLock tryLock(long position, long length) throws IOException {
        if (file == null) {
            file = SpoolFiles.openForWriting(folder.resolve("lock"));
        }
        try {
            return file.tryLock(position, length, false);
        } catch (OverlappingFileLockException _) {
            return null;
        }
    }
}
