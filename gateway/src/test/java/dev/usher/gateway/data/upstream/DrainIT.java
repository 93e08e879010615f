package dev.usher.gateway.data.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SkippingTicker;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Exchanges in flight while their Director drains, or while the gateway shuts down.
@Isolated("asserts durations")
@Timeout(20)
class DrainIT {

    private static final String POST = "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\nx";

    private final CountDownLatch release = new CountDownLatch(1);

    @Test
    void aDrainingDirectorFinishesItsExchangesAndGetsNoNewOnes() throws Exception {
        var drained = StubDirector.answeringAfter(release, "drained");
        var other = StubDirector.answering("other");
        try (var gateway = TestGatewayOptions.with(drained, other).start();
                var waiting = RawClient.connect(gateway.port());
                var client = RawClient.connect(gateway.port())) {
            waiting.send(POST);
            ConnectionFaults.await(
                    "the request arrived", () -> drained.received().size() == 1);
            gateway.setEligibility(
                    drained,
                    Eligibility.DRAINING,
                    Ticker.system().nanos() + Duration.ofMinutes(1).toNanos());

            for (int i = 0; i < 4; i++) {
                assertThat(client.post("/", "x").body()).isEqualTo("other");
            }
            assertThat(gateway.endedDrains()).isZero();
            release.countDown();
            assertThat(waiting.reply().body()).isEqualTo("drained");
            ConnectionFaults.await("it is drained", () -> gateway.endedDrains() == 1);
            ConnectionFaults.await("its connections are closed", () -> drained.openConnections() == 0);
            gateway.setEligibility(drained, Eligibility.ELIGIBLE, 0);
            assertThat(client.post("/", "x").body() + client.post("/", "x").body())
                    .contains("drained");
        }
    }

    @Test
    void idleConnectionsToADrainingDirectorAreClosedAtOnce() throws Exception {
        var director = StubDirector.answering("one");
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.get("/").status()).isEqualTo(200);
            gateway.setEligibility(
                    director,
                    Eligibility.DRAINING,
                    Ticker.system().nanos() + Duration.ofMinutes(1).toNanos());

