package dev.usher.interop;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// A collector of lines that keeps idle connections, and ends a connection as soon as its input ends. It stores each
/// line at once, so a stop and a kill both lose only what it has not read.
///
/// *Thread-safe:* each socket has a virtual thread, whose interruption closes the socket.
final class SyslogStandIn implements SyslogCollector.Running {
    private final ExecutorService acceptors = Executors.newVirtualThreadPerTaskExecutor();
    private final ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor();
    private final Ending ending;
    private final OutputStream output;

    enum Ending {
        FIN,
        RESET
    }

    SyslogStandIn(Ending ending, Path file, int... ports) throws IOException {
        this.ending = ending;
        this.output = new FileOutputStream(file.toFile(), true);
        for (int port : ports) {
            var server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
            acceptors.execute(() -> accept(server));
        }
    }

    private void accept(ServerSocket server) {
        try (server) {
            while (!server.isClosed()) {
                var connection = server.accept();
                readers.execute(() -> store(connection));
            }
        } catch (IOException _) {
            // The collector was stopped.
        }
    }

    private void store(Socket connection) {
        try (connection) {
            connection.setSoLinger(ending == Ending.RESET, 0);
            var input = new BufferedInputStream(connection.getInputStream());
            var line = new ByteArrayOutputStream();
            for (int next = input.read(); next >= 0; next = input.read()) {
                line.write(next);
                if (next == '\n') {
                    line.writeTo(output);
                    line.reset();
                }
            }
        } catch (IOException _) {
            // The peer has reset the connection, or the collector was stopped.
        }
    }

    @Override
    public void stop() {
        close();
    }

    @Override
    public void close() {
        try (output) {
            acceptors.shutdownNow();
            acceptors.close();
            readers.shutdownNow();
            readers.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
