package dev.usher.gateway.data.relay.http;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.exchange.RejectionCause;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// The client connections of one event loop, with the buffers that they share. *Confined
/// to one event loop.*
///
/// Timeouts are checked periodically for all connections, so a request needs no timer.
public final class HttpEventLoopState {

    /// Time between the ends of two WebSockets that need not end at once.
    private static final long CLOSE_PACE_NANOS = Duration.ofMillis(5).toNanos();

    /// Heads that are kept for reuse.
    private static final int SPARE_HEADS_MAX = 256;

    /// The head that is being parsed.
    HttpHead requestHead = new HttpHead(true);

    private final ArrayDeque<HttpHead> spareHeads = new ArrayDeque<>();
    final HttpHead responseHead = new HttpHead(false);
    final HttpHead requestTrailer = new HttpHead(true);
    final HttpHead responseTrailer = new HttpHead(false);
    final Http2HeadBuilder headBuilder;

    /// The header block that is compared with earlier ones of its connection.
    final byte[] headerBlock = new byte[RepeatedHeaderBlocks.BLOCK_BYTES_MAX];

    final HpackWriter hpackWriter = new HpackWriter();
    /// For the fields that the gateway adds to a request.
    final ByteBuf addedFields = Unpooled.buffer(512);

    final Http2FlushQueue http2FlushQueue = new Http2FlushQueue();
    final UnusualRequestDetector unusualRequests = new UnusualRequestDetector();
    final AccessTokenExtractor credential = new AccessTokenExtractor();
    public final UnfinishedInputBudget unfinishedInput;
    final BodyCopyBudget bodyCopies;
    final RandomGenerator random;
    final Ticker ticker;

    private long lastNanos;

    private final ArrayList<Registration> connections = new ArrayList<>();

    /// How many bytes of one HTTP/2 connection may wait for slow Directors.
    int heldBytesMax;

    private int awaitingProxyHeader;
    private long pendingBytes;
    private long reportedPendingBytes;

    /// With a budget for copies of its own, as large as `heldBytesMax`.
    HttpEventLoopState(Ticker ticker, RandomGenerator random, int heldBytesMax) {
        this(ticker, random, heldBytesMax, new BodyCopyBudget(heldBytesMax, () -> true));
    }

    public HttpEventLoopState(Ticker ticker, RandomGenerator random, int heldBytesMax, BodyCopyBudget bodyCopies) {
        this.bodyCopies = bodyCopies;
        this.ticker = ticker;
        this.random = random;
        this.heldBytesMax = heldBytesMax;
        this.unfinishedInput = new UnfinishedInputBudget(heldBytesMax);
        this.headBuilder = new Http2HeadBuilder(random);
        this.lastNanos = ticker.nanos();
    }

    /// Reads the clock; every handler does so when it begins to read, so that [#lastNanos] is exact enough for
    /// timeouts.
    long readClock() {
        lastNanos = ticker.nanos();
        return lastNanos;
    }

    /// When the clock was read last: at the beginning of the current event, or for a rare one up to 100 ms ago, when
    /// timeouts were checked. Reading it a dozen times for each request would take 5 % of the CPU time.
    public long lastNanos() {
        return lastNanos;
    }

    /// Gives the head that was parsed last to its exchange, which returns it with [#recycle].
    HttpHead takeRequestHead() {
        var taken = requestHead;
        var spare = spareHeads.pollLast();
        requestHead = spare == null ? new HttpHead(true) : spare;
        return taken;
    }

    /// Takes back the head of an ended exchange.
    void recycle(HttpHead head) {
        if (head.hasFullSize() && spareHeads.size() < SPARE_HEADS_MAX) {
            spareHeads.addLast(head);
        }
    }

    /// Closes connections and ends exchanges whose timeout expired; to be called a few times a second.
    ///
    /// @param memoryShort whether buffer memory is short, so that clients which do not read get less time
    /// @param newHeldBytesMax how many bytes of one connection may wait for slow Directors
    public void checkTimeouts(boolean memoryShort, int newHeldBytesMax) {
        heldBytesMax = newHeldBytesMax;
        long now = readClock();
        pendingBytes = 0;
        forEachConnection(connection -> {
            pendingBytes += connection.pendingBytes();
            connection.checkTimeout(now, memoryShort);
        });
    }

    /// Change of the bytes in buffers, as of the last timeout check, since the previous call.
    public long takePendingBytesChange() {
        long difference = pendingBytes - reportedPendingBytes;
        reportedPendingBytes = pendingBytes;
        return difference;
    }

    public void closeIdle() {
        forEachConnection(ClientConnection::closeWhenIdle);
    }

    /// The same for the connections whose callbacks pass `filter`.
    public void closeIdle(Predicate<HttpRelayCallbacks> filter) {
        connections.stream()
                .filter(registration -> filter.test(registration.callbacks))
                .toList()
                .forEach(registration -> registration.connection.closeWhenIdle());
    }

    /// Calls `action` with each connection; it may close that one.
    private void forEachConnection(Consumer<ClientConnection> action) {
        for (int i = connections.size() - 1; i >= 0; i--) {
            action.accept(connections.get(i).connection);
        }
    }

    /// The exchanges in flight.
    ///
    /// Finding those of a token or a Director walks all connections: rare, where an index would cost every
    /// exchange.
    public List<HttpExchange> liveExchanges() {
        var live = new ArrayList<HttpExchange>();
        for (var registration : connections) {
            registration.connection.forEachExchange(exchange -> {
                if (exchange.isLive()) {
                    live.add(exchange);
                }
            });
        }
        return live;
    }

    /// Cuts the exchanges in flight that match `filter`, and returns how many.
    public int cut(Predicate<HttpExchange> filter, RejectionCause cause) {
        var matching = liveExchanges().stream().filter(filter).toList();
        matching.forEach(exchange -> exchange.cut(cause));
        return matching.size();
    }

    /// Closes the WebSockets that match `filter`: slowly, so that their clients do not all reconnect at once.
    public void closeWebSockets(Predicate<HttpExchange> filter, RejectionCause cause) {
        long delayNanos = 0;
        for (var exchange : liveExchanges()) {
            if (exchange.isWebSocket() && filter.test(exchange)) {
                exchange.cutAfter(delayNanos, cause);
                delayNanos += CLOSE_PACE_NANOS;
            }
        }
    }

    public int connections() {
        return connections.size();
    }

    /// Counts connections that have no HTTP handler yet, so that a shutdown waits for their first request too.
    public void addAwaitingProxyHeader(int change) {
        awaitingProxyHeader += change;
    }

    public int connectionsAwaitingFirstRequest() {
        return awaitingProxyHeader
                + (int) connections.stream()
                        .filter(registration -> registration.connection.awaitsFirstRequest())
                        .count();
    }

    /// The place of a connection in the list.
    static final class Registration {

        private final ClientConnection connection;
        private final HttpRelayCallbacks callbacks;
        private int index;

        private Registration(ClientConnection connection, HttpRelayCallbacks callbacks, int index) {
            this.callbacks = callbacks;
            this.connection = connection;
            this.index = index;
        }
    }

    Registration add(ClientConnection connection, HttpRelayCallbacks callbacks) {
        var registration = new Registration(connection, callbacks, connections.size());
        connections.add(registration);
        return registration;
    }

    /// Moves the last connection to the free place in the list.
    void remove(Registration registration) {
        var last = connections.removeLast();
        if (!last.equals(registration)) {
            connections.set(registration.index, last);
            last.index = registration.index;
        }
    }
}
