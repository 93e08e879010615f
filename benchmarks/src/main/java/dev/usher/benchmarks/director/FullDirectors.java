package dev.usher.benchmarks.director;

import dev.usher.foundation.time.Ticker;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.stream.Stream;

/// Two Directors that each work off a fixed rate of bytes, and refuse requests while their queue is too long: by a bare
/// 503, or by UNAVAILABLE in gRPC. They always pass their health checks. *Thread-safe:* each Director is synchronised.
public final class FullDirectors implements FloodedDirectors {
    /// The rule by which a Director refuses requests.
    public enum Limit {
        /// The Director refuses each request that finds at least four seconds of work in the queue.
        STEADY,
        /// The Director checks its queue once a second. If it finds more than two seconds of work, it
        /// refuses all requests with a body until the next check.
        WHOLE_SECONDS
    }

    /// Decides which requests the Directors refuse whatever their load is.
    public interface Fault {
        Fault NONE = (_, _, _) -> false;

        /// Whether the Director with the index `director` refuses a request of `tenant` for `path`.
        boolean refuses(int director, String tenant, String path);
    }

    private volatile Fault fault = Fault.NONE;
    private final Limit limit;
    private final double bytesPerDirector;
    private final TenantLog log = new TenantLog();
    private final List<Integer> ports;

    private final class Director {
        private double queuedBytes;
        private long drainedNanos = Ticker.system().nanos();
        private boolean refusing;

        private double queuedSeconds() {
            long nowNanos = Ticker.system().nanos();
            queuedBytes = Math.max(0, queuedBytes - (nowNanos - drainedNanos) / 1e9 * bytesPerDirector);
            drainedNanos = nowNanos;
            return queuedBytes / bytesPerDirector;
        }

        synchronized void checkQueue() {
            refusing = queuedSeconds() > 2;
        }

        synchronized boolean tryTake(int bytes) {
            boolean full = queuedSeconds() >= 4;
            if (limit == Limit.STEADY ? full : refusing) {
                return false;
            }
            queuedBytes += bytes;
            return true;
        }
    }

    /// Starts both Directors, which listen until `vertx` is closed.
    ///
    /// @param bytesPerSecond how many bytes both Directors together process in a second
    public FullDirectors(Vertx vertx, Limit limit, int bytesPerSecond) {
        this.limit = limit;
        this.bytesPerDirector = bytesPerSecond / 2.0;
        // The first checks are staggered, as two real processes would not check their queues at the
        // same moment.
        this.ports = Stream.of(0, 1).map(index -> start(vertx, index)).toList();
    }

    public void setFault(Fault next) {
        fault = next;
    }

    @Override
    public List<Integer> ports() {
        return ports;
    }

    @Override
    public TenantLog log() {
        return log;
    }

    @Override
    public boolean logsRefusals() {
        return true;
    }

    private int start(Vertx vertx, int index) {
        var director = new Director();
        vertx.setPeriodic(1000L + 400L * index, 1000, _ -> director.checkQueue());
        return vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    boolean taken = body.length() == 0
                            || (!fault.refuses(index, TenantLog.tenantOf(body), request.uri())
                                    && director.tryTake(body.length()));
                    log.add(body, taken);
                    answer(request, taken);
                }))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    private static void answer(HttpServerRequest request, boolean taken) {
        var response = request.response();
        if (!"application/grpc".equals(request.getHeader("content-type"))) {
            response.setStatusCode(taken ? 200 : 503).end();
        } else if (taken) {
            response.putHeader("content-type", "application/grpc")
                    .putTrailer("grpc-status", "0")
                    .end("\0\0\0\0\0");
        } else {
            response.putHeader("content-type", "application/grpc")
                    .putHeader("grpc-status", "14")
                    .end();
        }
    }
}
