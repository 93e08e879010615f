package dev.usher.gateway.estate.net;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.SimpleHttpHead;
import io.vertx.core.json.JsonObject;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Polls the cluster's status from one gateway's management API every 75 ms, and records each change.
/// *Thread-safe.*
final class ClusterStatusRecorder {

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(75);
    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
    private static final int RESPONSE_TIMEOUT_MILLIS = 5_000;

    private final byte[] request;
    private final int port;
    private final Ticker ticker = Ticker.system();
    private final List<ObservedClusterStatus> statuses = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    /// @param port of the management API on the gateway's loopback address
    ClusterStatusRecorder(int port, String token, String cluster) {
        this.port = port;
        this.request = ("GET /api/v1/clusters/" + cluster + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer "
                        + token + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    /// Polls until closed. Must run on a thread in the gateway's network namespace.
    void run() {
        while (!closed) {
            try (var socket = new Socket()) {
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(RESPONSE_TIMEOUT_MILLIS);
                socket.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), CONNECT_TIMEOUT_MILLIS);
                poll(socket, new BufferedInputStream(socket.getInputStream()));
            } catch (IOException unreachable) {
                LockSupport.parkNanos(INTERVAL_NANOS);
            }
        }
    }

    private void poll(Socket socket, InputStream in) throws IOException {
        while (!closed) {
            long requestMillis = ticker.epochMillis();
            socket.getOutputStream().write(request);
            var head = SimpleHttpHead.read(in);
            if (head == null || head.status() != 200) {
                throw new IOException("no status");
            }
            record(parse(requestMillis, new JsonObject(head.body(in))));
            LockSupport.parkNanos(INTERVAL_NANOS);
        }
    }

    private void record(ObservedClusterStatus status) {
        if (statuses.isEmpty() || !statuses.getLast().sameExceptTime(status)) {
            statuses.add(status);
        }
    }

    private static ObservedClusterStatus parse(long requestMillis, JsonObject cluster) {
        var directors = new HashMap<String, ObservedClusterStatus.ObservedDirector>();
        for (var item : cluster.getJsonArray("directors")) {
            var director = (JsonObject) item;
            var sidecar = director.getJsonObject("sidecar");
            directors.put(
                    director.getString("name"),
                    new ObservedClusterStatus.ObservedDirector(
                            director.getString("state"),
                            "connected".equals(director.getString("connection")),
                            sidecar == null ? "" : sidecar.getString("state")));
        }
        var quorum = cluster.getJsonObject("quorum");
        return new ObservedClusterStatus(
                requestMillis,
                quorum.getInteger("have"),
                quorum.getBoolean("ok"),
                quorum.getBoolean("connected"),
                directors);
    }

    /// The latest status; null before the first response.
    @Nullable
    ObservedClusterStatus latest() {
        return statuses.isEmpty() ? null : statuses.getLast();
    }

    /// All statuses of a period, including the one in force at its start.
    List<ObservedClusterStatus> between(long fromMillis, long toMillis) {
        int first = 0;
        for (int index = 0; index < statuses.size() && statuses.get(index).sinceMillis() <= fromMillis; index++) {
            first = index;
        }
        return statuses.subList(first, statuses.size()).stream()
                .filter(status -> status.sinceMillis() <= toMillis)
                .toList();
    }

    void close() {
        closed = true;
    }
}
