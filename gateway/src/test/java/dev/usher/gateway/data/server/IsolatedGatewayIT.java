package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.loop.IsolationSchedule;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.WebSocketFrames;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the connected senders of an isolated gateway see.
@Timeout(60)
class IsolatedGatewayIT {
    private static final Duration DELAY = Duration.ofSeconds(6);

    @Test
    void agentsAreSentAwayAfterTheDelayAndOnlyWhileItLasts() throws IOException {
        try (var gateway = TestGatewayOptions.with(StubDirector.answering("a"))
                        .listener("protocol: http")
                        .start();
                var busy = RawClient.connect(gateway.port());
                var idle = RawClient.connect(gateway.port());
                var http2 = RawHttp2Connection.connect(gateway.port())) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            idle.post("/", "event");
            http2.request(1, "POST", "/", true).response(1);
            report(gateway, true);
            assertThat(busy.post("/", "event").field("connection")).isEmpty();

            gateway.passSilence(DELAY);
            report(gateway, true);
            assertThat(busy.post("/", "event").field("connection")).isEqualTo("close");

            try (var fresh = RawClient.connect(gateway.port())) {
                report(gateway, true);
                assertThat(idle.readToEnd()).isEmpty();
                assertThat(http2.awaitFrame(Http2FrameTypes.GO_AWAY).errorCode())
                        .isZero();

                report(gateway, false);
                assertThat(fresh.post("/", "event").field("connection")).isEmpty();
            }
        }
    }

    @Test
    void aWebSocketIsToldToReconnect() throws IOException {
        var director = StubDirector.scripted("a", stub -> {
            stub.request();
            stub.send(WebSocketFrames.ACCEPT + "\r\n");
            stub.answerCloseFrame();
        });
        try (var gateway = TestGatewayOptions.with(director)
                        .listener("protocol: http")
                        .start();
                var client = RawClient.connect(gateway.port())) {
            client.send(WebSocketFrames.request("/", "")).reply(true);

            isolate(gateway);

            var close = WebSocketFrames.close(1012, "rebalanced");
            assertThat(client.read(close.length())).isEqualTo(close);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"share_connections: true", "share_connections: false", "spool: {size: 8MiB}"})
    void aDeviceIsHalfClosedAndItsMessagesOutlastTheQueuesTimeout(String setting, @TempDir Path folder)
            throws IOException {
        try (var collector = new LineCollector();
                var gateway = TestGatewayOptions.with()
                        .director("a", collector.port())
                        .dataDir(folder)
                        .listener("protocol: tcp, framing: lf, messages: {queue_timeout: 500ms}, " + setting)
                        .start()) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            try (var device = Sockets.connect(gateway.port())) {
                Sockets.write(device, "<13>a\n");
                await("it is read", () -> gateway.messages(Count.RECEIVED) == 1);

                isolate(gateway);

                assertThat(Sockets.readToEnd(device)).isEmpty();
                // A Device may ignore the half-close.
                passSeconds(gateway, 3);
                Sockets.write(device, "<13>b\n");
            }
            passSeconds(gateway, 2);
            gateway.setHealth("a", DirectorHealth.UP);
            assertThat(collector.await(2)).containsExactly("<13>a", "<13>b");
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.REBALANCED);
        }
    }

    @Test
    void sendersThatReturnAreAskedEverMoreRarelyAndAnewInTheNextIsolation() {
        var schedule = new IsolationSchedule();

        var seconds = IntStream.range(0, 70)
                .filter(second -> schedule.update(second != 59, Duration.ZERO, second * 1_000_000_000L));

        assertThat(seconds).containsExactly(6, 12, 24, 48, 66);
    }

    private static void isolate(TestGateway gateway) {
        report(gateway, true);
        gateway.passSilence(DELAY);
        report(gateway, true);
        report(gateway, true);
    }

    private static void report(TestGateway gateway, boolean isolated) {
        gateway.dataPlane().updateIsolation(isolated, DELAY);
    }

    /// The timeouts of syslog ignore a jump of the clock.
    private static void passSeconds(TestGateway gateway, int seconds) {
        for (int i = 0; i < 5 * seconds; i++) {
            gateway.passSilence(Duration.ofMillis(200));
        }
    }
}
