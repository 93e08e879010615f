package dev.usher.gateway.app.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The memory of this process, on Linux. *Thread-safe:* each release runs on a thread of its own.
public final class LinuxProcessMemory implements IdleMemoryRelease.Memory {

    private static final System.Logger LOG = System.getLogger(LinuxProcessMemory.class.getName());
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final Pattern ANONYMOUS_KIB = Pattern.compile("RssAnon:\\s*(\\d+)");
    private static final long GROWTH_BYTES_MIN = 3 << 20;

    /// A release touches all of eden, so a larger one must wait for more growth.
    private static final int EDEN_TO_GROWTH_RATIO = 8;

    private volatile long limitBytes;

    /// False on other systems, and if the operator has asked Java for memory that stays resident.
    public static boolean isReleasable() {
        var flags = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return "Linux".equals(System.getProperty("os.name"))
                && Stream.of("AlwaysPreTouch", "UseLargePages", "UseTransparentHugePages")
                        .noneMatch(flag ->
                                Boolean.parseBoolean(flags.getVMOption(flag).getValue()));
    }

    @Override
    public boolean hasGrown() {
        return anonymousBytes() > limitBytes;
    }

    @Override
    public void release(BooleanSupplier stillIdle) {
        limitBytes = Long.MAX_VALUE;
        Thread.ofPlatform().daemon().name("memory-release").start(() -> {
            try {
                limitBytes = releaseNow(stillIdle);
            } catch (IOException | RuntimeException | LinkageError problem) {
                LOG.log(System.Logger.Level.WARNING, "unused memory is not returned to the system: {0}", problem);
            }
        });
    }

    /// Returns the anonymous memory at which the next release is worth its cost.
    private static long releaseNow(BooleanSupplier stillIdle) throws IOException {
        // The serial collector's, which is one fixed range of addresses.
        long edenBytes = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("Eden Space"))
                .mapToLong(pool -> pool.getUsage().getCommitted())
                .sum();
        ResidentPages.releaseEden(edenBytes, stillIdle);
        if (!stillIdle.getAsBoolean()) {
            return 0;
        }
        ResidentPages.trimMalloc();
        long limit = anonymousBytes() + Math.max(GROWTH_BYTES_MIN, edenBytes / EDEN_TO_GROWTH_RATIO);
        ResidentPages.unmapFilePages();
        return limit;
    }

    /// 0 if the system does not tell.
    private static long anonymousBytes() {
        try {
            var line = ANONYMOUS_KIB.matcher(Files.readString(STATUS, StandardCharsets.ISO_8859_1));
            return line.find() ? Long.parseLong(line.group(1)) << 10 : 0;
        } catch (IOException _) {
            return 0;
        }
    }
}
