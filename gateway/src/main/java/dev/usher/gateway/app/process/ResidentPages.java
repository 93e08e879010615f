package dev.usher.gateway.app.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Returns pages of this process to Linux, without changing what any of them reads as. *Stateless.*
@SuppressWarnings("restricted")
final class ResidentPages {

    private static final int MADV_DONTNEED = 4;
    private static final int ARRAY_BYTES = 1 << 20;

    /// Mappings that last as long as the process and were never written. Java maps a cache that it relocates as
    /// writable; the relocated part of a library is neither executable nor at offset 0.
    private static final Pattern UNMODIFIED_MAPPING = Pattern.compile(
            "(\\p{XDigit}+)-(\\p{XDigit}+) (?:r--p .*\\.aot|r--s .*/lib/modules|(?:r-xp|r--p 0+) .*/libjvm\\.so)");

    private static final Linker LINKER = Linker.nativeLinker();

    /// No collection moves an array during a critical call.
    private static final MethodHandle MADVISE = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("madvise"),
            FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT),
            Linker.Option.critical(true));

    /// Returns its first argument, and so the address of an array.
    private static final MethodHandle MEMSET = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("memset"),
            FunctionDescriptor.of(JAVA_LONG, ADDRESS, JAVA_INT, JAVA_LONG),
            Linker.Option.critical(true));

    private static final MethodHandle PAGE_SIZE =
            LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow("getpagesize"), FunctionDescriptor.of(JAVA_INT));

    /// Only glibc has it.
    private static final @Nullable MethodHandle MALLOC_TRIM = LINKER.defaultLookup()
            .find("malloc_trim")
            .map(symbol -> LINKER.downcallHandle(symbol, FunctionDescriptor.of(JAVA_INT, JAVA_LONG)))
            .orElse(null);

    private ResidentPages() {}

    /// Fills eden once with arrays and discards their pages, which causes one young collection. Only the inside of an
    /// array is safe to discard, as any thread may allocate in free space at any moment.
    static void releaseEden(long edenBytes, BooleanSupplier proceeds) {
        for (long left = edenBytes; left > 0 && proceeds.getAsBoolean(); left -= ARRAY_BYTES) {
            discard(MemorySegment.ofArray(new byte[ARRAY_BYTES]));
        }
    }

    /// Discards the whole pages within `bytes`, which then read as zero. If a collection moves them between the two
    /// calls, the range is still within them, and Linux refuses it unless it is aligned again.
    static void discard(MemorySegment bytes) {
        try {
            long pageBytes = (int) PAGE_SIZE.invokeExact();
            var aligned = bytes.asSlice(Math.floorMod(-(long) MEMSET.invokeExact(bytes, 0, 0L), pageBytes));
            dontNeed(aligned, aligned.byteSize() / pageBytes * pageBytes);
        } catch (Throwable impossible) {
            throw new IllegalStateException("memset", impossible);
        }
    }

    /// Returns what the compilers, TLS and buffers have freed.
    static void trimMalloc() {
        try {
            if (MALLOC_TRIM != null) {
                var _ = (int) MALLOC_TRIM.invokeExact(0L);
            }
        } catch (Throwable impossible) {
            throw new IllegalStateException("malloc_trim", impossible);
        }
    }

    /// Unmaps the pages of Java and its cache, most of which only the start has read. They stay in the page cache.
    static void unmapFilePages() throws IOException {
        for (var line : Files.readAllLines(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1)) {
            var mapping = UNMODIFIED_MAPPING.matcher(line);
            if (mapping.matches()) {
                long start = Long.parseUnsignedLong(mapping.group(1), 16);
                dontNeed(MemorySegment.ofAddress(start), Long.parseUnsignedLong(mapping.group(2), 16) - start);
            }
        }
    }

    /// A refusal only leaves the pages resident.
    private static void dontNeed(MemorySegment start, long bytes) {
        try {
            var _ = (int) MADVISE.invokeExact(start, bytes, MADV_DONTNEED);
        } catch (Throwable impossible) {
            throw new IllegalStateException("madvise", impossible);
        }
    }
}
