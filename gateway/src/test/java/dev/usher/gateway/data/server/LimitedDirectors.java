package dev.usher.gateway.data.server;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Directors that each accept a fixed rate of HTTP requests and gRPC calls, with one second's worth ahead. They refuse
/// the rest without a time to wait, and always pass their health checks. A gRPC method whose name ends in `Stream` gets
/// two messages, and an OTLP call is refused by a head alone, as a Collector does it.
/// *Thread-safe:* synchronised.
final class LimitedDirectors implements AutoCloseable {
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final List<Integer> ports = new ArrayList<>();
    private final Ticker time;
    private final int[] rates;
    private final int[] statuses;

    /// For each Director, when the accepted requests would have passed at its steady rate.
    private final long[] passedNanos;

    private int received;
    private Consumer<HttpServerRequest> onRefusal = _ -> {};

    /// @param rates the requests that each Director accepts in a second
    LimitedDirectors(Ticker time, int... rates) {
        this.time = time;
        this.rates = rates.clone();
        this.statuses = new int[rates.length];
        this.passedNanos = new long[rates.length];
        for (int i = 0; i < rates.length; i++) {
            int index = i;
            statuses[i] = 503;
            passedNanos[i] = time.nanos();
            ports.add(vertx.createHttpServer()
                    .requestHandler(request -> request.end().onSuccess(_ -> answer(index, request)))
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort());
        }
    }

    static String name(int index) {
        return "d" + index;
    }

    int port(int index) {
        return ports.get(index);
    }

    TestGatewayOptions addTo(TestGatewayOptions options) {
        for (int i = 0; i < ports.size(); i++) {
            options.director(name(i), port(i));
        }
        return options;
    }

    synchronized void setRate(int index, int rate) {
        rates[index] = rate;
    }

    /// Sets the HTTP status with which one Director refuses.
    synchronized void setStatus(int index, int status) {
        statuses[index] = status;
    }

    /// Sets what happens to each refused request just before it is answered.
    synchronized void onRefusal(Consumer<HttpServerRequest> action) {
        onRefusal = action;
    }

    /// Returns the number of all POST requests so far.
    synchronized int received() {
        return received;
    }

    private synchronized void answer(int index, HttpServerRequest request) {
        boolean accepted = "/health".equals(request.path()) || tryAccept(index);
        received += request.method().equals(HttpMethod.POST) ? 1 : 0;
        if (!accepted) {
            onRefusal.accept(request);
        }
        if (!accepted && request.uri().startsWith("/opentelemetry")) {
            request.response()
                    .putHeader("content-type", "application/grpc")
                    .putHeader("grpc-status", "14")
                    .end();
        } else if ("application/grpc".equals(request.getHeader("content-type"))) {
            request.response()
                    .putHeader("content-type", "application/grpc")
                    .putTrailer("grpc-status", accepted ? "0" : "14")
                    .end("\0\0\0\0\0".repeat(accepted && request.uri().endsWith("Stream") ? 2 : 1));
        } else {
            request.response().setStatusCode(accepted ? 200 : statuses[index]).end(accepted ? "" : "full");
        }
    }

    private boolean tryAccept(int index) {
        long now = time.nanos();
        long aheadNanos = Math.max(0, passedNanos[index] - now);
        if (rates[index] == 0 || aheadNanos > SECOND_NANOS) {
            return false;
        }
        passedNanos[index] = now + aheadNanos + SECOND_NANOS / rates[index];
        return true;
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
