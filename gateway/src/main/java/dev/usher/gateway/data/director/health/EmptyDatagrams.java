package dev.usher.gateway.data.director.health;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Tests whether a UDP port is closed, without risking a datagram of a Device. *Stateless;* it blocks.
final class EmptyDatagrams {
    /// The number of datagrams in a full check. Their waits add up to more than a second, as Linux refuses only one
    /// datagram a second from the same sender.
    private static final int DATAGRAMS = 5;
    private static final int WAIT_MILLIS = 275;
    private static final ByteBuffer EMPTY = ByteBuffer.allocateDirect(0);

    private EmptyDatagrams() {}

    /// Sends empty datagrams to `target`, waits after each, and throws if one is refused. It uses a native socket,
    /// because a socket of the JDK learns of refusals only if it is connected, and then sends no empty datagram.
    /// Without epoll it sends line feeds.
    ///
    /// @param passed whether the port has passed the previous test, in which case one datagram is enough
    /// @param stopped ends the test early
    static void sendAndWait(InetSocketAddress target, boolean passed, CountDownLatch stopped)
            throws IOException, InterruptedException {
        if (!Epoll.isAvailable()) {
            sendLineFeedsAndWait(target, passed, stopped);
            return;
        }
        var socket = Socket.newSocketDgram();
        try {
            socket.connect(target);
            for (int i = passed ? 1 : DATAGRAMS; i > 0; i--) {
                socket.sendTo(EMPTY, 0, 0, target.getAddress(), target.getPort());
                if (stopped.await(WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                    return;
                }
                int error = socket.getSoError();
                if (error != 0) {
                    throw new PortUnreachableException("errno " + error);
                }
            }
        } finally {
            socket.close();
        }
    }

    private static void sendLineFeedsAndWait(InetSocketAddress target, boolean passed, CountDownLatch stopped)
            throws IOException, InterruptedException {
        try (var channel = DatagramChannel.open()) {
            channel.connect(target).configureBlocking(false);
            for (int i = passed ? 1 : DATAGRAMS; i > 0; i--) {
                channel.write(ByteBuffer.wrap(new byte[] {'\n'}));
                if (stopped.await(WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                    return;
                }
                // The read throws if the datagram was refused.
                channel.read(ByteBuffer.allocate(1));
            }
        } catch (UnsupportedAddressTypeException failure) {
            throw new IOException("this machine has no IPv6", failure);
        }
    }
}
