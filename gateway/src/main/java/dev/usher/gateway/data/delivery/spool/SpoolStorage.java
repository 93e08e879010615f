package dev.usher.gateway.data.delivery.spool;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// The file operations that a running spool performs on its queues. The defaults use real files, and tests replace
/// them. *Thread-safe.*
interface SpoolStorage {
    SpoolStorage FILES = new SpoolStorage() {};

    /// The unit in which Linux caches a file, and loses parts of it.
    int PAGE_BYTES = 4096;

    int PROBE_BYTES = 256 << 10;

    record Attributes(long bytes, long modifiedMillis) {}

    /// Reads `length` bytes of `file` at `offset`. It returns fewer if the file ends before, and none if the file
    /// is missing.
    default ByteBuffer read(Path file, long offset, int length) throws IOException {
        return SpoolFiles.read(file, offset, length);
    }

    default void write(Path file, long offset, ByteBuffer bytes) throws IOException {
        SpoolFiles.write(file, offset, bytes);
    }

    /// Syncs a file or a folder, and blocks until it would outlast a power cut.
    default void sync(Path path) throws IOException {
        SpoolFiles.sync(path);
    }

    /// Lists the segments of all queues, each queue's in their order. That includes segments of which only the
    /// cursor is left.
    default List<SegmentName> segments(Path spool) throws IOException {
        return SpoolFiles.segments(spool);
    }

    /// Returns the size and the modification time of `file`; null if the file is missing or damaged.
    default @Nullable Attributes attributes(Path file) throws IOException {
        try {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new Attributes(
                    attributes.size(), attributes.lastModifiedTime().toMillis());
        } catch (IOException failure) {
            if (failure instanceof NoSuchFileException || SpoolFiles.isDamage(failure)) {
                return null;
            }
            throw failure;
        }
    }

    /// Returns the size of `file` in bytes; 0 if it is not known.
    default long length(Path file) {
        return file.toFile().length();
    }

    /// Returns the usable free bytes on the disk of `folder`; 0 if that is not known.
    default long freeBytes(Path folder) {
        return folder.toFile().getUsableSpace();
    }

    /// Returns the size of the disk of `folder`; 0 if that is not known.
    default long totalBytes(Path folder) {
        return folder.toFile().getTotalSpace();
    }

    /// Returns when `file` was last modified, since the epoch; 0 if that is not known.
    default long modifiedMillis(Path file) {
        return file.toFile().lastModified();
    }

    default boolean exists(Path file) {
        return Files.exists(file);
    }

    default boolean isFolder(Path path) {
        return Files.isDirectory(path);
    }

    default void truncate(Path file, int length) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length);
        }
    }

    /// Renames `from` to `to` atomically, and replaces any file `to`.
    default void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /// Deletes `file`, and does nothing if it is missing.
    default void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }

    /// Deletes `file` without throwing, and returns whether it is gone.
    default boolean tryDelete(Path file) {
        try {
            delete(file);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns random bytes that are written to test the disk. Zeros would need no space on a thin volume.
    default ByteBuffer probeContent() {
        var bytes = new byte[PROBE_BYTES];
        new Random(System.identityHashCode(bytes)).nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }
}
