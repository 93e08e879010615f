package dev.usher.gateway.app;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.takeover.CommandSocketClient;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The other gateway that serves the traffic while this process starts. *Immutable.*
///
/// @param predecessor the command socket of the process that this one replaces; null without a takeover
/// @param peer an address that accepts connections while another gateway is ready; null for none
record ServingGateway(@Nullable Path predecessor, @Nullable HostAndPort peer) {

    private static final int CONNECT_MILLIS = 500;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    boolean exists() {
        return (predecessor != null && runs(predecessor)) || (peer != null && acceptsSoon(peer));
    }

    /// Empty if there is no predecessor that answers, or if this process cannot see it.
    Optional<ProcessHandle> predecessorProcess() {
        if (predecessor == null) {
            return Optional.empty();
        }
        try {
            return ProcessHandle.of(
                            new CommandSocketClient(predecessor).status().pid())
                    .filter(process -> !process.equals(ProcessHandle.current()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// A predecessor that is stopping offers no takeover, but holds its ports until it ends.
    void awaitEndIfStopping(ProcessHandle process, Duration limit, Ticker ticker) {
        if (predecessor == null || runs(predecessor) || hasEnded(process)) {
            return;
        }
        System.getLogger(ServingGateway.class.getName())
                .log(Level.INFO, "waiting for process {0}, which is stopping, to end", Long.toString(process.pid()));
        long deadlineNanos = ticker.nanos() + limit.toNanos();
        while (!hasEnded(process) && ticker.nanos() - deadlineNanos < 0) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /// `isAlive` would stay true until the parent has collected the exit code.
    private static boolean hasEnded(ProcessHandle process) {
        return process.info().command().isEmpty();
    }

    private static boolean runs(Path commandSocket) {
        try {
            return new CommandSocketClient(commandSocket).exists();
        } catch (IOException _) {
            // The takeover meets the same problem, and reports it.
            return false;
        }
    }

    /// The look-up of a name has no time limit of its own, and must not hold up a start while DNS is away.
    private static boolean acceptsSoon(HostAndPort address) {
        var check = new FutureTask<>(() -> accepts(address));
        Thread.ofPlatform().daemon().name("warm-up-peer").start(check);
        try {
            return check.get(CONNECT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean accepts(HostAndPort address) {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
