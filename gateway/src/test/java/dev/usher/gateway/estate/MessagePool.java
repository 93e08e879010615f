package dev.usher.gateway.estate;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.StubDirectorConnection;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Two collectors for syslog by TCP or for datagrams, and a Device that sends to them through a listener. The pool and
/// the listener are named after the protocol. *Confined to the test's thread.*
final class MessagePool implements AutoCloseable {
    private static final String MESSAGE = "<13>1 - host app - - - hello\n";

    private final String protocol;
    private final int listenerPort = new LocalPorts().findFree();
    private final AtomicInteger lines = new AtomicInteger();
    private final List<StubDirector> streamCollectors =
            List.of(StubDirector.scripted("one", this::countLines), StubDirector.scripted("two", this::countLines));
    private final List<UdpPeer> datagramCollectors = List.of(new UdpPeer(), new UdpPeer());

    /// @param protocol `syslog` or `udp`
    MessagePool(String protocol) {
        this.protocol = protocol;
    }

    /// The pool as an item of `clusters`.
    String clusterYaml() {
        var ports = protocol.equals("udp")
                ? datagramCollectors.stream().map(UdpPeer::port).toList()
                : streamCollectors.stream().map(StubDirector::port).toList();
        return ("{name: %1$s, type: pool, health: {check: none}, directors: ["
                        + "{name: %1$s-1, address: 127.0.0.1, services: {default: %2$d}},"
                        + " {name: %1$s-2, address: 127.0.0.1, services: {default: %3$d}}]}")
                .formatted(protocol, ports.getFirst(), ports.getLast());
    }

    /// The listener as an item of `listeners`.
    String listenerYaml() {
        return "{name: %1$s, protocol: %1$s, address: '127.0.0.1:%2$d', target: {cluster: %1$s}}"
                .formatted(protocol, listenerPort);
    }

    /// Sends messages from a new source port, and waits until the collectors have them.
    void send(int count) {
        int expected = received() + count;
        var listener = new InetSocketAddress(InetAddress.getLoopbackAddress(), listenerPort);
        if (protocol.equals("udp")) {
            try (var device = new UdpPeer()) {
                IntStream.range(0, count).forEach(_ -> device.send(listener, MESSAGE));
            }
        } else {
            try (var device = new Socket(listener.getAddress(), listenerPort)) {
                device.getOutputStream().write(MESSAGE.repeat(count).getBytes(UTF_8));
            } catch (IOException problem) {
                throw new UncheckedIOException(problem);
            }
        }
        Eventually.holds("the messages arrive", ScriptedRolloutRun.LIMIT, () -> received() >= expected);
    }

    private int received() {
        return lines.get()
                + datagramCollectors.stream()
                        .mapToInt(each -> each.received().size())
                        .sum();
    }

    private void countLines(StubDirectorConnection connection) throws IOException {
        var reader =
                new BufferedReader(new InputStreamReader(connection.socket().getInputStream(), UTF_8));
        while (reader.readLine() != null) {
            lines.incrementAndGet();
        }
    }

    @Override
    public void close() {
        streamCollectors.forEach(StubDirector::close);
        datagramCollectors.forEach(UdpPeer::close);
    }
}
