package dev.usher.gateway.core.net;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// A file with a list of sources, as it was read. *Immutable.*
public record SourceFile(Path path, SourceList sources) {
    public static final int SOURCES_MAX = 200_000;

    /// Blocks.
    ///
    /// @throws IllegalArgumentException with the path, the line and what was expected
    public static SourceFile read(Path path, boolean mayBeEmpty) {
        // A pipe would block for ever.
        if (!Files.isRegularFile(path)) {
            throw new IllegalArgumentException(path + ": no such file (expected: a readable file)");
        }
        try (var in = Files.newInputStream(path)) {
            var sources = SourceListReader.read(SourceListReader.decode(in), SOURCES_MAX);
            if (sources.isEmpty() && !mayBeEmpty) {
                throw new IllegalArgumentException("no source in it (expected: at least one)");
            }
            return new SourceFile(path, sources);
        } catch (IOException problem) {
            throw new IllegalArgumentException(path + ": not readable (expected: a readable file)", problem);
        } catch (IllegalArgumentException mistake) {
            throw new IllegalArgumentException(path + ": " + mistake.getMessage(), mistake);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this
                || (other instanceof SourceFile file && path.equals(file.path) && sources.isSameAs(file.sources));
    }

    @Override
    public int hashCode() {
        return path.hashCode();
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
