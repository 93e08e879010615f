package dev.usher.gateway.app.process;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/// A folder among the system's temporary files that only this user can read. Closing deletes it.
public record TemporaryFolder(Path path) implements AutoCloseable {

    public static TemporaryFolder create(String prefix) throws IOException {
        try {
            return new TemporaryFolder(Files.createTempDirectory(prefix));
        } catch (IOException problem) {
            throw new IOException(
                    "java.io.tmpdir: " + System.getProperty("java.io.tmpdir")
                            + " (expected: a writable folder; JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=FOLDER names another)",
                    problem);
        }
    }

    @Override
    public void close() {
        try (var files = Files.walk(path)) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException | UncheckedIOException _) {
            // It is gone already, or stays among the system's temporary files.
        }
    }
}
