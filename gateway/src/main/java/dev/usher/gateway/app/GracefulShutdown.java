package dev.usher.gateway.app;

import static dev.usher.gateway.data.loop.HandshakeQueue.FIRST_REQUEST_TIME;

import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.app.reload.DataPlaneListeners;
import dev.usher.gateway.app.takeover.LostMessages;
import dev.usher.gateway.core.config.process.GatewayProcessSettings;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.net.ServerSockets;
import dev.usher.gateway.data.observability.GatewayMeters;
import dev.usher.gateway.data.server.DataPlane;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Shuts a gateway down without losing requests: it is no longer ready, its responses close their
/// connections, it stops listening, exchanges in flight finish, and only those that exceed the deadline are
/// cut.
final class GracefulShutdown {

    private static final System.Logger LOG = System.getLogger(GracefulShutdown.class.getName());
    private static final Duration DISCONNECT_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration FIRST_REPORT_TIME = Duration.ofSeconds(1);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
    private static final int RECONNECTS_AT_ONCE = 16;
    private static final long RECONNECT_MILLIS = 30;
    private static final long SPREAD_MILLIS_MAX = 3000;

    private final GatewayProcessSettings settings;
    private final DataPlane dataPlane;
    private final DataPlaneListeners listeners;
    private final ServerSockets sockets;
    private final Ticker ticker;
    private final Timers timers;
    private final GatewayMeters meters;
    private volatile LostMessages lostBefore = new LostMessages(Map.of());
    private volatile boolean hasBegun;
    private volatile boolean replaced;
    private volatile Duration spread = Duration.ZERO;

    GracefulShutdown(StartupContext context, DataPlane dataPlane, DataPlaneListeners listeners, GatewayMeters meters) {
        this.settings = context.configuration().gateway();
        this.dataPlane = dataPlane;
        this.listeners = listeners;
        this.sockets = context.startupSockets().sockets();
        this.ticker = context.ticker();
        this.timers = context.timers();
        this.meters = meters;
    }

    /// Whether the shutdown has begun, so that the gateway is not ready.
    boolean hasBegun() {
        return hasBegun;
    }

    /// Whether another process has taken over from this one. The gateway then counts as ready, whichever of the
    /// two processes is asked.
    boolean isReplaced() {
        return replaced;
    }

    /// Returns the longest time that [#run] waits for load balancers and clients. After a takeover it may wait
    /// a few seconds longer, to spread the closing of connections.
    Duration limit() {
        return settings.notReadyPeriod()
                .plus(settings.drainTimeout())
                .plus(FIRST_REQUEST_TIME)
                .plus(DISCONNECT_TIMEOUT);
    }

    /// Stops accepting, and leaves new connections and datagrams to the process that has taken over. Returns
    /// when the connections that were accepted last have had time to send a request; [#run] must follow.
    ///
    /// @param meanwhile an action that runs as soon as nothing is accepted any more
    void giveWay(Runnable meanwhile) {
        replaced = true;

        lostBefore = LostMessages.read(meters);
        sockets.stopAccepting();
        listeners.stopListening();

        spread = reconnectTime();
        dataPlane.beginShutdown(spread);
        meanwhile.run();
        pause(FIRST_REQUEST_TIME);
    }

    /// Returns the time over which the closing of client connections is spread in a takeover, which grows with
    /// their number. The successor would keep requests waiting if it got the handshakes of all busy connections
    /// at once.
    private Duration reconnectTime() {
        int connections = dataPlane
                .downstreamConnections()
                .orTimeout(1, TimeUnit.SECONDS)
                .exceptionally(_ -> Integer.MAX_VALUE)
                .join();
        return Duration.ofMillis(
                Math.clamp((connections - RECONNECTS_AT_ONCE) * RECONNECT_MILLIS, 0, SPREAD_MILLIS_MAX));
    }

    /// Runs the whole shutdown, from reporting "not ready" to closing the spools, and blocks until it is
    /// complete.
    void run() {
        hasBegun = true;
        if (!replaced) {
            lostBefore = LostMessages.read(meters);
            if (settings.notReadyPeriod().isZero()) {
                // Agents reconnect as soon as responses close their connections. The closing port would reset those
                // that it has not accepted yet, whereas a closed port refuses them before they have sent anything.
                listeners.stopListening();
            }
            dataPlane.beginShutdown(Duration.ZERO);
        }
        LOG.log(
                System.Logger.Level.INFO,
                replaced
                        ? "shutting down: replaced, waiting {0} for open connections to send their last request"
                        : "shutting down: not ready, waiting {0} for load balancers to notice",
                DurationAndSizeFormat.format(settings.notReadyPeriod().plus(spread)));
        pause(settings.notReadyPeriod().plus(spread));
        listeners.stopListening();
        if (!replaced) {
            awaitFirstRequests();
        }
        dataPlane.announceCut(settings.drainTimeout());
        var left = settings.drainTimeout().minus(awaitHandshakes());
        dataPlane.closeIdleDownstream();
        boolean finished = awaitInFlight(left);
        dataPlane.cutOpeningConnections().join();
        int cut = finished ? 0 : dataPlane.cutAll().join();
        dataPlane.closeIdleDownstream();
        boolean disconnected = becomesZero(dataPlane::downstreamConnections, DISCONNECT_TIMEOUT);
        dataPlane.spools().close();
        dataPlane.overview().measureNow();
        var lost = LostMessages.read(meters).since(lostBefore);
        var losses = describe(lost);
        LOG.log(
                losses.isEmpty() ? System.Logger.Level.INFO : System.Logger.Level.WARNING,
                "shutdown complete: {0} requests cut{1}{2}{3}",
                cut,
                losses,
                describeQuietDevices(sum(lost, Count.NEXT_POSSIBLY_LOST)),
                disconnected ? "" : ", some connections still open");
    }

