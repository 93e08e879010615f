package dev.usher.benchmarks.load;

import dev.usher.foundation.time.Ticker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends the same request at a fixed rate, whether or not the responses keep up.
///
/// Has its own event loop; every window opens new connections. *Confined to the thread that created it.*
public final class OpenLoop implements AutoCloseable {

    private static final Duration CONNECT_TIME = Duration.ofMillis(500);
    private static final Duration GRACE = Duration.ofSeconds(30);

    private final Ticker ticker = Ticker.system();
    private final MultiThreadIoEventLoopGroup group = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final EventLoop loop = group.next();
    private final ByteBuf request;

    /// `request` is a whole HTTP/1.1 request, body included.
    public OpenLoop(byte[] request) {
        this.request = Unpooled.directBuffer().writeBytes(request);
        loop.execute(OpenLoop::disableTimerSlack);
    }

    /// Runs one window and returns its latencies when it has ended.
    public Latencies run(LoadTarget target, int connections, double rate, Duration duration)
            throws InterruptedException {
        return run(target, connections, rate, duration, CONNECT_TIME);
    }

    /// @param connectTime from now to the first request
    public Latencies run(LoadTarget target, int connections, double rate, Duration duration, Duration connectTime)
            throws InterruptedException {
        var start = ticker.nanos() + connectTime.toNanos();
        var window = new OpenLoopWindow(ticker, loop, Arrivals.during(start, rate, duration.toNanos()));
        var openConnections = new ArrayList<LoadConnection>();
        try {
            for (var left = connections; left > 0; left--) {
                var connection = new LoadConnection(request, window);
                target.connect(group, connection);
                openConnections.add(connection);
            }
            loop.execute(() -> openConnections.forEach(window::add));
            loop.execute(window);
            var limit = duration.plus(connectTime).plus(GRACE);
            return window.done().get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException failure) {
            throw new IllegalStateException("window: " + failure.getMessage() + " (expected: to end in time)", failure);
        } finally {
            openConnections.forEach(LoadConnection::close);
        }
    }

    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        request.release();
    }

    /// By default Linux may fire timers of a thread 50 µs late. Where this cannot be changed, the delay
    /// shows in [Latencies#lagP99].
    private static void disableTimerSlack() {
        try {
            var thread = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
            Files.writeString(Path.of("/proc").resolve(thread).resolve("timerslack_ns"), "1");
        } catch (IOException denied) {
            System.err.println("timer slack not changed: " + denied.getMessage());
        }
    }
}
