package dev.usher.foundation.time;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;

/// Repeats an action while another thread starts processes, each of which briefly has a copy of every socket.
public final class ProcessStarts {

    private static final int PROCESSES = 100;

    private ProcessStarts() {}

    public interface SocketAction {
        void run() throws IOException;
    }

    public static void repeatDuring(SocketAction action) throws IOException {
        var starts = CompletableFuture.runAsync(ProcessStarts::startAll, Thread.ofPlatform()::start);
        try {
            do {
                action.run();
            } while (!starts.isDone());
        } finally {
            starts.join();
        }
    }

    private static void startAll() {
        try {
            for (int started = 0; started < PROCESSES; started++) {
                new ProcessBuilder("true").start().onExit().join();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
