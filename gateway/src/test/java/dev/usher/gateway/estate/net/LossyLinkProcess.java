package dev.usher.gateway.estate.net;

import dev.usher.foundation.time.Ticker;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Drops and delays Ethernet frames that nodes send, as netem does, for kernels without netem. Arguments:
/// `DELAY_MS LOSS_PERCENT all|coordination NODE...`.
///
/// Frames of a node arrive at tap device `iNODE` and leave by `oNODE`; frames to the node are forwarded
/// unchanged. Prints `ready` once the devices exist, and twice a second how many frames it dropped.
final class LossyLinkProcess {

    private static final int FRAME_BYTES_MAX = 65_600;
    private static final int QUEUED_FRAMES_MAX = 20_000;
    private static final int ETHERTYPE_OFFSET = 12;
    private static final int IP_OFFSET = 14;
    private static final int IP_V4 = 0x0800;
    private static final int PROTOCOL_OFFSET = IP_OFFSET + 9;
    private static final int TCP = 6;
    private static final int COORDINATION_PORT_FIRST = 8081;
    private static final int COORDINATION_PORT_LAST = 8082;

    private final long delayNanos;
    private final int lossPercent;
    private final boolean allTraffic;
    private final Ticker ticker = Ticker.system();
    private final LongAdder passed = new LongAdder();
    private final LongAdder dropped = new LongAdder();

    private LossyLinkProcess(long delayNanos, int lossPercent, boolean allTraffic) {
        this.delayNanos = delayNanos;
        this.lossPercent = lossPercent;
        this.allTraffic = allTraffic;
    }

    private record Frame(long dueNanos, MemorySegment bytes) {}

    public static void main(String[] arguments) {
        var process = new LossyLinkProcess(
                TimeUnit.MILLISECONDS.toNanos(Long.parseLong(arguments[0])),
                Integer.parseInt(arguments[1]),
                arguments[2].equals("all"));
        process.run(List.of(arguments).subList(3, arguments.length));
    }

    private void run(List<String> nodes) {
        var taps = new ArrayList<int[]>();
        nodes.forEach(node ->
                taps.add(new int[] {LinuxSystemCalls.openTap("i" + node), LinuxSystemCalls.openTap("o" + node)}));
        for (int index = 0; index < taps.size(); index++) {
            forward(taps.get(index)[0], taps.get(index)[1], index);
        }
        System.out.println("ready");
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
            System.out.println("dropped " + dropped.sum() + " of " + (passed.sum() + dropped.sum()));
        }
    }

    private void forward(int in, int out, int seed) {
        var queue = new ArrayBlockingQueue<Frame>(QUEUED_FRAMES_MAX);
        start(() -> receive(in, out, new Random(seed), queue));
        start(() -> sendWhenDue(queue, out));
        start(() -> forwardUnchanged(out, in));
    }

    private static void start(Runnable work) {
        Thread.ofPlatform().start(work);
    }

    private void receive(int in, int out, Random random, BlockingQueue<Frame> queue) {
        var buffer = Arena.ofAuto().allocate(FRAME_BYTES_MAX);
        while (true) {
            int length = LinuxSystemCalls.readFrame(in, buffer);
            var frame = buffer.asSlice(0, length);
            if (!affected(frame)) {
                LinuxSystemCalls.writeFrame(out, frame);
            } else if (random.nextInt(100) < lossPercent
                    || !queue.offer(new Frame(ticker.nanos() + delayNanos, copy(frame)))) {
                dropped.increment();
            } else {
                passed.increment();
            }
        }
    }

    private static MemorySegment copy(MemorySegment frame) {
        return MemorySegment.ofArray(frame.toArray(ValueLayout.JAVA_BYTE));
    }

    private void sendWhenDue(BlockingQueue<Frame> queue, int out) {
        var buffer = Arena.ofAuto().allocate(FRAME_BYTES_MAX);
        while (true) {
            var frame = next(queue);
            if (frame == null) {
                return;
            }
            for (long remaining = frame.dueNanos - ticker.nanos();
                    remaining > 0;
                    remaining = frame.dueNanos - ticker.nanos()) {
                LockSupport.parkNanos(remaining);
            }
            LinuxSystemCalls.writeFrame(
                    out, buffer.asSlice(0, frame.bytes.byteSize()).copyFrom(frame.bytes));
        }
    }

    private static @Nullable Frame next(BlockingQueue<Frame> queue) {
        try {
            return queue.take();
        } catch (InterruptedException e) {
            return null;
        }
    }

    private static void forwardUnchanged(int from, int to) {
        var buffer = Arena.ofAuto().allocate(FRAME_BYTES_MAX);
        while (true) {
            LinuxSystemCalls.writeFrame(to, buffer.asSlice(0, LinuxSystemCalls.readFrame(from, buffer)));
        }
    }

    /// Whether to drop or delay the frame: all IPv4, or only TCP with a coordination port at either end.
    private boolean affected(MemorySegment frame) {
        if (frame.byteSize() < IP_OFFSET + 24 || unsignedShort(frame, ETHERTYPE_OFFSET) != IP_V4) {
            return false;
        }
        if (allTraffic) {
            return true;
        }
        long ports = IP_OFFSET + 4L * (frame.get(ValueLayout.JAVA_BYTE, IP_OFFSET) & 0xf);
        return frame.get(ValueLayout.JAVA_BYTE, PROTOCOL_OFFSET) == TCP
                && (isCoordinationPort(unsignedShort(frame, ports))
                        || isCoordinationPort(unsignedShort(frame, ports + 2)));
    }

    private static boolean isCoordinationPort(int port) {
        return port >= COORDINATION_PORT_FIRST && port <= COORDINATION_PORT_LAST;
    }

    private static int unsignedShort(MemorySegment frame, long offset) {
        return (frame.get(ValueLayout.JAVA_BYTE, offset) & 0xff) << 8
                | frame.get(ValueLayout.JAVA_BYTE, offset + 1) & 0xff;
    }
}
