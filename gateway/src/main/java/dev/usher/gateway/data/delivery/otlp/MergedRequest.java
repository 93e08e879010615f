package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.director.EndpointHealth;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Joins the request bodies of several event loops into one OTLP request; protobuf reads concatenated messages as one.
/// The event loop that is ready last sends the request, and each event loop gets the answer. *Thread-safe.*
final class MergedRequest {

    private final EndpointHealth endpoint;
    private final int place;

    /// The parts of the event loops that still want the answer.
    private final List<Part> parts = new ArrayList<>();

    private int awaitedLoops;
    private int bytes;
    private volatile LogExporter.@Nullable Request request;
    private @Nullable Object reporter;

    /// Whether the request was answered or cancelled.
    private volatile boolean ended;

    MergedRequest(EndpointHealth endpoint, int place, int eventLoops) {
        this.place = place;
        this.endpoint = endpoint;
        this.awaitedLoops = eventLoops;
    }

    /// Adds one event loop's `body`, takes ownership of it, and returns that event loop's handle of the request. If
    /// the request would become too large, it returns null and leaves `body` to the caller.
    synchronized LogExporter.@Nullable Request add(
            SyslogExportCallbacks callbacks, ByteBuf body, int messages, Consumer<LogExporter.Answer> done) {
        if (bytes + body.readableBytes() > SyslogExportHistory.of(endpoint).bytesMax(callbacks.nowNanos())) {
            return null;
        }
        bytes += body.readableBytes();
        parts.add(new Part(callbacks.eventLoop(), body, messages, done));
        return parts.getLast();
    }

    /// Notes that one more event loop is ready, and sends the request when all are. Each event loop must call it
    /// once, whether it has added a body or not.
    synchronized void onReady(SyslogExportCallbacks callbacks, DirectorSelector directors) {
        if (--awaitedLoops > 0 || parts.isEmpty()) {
            return;
        }
        try {
            var body = callbacks.allocator().directBuffer(bytes, bytes);
            parts.forEach(part -> body.writeBytes(part.body));
            request = callbacks
                    .exporter()
                    .send(new LogExporter.Target(directors, endpoint, place, false), body, this::onAnswer);
        } catch (RuntimeException | OutOfMemoryError error) {
            onAnswer(LogExporter.Answer.ofGateway(callbacks.onInternalError(error)));
        } finally {
            parts.forEach(part -> part.body.release());
        }
    }

    /// Passes `answer` to the event loop of each part. A partial success does not say which records it has
    /// rejected, so they are counted for the first parts.
    private synchronized void onAnswer(LogExporter.Answer answer) {
        ended = true;

        long rejected = answer.rejectedRecords();
        for (var part : parts) {
            var own = answer.withRejected(Math.min(rejected, part.messages));
            rejected -= own.rejectedRecords();
            part.eventLoop.execute(() -> part.onAnswer(own));
        }
    }

    synchronized int eventLoops() {
        return Math.max(1, parts.size());
    }

    synchronized int bytes() {
        return bytes;
    }

    /// Whether `caller` is the one that reports the request's outcome. That is the first caller, so that the
    /// request counts only once.
    synchronized boolean reports(Object caller) {
        reporter = reporter == null ? caller : reporter;
        return reporter.equals(caller);
    }

    private synchronized void withdraw() {
        if (awaitedLoops > 0) {
            for (var part : List.copyOf(parts)) {
                remove(part);
                part.eventLoop.execute(() -> part.onAnswer(LogExporter.Answer.WITHDRAWN));
            }
        } else if (request != null) {
            request.withdraw();
        }
    }

    private synchronized void remove(Part part) {
        if (!parts.remove(part)) {
            return;
        }
        if (awaitedLoops > 0) {
            part.withdrawn = true;
            part.body.release();
        } else if (parts.isEmpty() && request != null) {
            request.cancel();
            ended = true;
        }
    }

    /// One event loop's body within the merged request, and that event loop's handle of the request.
    private final class Part implements LogExporter.Request {
        private final Executor eventLoop;
        private final ByteBuf body;
        private final int messages;
        private final Consumer<LogExporter.Answer> done;
        private boolean cancelled;
        private volatile boolean withdrawn;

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

        /// Whether the Director may get this part. That stays true while the request goes on for other
        /// event loops, as it may still be sent.
        @Override
        public boolean wasSent() {
            return !withdrawn && (!ended || request != null && request.wasSent());
        }

        @Override
        public boolean isInProcess() {
            return request == null || request.isInProcess();
        }

        @Override
        public void withdraw() {
            MergedRequest.this.withdraw();
        }

        @Override
        public void cancel() {
            if (!cancelled) {
                cancelled = true;
                remove(this);
            }
        }
    }
}