    /// Closes listeners and spools after a failed start, and cuts all exchanges without waiting for them to
    /// finish.
    void abort() {
        listeners.stopListening();
        dataPlane.cutAll().join();
        dataPlane.spools().close();
    }

    /// Waits until no connection is queued for a TLS handshake, and returns how long that took. After half of
    /// the drain timeout it cuts the connections that are still opening, as the other half is kept for the
    /// exchanges.
    private Duration awaitHandshakes() {
        var limit = settings.drainTimeout().dividedBy(2);
        long startNanos = ticker.nanos();
        if (!becomesZero(dataPlane::connectionsDelayedByHandshakes, limit)) {
            dataPlane.cutOpeningConnections().join();
        }
        return Duration.ofNanos(Math.min(ticker.nanos() - startNanos, limit.toNanos()));
    }

    /// Waits up to `limit` until nothing is in flight, and returns whether that happened. It logs what it waits
    /// for if that takes more than a moment.
    private boolean awaitInFlight(Duration limit) {
        var left = limit;
        var period = FIRST_REPORT_TIME;
        while (!becomesZero(dataPlane::inFlight, left.compareTo(period) < 0 ? left : period)) {
            left = left.minus(period);
            if (!left.isPositive()) {
                return false;
            }
            LOG.log(
                    System.Logger.Level.INFO,
                    "shutting down: waiting up to {0} more for {1}",
                    DurationAndSizeFormat.format(left),
                    describeInFlight());
            period = REPORT_INTERVAL;
        }
        return true;
    }

    private String describeInFlight() {
        var text = new StringBuilder("open requests, connections and sessions (")
                .append(dataPlane
                        .inFlight()
                        .thenApply(String::valueOf)
                        .completeOnTimeout("unknown", 1, TimeUnit.SECONDS)
                        .join())
                .append(')');
        meters.messageCounters().forEach((listener, counters) -> {
            long waiting = counters.balance().waiting();
            if (waiting > 0) {
                text.append(", and for a Director to take ")
                        .append(TrafficUnit.MESSAGES.of(waiting))
                        .append(" of ")
                        .append(listener);
            }
        });
        return text.toString();
    }

    /// Returns the part of the shutdown's log line that counts lost messages, or an empty text if none were
    /// lost.
    private static String describe(LostMessages lost) {
        long dropped = sum(lost, Count.DROPPED);
        long unconfirmed = sum(lost, Count.POSSIBLY_LOST);
        return dropped + unconfirmed == 0
                ? ""
                : ", %s messages given up (%s lost, %s possibly lost)"
                        .formatted(dropped + unconfirmed, dropped, unconfirmed);
    }

    private static String describeQuietDevices(long connections) {
        return connections == 0
                ? ""
                : ", %s quiet Devices did not close their connection (the next message of each is possibly lost)"
                        .formatted(connections);
    }

    private static long sum(LostMessages lost, Count outcome) {
        return lost.counts().entrySet().stream()
                .filter(count -> count.getKey().outcome() == outcome)
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /// Waits briefly, so that newly accepted connections can send their first request. Clients repeat a request
    /// that finds a reused connection closed, but not one that fails on a new connection.
    private void awaitFirstRequests() {
        if (sockets.hasInherited()) {
            // With systemd's sockets a restart refuses nobody, so authorised TCP connections get this time too.
            pause(FIRST_REQUEST_TIME);
        } else {
            becomesZero(dataPlane::connectionsAwaitingFirstRequest, FIRST_REQUEST_TIME);
        }
    }

    private void pause(Duration time) {
        if (time.isPositive()) {
            var elapsed = new CompletableFuture<Void>();
            timers.after(time, () -> elapsed.complete(null));
            elapsed.join();
        }
    }

    private boolean becomesZero(Supplier<CompletableFuture<Integer>> count, Duration limit) {
        return new BlockingWait(timers).await(() -> count.get().thenApply(number -> number == 0), limit);
    }
}
