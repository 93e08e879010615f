package dev.usher.gateway.data.delivery.spool;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Implements [SpoolLockFile] with the real files `lock` and `owner` of a spool. *Confined to the spool's thread.*
final class PosixLockFile implements SpoolLockFile {
    private final Path folder;
    private final Path path;
    private final SpoolOwner gateway;
    private @Nullable FileChannel file;
    private boolean recordedOwner;

    PosixLockFile(Path folder, SpoolOwner gateway) {
        this.folder = folder;
        this.path = folder.resolve(SpoolLocks.FILE_NAME);
        this.gateway = gateway;
    }

    @Override
    public @Nullable Closeable tryLock(long position, long length) throws IOException {
        if (file == null) {
            file = SpoolFiles.openForWriting(path);
        }
        try {
            var lock = file.tryLock(position, length, false);
            return lock == null ? null : lock::release;
        } catch (OverlappingFileLockException _) {
            return null;
        }
    }

    @Override
    public boolean createAgainIfDeleted() throws IOException {
        boolean deleted = Files.isDirectory(folder) && Files.notExists(path);
        if (deleted) {
            var created = SpoolFiles.openForWriting(path);
            close();
            file = created;
        }
        return deleted;
    }

    @Override
    public void checkOwner(boolean inUse) throws IOException {
        gateway.checkMayUse(folder, inUse);
    }

    @Override
    public void recordOwner() {
        recordedOwner = recordedOwner && SpoolOwner.isRecorded(folder) || gateway.tryRecord(folder);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
