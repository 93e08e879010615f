package dev.usher.gateway.data.pipeline.http;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.access.Authoriser;
import dev.usher.gateway.data.access.OpenFileBudget;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.pipeline.copy.CopyQueue;
import dev.usher.gateway.data.relay.http.exchange.BodyObserver;
import dev.usher.gateway.data.relay.http.exchange.ExchangeSummary;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.RequestCopy;
import dev.usher.gateway.data.relay.http.exchange.RequestDispatcher;
import dev.usher.gateway.data.upstream.UpstreamConnector;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Collects copies of whole HTTP requests, and sends each when its original exchange has ended, or a second
/// after the whole request has arrived. It sends one in each round of the event loop, so copies get the time
/// that the originals leave. *Confined to one event loop.*
final class HttpCopyQueue extends CopyQueue implements RequestDispatcher {

    private static final int BODY_BYTES_MAX = 1 << 20;
    private static final int IN_FLIGHT_MAX = 256;

    /// The approximate memory of the objects of one copy, which is charged in addition to its head and body.
    private static final int OVERHEAD_BYTES = 2048;

    /// The longest time that a complete copy waits for its original to end before it is sent. The original's
    /// response may be an endless stream.
    private static final long ORIGINAL_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    /// All copies that have not ended. The one that times out next comes first.
    private final SequencedSet<Copy> all = new LinkedHashSet<>();

    private final SequencedSet<Copy> awaitingOriginal = new LinkedHashSet<>();
    private final SequencedSet<Copy> ready = new LinkedHashSet<>();
    private final Set<Copy> sent = new LinkedHashSet<>();

    HttpCopyQueue(CopyQueue.Key key, OpenFileBudget openFiles) {
        super(key, openFiles);
    }

    void offer(HttpExchange original) {
        var head = original.requestHead();
        if (head.isWebSocketUpgrade()) {
            return;
        }
        noteOffer();
        if (head.contentLength > BODY_BYTES_MAX
                || !hasRoom(OVERHEAD_BYTES + head.length + head.contentLength)
                || !hasDirector(original.authenticated())) {
            counters.onCopiesDropped(1);
            return;
        }
        var copy = new Copy(original);
        copy.take(OVERHEAD_BYTES + head.length);
        all.add(copy);
        counters.onOffered(1);
        original.observeBody(copy);
    }

    @Override
    public void flush() {
        if (!ready.isEmpty() && tryCountOpen(IN_FLIGHT_MAX)) {
            ready.removeFirst().send();
            sendNextLater();
        }
    }

    private void sendNextLater() {
        if (!ready.isEmpty()) {
            flushInNextRound();
        }
    }

    @Override
    public void check(long nowNanos) {
        long timeoutNanos = listener.settings().timeouts().response().toNanos();
        while (!all.isEmpty() && nowNanos - all.getFirst().sinceNanos >= timeoutNanos) {
            all.getFirst().drop(RejectionCause.DIRECTOR_TIMEOUT);
        }
        for (var copy : List.copyOf(sent)) {
            // A copy without a Director of its own may be a trace export, whose parts have deadlines.
            if (copy.exchange != null && copy.exchange.director() == null) {
                copy.exchange.checkDeadlines(nowNanos);
            }
        }
        while (!awaitingOriginal.isEmpty()
                && nowNanos - awaitingOriginal.getFirst().completeNanos >= ORIGINAL_NANOS_MAX) {
            ready.add(awaitingOriginal.removeFirst());
        }
        sendNextLater();
    }

    @Override
    public void discard() {
        List.copyOf(all).forEach(copy -> copy.drop(RejectionCause.ROUTE_CHANGED));
    }

    @Override
    public int cut(DirectorRuntimeState director, RejectionCause cause) {
        var affected = sent.stream()
                .map(copy -> copy.exchange)
                .filter(Objects::nonNull)
                .flatMap(exchange -> exchange.at(director))
                .toList();
        affected.forEach(exchange -> exchange.cut(cause));
        return affected.size();
    }

