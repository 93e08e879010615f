package dev.usher.gateway.data.delivery.spool;

import dev.usher.foundation.time.Ticker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The queue folders of one spool in memory, each file and folder both as the cache and as the disk has it. It promises
/// no more than POSIX does: a file's sync does not cover its entry in the folder. *Confined to one thread.*
final class SimulatedStorage implements SpoolStorage {
    @SuppressWarnings("StaticAssignmentOfThrowable") // A stack trace for each failure would take most of the time.
    private static final IOException NO_SPACE = new IOException("No space left on device");

    boolean failsWrites;
    boolean failsSyncs;

    /// Only [#freeBytes] and [#totalBytes] know of it; writes fail by [#failsWrites] alone.
    long capacityBytes = 1L << 50;

    private final Path root;
    private final RandomGenerator random;
    private final Ticker ticker;
    private final Map<Path, Inode> files = new HashMap<>();
    private final Map<Path, Folder> folders = new TreeMap<>();

    /// Null after a file was created or deleted.
    private @Nullable List<SegmentName> listing;

    private static final class Folder {
        final List<Inode> cached = new ArrayList<>();
        List<Inode> durable = List.of();
        boolean hasDurableEntry;
    }

    private static final class Inode {
        final Path path;
        final Folder folder;
        final BitSet dirtyPages = new BitSet();
        byte[] cached = {};
        byte[] durable = {};
        long modifiedMillis;

        /// Null until it is listed.
        @Nullable
        SegmentName name;

        Inode(Path path, Folder folder) {
            this.path = path;
            this.folder = folder;
        }

        void writeBack() {
            durable = Arrays.copyOf(durable, cached.length);
            for (int start = 0; start < cached.length; start += PAGE_BYTES) {
                if (dirtyPages.get(start / PAGE_BYTES)) {
                    System.arraycopy(cached, start, durable, start, Math.min(PAGE_BYTES, cached.length - start));
                }
            }
            dirtyPages.clear();
        }
    }

    SimulatedStorage(Path root, RandomGenerator random, Ticker ticker) {
        this.root = root;
        this.random = random;
        this.ticker = ticker;
    }

    @Override
    public ByteBuffer read(Path path, long offset, int length) {
        var file = files.get(path);
        if (file == null || offset >= file.cached.length) {
            return ByteBuffer.allocate(0);
        }
        int end = (int) Math.min(file.cached.length, offset + length);
        return ByteBuffer.wrap(Arrays.copyOfRange(file.cached, (int) offset, end));
    }

    @Override
    public void write(Path path, long offset, ByteBuffer bytes) throws IOException {
        if (failsWrites && random.nextBoolean()) {
            throw NO_SPACE;
        }
        var file = files.computeIfAbsent(path, this::create);
        int start = (int) offset;
        int end = start + (failsWrites && bytes.limit() > 0 ? random.nextInt(bytes.limit()) : bytes.limit());
        if (end > start) {
            file.cached = end > file.cached.length ? Arrays.copyOf(file.cached, end) : file.cached;
            bytes.get(0, file.cached, start, end - start);
            file.dirtyPages.set(start / PAGE_BYTES, Math.ceilDiv(end, PAGE_BYTES));
        }
        file.modifiedMillis = ticker.epochMillis();
        // The kernel writes pages whenever it likes, so a power failure may leave any earlier content.
        if (!failsSyncs && random.nextInt(8) == 0) {
            file.writeBack();
        }
        if (failsWrites) {
            throw NO_SPACE;
        }
    }

    private Inode create(Path path) {
        var file =
                new Inode(path, folders.computeIfAbsent(Objects.requireNonNull(path.getParent()), _ -> new Folder()));
        file.folder.cached.add(file);
        listing = null;
        return file;
    }

    @Override
    public void sync(Path path) throws IOException {
        var file = files.get(path);
        if (file == null) {
            syncFolder(path);
        } else if (failsSyncs && !file.dirtyPages.isEmpty()) {
            file.dirtyPages.clear();
            throw NO_SPACE;
        } else {
            file.writeBack();
        }
    }

