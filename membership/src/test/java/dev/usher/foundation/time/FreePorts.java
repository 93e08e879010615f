package dev.usher.foundation.time;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reserves ports for servers that cannot bind port 0: their port must be known before they start, stay the same
/// after a restart, or refuse connections after their end.
///
/// The kernel holds each port until this JVM ends, on all addresses, for a socket that is bound but does not listen.
/// So connections are refused, no other socket is given the port, and no other JVM can reserve it. A server that sets
/// `SO_REUSEADDR`, as servers on Linux do, can still listen there, any number of times.
///
/// The same number is reserved for UDP. Linux has no way to hold a UDP port for another socket, so the ports lie
/// below 32768, where its default range for automatic ports begins.
///
/// Nothing here listens in order to test a port. While any thread starts a process, the child has a copy of every
/// socket, and a listener that is closed in that moment keeps its port a little longer. *Thread-safe.*
public final class FreePorts {

    private static final int FIRST = 23_000;
    private static final int LAST = 32_000;
    private static final int ATTEMPTS = 1_000;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final Random RANDOM = new Random();
    private static final Map<Integer, Socket> HELD = new HashMap<>();

    private FreePorts() {}

    /// Returns the first of `count` reserved ports in a row.
    public static int reserveConsecutive(int count) {
        return reserveWithOffset(IntStream.range(0, count).boxed().toList());
    }

    /// Adds one offset to all of `ports`, reserves the sums, and returns the offset.
    public static synchronized int reserveWithOffset(List<Integer> ports) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int offset = RANDOM.nextInt(FIRST - Collections.min(ports), LAST - Collections.max(ports));
            if (holdAll(ports.stream().map(port -> port + offset).toList())) {
                return offset;
            }
        }
        throw new IllegalStateException(
                "ports: " + ports + " (expected: free with some offset, between " + FIRST + " and " + LAST + ")");
    }

    public static synchronized boolean isReserved(int port) {
        return HELD.containsKey(port);
    }

    /// Waits until a reserved port whose listener was closed refuses connections and can be bound again.
    public static void awaitTcpClosed(int port) {
        Eventually.holds("nothing listens on TCP port " + port, CLOSE_TIMEOUT, () -> !hasListener(port));
    }

    /// Waits until a reserved port whose UDP socket was closed refuses datagrams and can be bound again.
    public static void awaitUdpClosed(int port) {
        Eventually.holds(
                "UDP port " + port + " is closed",
                CLOSE_TIMEOUT,
                () -> !udpPorts().contains(port));
    }

    private static boolean holdAll(List<Integer> ports) {
        // A sidecar also claims the port after its own, so a file with two neighbours would be refused.
        if (ports.stream().anyMatch(port -> isReserved(port - 1) || isReserved(port + 1))
                || !Collections.disjoint(ports, udpPorts())) {
            return false;
        }
        var sockets = new HashMap<Integer, Socket>();
        try {
            for (int port : ports) {
                var socket = new Socket();
                sockets.put(port, socket);
                // Only a socket that is alone on its port can be bound without the option.
                socket.setReuseAddress(false);
                socket.bind(new InetSocketAddress(port));
                socket.setReuseAddress(true);
            }
            HELD.putAll(sockets);
            return true;
        } catch (BindException _) {
            sockets.values().forEach(FreePorts::close);
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean hasListener(int port) {
        try (var probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(port));
            return false;
        } catch (BindException _) {
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<Integer> udpPorts() {
        return Stream.of(Path.of("/proc/net/udp"), Path.of("/proc/net/udp6"))
                .filter(Files::exists)
                .flatMap(FreePorts::rows)
                .map(row -> row.strip().split("[: ]+", 4)[2])
                .map(port -> Integer.parseInt(port, 16))
                .collect(Collectors.toSet());
    }

    /// Each begins as `12: 0100007F:59D8`, with the local address and port.
    private static Stream<String> rows(Path table) {
        try {
            return Files.readAllLines(table).stream().skip(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