            ConnectionFaults.await("its connections are closed", () -> director.openConnections() == 0);
            assertThat(client.get("/").code()).isEqualTo("no_healthy_director");
        }
    }

    @Test
    void exchangesLeftAtTheDrainDeadlineAreCut() throws Exception {
        var drained = StubDirector.answeringAfter(release, "drained");
        try (var gateway = TestGatewayOptions.with(drained).start();
                var waiting = RawClient.connect(gateway.port())) {
            waiting.send(POST);
            ConnectionFaults.await(
                    "the request arrived", () -> drained.received().size() == 1);
            gateway.setEligibility(
                    drained,
                    Eligibility.DRAINING,
                    Ticker.system().nanos() + Duration.ofMillis(200).toNanos());

            assertThat(waiting.reply().code()).isEqualTo("director_drained");
            ConnectionFaults.await("it is drained", () -> gateway.endedDrains() == 1);
            assertThat(gateway.logEntry(0).detail()).isEqualTo("the drain's deadline passed");
        }
    }

    @Test
    void aSpreadShutdownSendsConnectionsAwayOneAfterTheOther() throws Exception {
        var ticker = new FakeTicker();
        try (var gateway = TestGatewayOptions.with(StubDirector.answering("one"))
                .ticker(ticker)
                .start()) {
            gateway.dataPlane().beginShutdown(Duration.ofSeconds(2));
            var closed = new int[3];
            for (int second = 0; second < closed.length; second++) {
                for (int i = 0; i < 40; i++) {
                    try (var client = RawClient.connect(gateway.port())) {
                        closed[second] += "close".equals(client.post("/", "x").field("connection")) ? 1 : 0;
                    }
                }
                ticker.advance(Duration.ofSeconds(1));
            }

            assertThat(closed[0]).isZero();
            assertThat(closed[1]).isBetween(1, 39);
            assertThat(closed[2]).isEqualTo(40);
        }
    }

    @Test
    void aBusyHttp2ConnectionGetsGoAwayInItsTurnAndFinishesItsRequest() throws Exception {
        var stuck = StubDirector.answeringAfter(release, "one");
        try (var gateway = TestGatewayOptions.with(stuck).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "GET", "/", true);
            ConnectionFaults.await("the request arrived", () -> stuck.received().size() == 1);

            gateway.dataPlane().beginShutdown(Duration.ofMillis(1));

            assertThat(client.awaitFrame(Http2FrameTypes.GO_AWAY).errorCode()).isZero();
            release.countDown();
            assertThat(client.response(1).status()).isEqualTo("200");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBusyConnectionIsClosedByItsNextResponseAndAnIdleOneWithoutIt(boolean stops) throws Exception {
        var options = TestGatewayOptions.with(StubDirector.answering("one")).ticker(new SkippingTicker());
        try (var gateway = options.start();
                var idle = RawClient.connect(gateway.port());
                var busy = RawClient.connect(gateway.port());
                var pausing = RawClient.connect(gateway.port())) {
            idle.post("/", "x");
            gateway.passSilence(Duration.ofSeconds(2));
            busy.post("/", "x");
            pausing.post("/", "x");
            if (stops) {
                gateway.dataPlane().beginShutdown(Duration.ZERO);
                gateway.dataPlane().closeIdleDownstream();
                assertThat(gateway.dataPlane().inFlight().join()).isEqualTo(2);
            } else {
                gateway.listener().close(Duration.ofSeconds(30));
            }
            assertThat(idle.ended()).isTrue();

            var reply = busy.post("/", "x");

            assertThat(reply.status()).isEqualTo(200);
            assertThat(reply.field("connection")).isEqualTo("close");
            gateway.passSilence(Duration.ofSeconds(2));
            assertThat(pausing.ended()).isTrue();
        }
    }

    @Test
    void aRequestThatWaitsInTheSocketOfAStalledGatewayIsServed() throws Exception {
        var time = new SkippingTicker();
        var options = TestGatewayOptions.with(StubDirector.answering("one")).ticker(time);
        try (var gateway = options.start();
                var client = RawClient.connect(gateway.port())) {
            client.post("/", "x");
            gateway.awaitIdle();
            gateway.dataPlane().beginShutdown(Duration.ZERO);
            var sending = new FutureTask<>(() -> client.send(POST));

            gateway.dataPlane().eventLoops().execute(state -> {
                if (state.http.clients.connections() > 0) {
                    sending.run();
                    time.skip(Duration.ofSeconds(2));
                    state.closeDownstream();
                }
            });

            sending.get();
            assertThat(client.reply().status()).isEqualTo(200);
        }
    }

    @Test
    void aShutdownWaitsForTheRequestThatCrossesItsGoAway() throws Exception {
        try (var gateway =
                        TestGatewayOptions.with(StubDirector.answering("one")).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "GET", "/", true).response(1);

            gateway.dataPlane().beginShutdown(Duration.ZERO);
            gateway.dataPlane().closeIdleDownstream();

            assertThat(gateway.dataPlane().inFlight().join()).isOne();
            assertThat(client.request(3, "GET", "/", true).response(3).status()).isEqualTo("200");
        }
    }

    @Test
    void duringShutdownExchangesFinishAndConnectionsClose() throws Exception {
        var stuck = StubDirector.answeringAfter(release, "one");
        try (var gateway = TestGatewayOptions.with(stuck).start();
                var waiting = RawClient.connect(gateway.port());
                var idle = RawClient.connect(gateway.port())) {
            waiting.send(POST);
            ConnectionFaults.await("the request arrived", () -> stuck.received().size() == 1);
            ConnectionFaults.await(
                    "both clients are connected",
                    () -> gateway.dataPlane().downstreamConnections().join() == 2);
            gateway.dataPlane().beginShutdown(Duration.ZERO);
            gateway.dataPlane().closeIdleDownstream();
            assertThat(idle.ended()).isTrue();
            release.countDown();
            var reply = waiting.reply();

            assertThat(reply.status()).isEqualTo(200);
            assertThat(reply.field("connection")).isEqualTo("close");
            assertThat(waiting.ended()).isTrue();
        }
    }
}
