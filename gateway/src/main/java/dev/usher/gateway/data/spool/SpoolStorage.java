package dev.usher.gateway.data.spool;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/// The calls on segments that a failing disk refuses. Tests replace them. *Thread-safe.*
interface SpoolStorage {
    SpoolStorage FILES = new SpoolStorage() {};

    /// The unit in which Linux caches a file, and loses parts of it.
    int PAGE_BYTES = 4096;

    /// Fewer bytes if the file ends before, and none if it is missing.
    default ByteBuffer read(Path file, long offset, int length) throws IOException {
        return SpoolFiles.read(file, offset, length);
    }

    default void write(Path file, long offset, ByteBuffer bytes) throws IOException {
        SpoolFiles.write(file, offset, bytes);
    }

    /// Waits until a file or a folder would outlast a power cut.
    default void sync(Path path) throws IOException {
        SpoolFiles.sync(path);
    }
}
