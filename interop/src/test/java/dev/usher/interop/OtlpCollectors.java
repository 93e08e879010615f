package dev.usher.interop;

import dev.usher.foundation.time.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/// Three [OtlpCollector] processes, and the ids of all records that they and their killed predecessors received.
final class OtlpCollectors implements AutoCloseable {

    static final int COUNT = 3;

    private final int firstPort = FreePorts.reserveConsecutive(2 * COUNT);
    private final List<ChildJvm> processes = new ArrayList<>();
    private final List<Path> files = new ArrayList<>();
    private final Path folder;

    OtlpCollectors(Path folder) {
        this.folder = folder;
        for (int i = 0; i < COUNT; i++) {
            processes.add(startProcess(i));
        }
    }

    int grpcPort(int collector) {
        return firstPort + 2 * collector;
    }

    int httpPort(int collector) {
        return grpcPort(collector) + 1;
    }

    private ChildJvm startProcess(int collector) {
        var file = folder.resolve("received-" + files.size());
        files.add(file);
        return new ChildJvm(
                folder.resolve("collector-" + collector + ".log"),
                List.of(
                        "-Xmx96m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtlpCollector.class.getName(),
                        Integer.toString(grpcPort(collector)),
                        Integer.toString(httpPort(collector)),
                        file.toString()));
    }

    /// Ends a collector by SIGKILL.
    void kill(int collector) {
        processes.get(collector).kill();
    }

    /// Starts a collector again that was killed.
    void restart(int collector) {
        processes.set(collector, startProcess(collector));
    }

    /// @param ids each id that was received
    /// @param duplicates how many records had an id that was received before
    record Received(BitSet ids, int duplicates) {}

    Received received() {
        var ids = new BitSet();
        int records = 0;
        for (var file : files) {
            var numbers = ByteBuffer.wrap(read(file)).asIntBuffer();
            records += numbers.remaining();
            while (numbers.hasRemaining()) {
                ids.set(numbers.get());
            }
        }
        return new Received(ids, records - ids.cardinality());
    }

    private static byte[] read(Path file) {
        try {
            return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        processes.forEach(ChildJvm::close);
    }
}
