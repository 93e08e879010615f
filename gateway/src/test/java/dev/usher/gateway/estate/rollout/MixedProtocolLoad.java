package dev.usher.gateway.estate.rollout;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.InvalidStatusException;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Agents that send numbered events to one cluster through each gateway, by HTTP/1.1, gRPC streams and WebSocket.
/// They repeat an event only after 502, 503, 504 or UNAVAILABLE, or when the test has killed or frozen their peer.
/// A WebSocket that a drain closes repeats nothing. *Thread-safe.*
final class MixedProtocolLoad implements AutoCloseable {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int EVENTS_PER_CALL = 8;
    private static final int WEBSOCKETS_PER_GATEWAY = 5;
    private static final int SERVICE_RESTART = 1012;
    private static final AtomicLong NUMBERS = new AtomicLong();
    private static final ServiceMethod<Buffer, Buffer> SEND = ServiceMethod.client(
            ServiceName.create("test.Events"), "Send", GrpcMessageEncoder.IDENTITY, GrpcMessageDecoder.IDENTITY);

    enum Protocol {
        HTTP,
        GRPC,
        WEBSOCKET
    }

    enum Outcome {
        OK,
        RETRYABLE,
        GATEWAY_LOST,
        ERROR
    }

    private record Exchange(Protocol protocol, Outcome outcome) {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final GrpcClient grpc = GrpcClient.client(vertx);
    private final List<Thread> threads = new ArrayList<>();
    private final Set<String> events = ConcurrentHashMap.newKeySet();
    private final Queue<Exchange> exchanges = new ConcurrentLinkedQueue<>();
    private final Queue<String> errors = new ConcurrentLinkedQueue<>();
    private final String authorization;
    private volatile boolean directorsMayDie;
    private volatile boolean endlessCalls;
    private volatile boolean repeatsNotFound;
    private volatile boolean finishing;

    MixedProtocolLoad(List<RestartableGateway> gateways, String cluster) {
        this(gateways, cluster, "unchecked");
    }

    MixedProtocolLoad(List<RestartableGateway> gateways, String cluster, String token) {
        authorization = "Bearer " + token;
        var protocols = new ArrayList<>(List.of(Protocol.HTTP, Protocol.GRPC));
        protocols.addAll(Collections.nCopies(WEBSOCKETS_PER_GATEWAY, Protocol.WEBSOCKET));
        for (var gateway : gateways) {
            for (var protocol : protocols) {
                threads.add(Thread.ofVirtual().start(new Agent(gateway, gateway.port(cluster), protocol)::run));
            }
        }
    }

    /// While this is set, 1012 may mean a lost Director, so WebSockets repeat what was not acknowledged.
    void setDirectorsMayDie(boolean mayDie) {
        directorsMayDie = mayDie;
    }

    /// For a release that answers 404, so that the audit can still demand every event.
    void repeatAfterNotFound() {
        repeatsNotFound = true;
    }

    void keepGrpcCallsOpen() {
        endlessCalls = true;
    }

    /// Lets the Agents finish, and returns all events that they have created.
    Set<String> finish() {
        finishing = true;
        Eventually.holds(
                "all events are sent",
                RolloutEstate.LIMIT,
                () -> threads.stream().noneMatch(Thread::isAlive));
        return new HashSet<>(events);
    }

    /// The errors that a client should not retry.
    List<String> errors() {
        return List.copyOf(errors);
    }

    long count(Protocol protocol, Outcome outcome) {
        return exchanges.stream()
                .filter(new Exchange(protocol, outcome)::equals)
                .count();
    }

    @Override
    public String toString() {
        var counts = new TreeMap<String, Integer>();
        exchanges.forEach(exchange -> counts.merge(exchange.protocol + " " + exchange.outcome, 1, Integer::sum));
        return events.size() + " events in " + counts;
    }

    @Override
    public void close() {
        finishing = true;
        threads.forEach(Thread::interrupt);
        http.shutdownNow();
        vertx.close().await();
    }

    private final class Agent {
        private final RestartableGateway gateway;
        private final int port;
        private final Protocol protocol;
        private final Queue<String> toRepeat = new ArrayDeque<>();
        private final Set<String> unacknowledged = ConcurrentHashMap.newKeySet();

        Agent(RestartableGateway gateway, int port, Protocol protocol) {
            this.gateway = gateway;
            this.port = port;
            this.protocol = protocol;
        }

        void run() {
            while (hasEvents() && !Thread.currentThread().isInterrupted()) {
                exchange();
                toRepeat.addAll(unacknowledged);
                unacknowledged.clear();
                LockSupport.parkNanos(gateway.isUp() ? PAUSE_NANOS : 10 * PAUSE_NANOS);
            }
        }

