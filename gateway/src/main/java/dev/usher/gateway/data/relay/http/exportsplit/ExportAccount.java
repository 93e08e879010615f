package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.data.relay.exportsplit.MemoryAllowance;
import org.jspecify.annotations.Nullable;

/// The memory that one export has taken from the allowance of all exports. *Confined to one event loop.*
///
/// Where the gateway has several clusters, an export must leave as much free as the other exports of its cluster hold.
/// A cluster whose Directors hang thus stops at about half of what is left, while a single export can still use all.
final class ExportAccount implements MemoryAllowance {
    /// The divisor that gives the margin of a reservation, so that a slightly higher estimate needs no second one.
    private static final int MARGIN_SHARE = 8;

    private final MemoryAllowance all;
    private final ClusterExportBytes clusters;
    private final @Nullable ClusterName cluster;

    /// The bytes that are taken from `all`, including `reservedBytes`.
    private long heldBytes;

    private int reservedBytes;
    private boolean reserving;

    /// Creates an empty account.
    ///
    /// @param cluster the export's cluster; null if there is no other for which memory must be left
    ExportAccount(MemoryAllowance all, ClusterExportBytes clusters, @Nullable ClusterName cluster) {
        this.all = all;
        this.clusters = clusters;
        this.cluster = cluster;
    }

    @Override
    public boolean tryTake(int bytes) {
        return tryTake(bytes, 0);
    }

    @Override
    public boolean tryTake(int bytes, long freeBytesMin) {
        if (bytes > reservedBytes && !tryAdd(bytes - reservedBytes, freeBytesMin)) {
            return false;
        }
        reservedBytes -= bytes;
        return true;
    }

    /// Reserves at most up to half of the whole allowance. An export that needs more must go on until it is known
    /// whether it can ever fit.
    @Override
    public boolean tryReserve(int bytes) {
        long room = all.bytesMax() / 2 - (heldBytes - reservedBytes);
        reserving = true;
        return reservedBytes >= Math.min(bytes, room)
                || tryAdd((int) Math.min(bytes + bytes / MARGIN_SHARE, room) - reservedBytes, 0);
    }

    private boolean tryAdd(int bytes, long freeBytesMin) {
        long others = cluster == null ? 0 : clusters.add(cluster, bytes) - bytes - heldBytes;
        if (!all.tryTake(bytes, Math.max(others, freeBytesMin))) {
            count(-bytes);
            return false;
        }
        heldBytes += bytes;
        reservedBytes += bytes;
        return true;
    }

    /// Keeps the bytes reserved until [#endReservation], if there is a reservation, because a split uses the same
    /// memory for one part after the other.
    @Override
    public void release(int bytes) {
        reservedBytes += bytes;
        if (!reserving) {
            endReservation();
        }
    }

    /// Gives back all memory that is not in use.
    void endReservation() {
        reserving = false;
        if (reservedBytes > 0) {
            all.release(reservedBytes);
            count(-reservedBytes);
            heldBytes -= reservedBytes;
            reservedBytes = 0;
        }
    }

    private void count(int change) {
        if (cluster != null) {
            clusters.add(cluster, change);
        }
    }

    @Override
    public long bytesMax() {
        return all.bytesMax();
    }

    @Override
    public boolean isShort() {
        return all.isShort();
    }

    @Override
    public MemoryAllowance heap() {
        return all.heap();
    }
}
