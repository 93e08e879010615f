package dev.usher.gateway.data.observability;

import dev.usher.foundation.log.WholeLines;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Appends to a file under its name: when log rotation has moved the file away, it creates a new one.
///
/// It checks this once for each batch of lines. *Confined to one thread.*
final class AccessLogFile implements AsynchronousAccessLog.Sink {

    private final Path path;
    private @Nullable OutputStream out;
    private @Nullable Object fileKey;
    private boolean regularFile;

    AccessLogFile(Path path) {
        this.path = path;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        var output = currentOutput();
        if (regularFile) {
            output.write(bytes, offset, length);
        } else {
            WholeLines.write(output, bytes, offset, length);
        }
    }

    @Override
    public void close() throws IOException {
        if (out != null) {
            out.close();
        }
    }

    private OutputStream currentOutput() throws IOException {
        var current = out;
        if (current != null && Objects.equals(fileKey, currentFileKey())) {
            return current;
        }
        if (current != null) {
            current.close();
        }
        var created = Files.newOutputStream(path, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        out = created;
        fileKey = currentFileKey();
        regularFile = Files.isRegularFile(path);
        return created;
    }

    private @Nullable Object currentFileKey() throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        } catch (NoSuchFileException _) {
            return null;
        }
    }
}
