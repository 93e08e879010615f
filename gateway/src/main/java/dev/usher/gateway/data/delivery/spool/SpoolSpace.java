package dev.usher.gateway.data.delivery.spool;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Counts the bytes of a spool, and decides which of its targets have room for more.
///
/// All targets share the spool's size, and one that is down can take all of it. Above the size lies a reserve for the
/// targets that hold less than that reserve. What they store there does not count against the size, so it takes no room
/// from the target that has filled the spool. The files do not say which bytes lie in the reserve: a new process takes
/// those above the size, as far as the largest target does not hold them.
///
/// The Devices that a Director refuses can fill the spool too. So what a target holds in its side queues does not keep
/// its other Devices out of the reserve.
///
/// The size shrinks to what the disk has room for, so that the spool and its reserve never fill the disk.
///
/// *Thread-safe:* the counts are atomic, and only the spool's thread calls [#publish] and [#onDiskMeasured].
final class SpoolSpace {
    /// How many bytes a listener that ends, as at a shutdown, may write beyond the spool's size, so as not to
    /// lose what was accepted. A running spool leaves twice as much of the disk free, and a stop once as much.
    private static final long STOP_BYTES = 256 << 20;

    /// The divisor of a small disk's size that gives the bytes which are left free in place of [#STOP_BYTES].
    private static final int SMALL_DISK_SHARE = 10;

    private static final int RESERVE_SHARE = 10;
    private static final long RESERVE_BYTES_MAX = 256 << 20;

    /// The least number of segments that fit into the spool's size, and also into its reserve.
    private static final int SEGMENTS_MIN = 16;

    /// The size in force: the configured one, or less if the disk has no room for that.
    volatile long sizeBytes;

    private volatile long configuredBytes;

    private final AtomicLong storedBytes = new AtomicLong();
    private final AtomicLong pendingBytes = new AtomicLong();

    /// The bytes that are stored twice for a moment, because their messages are moving to another queue.
    private final AtomicLong copiedBytes = new AtomicLong();

    /// The byte counts of each target that the listener has had. Guarded by `this`.
    private final List<Target> targets = new ArrayList<>();

    /// The most bytes that the disk lets a running spool hold, its reserve included.
    private volatile long diskLimitBytes = Long.MAX_VALUE;

    /// The most bytes that the disk lets the spool hold when its listener ends.
    private volatile long diskLimitAtStopBytes = Long.MAX_VALUE;

    /// The stored bytes at the last call of [#onDiskMeasured]. Confined to the spool's thread.
    private long storedWhenMeasuredBytes;

    private volatile ReserveUse reserveUse = new ReserveUse(new Target(), 0, 0);

    /// The state of the reserve at the last call of [#publish].
    ///
    /// @param largest the target that held the most bytes
    /// @param othersBytes the bytes that all other targets held
    /// @param bytes the part of `othersBytes` that lay in the reserve
    private record ReserveUse(Target largest, long othersBytes, long bytes) {}

    synchronized Target newTarget() {
        targets.add(new Target());
        return targets.getLast();
    }

    /// Returns the bytes that were appended, and wait for the spool's thread to write them.
    long pendingBytes() {
        return pendingBytes.get();
    }

    /// Returns the size of all segments, with each message that is moving to another queue counted once.
    long occupiedBytes() {
        return storedBytes.get() - copiedBytes.get();
    }

    private long heldBytes() {
        return occupiedBytes() + pendingBytes.get();
    }

    /// Whether the stored and the pending bytes take at least three quarters of the spool's size.
    boolean isNearlyFull() {
        long size = sizeBytes;
        return heldBytes() >= size - size / 4;
    }

    /// Returns the usual size of a segment. It is small enough to free space soon, and large enough for a start to
    /// open few files.
    long segmentBytes() {
        return Math.min(sizeBytes / SEGMENTS_MIN, Math.clamp(sizeBytes / 1024, 32 << 20, 256 << 20));
    }

    private long reserveBytes() {
        return Math.min(sizeBytes / RESERVE_SHARE, RESERVE_BYTES_MAX);
    }

    /// Returns by how many bytes the reserve lets the spool exceed its size now.
    long lentBytes() {
        return diskHasRoom() ? usedReserveBytes() : 0;
    }

    /// Whether the disk has room for more than the spool holds, without which the reserve is not used.
    private boolean diskHasRoom() {
        return storedBytes.get() + pendingBytes.get() < diskLimitBytes;
    }

    boolean diskHasRoomAtStop() {
        return storedBytes.get() + pendingBytes.get() < diskLimitAtStopBytes;
    }

    synchronized void resize(long bytes) {
        configuredBytes = bytes;
        long room = Math.max(0, diskLimitBytes);
        sizeBytes = Math.min(bytes, room - Math.min(room / (RESERVE_SHARE + 1), RESERVE_BYTES_MAX));
    }

    /// Fits the spool's size to its disk.
    ///
    /// @param totalBytes the size of the disk; 0 if it is not known, and so sets no limit
    synchronized void onDiskMeasured(long freeBytes, long totalBytes) {
        long leftFree = Math.min(STOP_BYTES, totalBytes / SMALL_DISK_SHARE);
        storedWhenMeasuredBytes = storedBytes.get();
        diskLimitAtStopBytes = totalBytes == 0 ? Long.MAX_VALUE : storedWhenMeasuredBytes + freeBytes - leftFree;
        diskLimitBytes = diskLimitAtStopBytes - leftFree;
        resize(configuredBytes);
    }

