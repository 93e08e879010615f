package dev.usher.gateway.data.delivery.spool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.testkit.ConnectionFaults;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.LinuxSocket;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A Director that expects numbered messages in order, and can go away and return. *Thread-safe.*
final class SequenceCollector implements AutoCloseable {
    static final int MESSAGE_BYTES = 250;
    private static final int DIGITS = 9;

    final int port = FreePorts.reserveConsecutive(1);
    private final boolean udp;
    private final Set<Closeable> sockets = ConcurrentHashMap.newKeySet();
    private final BitSet seen = new BitSet();
    private int duplicates;
    private int late;

    private interface Reading {
        void run() throws IOException;
    }

    SequenceCollector(boolean udp) {
        this.udp = udp;
    }

    static byte[] messages(int first, int count) {
        var bytes = new byte[count * MESSAGE_BYTES];
        Arrays.fill(bytes, (byte) 'x');
        for (int i = 0; i < count; i++) {
            int rest = first + i;
            for (int digit = DIGITS; digit > 0; digit--) {
                bytes[i * MESSAGE_BYTES + digit] = (byte) ('0' + rest % 10);
                rest /= 10;
            }
            bytes[(i + 1) * MESSAGE_BYTES - 1] = '\n';
        }
        return bytes;
    }

    static int number(ByteBuffer bytes, int start) {
        int number = 0;
        for (int digit = 1; digit <= DIGITS; digit++) {
            number = 10 * number + bytes.get(start + digit) - '0';
        }
        return number;
    }

    void listen() throws IOException {
        if (udp) {
            Epoll.ensureAvailability();
            var socket = LinuxSocket.newSocketDgram();
            // SO_RCVBUFFORCE, so that a pause of this JVM loses nothing.
            socket.setIntOpt(1, 33, 512 << 20);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            run(socket::close, () -> readDatagrams(socket));
        }
        var server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        run(server, () -> {
            while (!server.isClosed()) {
                var socket = server.accept();
                run(socket, () -> readLines(socket));
            }
        });
    }

    private void readDatagrams(LinuxSocket socket) throws IOException {
        var datagram = ByteBuffer.allocateDirect(MESSAGE_BYTES);
        while (socket.isOpen()) {
            if (socket.recv(datagram, 0, MESSAGE_BYTES) == MESSAGE_BYTES) {
                count(datagram);
            } else {
                ConnectionFaults.pause(Duration.ofMillis(1));
            }
        }
    }

    private void readLines(Socket socket) throws IOException {
        socket.setSoLinger(true, 0);
        var in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
        var message = new byte[MESSAGE_BYTES];
        while (in.readNBytes(message, 0, MESSAGE_BYTES) == MESSAGE_BYTES) {
            count(ByteBuffer.wrap(message));
        }
        socket.setSoLinger(false, 0);
    }

    private void run(Closeable socket, Reading reading) {
        sockets.add(socket);
        Thread.ofPlatform().daemon().start(() -> {
            try (socket) {
                reading.run();
            } catch (IOException _) {
                // One of the two sides was stopped.
            }
            sockets.remove(socket);
        });
    }

    private synchronized void count(ByteBuffer message) {
        int number = number(message, 0);
        duplicates += seen.get(number) ? 1 : 0;
        late += !seen.get(number) && number < seen.length() ? 1 : 0;
        seen.set(number);
    }

    /// The first number that is missing; fails if a message has overtaken another.
    synchronized int next() {
        assertThat(late).as("messages out of order").isZero();
        return seen.nextClearBit(0);
    }

    synchronized int duplicates() {
        return duplicates;
    }

    synchronized BitSet seen() {
        return (BitSet) seen.clone();
    }

    @Override
    public void close() throws IOException {
        stop();
    }

    void stop() throws IOException {
        for (var socket : sockets) {
            socket.close();
        }
    }
}
