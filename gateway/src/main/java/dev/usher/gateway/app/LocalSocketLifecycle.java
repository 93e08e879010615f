package dev.usher.gateway.app;

import dev.usher.gateway.app.client.LocalSocket;
import dev.usher.gateway.control.api.server.LocalApiServer;
import io.vertx.core.http.HttpServer;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Opens and closes the gateway's [LocalSocket]. *Thread-safe:* one monitor. Its methods block.
final class LocalSocketLifecycle {

    private static final System.Logger LOG = System.getLogger(LocalSocketLifecycle.class.getName());
    private static final long LAST_REQUESTS_SECONDS = 3;

    private final LocalApiServer api;
    private final Supplier<String> description;
    private @Nullable LocalSocket socket;
    private @Nullable HttpServer server;

    LocalSocketLifecycle(LocalApiServer api, Supplier<String> description) {
        this.api = api;
        this.description = description;
    }

    /// If the socket cannot be opened, the gateway runs without it.
    synchronized void setOpen(boolean open) {
        if (!open) {
            close();
        } else if (server == null) {
            open();
        }
    }

    private void open() {
        try {
            socket = LocalSocket.create();
            server = api.listen(socket.path(), description)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
            LOG.log(
                    System.Logger.Level.INFO,
                    "as this user on this machine, run \"usher status\" to see the traffic, or \"usher console\" for a link"
                            + " to the console");
        } catch (IOException | CompletionException problem) {
            close();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "commands need a login: java.io.tmpdir: {0} (expected: a writable folder with a path of at most 60"
                            + " bytes): {1}",
                    LocalSocket.parentFolder(),
                    problem.getMessage());
        }
    }

    synchronized void close() {
        if (socket != null) {
            socket.delete();
            socket = null;
        }
        if (server != null) {
            server.shutdown(LAST_REQUESTS_SECONDS, TimeUnit.SECONDS).await();
            server = null;
        }
    }
}
