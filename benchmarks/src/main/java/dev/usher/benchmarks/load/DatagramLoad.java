package dev.usher.benchmarks.load;

import dev.usher.benchmarks.director.DeviceTally;
import dev.usher.foundation.time.Ticker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/// Sends numbered datagrams at a given rate, from several sockets in turn. *Confined to one thread at a time.*
public final class DatagramLoad implements AutoCloseable {

    public static final int SOURCES = 12;
    public static final int EQUAL_BYTES = 250;

    private static final long PAUSE_NANOS = 100_000;
    /// At most so many are sent between two readings of the clock.
    private static final int BATCH = 64;

    private final List<DatagramChannel> sources = new ArrayList<>();
    private final List<InetSocketAddress> targets;
    private final int[] sizes;
    private final ByteBuffer datagram = ByteBuffer.allocateDirect(StreamLoad.MESSAGE_BYTES_MAX);

    /// Each source sends to one of `ports`.
    public DatagramLoad(List<Integer> ports, boolean equalSizes) throws IOException {
        targets = ports.stream()
                .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .toList();
        sizes = equalSizes
                ? new int[] {EQUAL_BYTES}
                : new Random(1)
                        .ints(1021, StreamLoad.MESSAGE_BYTES_MIN, StreamLoad.MESSAGE_BYTES_MAX)
                        .toArray();
        while (sources.size() < SOURCES) {
            sources.add(DatagramChannel.open(StandardProtocolFamily.INET));
        }
    }

    /// Numbers the datagrams from 0 and returns their count, which is lower if the rate is too high for this thread.
    public int send(double perSecond, Duration duration) throws IOException {
        var sent = 0;
        var start = Ticker.system().nanos();
        for (var elapsed = 0L;
                elapsed < duration.toNanos();
                elapsed = Ticker.system().nanos() - start) {
            var due = (int) Math.min(elapsed / 1e9 * perSecond, Math.min(sent + BATCH, DeviceTally.SEQUENCES));
            if (sent >= due) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            for (; sent < due; sent++) {
                datagram.clear().putInt(0, sent).limit(sizes[sent % sizes.length]);
                sources.get(sent % SOURCES).send(datagram, targets.get(sent % SOURCES % targets.size()));
            }
        }
        return sent;
    }

    @Override
    public void close() throws IOException {
        for (var source : sources) {
            source.close();
        }
    }
}
