package dev.usher.gateway.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// A TCP proxy between two ports of 127.0.0.1 that can stall, or reset its connections.
public final class BreakableTcpProxy implements AutoCloseable {

    private static final int BUFFER_BYTES = 16 * 1024;

    private final int target;
    private final ServerSocket server;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<Socket> silenced = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition resumed = lock.newCondition();
    private boolean stalled;
    private volatile boolean closed;

    private BreakableTcpProxy(int target) {
        this.target = target;
        try {
            this.server = new ServerSocket(0, 1024, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().start(this::accept);
    }

    public static BreakableTcpProxy to(int port) {
        return new BreakableTcpProxy(port);
    }

    public int port() {
        return server.getLocalPort();
    }

    /// Stops forwarding in both directions; connections stay open.
    public void stall() {
        stalled(true);
    }

    /// Continues forwarding after [#stall].
    public void resume() {
        stalled(false);
    }

    /// Drops all further data of the open connections, like a NAT that lost its state. New connections work.
    public void silenceConnections() {
        silenced.addAll(sockets);
    }

    /// Resets all connections.
    public void resetConnections() {
        var open = List.copyOf(sockets);
        sockets.removeAll(open);
        open.stream().filter(socket -> !socket.isClosed()).forEach(BreakableTcpProxy::reset);
    }

    private static void reset(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
            socket.close();
        } catch (IOException _) {
            // A copying thread has closed it meanwhile.
        }
    }

    private void stalled(boolean value) {
        lock.lock();
        try {
            stalled = value;
            resumed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void accept() {
        while (!closed) {
            try {
                var downstream = server.accept();
                var upstream = new Socket(InetAddress.getLoopbackAddress(), target);
                sockets.addAll(List.of(downstream, upstream));
                Thread.ofVirtual().start(() -> copy(downstream, upstream));
                Thread.ofVirtual().start(() -> copy(upstream, downstream));
            } catch (IOException _) {
                // This proxy is closed, or the target refuses connections.
            }
        }
    }

    private void copy(Socket from, Socket to) {
        var buffer = new byte[BUFFER_BYTES];
        try (from;
                to) {
            for (int read = from.getInputStream().read(buffer);
                    read >= 0;
                    read = from.getInputStream().read(buffer)) {
                lock.lockInterruptibly();
                try {
                    while (stalled) {
                        resumed.await();
                    }
                } finally {
                    lock.unlock();
                }
                if (!silenced.contains(from)) {
                    to.getOutputStream().write(buffer, 0, read);
                }
            }
        } catch (IOException _) {
            // One end has closed; the try block closes the other.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed = true;
        resume();
        resetConnections();
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
