package dev.usher.gateway.upgrade;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/// A Director with the services `http`, `syslog` and `udp`, which keeps all that it receives. *Thread-safe.*
final class MixedEstateDirector implements AutoCloseable {
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final UdpPeer udp = new UdpPeer();
    private final StubDirector http;
    private final StubDirector syslog;

    MixedEstateDirector(String name) {
        this.http = StubDirector.answering(name);
        this.syslog = StubDirector.scripted(
                name,
                connection -> new BufferedReader(
                                new InputStreamReader(connection.socket().getInputStream(), US_ASCII))
                        .lines()
                        .forEach(lines::add));
    }

    /// Its entry in a cluster's `directors`.
    String yaml(int coordinationPort) {
        return "{name: %s, address: 127.0.0.1, port: %d, services: {http: %d, syslog: %d, udp: %d}}"
                .formatted(http.name(), coordinationPort, http.port(), syslog.port(), udp.port());
    }

    /// The paths of its requests that begin with `pathPrefix`, its syslog lines and its datagrams.
    Stream<String> received(String pathPrefix) {
        var paths = http.received().stream()
                .map(request -> request.line().split(" ", 3)[1])
                .filter(path -> path.startsWith(pathPrefix));
        return Stream.concat(paths, Stream.concat(lines.stream(), udp.texts().stream()));
    }

    @Override
    public void close() {
        http.close();
        syslog.close();
        udp.close();
    }
}
