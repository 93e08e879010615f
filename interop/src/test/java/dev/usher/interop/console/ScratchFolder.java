package dev.usher.interop.console;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A temporary folder that may outlive a test class. Not below `target`, where no file may contain a key.
final class ScratchFolder implements AutoCloseable {

    private final Path root;

    ScratchFolder() throws IOException {
        root = Files.createTempDirectory("usher-console");
    }

    Path resolve(String name) {
        return root.resolve(name);
    }

    Path write(String name, String text) {
        try {
            return Files.writeString(resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        try (var files = Files.walk(root)) {
            for (var file : files.toList().reversed()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
