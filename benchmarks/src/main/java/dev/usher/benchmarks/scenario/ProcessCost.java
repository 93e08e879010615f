package dev.usher.benchmarks.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Reads the CPU time and memory of a process from `/proc`.
final class ProcessCost {

    /// Unit of CPU times in `/proc`, the same on all Linux systems.
    private static final double TICKS_PER_SECOND = 100;

    private static final int USER_TIME_INDEX = 11;

    private ProcessCost() {}

    /// CPU seconds of all its threads, including those that have ended.
    static double cpuSeconds(long pid) throws IOException {
        return cpuSeconds(Files.readString(file(pid, "stat")));
    }

    /// PSS: the memory pages of its own, and its share of those that several processes use.
    static long pssKib(long pid) throws IOException {
        return pssKib(Files.readAllLines(file(pid, "smaps_rollup")));
    }

    /// User and system time are the 12th and 13th field after the `)` that ends the process name.
    static double cpuSeconds(String stat) {
        var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[USER_TIME_INDEX]) + Long.parseLong(fields[USER_TIME_INDEX + 1]))
                / TICKS_PER_SECOND;
    }

    static long pssKib(List<String> rollup) {
        return kib(rollup, "Pss");
    }

    /// A field of `smaps_rollup`, such as `Rss` or `Anonymous`.
    static double mib(long pid, String field) throws IOException {
        return kib(Files.readAllLines(file(pid, "smaps_rollup")), field) / 1024.0;
    }

    private static long kib(List<String> rollup, String field) {
        return rollup.stream()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.replaceAll("\\D", ""))
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("smaps_rollup: no " + field + " (expected: one)"));
    }

    private static Path file(long pid, String name) {
        return Path.of("/proc", Long.toString(pid), name);
    }
}