    @Override
    public void connectUpstream(HttpExchange exchange) {
        new UpstreamConnector(
                        state.clusters,
                        state.splitsOfCopies,
                        listener.settings().timeouts(),
                        exchange)
                .tryNextDirector();
    }

    @Override
    public boolean tryWithdrawRetry(HttpExchange exchange) {
        return state.clusters.tryWithdrawRetry(exchange);
    }

    @Override
    public void onRefusalOfSendersHost(HttpExchange exchange, int status) {
        state.process.hostHint.onRefusal(exchange, status);
    }

    @Override
    public void onDirectorFailure(InFlightSlot slot, String reason) {
        state.clusters.recordRequestFailure(slot.endpoint(), reason);
    }

    /// The copy of one request, from the arrival of its head until it is counted as copied or dropped.
    private final class Copy implements BodyObserver {

        private final RequestCopy request;
        private final AuthenticatedExchange original;

        /// The time from which the copy's timeout runs: first when it was offered, and later when it
        /// was sent.
        private long sinceNanos = state.http.loop.clock.nanos();

        private ByteBuf body = Unpooled.EMPTY_BUFFER;
        private @Nullable HttpExchange exchange;
        private long completeNanos;
        private long takenBytes;
        private boolean collecting = true;

        Copy(HttpExchange of) {
            this.request = new RequestCopy(of);
            this.original = of.authenticated();
        }

        void take(int bytes) {
            takenBytes += bytes;
            addBytes(bytes);
        }

        @Override
        public void onBytes(ByteBuf in, int count) {
            if (!collecting || count == 0) {
                return;
            }
            if (body.readableBytes() + count > BODY_BYTES_MAX || !hasRoom(count)) {
                end(null);
                return;
            }
            try {
                int before = body.capacity();
                body = before == 0 ? request.allocator().directBuffer(count, BODY_BYTES_MAX) : body;
                body.writeBytes(in, in.readerIndex(), count);
                take(body.capacity() - before);
            } catch (OutOfMemoryError error) {
                end(null);
            }
        }

        @Override
        public void onComplete() {
            if (collecting) {
                collecting = false;
                completeNanos = state.http.loop.clock.nanos();
                awaitingOriginal.add(this);
            }
        }

        @Override
        public void onExchangeEnded() {
            if (collecting) {
                end(null);
            } else if (awaitingOriginal.remove(this)) {
                ready.add(this);
                sendNextLater();
            }
        }

        void send() {
            var to = route(original);
            if (to != null && Authoriser.canSetHeaders(to, request.head()) && openFiles.tryTakeFromFirstHalf(1)) {
                sent.add(this);
                sinceNanos = state.http.loop.clock.exactNanos();
                all.addLast(this);
                exchange = request.send(to, body, HttpCopyQueue.this, this::onEnded);
                releaseBody();
            } else {
                countClosed();
            }
            if (exchange == null) {
                end(null);
            }
        }

        private void onEnded(ExchangeSummary summary) {
            end(summary.cause() == null ? summary.outcome() : null);
        }

        void drop(RejectionCause cause) {
            if (exchange != null) {
                exchange.reject(cause);
            }
            end(null);
        }

        /// Removes the copy from the queue, frees its memory, and counts its outcome. Only the first
        /// call has an effect.
        ///
        /// @param answer the outcome of the Director's answer; null if the copy is dropped
        private void end(@Nullable ExchangeOutcome answer) {
            if (!all.remove(this)) {
                return;
            }
            collecting = false;
            awaitingOriginal.remove(this);
            ready.remove(this);
            releaseBody();
            addBytes(-takenBytes);
            counters.onCopyEnded(answer);
            if (sent.remove(this)) {
                openFiles.release(1);
                countClosed();
                sendNextLater();
            }
        }

        private void releaseBody() {
            body.release();
            body = Unpooled.EMPTY_BUFFER;
        }
    }
}
