package dev.usher.gateway.data.spool;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The file of a segment. Files sort in the order of their replay.
///
/// @param generation stands for the process that wrote it; a later process has a higher one
/// @param marker repeats that of the file's header, in case that is damaged
record SegmentName(Path file, long generation, long number, long marker) {
    private static final Pattern SYNTAX =
            Pattern.compile("([0-9a-f]{8})-([0-9a-f]{12})-([0-9a-f]{16})\\.(segment|cursor)");

    static SegmentName in(Path queue, long generation, long number, long marker) {
        var file = queue.resolve("%08x-%012x-%016x.segment".formatted(generation, number, marker));
        return new SegmentName(file, generation, number, marker);
    }

    /// Takes a segment or its cursor; null for any other file.
    static @Nullable SegmentName parse(Path file) {
        var name = SYNTAX.matcher(file.getFileName().toString());
        return name.matches()
                ? new SegmentName(
                        withEnding(file, "segment"), hex(name.group(1)), hex(name.group(2)), hex(name.group(3)))
                : null;
    }

    private static long hex(String digits) {
        return Long.parseUnsignedLong(digits, 16);
    }

    Path cursorFile() {
        return withEnding(file, "cursor");
    }

    Path unsyncedFile() {
        return withEnding(file, "unsynced");
    }

    private static Path withEnding(Path file, String ending) {
        var name = file.getFileName().toString();
        return file.resolveSibling(name.substring(0, name.indexOf('.') + 1) + ending);
    }

    String queue() {
        return file.getName(file.getNameCount() - 2).toString();
    }
}
