package dev.usher.gateway.data.relay.datagram;

import io.netty.channel.EventLoop;
import java.util.Map;
import java.util.WeakHashMap;

/// The buffers for system calls, 1.2 MiB, which all UDP listeners of an event loop share.
record DatagramBuffers(DatagramReader reader, DatagramWriter writer) {
    private static final Map<EventLoop, DatagramBuffers> BY_LOOP = new WeakHashMap<>();

    static synchronized DatagramBuffers of(EventLoop eventLoop) {
        return BY_LOOP.computeIfAbsent(eventLoop, _ -> new DatagramBuffers(new DatagramReader(), new DatagramWriter()));
    }
}
