package dev.usher.gateway.data.relay.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Directors that allow few streams, or close new connections for a while.
@Timeout(60)
class BusyHttp2DirectorIT {

    private static final String GRPC = "content-type: application/grpc";
    private static final int[] ONE_STREAM = {Http2CodecUtil.SETTINGS_MAX_CONCURRENT_STREAMS, 1};

    private final ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ScaledTicker time = new ScaledTicker(1);

    BusyHttp2DirectorIT() throws IOException {
        port.setSoTimeout(10_000);
    }

    @AfterEach
    void close() throws IOException {
        port.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFreedStreamServesTheOldestCall(boolean closesFurtherConnections) throws IOException {
        try (var gateway = options().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            call(client, 1, 3, 5);
            try (var director = RawHttp2Connection.accept(port, ONE_STREAM);
                    var further = port.accept()) {
                if (closesFurtherConnections) {
                    closeFirst(further);
                }
                assertThat(serve(director)).isEqualTo("/1");
                call(client, 7);

                assertThat(List.of(serve(director), serve(director), serve(director)))
                        .containsExactly("/3", "/5", "/7");
                assertThat(gateway.ejected()).isEmpty();
            }
        }
    }

    @Test
    void connectionsForWaitingCallsAreOpenedSideBySide() throws IOException {
        try (var gateway = options().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            call(client, 1, 3, 5, 7);
            try (var _ = RawHttp2Connection.accept(port, ONE_STREAM);
                    var _ = RawHttp2Connection.accept(port, ONE_STREAM);
                    var _ = port.accept();
                    var fourth = RawHttp2Connection.accept(port, ONE_STREAM)) {
                assertThat(serve(fourth)).isEqualTo("/5");
            }
        }
    }

    @Test
    void theFurtherConnectionsOfABurstAreClosedSoonAfterIt() throws IOException {
        try (var gateway = options().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            call(client, 1, 3);
            try (var first = RawHttp2Connection.accept(port, ONE_STREAM);
                    var further = RawHttp2Connection.accept(port, ONE_STREAM)) {
                serve(further);
                serve(first);

                assertThat(further.endsWithError(0)).isTrue();
                call(client, 5);
                assertThat(serve(first)).isEqualTo("/5");
            }
        }
    }

    @Test
    void aCallThatGetsNeitherStreamNorConnectionEndsWithTheConnectTimeout() throws IOException {
        try (var gateway = options().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            call(client, 1, 3);
            try (var _ = RawHttp2Connection.accept(port, ONE_STREAM);
                    var further = port.accept()) {
                port.close();
                closeFirst(further);
                time.skip(Duration.ofSeconds(30));

                assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.DIRECTOR_CONNECT_FAILED);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDirectorThatHasSpokenHttp2FailsToConnectAndServesAsSoonAsItCan(boolean allowsNoStreams) throws IOException {
        try (var gateway = options().eventLoops(2).start();
                var first = RawHttp2Connection.connect(gateway.port());
                var onOtherLoop = RawHttp2Connection.connect(gateway.port())) {
            call(first, 1);
            try (var director = RawHttp2Connection.accept(port)) {
                serve(director);
                director.goAway(1, Http2Error.NO_ERROR).endsWithError(0);
            }
            for (int id = 1; id < 9; id += 2) {
                call(onOtherLoop, id);
                if (allowsNoStreams) {
                    try (var director = RawHttp2Connection.accept(port, ONE_STREAM[0], 0)) {
                        director.endsWithError(0);
                    }
                } else {
                    port.accept().close();
                }
                assertThat(onOtherLoop.response(id).headers().get("grpc-message"))
                        .startsWith("director_connect_failed");
            }

            call(onOtherLoop, 9);

            try (var director = RawHttp2Connection.accept(port)) {
                assertThat(serve(director)).isEqualTo("/9");
            }
        }
    }

    @Test
    void aDirectorThatWasBusyFromTheStartIsAskedEveryTwoSeconds() throws IOException {
        try (var gateway = options().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            for (int id = 1; id < 11; id += 2) {
                call(client, id);
                port.accept().close();
                assertThat(client.response(id).headers()).containsEntry("grpc-status", "14");
                time.skip(Duration.ofSeconds(2));
            }
        }
    }

    @Test
    void aBusyDirectorIsEjectedOnceAndReturnsWhenItAnswersAgain() throws IOException {
        var busy = new AtomicBoolean();
        var closedPrefaces = new AtomicInteger();
        var director = StubDirector.scripted("one", connection -> {
            var socket = connection.socket();
            if (socket.getInputStream().read() == 'P' && busy.get()) {
                closedPrefaces.incrementAndGet();
            } else {
                socket.getOutputStream().write(new byte[] {0, 0, 0, Http2FrameTypes.SETTINGS, 0, 0, 0, 0, 0});
                closeFirst(socket);
            }
        });
        try (director;
                var gateway = TestGatewayOptions.with()
                        .listener("target: {cluster: eu-west}")
                        .clusters("[{name: eu-west, directors: ['127.0.0.1:" + director.port() + "']}]")
                        .withHealthChecks()
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            var state = gateway.directorState("eu-west-127.0.0.1-" + director.port());
            ConnectionFaults.await("the Director is up", state::passesHealthChecks);
            var endpoint = state.endpoint(
                    new EndpointHealth.Address(new ServiceName("default"), "127.0.0.1", director.port()));
            call(client, 1);
            client.response(1);
            busy.set(true);
            call(client, 3);

            ConnectionFaults.await("its checks fail", () -> closedPrefaces.get() > 4);
            assertThat(endpoint.ejection()).isNotNull();

            busy.set(false);
            ConnectionFaults.await("it returns", () -> endpoint.ejection() == null);
        }
    }

    @Test
    void aPortThatNowAnswersInHttp1IsNotEjected() throws IOException {
        try (var gateway = options().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            call(client, 1);
            try (var director = RawHttp2Connection.accept(port)) {
                serve(director);
                director.goAway(1, Http2Error.NO_ERROR).endsWithError(0);
            }
            call(client, 3);

            try (var director = port.accept()) {
                director.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8));

                assertThat(gateway.logEntry(1).cause()).isEqualTo(RejectionCause.DIRECTOR_WITHOUT_HTTP2);
                assertThat(gateway.ejected()).isEmpty();
            }
        }
    }

    /// Returns when the gateway has closed its side too.
    private static void closeFirst(Socket socket) throws IOException {
        socket.shutdownOutput();
        socket.getInputStream().readAllBytes();
    }

    private static void call(RawHttp2Connection client, int... ids) throws IOException {
        for (int id : ids) {
            client.request(id, "POST", "/" + id, true, GRPC);
        }
    }

    /// Answers the next call, and returns its path.
    private static String serve(RawHttp2Connection director) throws IOException {
        var request = director.nextRequest();
        director.respond(request.streamId(), 200, true, GRPC, "grpc-status: 0");
        return String.valueOf(director.decode(request).get(":path"));
    }

    private TestGatewayOptions options() {
        var never = Duration.ofMinutes(2);
        return TestGatewayOptions.with()
                .ticker(time)
                .eventLoops(1)
                .timeouts(never, never, never)
                .connectTimeout(Duration.ofSeconds(30))
                .director("one", port.getLocalPort());
    }
}
