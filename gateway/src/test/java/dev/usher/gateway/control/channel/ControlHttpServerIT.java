package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.core.config.process.ControlChannelSettings;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.testkit.Http2Windows;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock("log of the control channel")
@ExtendWith(VertxExtension.class)
class ControlHttpServerIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX = 2;

    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] SETTINGS = HexFormat.of().parseHex("000000040000000000");
    private static final byte[] PING = HexFormat.of().parseHex("0000080600000000000102030405060708");
    private static final int PING_TYPE = 6;
    private static final int ACK = 1;

    @TempDir
    Path folder = Path.of("");

    private final TestCertificates authority = new TestCertificates();
    private final List<SSLSocket> sockets = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (var socket : sockets) {
            socket.close();
        }
    }

    @Test
    void aConnectionWithoutCertificateAboveTheLimitIsClosed(Vertx vertx) throws IOException {
        var server = open(vertx);
        var first = connect(server.port());
        var second = connect(server.port());
        assertThat(first).matches(ControlHttpServerIT::isAlive);
        assertThat(second).matches(ControlHttpServerIT::isAlive);

        assertThat(connect(server.port())).matches(socket -> !isAlive(socket));
        assertThat(first).matches(ControlHttpServerIT::isAlive);

        first.close();
        Eventually.holds("another is accepted", TIMEOUT, () -> isAlive(connect(server.port())));
        assertThat(second).matches(ControlHttpServerIT::isAlive);
    }

    @Test
    void aClientMaySendLittleThatIsNotReadYet(Vertx vertx) throws IOException {
        var client = RawHttp2Connection.connect(handshake(open(vertx).port()));

        assertThat(Http2Windows.grantedTo(client)).isEqualTo(Http2Windows.OF_THE_PROTOCOL);
    }

    private ControlHttpServer open(Vertx vertx) throws IOException {
        var files = authority.issue(folder, "control", "127.0.0.1");
        var settings = new ControlChannelSettings(
                new HostAndPort("127.0.0.1", 0), null, new CertificateFileSettings(files.certificate(), files.key()));
        var credentials = new ControlHttpServer.Credentials(
                () -> TestCertificates.read(settings.tls()), Buffer.buffer(authority.caPem()));
        return ControlHttpServer.open(vertx, settings, credentials, 0, MAX, _ -> {})
                .await();
    }

    private SSLSocket connect(int port) {
        try {
            var socket = handshake(port);
            socket.getOutputStream().write(PREFACE);
            socket.getOutputStream().write(SETTINGS);
            return socket;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private SSLSocket handshake(int port) throws IOException {
        var socket = (SSLSocket) authority.clientContext().getSocketFactory().createSocket("127.0.0.1", port);
        sockets.add(socket);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        var parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /// Whether a PING is answered; false when the connection is closed.
    private static boolean isAlive(SSLSocket socket) {
        try {
            socket.getOutputStream().write(PING);
            var in = new DataInputStream(socket.getInputStream());
            while (true) {
                int head = in.readInt();
                int flags = in.readUnsignedByte();
                in.readInt();
                in.readFully(new byte[head >>> Byte.SIZE]);
                if ((head & 0xff) == PING_TYPE && flags == ACK) {
                    return true;
                }
            }
        } catch (EOFException | SocketException _) {
            return false;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
