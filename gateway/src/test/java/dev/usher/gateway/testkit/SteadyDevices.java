package dev.usher.gateway.testkit;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Sends numbered syslog messages to a port on loopback for as long as `sending` holds, and never repeats one. Each
/// method returns the messages that it has sent. *Thread-safe* if `sending` is.
public record SteadyDevices(BooleanSupplier sending) {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /// Sends lines on one connection. Like rsyslog, it connects again if it finds the connection closed.
    public List<String> sendByTcp(int port) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        var sent = new ArrayList<String>();
        while (sending.getAsBoolean()) {
            try (var connection = SocketChannel.open(address)) {
                connection.configureBlocking(false);
                while (sending.getAsBoolean() && connection.read(ByteBuffer.allocate(1)) == 0) {
                    sent.add("<14>message " + sent.size() + " to " + port);
                    var line = US_ASCII.encode(sent.getLast() + "\n");
                    assertThat(connection.write(line)).isEqualTo(line.limit());
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        }
        return sent;
    }

    /// Sends datagrams from several ports, so that each socket of the listener gets some.
    public List<String> sendByUdp(int port) {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        var devices = Stream.generate(UdpPeer::new).limit(16).toList();
        var sent = new ArrayList<String>();
        try {
            while (sending.getAsBoolean()) {
                sent.add("datagram " + sent.size() + " to " + port);
                devices.get(sent.size() % devices.size()).send(address, sent.getLast());
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } finally {
            devices.forEach(UdpPeer::close);
        }
        return sent;
    }
}