    boolean hasGrownSinceMeasured() {
        return storedBytes.get() > storedWhenMeasuredBytes;
    }

    /// Whether the spool is full only because its disk is nearly full.
    boolean lacksDisk() {
        return sizeBytes < configuredBytes && occupiedBytes() >= sizeBytes;
    }

    private long usedReserveBytes() {
        var last = reserveUse;
        long held = heldBytes();
        return usedReserveBytes(last, held, held - last.largest.heldBytes());
    }

    /// Returns how many bytes of the reserve are in use, from its `last` state and the change since. What the
    /// targets other than the largest add enters the reserve as far as it exceeds the size. What they free leaves
    /// the reserve first, so that the largest target cannot take that room.
    private long usedReserveBytes(ReserveUse last, long held, long othersBytes) {
        long used = Math.min(last.bytes + othersBytes - last.othersBytes, Math.max(last.bytes, held - sizeBytes));
        return Math.clamp(used, 0, reserveBytes());
    }

    /// Notes how much of the reserve is in use. To be called after each task.
    synchronized void publish() {
        var last = reserveUse;
        var largest = last.largest;
        for (var target : targets) {
            largest = target.heldBytes() > largest.heldBytes() ? target : largest;
        }
        long othersBytes = 0;
        long keptAsideBytes = 0;
        for (var target : targets) {
            if (!target.equals(largest)) {
                othersBytes += target.heldBytes();
                keptAsideBytes += target.isSmall(0) ? target.asideBytes : 0;
            }
        }
        // Messages that are aside give way to the largest target by counting as part of the reserve.
        long used = Math.max(usedReserveBytes(last, heldBytes(), othersBytes), keptAsideBytes);
        reserveUse = new ReserveUse(largest, othersBytes, Math.min(used, reserveBytes()));
    }

    /// Counts the bytes of all queues of one target, and decides whether that target has room.
    final class Target {
        /// The bytes of the target's segments that hold messages which were set aside. Confined to the
        /// spool's thread.
        long asideBytes;

        /// The bytes of the target's segments that belong to side queues. Only the spool's thread writes
        /// it.
        volatile long sideBytes;

        private final AtomicLong stored = new AtomicLong();
        private final AtomicLong held = new AtomicLong();

        private Target() {}

        void addStored(long bytes) {
            stored.addAndGet(bytes);
            held.addAndGet(bytes);
            storedBytes.addAndGet(bytes);
        }

        void addPending(long bytes) {
            held.addAndGet(bytes);
            pendingBytes.addAndGet(bytes);
        }

        void addCopied(long bytes) {
            held.addAndGet(-bytes);
            copiedBytes.addAndGet(bytes);
        }

        /// Returns the size of the target's segments, including those that another process still owns.
        long storedBytes() {
            return stored.get();
        }

        private long heldBytes() {
            return held.get();
        }

        private long mainBytes() {
            return Math.max(0, heldBytes() - sideBytes);
        }

        /// Whether the spool's size or its reserve has room for more messages of this target.
        ///
        /// @param closing whether the listener ends, which may exceed the size and the reserve somewhat
        boolean hasRoom(boolean closing) {
            long excess = SpoolSpace.this.heldBytes() - sizeBytes;
            long allowed =
                    closing ? Math.min(STOP_BYTES + usedReserveBytes(), diskLimitAtStopBytes - sizeBytes) : lentBytes();
            return excess < 0 || excess < allowed || fitsReserve(0);
        }

        /// Whether the reserve takes messages of those Devices of this target that have none in a side queue.
        boolean hasReserveForMainQueue() {
            return mainBytes() < reserveBytes() && reserveTakes(0);
        }

        /// Whether the reserve takes more than one further segment of this target.
        boolean hasAmpleReserve() {
            return fitsReserve(reserveSegmentBytes());
        }

        private boolean fitsReserve(long bytes) {
            return isSmall(bytes) && reserveTakes(bytes);
        }

        /// Whether the reserve has room for `bytes` more. One main queue can exceed the size alone,
        /// after a shutdown or if the size was lowered, and the reserve then begins above that queue. Side
        /// queues do not raise it in that way, because messages move into them from the reserve, and the
        /// spool would then grow without a limit.
        private boolean reserveTakes(long bytes) {
            long limit = Math.max(sizeBytes, reserveUse.largest.mainBytes()) + reserveBytes();
            return SpoolSpace.this.heldBytes() + bytes < limit && diskHasRoom();
        }

        /// Whether the target would still hold less than the size of the reserve after adding `moreBytes`.
        private boolean isSmall(long moreBytes) {
            return heldBytes() + moreBytes < reserveBytes();
        }

        /// Returns the size of this target's segments. Room becomes free a segment at a time, and a usual
        /// segment can be as large as the whole reserve. So a target that may need the reserve soon writes
        /// smaller ones.
        long segmentBytes() {
            return mainBytes() < reserveBytes() && isNearlyFull()
                    ? reserveSegmentBytes()
                    : SpoolSpace.this.segmentBytes();
        }

        private long reserveSegmentBytes() {
            return reserveBytes() / SEGMENTS_MIN;
        }
    }
}
