package dev.usher.gateway.data.delivery.spool;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/// Real files that fail as under Linux: a failed sync forgets its pages, the next sync succeeds, and the pages can be
/// read until they leave the cache. *Thread-safe.*
final class FailingStorage implements SpoolStorage {
    volatile Predicate<Path> failsSyncOf = _ -> false;

    private final Set<Page> dirty = new HashSet<>();
    private final Set<Page> onlyInCache = new HashSet<>();
    private final Set<Page> unreadable = new HashSet<>();

    private record Page(Path file, long number) {}

    @Override
    public synchronized ByteBuffer read(Path file, long offset, int length) throws IOException {
        var bytes = SpoolFiles.read(file, offset, length);
        if (pages(file, offset, bytes.limit()).stream().anyMatch(unreadable::contains)) {
            throw new IOException("Input/output error");
        }
        return bytes;
    }

    @Override
    public synchronized void write(Path file, long offset, ByteBuffer bytes) throws IOException {
        SpoolFiles.write(file, offset, bytes);
        var pages = pages(file, offset, bytes.limit());
        dirty.addAll(pages);
        pages.forEach(onlyInCache::remove);
        pages.forEach(unreadable::remove);
    }

    @Override
    public synchronized void sync(Path path) throws IOException {
        var pages = dirty.stream().filter(page -> page.file.equals(path)).toList();
        pages.forEach(dirty::remove);
        if (failsSyncOf.test(path) && (!pages.isEmpty() || path.toFile().isDirectory())) {
            onlyInCache.addAll(pages);
            throw new IOException("No space left on device");
        }
    }

    synchronized void dropCache() {
        unreadable.addAll(onlyInCache);
        onlyInCache.clear();
    }

    synchronized void damage(Path file, long offset, int length) {
        unreadable.addAll(pages(file, offset, length));
    }

    synchronized void heal() {
        unreadable.clear();
    }

    private static List<Page> pages(Path file, long offset, int length) {
        return LongStream.range(offset / PAGE_BYTES, length == 0 ? 0 : Math.ceilDiv(offset + length, PAGE_BYTES))
                .mapToObj(number -> new Page(file, number))
                .toList();
    }
}
