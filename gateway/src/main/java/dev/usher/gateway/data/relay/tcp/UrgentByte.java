package dev.usher.gateway.data.relay.tcp;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.netty.channel.epoll.Epoll;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/// Sends one byte of TCP's urgent data. A closed socket answers it with a reset, as it does any data. An open socket
/// leaves it out of what its program reads, so it disturbs neither a framing nor TLS. *Stateless.*
public final class UrgentByte {
    private static final int MSG_OOB_AND_NOSIGNAL = 0x1 | 0x4000;

    /// Is initialised only on Linux.
    @SuppressWarnings("restricted")
    private static final class SendCall {
        /// The byte that does least harm if a firewall clears the urgent flag.
        static final MemorySegment LINE_FEED = Arena.global().allocateFrom("\n");

        static final MethodHandle SEND = Linker.nativeLinker()
                .downcallHandle(
                        Linker.nativeLinker().defaultLookup().findOrThrow("send"),
                        FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
    }

    private UrgentByte() {}

    /// Makes the first call, which is slow and should not be that of an event loop.
    public static void prepare() {
        if (Epoll.isAvailable()) {
            var _ = send(-1);
        }
    }

    /// Returns whether the kernel took it.
    static boolean send(int descriptor) {
        try {
            return (long) SendCall.SEND.invokeExact(descriptor, SendCall.LINE_FEED, 1L, MSG_OOB_AND_NOSIGNAL) == 1;
        } catch (Throwable impossible) {
            throw new IllegalStateException("send", impossible);
        }
    }
}
