package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.RequestCounter;
import dev.usher.gateway.data.observability.DecisionRecord;
import dev.usher.gateway.data.relay.http.grpc.GrpcFields;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import dev.usher.gateway.data.relay.http.message.RefusalStyle;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The client of a request that the gateway sends by itself: a copy, a part of a trace export, or an export of syslog
/// messages. It has an [HttpExchange] of its own, and by default discards the response. *Confined to one event loop.*
public abstract class OwnRequest implements ClientStream {

    private final ClientConnectionContext original;
    private final boolean fromTrustedProxy;
    private final ByteBufAllocator allocator;
    private @Nullable HttpExchange exchange;

    protected OwnRequest(HttpExchange of) {
        this(of.context, of.isFromTrustedProxy(), of.client().allocator());
    }

    protected OwnRequest(ClientConnectionContext context, boolean fromTrustedProxy, ByteBufAllocator allocator) {
        this.original = context;
        this.fromTrustedProxy = fromTrustedProxy;
        this.allocator = allocator;
    }

    /// Creates the exchange with a copy of `head`. Must not be called while a request is being parsed.
    ///
    /// @param done called once when the exchange ends, before its Director is released
    protected final HttpExchange create(HttpHead head, RequestDispatcher dispatcher, Consumer<ExchangeSummary> done) {
        original.loop().requestHead.copyFrom(head);
        return create(dispatcher, done);
    }

    /// Creates the exchange by parsing `head`, which must be the text of a valid HTTP/1.1 request head. Must
    /// not be called while a request is being parsed.
    ///
    /// @param done called once when the exchange ends, before its Director is released
    protected final HttpExchange create(byte[] head, RequestDispatcher dispatcher, Consumer<ExchangeSummary> done) {
        if (HttpHeadParser.parse(Unpooled.wrappedBuffer(head), original.loop().requestHead, head.length)
                != head.length) {
            throw new IllegalArgumentException("head of an own request: not parsed (expected: valid HTTP/1.1)");
        }
        return create(dispatcher, done);
    }

    private HttpExchange create(RequestDispatcher dispatcher, Consumer<ExchangeSummary> done) {
        var loop = original.loop();
        loop.requestHead.expectContinue = false;
        var stages = original.stages();
        var own = new RequestStages(
                stages.connection(), stages.authoriser(), dispatcher, new Recorder(stages.recorder(), done));
        var context = new ClientConnectionContext(
                loop, own, original.settings(), original.peer(), original.forwardingHeaders(), original.identities());
        long nowNanos = loop.clock.nanos();
        exchange = new HttpExchange(this, context, nowNanos, nowNanos);
        return exchange;
    }

    /// Starts the exchange on the route `to`, which asks the dispatcher for a Director. The exchange may end at
    /// once.
    ///
    /// @param bodyBytes how many bytes of the body follow the head at once, unless the exchange has the body
    ///     already
    protected final void start(AuthenticatedExchange to, int bodyBytes) {
        try {
            exchange().startOwn(to, fromTrustedProxy, bodyBytes);
        } catch (RuntimeException | OutOfMemoryError error) {
            exchange().onInternalError(error);
        }
    }

    /// Sends the whole body to the connected Director. The exchange keeps no copy, and so repeats nothing.
    protected final void sendOnce(ByteBuf body) {
        var request = exchange().request;
        request.releaseCopy();
        request.write(body.duplicate(), body.readableBytes());
        if (exchange().isLive()) {
            request.end(NO_TRAILER);
            exchange().flushToDirector();
        }
    }

    public final HttpExchange exchange() {
        return Objects.requireNonNull(exchange, "not created yet");
    }

    @Override
    public final boolean isOwnRequest() {
        return true;
    }

    @Override
    public ByteBufAllocator allocator() {
        return allocator;
    }

    @Override
    public void writeResponseHead(HttpHead response, boolean lengthKnown, int bodyBytesHere) {
        setGrpcStatus(GrpcFields.status(response), response.bytes, response.length);
    }

    @Override
    public void write(ByteBuf in, int count) {
        in.skipBytes(count);
    }

    @Override
    public void end(byte[] trailer) {
        setGrpcStatus(GrpcFields.status(trailer), trailer, trailer.length);
    }

    private void setGrpcStatus(@Nullable Integer status, byte[] fields, int length) {
        if (exchange().summary.isGrpc() && status != null) {
            exchange().summary.setGrpcStatus(status, fields, length);
        }
    }

    @Override
    public UpgradedExchange upgrade() {
        throw new IllegalStateException("the gateway opens no WebSocket of its own");
    }

    @Override
    public int writeError(RejectionCause cause, String detail, RefusalStyle style, @Nullable String requestId) {
        return 0;
    }

    @Override
    public boolean isReading() {
        return true;
    }

    @Override
    public boolean isWritable() {
        return true;
    }

    @Override
    public long receivedBytes() {
        return 0;
    }

    @Override
    public void sendInterimResponse(HttpHead response) {}

    @Override
    public void openWebSocket(HttpHead response, boolean subprotocolRequired) {}

    @Override
    public void onExchangeEnd() {}

    @Override
    public void abort(RejectionCause cause) {}

    @Override
    public void closeAfterExchange() {}

    @Override
    public void onAuthorised() {}

    @Override
    public void setReading(boolean enabled) {}

    @Override
    public void flush() {}

    @Override
    public void endOutput() {}

    /// The recorder for the gateway's own requests, which keeps them out of the access log and the listener's
    /// metrics, and passes their summary to `done`.
    private record Recorder(ExchangeRecorder original, Consumer<ExchangeSummary> done) implements ExchangeRecorder {
        /// Counts nothing and returns false, because the token was already charged for the original
        /// request.
        @Override
        public boolean countForToken(AuthenticatedExchange exchange, int requests, long bytes) {
            return false;
        }

        @Override
        public boolean accessLogEnabled() {
            return false;
        }

        @Override
        public boolean recordsRequests() {
            return false;
        }

        @Override
        public RejectionCause onInternalError(Throwable error) {
            return original.onInternalError(error);
        }

        @Override
        public void onEnded(ExchangeSummary summary) {
            RequestCounter.onOwnRequestEnded(summary);
            done.accept(summary);
        }

        @Override
        public void onEnded(RejectionCause cause) {}

        @Override
        public void onDisconnected() {}

        @Override
        public DecisionRecord liveRecord(ExchangeSummary summary) {
            return original.liveRecord(summary);
        }
    }
}
