package dev.usher.gateway.data.relay.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.HostLookup;
import dev.usher.foundation.address.TestHostName;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.TestRelays;
import dev.usher.gateway.data.relay.http.exchange.DirectorStream;
import dev.usher.gateway.data.relay.http.exchange.UpstreamConnectionPool;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.TestCertificates;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A Director answers in time, but the event loop has a fleet's sockets to read first. The test runs each turn of the
/// event loop, and sets its clock.
class LateEventLoopIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int FLEET = 100;
    private static final byte[] EMPTY_SETTINGS = HexFormat.of().parseHex("000000040000000000");

    private final MockTicker time = Ticker.newMockTicker();
    private final ManualIoEventLoop eventLoop = new ManualIoEventLoop(null, null, ReadBatching.epoll(false), time);
    private final Bootstrap bootstrap = new Bootstrap().group(eventLoop).channel(EpollSocketChannel.class);
    private final TestCertificates authority = new TestCertificates();
    private final CompletableFuture<Optional<ConnectFailure>> outcome = new CompletableFuture<>();
    private final List<Socket> accepted = new ArrayList<>();
    private ServerSocket server;

    @BeforeEach
    void connectTheFleet() throws IOException {
        eventLoop.setOwningThread(Thread.currentThread());
        server = new ServerSocket(0, FLEET, InetAddress.getLoopbackAddress());
        server.setSoTimeout(30_000);
        for (int agent = 0; agent < FLEET; agent++) {
            var _ = bootstrap
                    .clone()
                    .handler(new ChannelInboundHandlerAdapter())
                    .connect(server.getLocalSocketAddress());
            accept();
        }
        catchUp();
    }

    @AfterEach
    void close() throws IOException {
        var _ = eventLoop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        while (!eventLoop.isTerminated()) {
            eventLoop.runNow();
        }
        for (var socket : accepted) {
            socket.close();
        }
        server.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConnectionThatWasAcceptedDoesNotTimeOut(boolean byName) throws IOException {
        var host = byName ? new TestHostName("127.0.0.1").lookup() : HostLookup.of("127.0.0.1");
        host.firstLookup().join();
        letTheFleetSend();
        open(host, null);
        accept();

        passTheTimeout();

        assertThat(outcome).isCompletedWithValue(Optional.empty());
    }

    @Test
    void aHandshakeThatWasAnsweredDoesNotTimeOut(@TempDir Path folder) throws IOException {
        var director = connectWithTls();
        letTheFleetSend();
        answerTheClientHello(director, folder);

        passTheTimeout();

        assertThat(outcome).isCompletedWithValue(Optional.empty());
    }

    @Test
    void aHandshakeWithoutAnAnswerTimesOut() throws IOException {
        var director = connectWithTls();
        letTheFleetSend();

        passTheTimeout();

        assertThat(outcome)
                .isCompletedWithValue(Optional.of(new ConnectFailure(
                        RejectionCause.DIRECTOR_TLS_FAILED, "TLS: handshake timed out after 2000ms", true)));
        assertThat(director.getInputStream().readAllBytes()).isNotEmpty();
    }

    /// The kernel also holds back bytes that follow a lost packet, as on a path that drops all large packets.
    @Test
    void bytesThatCannotBeReadAreNoAnswer() throws IOException {
        bootstrap.option(new IntegerUnixChannelOption("SO_RCVLOWAT", 1, 18), 100);
        connectWithTls().getOutputStream().write(22);

        passTheTimeout();

        assertThat(outcome.join()).map(ConnectFailure::kind).contains(ConnectFailure.Kind.TIMED_OUT);
    }

    @Test
    void settingsThatWereSentDoNotTimeOut() throws IOException {
        var endpoint = new UpstreamEndpoint(bootstrap, HostLookup.of("127.0.0.1"), server.getLocalPort(), null);
        TestRelays.create(new FakeTicker(), Integer.MAX_VALUE)
                .newHttp2Pool(
                        endpoint, new UpstreamConnectionPool.Limits(1, Duration.ofMinutes(1)), new AtomicBoolean())
                .connect(TIMEOUT, new UpstreamConnectionPool.ConnectCallback() {
                    @Override
                    public void onConnected(DirectorStream stream) {
                        outcome.complete(Optional.empty());
                    }

                    @Override
                    public void onConnectFailure(ConnectFailure failure) {
                        outcome.complete(Optional.of(failure));
                    }
                });
        var director = accept();
        catchUp();
        letTheFleetSend();
        director.getOutputStream().write(EMPTY_SETTINGS);

        passTheTimeout();

        assertThat(outcome).isCompletedWithValue(Optional.empty());
    }

    private void open(HostLookup host, UpstreamEndpoint.@Nullable TlsHandlerFactory tls) {
        new UpstreamEndpoint(bootstrap, host, server.getLocalPort(), tls)
                .open(
                        new ChannelInboundHandlerAdapter(),
                        UpstreamEndpoint.HTTP1,
                        TIMEOUT,
                        failure -> outcome.complete(Optional.ofNullable(failure)));
    }

    private Socket connectWithTls() throws IOException {
        var engine = authority.clientContext().createSSLEngine();
        engine.setUseClientMode(true);
        open(HostLookup.of("127.0.0.1"), (_, _) -> new SslHandler(engine));
        var director = accept();
        catchUp();
        return director;
    }

    private void answerTheClientHello(Socket director, Path folder) throws IOException {
        var engine = authority
                .serverContext(authority.issue(folder, "director", "localhost"))
                .createSSLEngine();
        engine.setUseClientMode(false);
        var tls = new EmbeddedChannel(new SslHandler(engine));
        var input = new DataInputStream(director.getInputStream());
        var hello = Unpooled.buffer().writeBytes(input.readNBytes(3));
        int length = input.readUnsignedShort();
        tls.writeInbound(hello.writeShort(length).writeBytes(input.readNBytes(length)));
        for (ByteBuf bytes = tls.readOutbound(); bytes != null; bytes = tls.readOutbound()) {
            bytes.readBytes(director.getOutputStream(), bytes.readableBytes()).release();
        }
        tls.finishAndReleaseAll();
    }

    /// The event loop runs its tasks, which connect, but reads no socket.
    private Socket accept() throws IOException {
        eventLoop.runNonBlockingTasks(0);
        var socket = server.accept();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(30_000);
        accepted.add(socket);
        return socket;
    }

    private void letTheFleetSend() throws IOException {
        for (var socket : accepted.subList(0, FLEET)) {
            socket.getOutputStream().write(1);
        }
    }

    private void passTheTimeout() {
        time.advance(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        ConnectionFaults.await("the end of the connect", () -> {
            catchUp();
            return outcome.isDone();
        });
    }

    private void catchUp() {
        for (int turn = 0; turn < FLEET; turn++) {
            eventLoop.runNow();
        }
    }
}
