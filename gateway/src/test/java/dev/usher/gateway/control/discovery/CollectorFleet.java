package dev.usher.gateway.control.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.Sockets;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.parsetools.RecordParser;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Collectors for HTTP, gRPC and syslog at 127.0.8.1 and up, all with the same ports, and one sender of each protocol.
final class CollectorFleet implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(60);

    final int httpPort = FreePorts.reserveConsecutive(1);
    final int syslogPort = FreePorts.reserveConsecutive(1);
    /// Such as `grpc 3`, once the third collector has had a call.
    final Set<String> reached = ConcurrentHashMap.newKeySet();
    /// The responses to `/held`, which the test ends.
    final Queue<HttpServerResponse> held = new ConcurrentLinkedQueue<>();
    final AtomicInteger rounds = new AtomicInteger();

    private static final int MESSAGES_PER_ROUND = 20;
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final BitSet messages = new BitSet();
    private volatile boolean sending;

    CollectorFleet(int count) {
        for (int i = 1; i <= count; i++) {
            int number = i;
            vertx.createHttpServer()
                    .requestHandler(request -> answer(request, number))
                    .listen(httpPort, "127.0.8." + i)
                    .await();
            vertx.createNetServer()
                    .connectHandler(socket -> socket.handler(RecordParser.newDelimited("\n", line -> {
                        reached.add("syslog " + number);
                        synchronized (messages) {
                            messages.set(Integer.parseInt(line.toString().substring("<13>".length())));
                        }
                    })))
                    .listen(syslogPort, "127.0.8." + i)
                    .await();
        }
    }

    private void answer(HttpServerRequest request, int number) {
        if ("/held".equals(request.path())) {
            held.add(request.response());
        } else if (request.version() == HttpVersion.HTTP_2) {
            reached.add("grpc " + number);
            request.response()
                    .putHeader("content-type", "application/grpc")
                    .putTrailer("grpc-status", "0")
                    .end("\0\0\0\0\0");
        } else {
            reached.add("http " + number);
            request.response().end();
        }
    }

    /// Sends on one connection for each protocol. Closing the result asserts that nothing failed or is missing.
    AutoCloseable send(int agentPort, int devicePort) {
        sending = true;
        var sender = new FutureTask<>(() -> sendUntilStopped(agentPort, devicePort));
        Thread.startVirtualThread(sender);
        return () -> {
            sending = false;
            int sent = sender.get();
            Eventually.holds("all messages have arrived", LIMIT, () -> {
                synchronized (messages) {
                    return messages.cardinality() == sent;
                }
            });
        };
    }

    private int sendUntilStopped(int agentPort, int devicePort) throws IOException {
        try (var http = RawClient.connect(agentPort);
                var grpc = RawHttp2Connection.connect(agentPort);
                var device = Sockets.connect(devicePort)) {
            grpc.windowUpdate(0, 1 << 30);
            for (int stream = 1; sending; stream += 2) {
                assertThat(http.post("/v1/logs", "event").status()).isEqualTo(200);
                assertThat(grpc.request(stream, "POST", "/logs/Export", true, "content-type: application/grpc")
                                .response(stream)
                                .trailers())
                        .containsEntry("grpc-status", "0");
                int first = rounds.getAndIncrement() * MESSAGES_PER_ROUND;
                Sockets.write(
                        device,
                        IntStream.range(first, first + MESSAGES_PER_ROUND)
                                .mapToObj(n -> "<13>" + n + "\n")
                                .collect(Collectors.joining()));
            }
            return rounds.get() * MESSAGES_PER_ROUND;
        }
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