        private void exchange() {
            long start = Ticker.system().nanos();
            try {
                var outcome = switch (protocol) {
                    case HTTP -> post();
                    case GRPC -> call();
                    case WEBSOCKET -> useWebSocket(start);
                };
                exchanges.add(new Exchange(protocol, outcome));
            } catch (RuntimeException failure) {
                var outcome = switch (failure.getCause()) {
                    case InvalidStatusException status -> ofGrpc(status.actualStatus());
                    case WebSocketHandshakeException refused ->
                        ofHttp(refused.getResponse().statusCode());
                    case null, default -> gateway.wasUpSince(start) ? error(failure) : Outcome.GATEWAY_LOST;
                };
                exchanges.add(new Exchange(protocol, outcome));
            }
        }

        private boolean hasEvents() {
            return !finishing || !toRepeat.isEmpty();
        }

        private String nextEvent() {
            var event = toRepeat.isEmpty() ? Long.toString(NUMBERS.incrementAndGet()) : toRepeat.remove();
            events.add(event);
            unacknowledged.add(event);
            return event;
        }

        private Outcome post() {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/events"))
                    .header("Authorization", authorization)
                    .POST(HttpRequest.BodyPublishers.ofString(nextEvent()))
                    .build();
            return ofHttp(
                    http.sendAsync(request, BodyHandlers.discarding()).join().statusCode());
        }

        private Outcome call() {
            var request = future(grpc.request(SocketAddress.inetSocketAddress(port, "127.0.0.1"), SEND))
                    .join();
            request.headers().set("authorization", authorization);
            var status = future(request.response().compose(response -> {
                response.handler(message -> unacknowledged.remove(Long.toString(message.getLong(0))));
                return response.end().map(_ -> response.status());
            }));
            try {
                for (int sent = 0; (sent < EVENTS_PER_CALL || endlessCalls && !finishing) && !status.isDone(); sent++) {
                    request.write(Buffer.buffer().appendLong(Long.parseLong(nextEvent())));
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
                request.end();
            } catch (IllegalStateException _) {
                // The gateway has ended the call; its status says why.
            }
            return ofGrpc(status.join());
        }

        private Outcome useWebSocket(long start) {
            var listener = new AcknowledgementListener(unacknowledged);
            var uri = URI.create("ws://127.0.0.1:" + port + "/socket");
            var socket = http.newWebSocketBuilder()
                    .header("Authorization", authorization)
                    .buildAsync(uri, listener)
                    .join();
            try {
                // The last event follows the gateway's close frame, like one that was on its way by then.
                boolean last = false;
                while (!last) {
                    LockSupport.parkNanos(2 * PAUSE_NANOS);
                    last = listener.closeCode.isDone() || !hasEvents();
                    socket.sendText(nextEvent(), true).join();
                }
                socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
            } catch (CompletionException failure) {
                if (!directorsMayDie) {
                    throw failure;
                }
            }
            int code = listener.closeCode.join();
            if (!gateway.wasUpSince(start)) {
                return Outcome.GATEWAY_LOST;
            }
            if (code != SERVICE_RESTART) {
                return code == WebSocket.NORMAL_CLOSURE ? delivered() : error(code);
            }
            if (!directorsMayDie) {
                unacknowledged.clear();
            }
            return Outcome.RETRYABLE;
        }

        private Outcome ofHttp(int status) {
            return switch (status) {
                case 200 -> delivered();
                case 502, 503, 504 -> Outcome.RETRYABLE;
                case 404 -> repeatsNotFound ? Outcome.RETRYABLE : error(status);
                default -> error(status);
            };
        }

        private Outcome ofGrpc(GrpcStatus status) {
            if (status == GrpcStatus.OK) {
                return delivered();
            }
            return status == GrpcStatus.UNAVAILABLE ? Outcome.RETRYABLE : error(status);
        }

        private Outcome delivered() {
            unacknowledged.clear();
            return Outcome.OK;
        }

        private Outcome error(Object cause) {
            errors.add(protocol + " through " + gateway.name() + ": " + cause);
            unacknowledged.clear();
            return Outcome.ERROR;
        }
    }

    private static <T> CompletableFuture<T> future(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture();
    }

    private static final class AcknowledgementListener implements WebSocket.Listener {
        private final CompletableFuture<Integer> closeCode = new CompletableFuture<>();
        private final StringBuilder message = new StringBuilder();
        private final Set<String> unacknowledged;

        AcknowledgementListener(Set<String> unacknowledged) {
            this.unacknowledged = unacknowledged;
        }

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            message.append(text);
            if (last) {
                unacknowledged.remove(message.toString());
                message.setLength(0);
            }
            socket.request(1);
            return CompletableFuture.completedFuture(true);
        }

        /// The Agent answers the close frame itself.
        @Override
        public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            closeCode.complete(code);
            return new CompletableFuture<>();
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            closeCode.completeExceptionally(error);
        }
    }
}
