package dev.usher.foundation.probe;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.address.HostLookup;
import dev.usher.foundation.address.HostSockets;
import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.time.Ticker;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/// One health check attempt, repeatable: connects, sends a request, evaluates the answer and closes.
///
/// It ends within its timeout, which covers all steps together, so a peer that sends single bytes slowly
/// gains no time. It blocks, so call it on a virtual thread. *Thread-safe: its only state is the address
/// look-up.*
public final class Probe {

    private static final int DISCARDED_BYTES_MAX = 8 * 1024;
    private static final long DISCARD_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int STATUS_LINE_MAX = 256;

    private final ProbeTarget target;
    private final Duration timeout;
    private final Ticker ticker;
    private final HostLookup lookup;

    public Probe(ProbeTarget target, Duration timeout, Ticker ticker) {
        if (timeout.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("timeout: " + timeout + " (expected: at least 1ms)");
        }
        this.target = target;
        this.timeout = timeout;
        this.ticker = ticker;
        this.lookup = HostLookup.of(target.host());
    }

    /// Runs one check. Never throws for anything that the peer or the network does.
    ///
    /// The check of a new host name begins after its first look-up. One that fails at an address which the host has
    /// left meanwhile says nothing about the host, and is repeated once.
    public ProbeResult run() {
        lookup.firstLookup().join();
        var address = lookup.address();
        var result = check();
        if (result.ok() || address == null || result.cause() == Cause.LOCAL_LIMIT) {
            return result;
        }
        var _ = lookup.onFailure(address, target.port());
        return address.equals(lookup.address()) ? result : check();
    }

    private ProbeResult check() {
        var deadline = Deadline.after(timeout.toNanos(), ticker);
        boolean onlyConnects = target instanceof ProbeTarget.Tcp(var _, var _, var tls) && tls == null;
        try (var socket =
                HostSockets.connect(lookup, target.port(), timeout, () -> new DeadlineSocket(deadline, onlyConnects))) {
            return switch (target) {
                case ProbeTarget.Tcp tcp -> checkTcp(tcp, socket, deadline);
                case ProbeTarget.Http http -> checkHttp(http, socket, deadline);
                case ProbeTarget.Grpc grpc -> checkGrpc(grpc, socket, deadline);
            };
        } catch (IOException e) {
            return failure(deadline, e);
        }
    }

    private ProbeResult checkTcp(ProbeTarget.Tcp tcp, DeadlineSocket connected, Deadline deadline) throws IOException {
        if (tcp.tls() == null) {
            return deadline.result(Cause.ANSWERED, "connected");
        }
        try (var socket = startTls(tcp.tls(), connected)) {
            var result = deadline.result(Cause.ANSWERED, "TLS handshake completed");
            connected.changeDeadline(discardDeadline(deadline));
            endTls(socket);
            return result;
        }
    }

    private ProbeResult checkHttp(ProbeTarget.Http http, DeadlineSocket connected, Deadline deadline)
            throws IOException {
        try (var socket = startTls(http.tls(), connected)) {
            socket.getOutputStream().write(request(http));
            var in = new BufferedInputStream(socket.getInputStream());
            var result = evaluate(readStatusLine(in), http.path(), deadline);
            connected.changeDeadline(discardDeadline(deadline));
            discardRest(in);
            return result;
        }
    }

    private ProbeResult checkGrpc(ProbeTarget.Grpc grpc, DeadlineSocket connected, Deadline deadline)
            throws IOException {
        try (var socket = startTls(grpc.tls(), connected)) {
            var answer = GrpcHealthCheck.call(socket, grpc.tls() == null ? "http" : "https", authority(grpc));
            return deadline.result(answer.cause(), answer.description());
        }
    }

    /// @throws SSLException when the handshake failed for another reason than the deadline
    private Socket startTls(@Nullable ProbeTls tls, Socket connected) throws IOException {
        if (tls == null) {
            return connected;
        }
        var protocols = protocols();
        var socket = tls.start(connected, target, protocols);
        try {
            socket.startHandshake();
        } catch (SocketException e) {
            throw new SSLHandshakeException("connection lost", e);
        }
        // Without ALPN, a server speaks HTTP/1.1.
        if (!protocols.contains("http/1.1") && !protocols.contains(socket.getApplicationProtocol())) {
            throw new SSLHandshakeException(TlsFailureDescriber.NO_APPLICATION_PROTOCOL);
        }
        return socket;
    }

