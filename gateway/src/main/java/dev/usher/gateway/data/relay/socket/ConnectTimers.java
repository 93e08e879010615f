package dev.usher.gateway.data.relay.socket;

import dev.usher.foundation.time.Timers;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// The timeouts of one connect to a Director. A timeout begins anew if the kernel has an answer that the event loop has
/// not read yet.
///
/// Timers run on time while a fleet's sockets wait to be read, and before those sockets after a pause. Netty's own
/// timeouts would then fail requests, and eject a Director that has answered at once. *Confined to one event loop.*
public final class ConnectTimers implements Timers {
    private final EventLoop eventLoop;
    private final Timers timers;

    /// The channels that are waiting for an answer. There can be several, as a host name can have an attempt for
    /// each of its addresses.
    private final List<Channel> waiting = new ArrayList<>(1);

    ConnectTimers(EventLoop eventLoop) {
        this.eventLoop = eventLoop;
        this.timers = Timers.on(eventLoop);
    }

    /// Returns timers for awaiting an answer on the open `channel`. Their timeouts begin anew while the kernel has
    /// unread input for it.
    public static Timers of(Channel channel) {
        var timers = new ConnectTimers(channel.eventLoop());
        timers.waiting.add(channel);
        return timers;
    }

    /// Connects to `address`, and fails with a `ConnectTimeoutException` after `timeout`.
    ///
    /// @param options the bootstrap, in which Netty's own connect timeout must be turned off
    Future<Channel> connect(Bootstrap options, InetSocketAddress address, Duration timeout) {
        var connecting = options.connect(address);
        return limit(
                connecting.channel(),
                connecting,
                timeout,
                () -> new ConnectTimeoutException(
                        "connection timed out after " + timeout.toMillis() + " ms: " + address));
    }

    /// Returns a future that ends as `step` does. If `timeout` passes first, the future fails with `timedOut` and
    /// the channel is closed.
    Future<Channel> limit(Channel channel, Future<?> step, Duration timeout, Supplier<Exception> timedOut) {
        Promise<Channel> result = eventLoop.newPromise();
        waiting.add(channel);
        var deadline = after(timeout, () -> {
            if (result.tryFailure(timedOut.get())) {
                channel.close();
            }
        });
        result.addListener(_ -> {
            waiting.remove(channel);
            deadline.cancel();
        });
        step.addListener(_ -> {
            if (step.isSuccess()) {
                result.trySuccess(channel);
            } else {
                result.tryFailure(step.cause());
            }
        });
        return result;
    }

    /// Schedules `task` as a timeout, which begins anew while an answer is unread. A task without a delay is no
    /// timeout: it just runs, and may be scheduled from any thread.
    @Override
    public ScheduledTask after(Duration delay, Runnable task) {
        return delay.isZero() ? timers.after(delay, task) : new Timeout(delay, task);
    }

    @Override
    public ScheduledTask every(Duration period, Runnable task) {
        return timers.every(period, task);
    }

    private final class Timeout implements ScheduledTask {
        private final Duration delay;
        private final Runnable task;
        private ScheduledTask timer;

        Timeout(Duration delay, Runnable task) {
            this.delay = delay;
            this.task = task;
            this.timer = timers.after(delay, this::expire);
        }

        private void expire() {
            if (waiting.stream().anyMatch(SocketReadiness::hasUnreadEvent)) {
                timer = timers.after(delay, this::expire);
            } else {
                task.run();
            }
        }

        @Override
        public void cancel() {
            timer.cancel();
        }
    }
}
