package dev.usher.gateway.data.relay.http.logs;

import dev.usher.gateway.data.delivery.otlp.LogExporter;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What any event loop may know of a [LogRequest], and do to it. *Thread-safe.*
public final class LogRequestHandle implements LogExporter.Request {
    /// Confined to the sender.
    @Nullable
    LogRequest request;

    private final Executor caller;
    private final Executor sender;
    private final Consumer<LogExporter.Answer> done;
    private volatile boolean inProcess = true;
    private volatile boolean sent;
    private volatile boolean cancelled;

    /// @param caller the event loop that gets the answer
    /// @param sender the event loop of the request
    public LogRequestHandle(Executor caller, Executor sender, Consumer<LogExporter.Answer> done) {
        this.caller = caller;
        this.sender = sender;
        this.done = done;
    }

    /// Returns false if the body must not be sent any more.
    synchronized boolean tryMarkSent() {
        if (!cancelled) {
            sent = true;
        }
        return !cancelled;
    }

    void onLeftProcess() {
        inProcess = false;
    }

    /// @param unprocessed whether the Director is known to have taken nothing
    public void onEnded(LogExporter.Answer answer, boolean unprocessed) {
        request = null;
        inProcess = false;
        if (unprocessed) {
            sent = false;
        }
        caller.execute(() -> {
            if (!cancelled) {
                done.accept(answer);
            }
        });
    }

    @Override
    public boolean wasSent() {
        return sent;
    }

    @Override
    public boolean isInProcess() {
        return inProcess;
    }

    @Override
    public void withdraw() {
        sender.execute(() -> {
            if (request != null) {
                request.withdraw();
            }
        });
    }

    @Override
    public synchronized void cancel() {
        cancelled = true;
        inProcess = false;
        sender.execute(() -> {
            if (request != null) {
                request.cancel();
            }
        });
    }
}
