package dev.usher.gateway.data.delivery.spool;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// One process's access to the file `lock` of a spool, and to the file `owner` that it guards. *Confined to the spool's
/// thread.*
interface SpoolLockFile {
    /// Null if any process, also this one, has locked one of the bytes.
    @Nullable
    Closeable tryLock(long position, long length) throws IOException;

    /// Returns whether the file had been deleted; then all locks are released.
    boolean createAgainIfDeleted() throws IOException;

    /// @param inUse whether another process has the spool open
    /// @throws IOException if the spool belongs to another gateway
    void checkOwner(boolean inUse) throws IOException;

    /// Tries to record this gateway as the owner, unless that is done.
    void recordOwner();

    /// Releases all locks.
    void close() throws IOException;
}