    private void syncFolder(Path path) throws IOException {
        if (failsSyncs && isFolder(path)) {
            throw NO_SPACE;
        }
        var folder = folders.get(path);
        if (folder != null) {
            folder.durable = List.copyOf(folder.cached);
        }
        if (path.equals(root)) {
            folders.values().forEach(each -> each.hasDurableEntry = true);
        }
    }

    @Override
    public List<SegmentName> segments(Path spool) {
        if (listing == null) {
            var names = new TreeMap<Path, SegmentName>();
            for (var file : files.values()) {
                file.name = file.name == null ? parse(file.path) : file.name;
                if (file.name != null) {
                    names.put(file.name.file(), file.name);
                }
            }
            listing = List.copyOf(names.values());
        }
        return listing;
    }

    /// Faster than [SegmentName#parse], as no other program creates files here.
    private static @Nullable SegmentName parse(Path path) {
        var text = path.toString();
        if (!text.endsWith(".segment") && !text.endsWith(".cursor")) {
            return null;
        }
        int start = text.lastIndexOf('/') + 1;
        return SegmentName.in(
                Objects.requireNonNull(path.getParent()),
                HexFormat.fromHexDigitsToLong(text, start, start + 8),
                HexFormat.fromHexDigitsToLong(text, start + 9, start + 21),
                HexFormat.fromHexDigitsToLong(text, start + 22, start + 38));
    }

    @Override
    public @Nullable Attributes attributes(Path path) {
        return exists(path) ? new Attributes(length(path), modifiedMillis(path)) : null;
    }

    @Override
    public long length(Path path) {
        var file = files.get(path);
        return file == null ? 0 : file.cached.length;
    }

    @Override
    public long freeBytes(Path folder) {
        return capacityBytes
                - files.values().stream().mapToLong(file -> file.cached.length).sum();
    }

    @Override
    public long totalBytes(Path folder) {
        return capacityBytes;
    }

    @Override
    public long modifiedMillis(Path path) {
        var file = files.get(path);
        return file == null ? 0 : file.modifiedMillis;
    }

    @Override
    public boolean exists(Path path) {
        return files.containsKey(path);
    }

    @Override
    public boolean isFolder(Path path) {
        return path.equals(root) || folders.containsKey(path);
    }

    @Override
    public void truncate(Path path, int length) {
        var file = files.get(path);
        if (file != null && length < file.cached.length) {
            file.cached = Arrays.copyOf(file.cached, length);
        }
    }

    @Override
    public void delete(Path path) {
        var file = files.remove(path);
        if (file != null) {
            file.folder.cached.remove(file);
            listing = null;
        }
    }

    @Override
    public ByteBuffer probeContent() {
        return ByteBuffer.allocate(1);
    }

    /// Each change that was not synced survives by the same chance, which is often none.
    void losePower() {
        double chance = random.nextInt(3) * 0.4;
        files.clear();
        listing = null;
        folders.values().removeIf(folder -> !folder.hasDurableEntry && random.nextDouble() >= chance);
        for (var folder : folders.values()) {
            var kept = new LinkedHashMap<Path, Inode>();
            for (var file : folder.durable) {
                if (folder.cached.contains(file) || random.nextDouble() >= chance) {
                    kept.put(file.path, file);
                }
            }
            for (var file : folder.cached) {
                if (random.nextDouble() < chance) {
                    kept.put(file.path, file);
                }
            }
            folder.hasDurableEntry = true;
            folder.durable = List.copyOf(kept.values());
            folder.cached.clear();
            folder.cached.addAll(folder.durable);
            folder.cached.forEach(file -> loseCache(file, chance));
            files.putAll(kept);
        }
    }

    private void loseCache(Inode file, double chance) {
        if (random.nextDouble() < chance) {
            for (int page = 0; page < file.dirtyPages.length(); page++) {
                if (random.nextDouble() >= chance) {
                    file.dirtyPages.clear(page);
                }
            }
            file.writeBack();
        }
        file.dirtyPages.clear();
        file.cached = file.durable.clone();
    }
}
