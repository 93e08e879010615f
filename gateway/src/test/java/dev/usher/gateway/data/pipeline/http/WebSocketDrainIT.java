package dev.usher.gateway.data.pipeline.http;

import static dev.usher.gateway.testkit.WebSocketFrames.accept;
import static dev.usher.gateway.testkit.WebSocketFrames.close;
import static dev.usher.gateway.testkit.WebSocketFrames.maskedClose;
import static dev.usher.gateway.testkit.WebSocketFrames.maskedText;
import static dev.usher.gateway.testkit.WebSocketFrames.request;
import static dev.usher.gateway.testkit.WebSocketFrames.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A Director is drained while it is behind with reading a WebSocket. It acknowledges each message, so it would lose
/// the rest if the gateway closed the connection.
@Tag("quick")
@Timeout(30)
class WebSocketDrainIT {

    private static final String MESSAGE = maskedText("x".repeat(8_000));
    private static final String DRAINED = close(1012, "director_drained");
    private static final int FEW = 5;
    private static final int MORE_THAN_BUFFERED = 4_000;

    private final CompletableFuture<Integer> messagesToRead = new CompletableFuture<>();
    private final CompletableFuture<String> lastFrame = new CompletableFuture<>();
    private final StubDirector director = StubDirector.scripted("one", stub -> {
        stub.send(accept(Objects.requireNonNull(stub.head()).field("sec-websocket-key")) + "\r\n");
        for (int i = 0; i < messagesToRead.join(); i++) {
            stub.skip(MESSAGE.length());
            stub.send(text("ok"));
        }
        lastFrame.complete(stub.read(maskedClose(1012).length()));
        stub.send(close(1012, ""));
    });
    private final TestGateway gateway = TestGatewayOptions.withPooledBuffers(director)
            .token("good", "usher_good", Long.MAX_VALUE)
            .timeouts(Duration.ofMinutes(1), Duration.ofMinutes(1), Duration.ofMinutes(1))
            .start();

    @AfterEach
    void stop() {
        messagesToRead.complete(0);
        gateway.close();
    }

    @Test
    void theClientMayLeaveBeforeTheDirectorHasReadEverything() throws Exception {
        try (var client = connect().send(MESSAGE.repeat(FEW), maskedClose(1012))) {
            drain();
            assertThat(client.readToEnd()).isEqualTo(DRAINED);
        }

        assertDelivered(FEW);
    }

    @Test
    void anHttp2ClientMayLeaveToo() throws Exception {
        try (var client = RawHttp2Connection.connect(gateway.port())) {
            client.webSocket(1, "authorization: Bearer usher_good").awaitFrame(Http2FrameTypes.HEADERS);
            client.data(1, MESSAGE, false).data(1, maskedClose(1012), false);
            drain();
            client.awaitFrame(Http2FrameTypes.RST_STREAM);
        }

        assertDelivered(1);
    }

    @Test
    void aClientThatTheDirectorHoldsBackHasTimeForItsLastMessages() throws Exception {
        try (var client = connect()) {
            var sending = sendInBackground(client, MORE_THAN_BUFFERED);
            drain();
            assertThat(client.read(DRAINED.length())).isEqualTo(DRAINED);
            // Longer than a silent client has for its answer.
            ConnectionFaults.pause(Duration.ofMillis(2_500));

            assertDelivered(MORE_THAN_BUFFERED);
            sending.get();
        }
    }

    @Test
    void aRevokedTokenEndsThatTime() throws Exception {
        try (var client = connect()) {
            var sending = sendInBackground(client, Integer.MAX_VALUE);
            drain();
            client.read(DRAINED.length());

            gateway.changeCluster(SampleClusters::withoutTokens);

            assertThat(sending)
                    .failsWithin(Duration.ofSeconds(10))
                    .withThrowableThat()
                    .withCauseInstanceOf(IOException.class);
        }
    }

    @Test
    void atTheDeadlineThePossibleLossIsLogged() throws Exception {
        try (var client = connect().send(MESSAGE, maskedClose(1012))) {
            drain();
            client.readToEnd();
        }

        var cut = gateway.dataPlane().cut(gateway.directorState(director), RejectionCause.DIRECTOR_DRAINED);

        assertThat(cut.join()).isOne();
        assertThat(gateway.logEntry(0).detail()).contains("may not have read everything");
    }

    private RawClient connect() throws IOException {
        var client = RawClient.connect(gateway.port());
        client.send(request("/", "Authorization: Bearer usher_good\r\n")).reply();
        return client;
    }

    private static Future<RawClient> sendInBackground(RawClient client, int messages) {
        var sending = new FutureTask<>(() -> {
            for (int i = 0; i < messages; i++) {
                client.send(MESSAGE);
            }
            return client.send(maskedClose(1012));
        });
        Thread.ofPlatform().start(sending);
        return sending;
    }

    private void drain() {
        gateway.setEligibility(
                director,
                Eligibility.DRAINING,
                Ticker.system().nanos() + Duration.ofMinutes(1).toNanos());
    }

    private void assertDelivered(int messages) throws Exception {
        assertThat(gateway.dataPlane().inFlight().join())
                .as("what a shutdown waits for")
                .isOne();
        assertThat(gateway.directorState(director).inFlight())
                .as("what the drain waits for")
                .isOne();
        messagesToRead.complete(messages);

        assertThat(lastFrame.get()).isEqualTo(maskedClose(1012));
        assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.DIRECTOR_DRAINED);
        assertThat(gateway.logEntry(0).detail()).isNull();
        assertThat(gateway.directorState(director).failures()).isZero();
    }
}
