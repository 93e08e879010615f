package dev.usher.interop;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// Four TCP Devices that send numbered messages as rsyslog does: each looks for a close before it writes, and then
/// reconnects. No Device sends a written message again. *Confined to one thread at a time.*
final class SyslogSenders implements AutoCloseable {
    private static final int DEVICES = 4;
    private static final int ATTEMPTS = 10;

    private final Map<Integer, SocketChannel> connections = new HashMap<>();
    private final int port;
    private int sent;

    SyslogSenders(int port) {
        this.port = port;
    }

    /// Lets each Device send `count` messages.
    void send(int count) throws IOException {
        for (int device = 0; device < DEVICES; device++) {
            var lines = new StringBuilder();
            for (int i = 0; i < count; i++) {
                lines.append("<13>Jan  1 00:00:00 host app: port-" + port + "-number-" + sent++ + ";\n");
            }
            write(device, lines.toString());
        }
    }

    private void write(int device, String lines) throws IOException {
        var connection = connections.get(device);
        for (int attempt = 0; connection == null || !tryWrite(connection, lines); attempt++) {
            if (connection != null) {
                connection.close();
            }
            if (attempt == ATTEMPTS) {
                throw new IOException("port " + port + ": " + ATTEMPTS + " closed connections (expected: an open one)");
            }
            connection = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            connections.put(device, connection);
        }
    }

    private static boolean tryWrite(SocketChannel connection, String lines) {
        try {
            connection.configureBlocking(false);
            if (connection.read(ByteBuffer.allocate(1)) < 0) {
                return false;
            }
            connection.configureBlocking(true);
            connection.write(US_ASCII.encode(lines));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    int sent() {
        return sent;
    }

    /// How many messages from number `first` on are not in `stored`.
    long missing(String stored, int first) {
        return Arrays.stream(copies(stored), first, sent)
                .filter(count -> count == 0)
                .count();
    }

    /// How many copies `stored` has beyond the first of each message.
    int repeated(String stored) {
        return Arrays.stream(copies(stored))
                .map(count -> Math.max(0, count - 1))
                .sum();
    }

    private int[] copies(String stored) {
        var copies = new int[sent];
        Pattern.compile("port-" + port + "-number-(\\d+);")
                .matcher(stored)
                .results()
                .forEach(found -> copies[Integer.parseInt(found.group(1))]++);
        return copies;
    }

    @Override
    public void close() throws IOException {
        for (var connection : connections.values()) {
            connection.close();
        }
    }
}