    /// What is offered by ALPN. A check that sends no request accepts either protocol.
    private List<String> protocols() {
        return switch (target) {
            case ProbeTarget.Tcp _ -> List.of("h2", "http/1.1");
            case ProbeTarget.Http _ -> List.of("http/1.1");
            case ProbeTarget.Grpc _ -> List.of("h2");
        };
    }

    private static String readStatusLine(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (var octet = in.read(); octet >= 0 && octet != '\n' && line.length() < STATUS_LINE_MAX; octet = in.read()) {
            if (octet != '\r') {
                line.append(octet >= ' ' && octet < 0x7f ? (char) octet : '?');
            }
        }
        return line.toString();
    }

    private static ProbeResult evaluate(String line, String path, Deadline deadline) {
        if (line.isEmpty()) {
            return deadline.result(Cause.CLOSED, "connection closed without an answer");
        }
        if (!line.matches("HTTP/\\d\\.\\d \\d{3}( .*)?")) {
            return deadline.result(Cause.BAD_ANSWER, "answered \"" + line + "\" (expected: HTTP/1.1 and a status)");
        }
        var status = Integer.parseInt(line, 9, 12, 10);
        return status >= 200 && status < 400
                ? deadline.result(Cause.ANSWERED, "status " + status)
                : deadline.result(Cause.BAD_STATUS, "GET " + path + ": status " + status + " (expected: 200..399)");
    }

    private static byte[] request(ProbeTarget.Http http) {
        var head = "GET " + http.path() + " HTTP/1.1\r\nHost: " + authority(http)
                + "\r\nUser-Agent: usher-probe\r\nAccept: */*\r\nConnection: close\r\n\r\n";
        return head.getBytes(StandardCharsets.US_ASCII);
    }

    private static String authority(ProbeTarget target) {
        return HostAndPort.format(target.host(), target.port());
    }

    private Deadline discardDeadline(Deadline deadline) {
        return Deadline.after(Math.min(DISCARD_NANOS, timeout.toNanos() - deadline.spentNanos()), ticker);
    }

    /// Announces the end of the connection, and reads what the server still sends, such as session tickets.
    ///
    /// @throws SSLException when the server has rejected the client's certificate, which it does with TLS 1.3 only
    /// after the handshake
    private static void endTls(Socket socket) throws SSLException {
        try {
            socket.shutdownOutput();
            socket.getInputStream().readNBytes(DISCARDED_BYTES_MAX);
        } catch (SSLException e) {
            if (String.valueOf(e.getMessage()).contains("fatal alert")) {
                throw e;
            }
        } catch (IOException _) {
            // How the connection ends says nothing about health.
        }
    }

    /// Reads the rest of the answer: closing with unread bytes resets the connection, which a Director
    /// would log as an error at each check.
    private static void discardRest(InputStream in) {
        try {
            in.readNBytes(DISCARDED_BYTES_MAX);
        } catch (IOException _) {
            // The result is known; how the connection ends says nothing about health.
        }
    }

    private ProbeResult failure(Deadline deadline, IOException e) {
        var text = String.valueOf(e.getMessage());
        var localLimit = LocalResourceLimit.describe(e);
        if (localLimit != null) {
            return deadline.result(Cause.LOCAL_LIMIT, localLimit);
        }
        return switch (e) {
            case UnknownHostException _ -> deadline.result(Cause.UNRESOLVED, text);
            case SocketTimeoutException _ ->
                deadline.result(Cause.TIMEOUT, "no answer in " + timeout.toMillis() + "ms");
            case SSLException tlsFailure ->
                deadline.result(
                        Cause.TLS_FAILED, TlsFailureDescriber.describe(tlsFailure, String.join(" or ", protocols())));
            case ConnectException _ when text.contains("refused") -> deadline.result(Cause.REFUSED, text);
            case SocketException _ when text.contains("timed out") -> deadline.result(Cause.TIMEOUT, text);
            case SocketException _
            when text.contains("reset") || text.contains("Broken pipe") -> deadline.result(Cause.RESET, text);
            default -> deadline.result(Cause.UNREACHABLE, e.getClass().getSimpleName() + ": " + text);
        };
    }
}
