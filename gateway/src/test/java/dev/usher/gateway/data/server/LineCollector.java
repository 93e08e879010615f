package dev.usher.gateway.data.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.StubDirector;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A syslog Director that records its lines, and closes each connection when it has read it. *Thread-safe.*
final class LineCollector implements AutoCloseable {
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final Set<Socket> used = ConcurrentHashMap.newKeySet();
    private final StubDirector stub = StubDirector.scripted("lines", connection -> read(connection.socket()));

    int port() {
        return stub.port();
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    List<String> await(int count) {
        ConnectionFaults.await(count + " lines have arrived", () -> lines.size() >= count);
        return lines();
    }

    int connectionsWithLines() {
        return used.size();
    }

    private void read(Socket socket) throws IOException {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
        for (var line = in.readLine(); line != null; line = in.readLine()) {
            used.add(socket);
            lines.add(line);
        }
    }

    @Override
    public void close() {
        stub.close();
    }
}
