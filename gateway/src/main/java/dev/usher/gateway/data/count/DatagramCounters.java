package dev.usher.gateway.data.count;

import dev.usher.gateway.core.net.IpAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/// What only a UDP listener counts; [ListenerCounts] has its datagrams and bytes. *Thread-safe:* adders.
public final class DatagramCounters {
    /// For each socket, how many datagrams the kernel has dropped. Each call is a system call.
    public final List<LongSupplier> kernelDrops = new CopyOnWriteArrayList<>();

    public final AtomicLong receiveBufferAskedBytes = new AtomicLong();
    public final AtomicLong receiveBufferGrantedBytes = new AtomicLong();
    public final ReceiveBufferFill receiveBufferFill = new ReceiveBufferFill();

    public final LongAdder sessions = new LongAdder();
    /// Sessions that went on with another socket after they had left a Director.
    public final LongAdder moves = new LongAdder();
    /// Datagrams that were relayed without a session, as a limit of sessions was reached.
    public final LongAdder sessionless = new LongAdder();

    public final LongAdder repliesRelayed = new LongAdder();
    public final LongAdder repliesDropped = new LongAdder();

    public final LongAdder templates = new LongAdder();
    public final AtomicLong templateBytes = new AtomicLong();
    /// Has only sources with cached templates, so no more than there are sessions.
    public final Map<IpAddress, Long> templateBytesBySource = new ConcurrentHashMap<>();

    public final LongAdder replaysAbandoned = new LongAdder();
    public final LongAdder templatesReplayed = new LongAdder();
    public final LongAdder templatesRefused = new LongAdder();
    public final LongAdder setsWithoutTemplate = new LongAdder();
    public final LongAdder malformedFlows = new LongAdder();
}
