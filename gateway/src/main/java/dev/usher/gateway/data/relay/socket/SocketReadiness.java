package dev.usher.gateway.data.relay.socket;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/// Asks the kernel about one socket, with `poll`. The first call takes some milliseconds. *Stateless.*
@SuppressWarnings("restricted")
public final class SocketReadiness {
    private static final short POLLIN = 1;
    private static final short POLLOUT = 4;

    private static final MethodHandle POLL = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("poll"),
                    FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));

    private SocketReadiness() {}

    /// Whether the kernel has an event for `channel` that the event loop has not read yet. It is false without
    /// epoll, where each turn reads all sockets that are ready.
    public static boolean hasUnreadEvent(Channel channel) {
        return channel instanceof EpollSocketChannel socket && socket.isOpen() && hasEvent(socket);
    }

    /// Whether `socket` has an event pending: input if it is connected, and otherwise the end of its connect.
    private static boolean hasEvent(EpollSocketChannel socket) {
        try (var arena = Arena.ofConfined()) {
            // struct pollfd: the descriptor, the wanted events and the result.
            var query = arena.allocate(JAVA_LONG);
            query.set(JAVA_INT, 0, socket.fd().intValue());
            query.set(JAVA_SHORT, JAVA_INT.byteSize(), socket.isActive() ? POLLIN : POLLOUT);
            return (int) POLL.invokeExact(query, 1L, 0) > 0;
        } catch (Throwable impossible) {
            throw new IllegalStateException("poll", impossible);
        }
    }
}
