package dev.usher.gateway.data.delivery;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.data.director.EndpointHealth;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One request with the bodies of several event loops: protobuf reads messages that stand end to end as one. The event
/// loop that is ready last sends it, and each gets the answer. *Thread-safe.*
final class MergedRequest {
    private static final Duration WATCH_INTERVAL = Duration.ofMillis(10);

    private final EndpointHealth endpoint;

    /// Those that still want the answer.
    private final List<Part> parts = new ArrayList<>();

    private int awaitedLoops;
    private int bytes;
    private @Nullable Sent sent;
    private boolean answered;
    private long answeredNanos;
    private boolean reported;
    private volatile boolean inProcess = true;
    private volatile boolean mayHaveArrived = true;

    /// @param request confined to `eventLoop`
    private record Sent(Executor eventLoop, LogExporter.Request request) {}

    MergedRequest(EndpointHealth endpoint, int eventLoops) {
        this.endpoint = endpoint;
        this.awaitedLoops = eventLoops;
    }

    /// Takes over `body`, as [LogExporter#send] does. Returns null instead if the request would be too large.
    synchronized LogExporter.@Nullable Request add(
            QueueCallbacks callbacks, ByteBuf body, int messages, Consumer<LogExporter.Answer> done) {
        if (bytes + body.readableBytes() > endpoint.exports.bytesMax(callbacks.nowNanos())) {
            return null;
        }
        bytes += body.readableBytes();
        parts.add(new Part(callbacks.eventLoop(), body, messages, done));
        return parts.getLast();
    }

    /// To be called once by each event loop, whether it has added a body or not.
    synchronized void onReady(QueueCallbacks callbacks, DirectorSelector directors) {
        if (--awaitedLoops > 0 || parts.isEmpty()) {
            return;
        }
        try {
            var body = callbacks.allocator().directBuffer(bytes, bytes);
            parts.forEach(part -> body.writeBytes(part.body));
            var request = callbacks.exporter().send(directors, endpoint, body, answer -> onAnswer(answer, callbacks));
            sent = new Sent(callbacks.eventLoop(), request);
            watch(request, callbacks.timers());
        } catch (RuntimeException | OutOfMemoryError error) {
            onAnswer(LogExporter.Answer.ofGateway(callbacks.onInternalError(error)), callbacks);
        } finally {
            parts.forEach(part -> part.body.release());
        }
    }

    /// Only the request's own event loop may ask whether it has left the process.
    private void watch(LogExporter.Request request, Timers timers) {
        if (inProcess && request.isInProcess()) {
            timers.after(WATCH_INTERVAL, () -> watch(request, timers));
        } else {
            inProcess = false;
        }
    }

    /// A partial success does not say which records it has rejected, so they count for the first parts.
    private synchronized void onAnswer(LogExporter.Answer answer, QueueCallbacks callbacks) {
        answered = true;
        answeredNanos = callbacks.nowNanos();
        inProcess = false;
        mayHaveArrived = sent != null && sent.request.wasSent();
        long rejected = answer.rejectedRecords();
        for (var part : parts) {
            var own = answer.withRejected(Math.min(rejected, part.messages));
            rejected -= own.rejectedRecords();
            part.eventLoop.execute(() -> part.onAnswer(own));
        }
    }

    synchronized int bytes() {
        return bytes;
    }

    synchronized long answeredNanos() {
        return answeredNanos;
    }

    /// True for the first caller only, so that a refused request counts once.
    synchronized boolean tryReport() {
        boolean first = !reported;
        reported = true;
        return first;
    }

    private synchronized void remove(Part part) {
        parts.remove(part);
        if (awaitedLoops > 0) {
            part.body.release();
        } else if (parts.isEmpty() && sent != null) {
            sent.eventLoop.execute(this::cancelRequest);
        }
    }

    private synchronized void cancelRequest() {
        if (!answered && sent != null) {
            inProcess = false;
            sent.request.cancel();
        }
    }

    /// The request as one event loop sees it.
    private final class Part implements LogExporter.Request {
        private final Executor eventLoop;
        private final ByteBuf body;
        private final int messages;
        private final Consumer<LogExporter.Answer> done;
        private boolean cancelled;

        Part(Executor eventLoop, ByteBuf body, int messages, Consumer<LogExporter.Answer> done) {
            this.eventLoop = eventLoop;
            this.body = body;
            this.messages = messages;
            this.done = done;
        }

        private void onAnswer(LogExporter.Answer answer) {
            if (!cancelled) {
                done.accept(answer);
            }
        }

        /// Until the answer it is true, as the request goes on for the other event loops.
        @Override
        public boolean wasSent() {
            return mayHaveArrived;
        }

        @Override
        public boolean isInProcess() {
            return inProcess;
        }

        @Override
        public void cancel() {
            cancelled = true;
            remove(this);
        }
    }
}
