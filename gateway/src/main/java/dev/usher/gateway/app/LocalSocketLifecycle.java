package dev.usher.gateway.app;

import dev.usher.gateway.app.client.LocalSocket;
import dev.usher.gateway.control.api.server.LocalApiServer;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Opens and closes the gateway's [LocalSocket]. *Thread-safe:* one monitor. Its methods block.
final class LocalSocketLifecycle {

    private static final System.Logger LOG = System.getLogger(LocalSocketLifecycle.class.getName());

    private final Vertx vertx;
    private final Function<Path, LocalApiServer> verticles;
    private @Nullable LocalSocket socket;
    private @Nullable String deployment;

    /// Creates the lifecycle with its socket still closed.
    ///
    /// @param verticles a function that creates the API server for a socket's path
    LocalSocketLifecycle(Vertx vertx, Function<Path, LocalApiServer> verticles) {
        this.vertx = vertx;
        this.verticles = verticles;
    }

    /// Opens or closes the local socket, as `open` says. If the socket cannot be opened, a warning is logged
    /// and the gateway runs without it.
    synchronized void setOpen(boolean open) {
        if (!open) {
            close();
        } else if (deployment == null) {
            open();
        }
    }

    private void open() {
        try {
            socket = LocalSocket.create();
            deployment = vertx.deployVerticle(verticles.apply(socket.path()))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
            LOG.log(System.Logger.Level.INFO, advice(socket));
        } catch (IOException | CompletionException problem) {
            close();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the local socket cannot be opened, so commands need a login: java.io.tmpdir: {0}"
                            + " (expected: a writable folder with a path of at most 60 bytes): {1}",
                    LocalSocket.parentFolder(),
                    problem.getMessage());
        }
    }

    private static String advice(LocalSocket socket) {
        var folder = LocalSocket.parentFolder();
        if (isPrivateMount(folder)) {
            return "this process has a private " + folder + ", so commands that do not share that folder need an API"
                    + " token, or \"usher login\"; admin.users in the gateway's file adds users";
        }
        return "as user " + socket.owner().getName() + " on this machine, run \"usher status\" to see the traffic, or"
                + " \"usher console\" for a link to the console";
    }

    /// Whether this process has a private mount at `folder`, which process 1 of the machine or container does
    /// not see. If a systemd unit hides process 1, the mount's name decides.
    private static boolean isPrivateMount(Path folder) {
        var own = mountAt(folder, "self");
        var common = mountAt(folder, "1");
        return own != null
                && !own.isEmpty()
                && (common == null ? own.contains("/systemd-private-") : !own.equals(common));
    }

    /// Returns the device and root of what `process` has mounted at `folder`. The result is empty if nothing is
    /// mounted there, and null if the mounts cannot be read.
    private static @Nullable String mountAt(Path folder, String process) {
        try {
            return Files.readAllLines(Path.of("/proc", process, "mountinfo")).stream()
                    .map(line -> line.split(" ", -1))
                    .filter(fields -> fields.length > 4 && fields[4].equals(folder.toString()))
                    .map(fields -> fields[2] + fields[3])
                    .reduce("", (_, topmost) -> topmost);
        } catch (IOException _) {
            return null;
        }
    }

    synchronized void close() {
        if (socket != null) {
            socket.delete();
            socket = null;
        }
        if (deployment != null) {
            vertx.undeploy(deployment).await();
            deployment = null;
        }
    }
}
