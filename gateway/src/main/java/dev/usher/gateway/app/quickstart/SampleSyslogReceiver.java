package dev.usher.gateway.app.quickstart;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Semaphore;

/// Receives syslog for a [SampleDirector] on one port number, and counts the messages: one for each UDP datagram, and
/// by TCP in both framings of RFC 6587. It closes a connection when it has read all of it, which confirms the messages
/// to the gateway. *Thread-safe.*
final class SampleSyslogReceiver implements AutoCloseable {

    private static final int CONNECTIONS_MAX = 2000;
    private static final int BACKLOG = 1024;
    private static final int IDLE_MILLIS = 10 * 60 * 1000;
    private static final int DATAGRAM_BYTES_MAX = 65_535;
    private static final int RECEIVE_BUFFER_BYTES = 4 << 20;
    private static final int LENGTH_DIGITS_MAX = 9;

    private final SampleDirector director;
    private final ServerSocket server;
    private final DatagramSocket datagrams;
    private final Semaphore connectionSlots = new Semaphore(CONNECTIONS_MAX);

    private SampleSyslogReceiver(SampleDirector director, ServerSocket server, DatagramSocket datagrams) {
        this.director = director;
        this.server = server;
        this.datagrams = datagrams;
    }

    /// Binds both sockets and receives until it is closed. With port 0 they get different numbers.
    static SampleSyslogReceiver start(SampleDirector director, int port) throws IOException {
        var loopback = InetAddress.ofLiteral("127.0.0.1");
        var server = new ServerSocket(port, BACKLOG, loopback);
        try {
            var receiver = new SampleSyslogReceiver(director, server, new DatagramSocket(port, loopback));
            Thread.ofVirtual().start(receiver::acceptConnections);
            Thread.ofVirtual().start(receiver::receiveDatagrams);
            return receiver;
        } catch (IOException udpPortInUse) {
            server.close();
            throw udpPortInUse;
        }
    }

    int tcpPort() {
        return server.getLocalPort();
    }

    int udpPort() {
        return datagrams.getLocalPort();
    }

    private void receiveDatagrams() {
        var packet = new DatagramPacket(new byte[DATAGRAM_BYTES_MAX], DATAGRAM_BYTES_MAX);
        try (datagrams) {
            datagrams.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
            while (true) {
                datagrams.receive(packet);
                director.countSyslogMessage(packet.getLength());
            }
        } catch (IOException problem) {
            reportEnd("UDP", problem);
        }
    }

    /// Above the limit, new connections wait in the backlog.
    private void acceptConnections() {
        try {
            while (true) {
                connectionSlots.acquireUninterruptibly();
                var socket = server.accept();
                Thread.ofVirtual().start(() -> serve(socket));
            }
        } catch (IOException problem) {
            reportEnd("TCP", problem);
        }
    }

    private void reportEnd(String protocol, IOException problem) {
        if (!server.isClosed()) {
            System.err.println(director.name() + ": no longer receives syslog by " + protocol + ": " + problem);
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setSoTimeout(IDLE_MILLIS);
            var input = new BufferedInputStream(socket.getInputStream());
            for (int first = input.read(); first >= 0; first = input.read()) {
                long length = readMessage(input, first);
                if (length > 0) {
                    director.countSyslogMessage(length);
                }
            }
        } catch (IOException _) {
            // The sender disconnected within a message, or was idle for too long.
        } finally {
            connectionSlots.release();
        }
    }

    /// Reads the rest of a message, and returns its length without the framing. Digits and a space start a counted one.
    private static long readMessage(InputStream input, int first) throws IOException {
        int next = first;
        long length = 0;
        long announced = 0;
        for (; next >= '0' && next <= '9' && length < LENGTH_DIGITS_MAX; next = input.read(), length++) {
            announced = announced * 10 + (next - '0');
        }
        if (announced > 0 && next == ' ') {
            input.skipNBytes(announced);
            return announced;
        }
        for (; next >= 0 && next != '\n'; next = input.read()) {
            length++;
        }
        return length;
    }

    @Override
    public void close() throws IOException {
        try (datagrams) {
            server.close();
        }
    }
}
