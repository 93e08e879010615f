package dev.usher.gateway.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.foundation.time.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A UDP socket that plays a Device or a Director, and records what it receives. *Thread-safe.*
public final class UdpPeer implements AutoCloseable {
    private final DatagramSocket socket;
    private final InetSocketAddress address;
    private final List<Datagram> received = new CopyOnWriteArrayList<>();
    private final Thread receiver;
    private final boolean reserved;

    /// @param text one character for each byte
    public record Datagram(String text, InetSocketAddress sender) {
        public byte[] bytes() {
            return text.getBytes(ISO_8859_1);
        }
    }

    /// On a free port of 127.0.0.1.
    public UdpPeer() {
        this("127.0.0.1", 0);
    }

    public UdpPeer(String host, int port) {
        try {
            socket = new DatagramSocket(new InetSocketAddress(host, port));
            socket.setReceiveBufferSize(4 << 20);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        address = (InetSocketAddress) socket.getLocalSocketAddress();
        reserved = FreePorts.isReserved(port);
        receiver = Thread.ofPlatform().daemon().start(this::receive);
    }

    private void receive() {
        var buffer = new byte[65_536];
        try {
            while (true) {
                var packet = new DatagramPacket(buffer, buffer.length);
                socket.receive(packet);
                var text = new String(buffer, 0, packet.getLength(), ISO_8859_1);
                received.add(new Datagram(text, (InetSocketAddress) packet.getSocketAddress()));
            }
        } catch (IOException _) {
            // Closed.
        }
    }

    public InetSocketAddress address() {
        return address;
    }

    public int port() {
        return address.getPort();
    }

    public void send(TestGateway gateway, String text) {
        send(new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.port()), text);
    }

    public void send(TestGateway gateway, byte[] bytes) {
        send(gateway, new String(bytes, ISO_8859_1));
    }

    public void send(SocketAddress target, String text) {
        try {
            socket.send(new DatagramPacket(text.getBytes(ISO_8859_1), text.length(), target));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<Datagram> received() {
        return List.copyOf(received);
    }

    public List<String> texts() {
        return received.stream().map(Datagram::text).toList();
    }

    /// Waits for datagram number `index`, counted from 0.
    public Datagram await(int index) {
        ConnectionFaults.await("datagram " + index + " at " + address, () -> received.size() > index);
        return received.get(index);
    }

    /// Returns when the port is closed.
    @Override
    public void close() {
        boolean wasOpen = !socket.isClosed();
        socket.close();
        ConnectionFaults.await("the receiving thread ends", () -> !receiver.isAlive());
        if (wasOpen && reserved) {
            FreePorts.awaitUdpClosed(port());
        }
    }
}
