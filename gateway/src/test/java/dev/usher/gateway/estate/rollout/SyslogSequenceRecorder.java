package dev.usher.gateway.estate.rollout;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/// Receives the messages of `loggen` in both framings, and appends two integers for each to a file: its length with the
/// final line feed, and its sequence number. It records before it reads again, and closes at the end of the input.
/// It shares no code with the gateway's framer. *Thread-safe:* a thread for each connection; appends are atomic.
final class SyslogSequenceRecorder {
    static final String FILE = "syslog-records";
    static final int RECORD_BYTES = 2 * Integer.BYTES;
    /// The sequence number of anything but one whole message.
    static final int DAMAGED = -1;

    private static final int READ_BYTES = 64 << 10;
    private static final String SEQUENCE_LABEL = "seq: ";
    private static final int SEQUENCE_DIGITS = 10;

    private final OutputStream file;

    private SyslogSequenceRecorder(OutputStream file) {
        this.file = file;
    }

    static void start(Path folder, int port) throws IOException {
        var recorder = new SyslogSequenceRecorder(
                new FileOutputStream(folder.resolve(FILE).toFile(), true));
        var server = new ServerSocket(port, 128, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(() -> recorder.accept(server));
    }

    private void accept(ServerSocket server) {
        try (server) {
            while (true) {
                var socket = server.accept();
                Thread.ofPlatform().daemon().start(() -> receive(socket));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void receive(Socket socket) {
        var bytes = new byte[READ_BYTES];
        var records = ByteBuffer.allocate(READ_BYTES * RECORD_BYTES);
        var rest = "";
        try (socket) {
            var input = socket.getInputStream();
            for (int count = input.read(bytes); count >= 0; count = input.read(bytes)) {
                rest = recordLines(rest + new String(bytes, 0, count, ISO_8859_1), records);
                append(records);
            }
            if (!rest.isEmpty()) {
                append(records.putInt(rest.length()).putInt(DAMAGED));
            }
        } catch (IOException _) {
            // After a reset the incomplete message is discarded.
        }
    }

    /// `loggen` ends its messages with a line feed in both framings. Returns the incomplete last line.
    private static String recordLines(String text, ByteBuffer records) {
        int start = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
            var message = withoutLength(text.substring(start, end + 1));
            start = end + 1;
            records.putInt(message.length()).putInt(sequence(message));
        }
        return text.substring(start);
    }

    /// Removes the length of an octet-counted message, if it is the right one.
    private static String withoutLength(String line) {
        if (line.startsWith("<")) {
            return line;
        }
        var message = line.substring(line.indexOf(' ') + 1);
        return line.startsWith(message.length() + " ") ? message : line;
    }

    private static int sequence(String message) {
        int digits = message.indexOf(SEQUENCE_LABEL) + SEQUENCE_LABEL.length();
        if (!message.startsWith("<38>") || digits < SEQUENCE_LABEL.length()) {
            return DAMAGED;
        }
        try {
            return Integer.parseInt(message, digits, digits + SEQUENCE_DIGITS, 10);
        } catch (NumberFormatException | IndexOutOfBoundsException _) {
            return DAMAGED;
        }
    }

    private void append(ByteBuffer records) throws IOException {
        file.write(records.array(), records.arrayOffset(), records.position());
        records.clear();
    }
}
