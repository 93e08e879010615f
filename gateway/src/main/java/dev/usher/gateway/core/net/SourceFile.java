package dev.usher.gateway.core.net;

import dev.usher.foundation.memory.HeapFullException;
import dev.usher.foundation.memory.HeldValues;
import dev.usher.foundation.text.TextDecoder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A file with a list of sources, as it was read. *Immutable.*
///
/// @param contentNotes the notes on how the content was read; they do not name the file, so that files with the same
///     content share them
/// @param endsWithLine whether the file ends with a line break; if not, its last line may be only half written.
///     `equals` ignores this flag.
public record SourceFile(Path path, SourceList sources, TableNotes contentNotes, boolean endsWithLine) {
    public static final int SOURCES_MAX = 200_000;

    /// The cache key of a list: the file's content, and whether it is read as a deny list (`mayBeEmpty`). A
    /// content that is a good deny list can be a mistake as an allow-list, because of a column of denials.
    private record Use(SourceFileBytes.Content content, boolean mayBeEmpty) {}

    /// The lists that this process holds, by the content that they were read from.
    private static final HeldValues<Use, SourceList> HELD = new HeldValues<>();

    private static final HeldValues<Use, TableNotes> HELD_NOTES = new HeldValues<>();

    public SourceFile(Path path, SourceList sources) {
        this(path, sources, new TableNotes(List.of(), List.of()), true);
    }

    /// Reads the list of sources in the file at `path`, and blocks meanwhile. If the process already holds a list
    /// of the same bytes, the result shares that list.
    ///
    /// @param mayBeEmpty true for a deny list, and false for an allow-list
    /// @throws IllegalArgumentException with the path, the line and what was expected; its cause is a
    /// [HeapFullException] if the heap has no room for the list
    public static SourceFile read(Path path, boolean mayBeEmpty) {
        // A pipe would block for ever.
        if (!Files.isRegularFile(path)) {
            throw new IllegalArgumentException(path + ": no such file (expected: a readable file)");
        }
        try {
            var held = findHeld(path, mayBeEmpty);
            return held != null ? held : parse(path, mayBeEmpty);
        } catch (IOException problem) {
            throw new IllegalArgumentException(path + ": not readable (expected: a readable file)", problem);
        } catch (IllegalArgumentException | HeapFullException mistake) {
            throw new IllegalArgumentException(path + ": " + mistake.getMessage(), mistake);
        }
    }

    private static @Nullable SourceFile findHeld(Path path, boolean mayBeEmpty) throws IOException {
        long bytes = Files.size(path);
        if (!HELD.hasAnyKey(use -> use.content.bytes() == bytes)) {
            return null;
        }
        try (var in = new SourceFileBytes(path)) {
            in.transferTo(OutputStream.nullOutputStream());
            var use = new Use(in.content(), mayBeEmpty);
            var sources = HELD.find(use);
            var notes = HELD_NOTES.find(use);
            return sources == null || notes == null
                    ? null
                    : new SourceFile(path, sources, notes, use.content.endsWithLine());
        }
    }

    private static SourceFile parse(Path path, boolean mayBeEmpty) throws IOException {
        try (var in = new SourceFileBytes(path)) {
            var reading = SourceListReader.read(TextDecoder.decode(in), SOURCES_MAX, !mayBeEmpty);
            if (reading.sources().isEmpty() && !mayBeEmpty) {
                throw new IllegalArgumentException("no source in it (expected: at least one)");
            }
            var use = new Use(in.content(), mayBeEmpty);
            var ofOtherUse = HELD.find(new Use(use.content, !mayBeEmpty));
            var sources = ofOtherUse != null ? ofOtherUse : reading.sources();
            var notes = reading.notes();
            HELD.add(use, sources);
            HELD_NOTES.add(use, notes);
            return new SourceFile(path, sources, notes, use.content.endsWithLine());
        }
    }

    /// Returns the notes and warnings on how the file was read, each with the file's path.
    public TableNotes notes() {
        return contentNotes.about(path);
    }

    /// Returns a file with this path and these notes, but with `others` as its sources.
    public SourceFile withSources(SourceList others) {
        return new SourceFile(path, others, contentNotes, true);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this
                || (other instanceof SourceFile file
                        && path.equals(file.path)
                        && contentNotes.equals(file.contentNotes)
                        && sources.isSameAs(file.sources));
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
