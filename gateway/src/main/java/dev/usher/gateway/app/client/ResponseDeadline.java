package dev.usher.gateway.app.client;

import dev.usher.foundation.time.Ticker;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/// Limits the time for all reads of one request together. It applies below TLS, so that it also ends a handshake or
/// a record that arrives byte by byte. *Confined to one thread.*
final class ResponseDeadline {

    private final Ticker ticker;

    private Duration timeout = Duration.ZERO;
    private long startNanos;

    ResponseDeadline(Ticker ticker) {
        this.ticker = ticker;
    }

    void start(Duration timeout) {
        this.timeout = timeout;
        startNanos = ticker.nanos();
    }

    /// At least 1; throws if the deadline has passed.
    int remainingMillis() throws SocketTimeoutException {
        long millis = timeout.minusNanos(ticker.nanos() - startNanos).toMillis();
        if (millis <= 0) {
            throw expired();
        }
        return Math.toIntExact(millis);
    }

    /// An unconnected socket whose reads end at the deadline, or at its own timeout if that is earlier.
    Socket newSocket() {
        return new Socket() {
            @Override
            public InputStream getInputStream() throws IOException {
                return new LimitedInput(this, super.getInputStream());
            }
        };
    }

    private SocketTimeoutException expired() {
        return new SocketTimeoutException("no complete response within " + timeout.toSeconds() + "s");
    }

    private final class LimitedInput extends FilterInputStream {

        private final Socket socket;

        LimitedInput(Socket socket, InputStream in) {
            super(in);
            this.socket = socket;
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int own = socket.getSoTimeout();
            socket.setSoTimeout(own == 0 ? remainingMillis() : Math.min(own, remainingMillis()));
            try {
                return in.read(bytes, offset, length);
            } catch (SocketTimeoutException _) {
                throw expired();
            } finally {
                socket.setSoTimeout(own);
            }
        }
    }
}
