package dev.usher.gateway.data.observability;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.status.DetectedFraming;
import dev.usher.gateway.core.tap.Tap;
import dev.usher.gateway.core.tap.TapEvent;
import dev.usher.gateway.core.tap.TapFilter;
import dev.usher.gateway.core.tap.TapPayload;
import dev.usher.gateway.core.tap.Taps;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TapPointIT {
    private final SocketDirector director = new SocketDirector("director-1");

    @AfterEach
    void closeDirector() {
        director.close();
    }

    @Test
    void anOpenConnectionShowsItsWaitingBytesAndMessagesButNotItsToken() throws IOException {
        try (var gateway = options()
                        .listener("protocol: tcp, framing: lf, token: first_line")
                        .token("fw", "secret-value", Long.MAX_VALUE)
                        .start();
                var device = connect(gateway.port())) {
            var early = open(gateway, false, "");
            write(device, "Bearer secret-value\nfirst\n{}");
            assertThat(next(early).payload()).isEqualTo(new TapPayload(DetectedFraming.LF, 5, "first", null));

            var late = open(gateway, false, "");
            var waiting = next(late);
            assertThat(waiting.kind()).isEqualTo(TapEvent.Kind.INCOMPLETE);
            assertThat(waiting.payload()).extracting("text").isEqualTo("{}");

            var searching = open(gateway, false, "needle");
            write(device, "\n" + "a".repeat(3000) + "needle\n");
            assertThat(next(searching).payload())
                    .isEqualTo(new TapPayload(DetectedFraming.LF, 3006, "a".repeat(2048), null));
            device.shutdownOutput();
            assertThat(director.readNextConnection()).startsWith("first\n");
            gateway.dataPlane().cutAll().join();
        }
    }

    @Test
    void whatExceedsTheRateIsDeliveredAndCountedAsSkipped() throws IOException {
        try (var gateway = options().listener("protocol: tcp, framing: lf").start();
                var device = connect(gateway.port())) {
            var tap = new Tap(new TapFilter(null, null, null, false, ""), 1000, Duration.ofMinutes(1), Ticker.system());
            gateway.taps().tryAdd(new Taps.Key("owner", "id"), tap);

            for (int sent : List.of(150, 300)) {
                write(device, "a\n".repeat(150));
                await("they are read", () -> gateway.messages(Count.RECEIVED) == sent);
            }
            gateway.awaitPeriodicRun();

            var batch = tap.read();
            assertThat(batch.events()).hasSize(100);
            assertThat(batch.skipped()).isEqualTo(200);
            device.shutdownOutput();
            for (int bytes = 0; bytes < 600; ) {
                bytes += director.readNextConnection().length();
            }
        }
    }

    @Test
    void aTruncatedMessageIsMarked() throws IOException {
        try (var gateway = options()
                        .listener("protocol: tcp, framing: lf, messages: {max_size: 480B}")
                        .start();
                var device = Sockets.connect(gateway.port())) {
            var tap = open(gateway, true, "");

            Sockets.write(device, "x".repeat(500) + "\n");

            assertThat(next(tap).disposition().detail()).startsWith("TRUNCATED");
            gateway.dataPlane().cutAll().join();
        }
    }

    @Test
    void aDatagramFromOutsideTheAllowListShowsItsBytesAndItsCause() {
        try (var gateway = options()
                        .listener("protocol: udp")
                        .clusterAllowList("192.0.2.1")
                        .start();
                var device = new UdpPeer()) {
            var tap = open(gateway, true, "");

            device.send(gateway, new byte[] {0, 9});

            var event = next(tap);
            assertThat(event.disposition().cause()).isEqualTo(RejectionCause.ACL_DENIED);
            assertThat(event.payload()).extracting("hex").isEqualTo("0009");
        }
    }

    @Test
    void aRequestShowsItsTypeButNeitherBodyNorCredential() throws IOException {
        try (var gateway = options().token("fw", "good-value", Long.MAX_VALUE).start();
                var agent = RawClient.connect(gateway.port())) {
            var tap = open(gateway, true, "");

            agent.send(
                            "POST /v1/logs?key=private HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer private\r\n",
                            "Content-Type: text/plain\r\nContent-Encoding: gzip\r\nContent-Length: 7\r\n\r\nprivate")
                    .reply();

            assertThat(next(tap))
                    .asString()
                    .contains("POST /v1/logs 401", "text/plain", "gzip")
                    .doesNotContain("private");
        }
    }

    private TestGatewayOptions options() {
        return TestGatewayOptions.with().directors(director);
    }

    private static Tap open(TestGateway gateway, boolean refused, String contains) {
        var tap =
                new Tap(new TapFilter(null, null, null, refused, contains), 1, Duration.ofMinutes(1), Ticker.system());
        assertThat(gateway.taps().tryAdd(new Taps.Key("owner", UUID.randomUUID().toString()), tap))
                .isTrue();
        return tap;
    }

    private static TapEvent next(Tap tap) {
        var events = new ArrayList<TapEvent>();
        await("the tap has an event", () -> events.addAll(tap.read().events()));
        return events.getFirst();
    }
}
