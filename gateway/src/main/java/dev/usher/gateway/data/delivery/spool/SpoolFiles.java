package dev.usher.gateway.data.delivery.spool;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Lists and creates the files of spools, which only their owner may read. *Stateless.*
public final class SpoolFiles {
    /// The most bytes in one read or write call. The JDK copies each call through direct memory, of which Netty
    /// leaves little.
    private static final int CALL_BYTES_MAX = 256 << 10;

    /// The error texts that mean a damaged file: EIO, EUCLEAN and EBADMSG, which the JDK gives only as text.
    private static final Set<String> DAMAGE = Set.of("Input/output error", "Structure needs cleaning", "Bad message");

    /// The error texts that mean that the file system does not support a sync: EINVAL and ENOTSUP.
    private static final Set<String> UNSUPPORTED = Set.of("Invalid argument", "Operation not supported");

    private SpoolFiles() {}

    /// Opens `file` for writing, and creates it and its folders if they are missing.
    static FileChannel openForWriting(Path file) throws IOException {
        createFolder(Objects.requireNonNull(file.getParent()));
        return FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), permissions("rw-------"));
    }

    static void createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder, permissions("rwx------"));
        }
    }

    /// Deletes `path` if it is an empty folder that may be deleted, and otherwise does nothing.
    public static void deleteIfEmptyFolder(Path path) {
        try {
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(path);
            }
        } catch (IOException _) {
            // It has content, or is a mount point.
        }
    }

    private static FileAttribute<?> permissions(String text) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
    }

    static void write(Path file, long offset, ByteBuffer bytes) throws IOException {
        try (var channel = openForWriting(file)) {
            for (int done = 0; done < bytes.limit(); ) {
                done += channel.write(bytes.slice(done, Math.min(CALL_BYTES_MAX, bytes.limit() - done)), offset + done);
            }
        }
    }

    /// Reads `length` bytes of `file` at `offset`. It returns fewer if the file ends before, and none if the file
    /// is missing.
    static ByteBuffer read(Path file, long offset, int length) throws IOException {
        var bytes = ByteBuffer.allocate(length);
        try (var channel = FileChannel.open(file)) {
            int count = 0;
            while (bytes.position() < length && count >= 0) {
                bytes.limit(Math.min(length, bytes.position() + CALL_BYTES_MAX));
                count = channel.read(bytes, offset + bytes.position());
            }
            return bytes.flip();
        } catch (NoSuchFileException _) {
            return bytes.limit(0);
        }
    }

    /// Syncs a file or a folder, and blocks until it would outlast a power cut.
    static void sync(Path path) throws IOException {
        try (var channel = FileChannel.open(path)) {
            channel.force(false);
        } catch (NoSuchFileException _) {
            // It was replayed meanwhile.
        } catch (IOException failure) {
            // Some file systems cannot sync folders, which is no fault that could ever end.
            if (!UNSUPPORTED.contains(String.valueOf(failure.getMessage()))) {
                throw failure;
            }
        }
    }

    /// Whether a read failed for the file's content, and not for lack of permissions or descriptors.
    static boolean isDamage(IOException failure) {
        return !(failure instanceof FileSystemException unopened)
                || DAMAGE.contains(String.valueOf(unopened.getReason()));
    }

    /// Returns the entries of `folder`, sorted by name; empty if it is missing or is no folder.
    static List<Path> list(Path folder) throws IOException {
        if (Files.isRegularFile(folder)) {
            return List.of();
        }
        try (var entries = Files.list(folder)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException | NotDirectoryException _) {
            return List.of();
        }
    }

    /// Lists the segments of all queues of a spool, each queue's in their order. That includes segments of which
    /// only the cursor is left.
    static List<SegmentName> segments(Path spool) throws IOException {
        var found = new ArrayList<SegmentName>();
        for (var queue : list(spool)) {
            list(queue).stream()
                    .map(SegmentName::parse)
                    .filter(Objects::nonNull)
                    .distinct()
                    .forEach(found::add);
        }
        return found;
    }

    static String describe(IOException failure) {
        return switch (failure) {
            case AccessDeniedException _ -> failure.getMessage() + ": permission denied";
            case FileAlreadyExistsException _ -> failure.getMessage() + " is a file (expected: a folder)";
            default -> String.valueOf(failure.getMessage());
        };
    }
}
