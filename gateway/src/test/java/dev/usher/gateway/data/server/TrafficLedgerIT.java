package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.status.TrafficLedger;
import dev.usher.gateway.core.status.TrafficStep;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.StubDirectorConnection;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.WebSocketFrames;
import io.netty.handler.codec.http2.Http2Error;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class TrafficLedgerIT {
    private static final String GRPC = "content-type: application/grpc";

    @Test
    void noCountIsLostWhileLedgersAreTakenAndSnapshotsChange() throws Exception {
        try (var gateway = TestGatewayOptions.with(StubDirector.answering("one"))
                .eventLoops(2)
                .start()) {
            var sending = new FutureTask<>(() -> {
                try (var one = RawClient.connect(gateway.port());
                        var other = RawClient.connect(gateway.port())) {
                    for (int i = 0; i < 100; i++) {
                        one.get("/");
                        other.get("/");
                        gateway.changeCluster(cluster -> cluster);
                    }
                }
                return true;
            });
            Thread.ofVirtual().start(sending);

            var sum = TrafficLedger.EMPTY;
            while (!sending.isDone()) {
                sum = sum.plus(gateway.dataPlane().takeTrafficLedger(SampleClusters.EU_WEST));
            }

            assertThat(sending.get()).isTrue();
            assertThat(counts(sum.plus(take(gateway)))).isEqualTo(Map.of("requests", 200L, "handed over", 200L));
            assertThat(take(gateway)).isEqualTo(TrafficLedger.EMPTY);
        }
    }

    @Test
    void aRecreatedClusterStartsWithoutCountsOnAnEventLoopThatMissedItsDeletion() throws IOException {
        try (var gateway = TestGatewayOptions.with(StubDirector.answering("one"))
                        .withHealthChecks()
                        .eventLoops(1)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            client.get("/");
            gateway.awaitIdle();

            gateway.runOnEventLoop(() -> {
                var deleted = new ArrayList<ConfigurationSnapshot>();
                gateway.publish(before -> {
                    deleted.add(before);
                    return new ConfigurationSnapshot(0, before.listeners(), Map.of());
                });
                gateway.publish(_ -> deleted.getFirst());
            });
            gateway.awaitReauthorised();

            assertThat(take(gateway)).isEqualTo(TrafficLedger.EMPTY);
        }
    }

    @Test
    void samplesOfAllEventLoopsCountOnceAndLeaveTheLedgerAlone() throws IOException {
        var director = StubDirector.answering("one");
        try (var gateway = TestGatewayOptions.with(director).eventLoops(2).start();
                var one = RawClient.connect(gateway.port());
                var other = RawClient.connect(gateway.port())) {
            one.get("/");
            gateway.setHealth(director, DirectorHealth.DOWN);
            other.get("/");

            var first = gateway.dataPlane().sampleTraffic().join();
            var second = gateway.dataPlane().sampleTraffic().join();

            assertThat(first.of(SampleClusters.EU_WEST).toStep()).isEqualTo(new TrafficStep(2, 1, 0, 0, 0, 0, 0));
            assertThat(first.of(gateway.directorState(director)).latency.isEmpty())
                    .isFalse();
            assertThat(second.of(SampleClusters.EU_WEST).toStep()).isEqualTo(TrafficStep.IDLE);
            assertThat(second.of(gateway.directorState(director)).latency.isEmpty())
                    .isTrue();
            assertThat(take(gateway).requestsIn()).isEqualTo(2);
        }
    }

    @Test
    void errorsOfDirectorAndGatewayAreFailures() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            stub.request();
            stub.send("HTTP/1.1 500 Oops\r\nContent-Length: 0\r\n\r\n");
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.get("/");
            gateway.setHealth(director, DirectorHealth.DOWN);
            client.get("/");

            assertThat(counts(take(gateway))).isEqualTo(Map.of("requests", 2L, "failed", 2L));
        }
    }

    @Test
    void aRequestThatBrokeOffMayBeDuplicatedByItsRetry() throws IOException {
        var breaking = StubDirector.scripted("one", StubDirectorConnection::request);
        try (var gateway = TestGatewayOptions.with(breaking, StubDirector.answering("two"))
                        .start();
                var client = RawClient.connect(gateway.port())) {
            client.get("/");

            assertThat(counts(take(gateway)))
                    .isEqualTo(Map.of("requests", 1L, "handed over", 1L, "retried", 1L, "duplicated", 1L));
        }
    }

    @Test
    void aRefusedGrpcCallIsRetriedWithoutADuplicate() throws IOException {
        try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var gateway = TestGatewayOptions.with()
                        .director("one", listener.getLocalPort())
                        .start();
                var client = RawHttp2Connection.connect(gateway.port()).request(1, "POST", "/", true, GRPC);
                var director = RawHttp2Connection.accept(listener)) {
            director.reset(director.nextRequest().streamId(), (int) Http2Error.REFUSED_STREAM.code());
            director.respond(director.nextRequest().streamId(), 200, true, GRPC, "grpc-status: 0");
            client.response(1);

            assertThat(counts(take(gateway))).isEqualTo(Map.of("streams", 1L, "handed over", 1L, "retried", 1L));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDrainedWebSocketIsHandedOverOnlyIfItsDirectorAnswers(boolean answers) throws IOException {
        var closeFrame = WebSocketFrames.maskedClose(1012);
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            stub.send(WebSocketFrames.ACCEPT + "\r\n");
            stub.skip(closeFrame.length());
            stub.send(answers ? WebSocketFrames.close(1012, "") : "");
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send(WebSocketFrames.request("/", "")).reply();

            gateway.dataPlane().closeIdleUpstream(gateway.directorState(director));
            client.read(2);
            client.send(closeFrame).readToEnd();

            assertThat(counts(take(gateway)))
                    .isEqualTo(
                            answers
                                    ? Map.of("streams", 1L, "handed over", 1L)
                                    : Map.of("streams", 1L, "failed", 1L, "duplicated", 1L));
        }
    }

    @Test
    void theWaitBeginsWhenTheRequestIsComplete() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            stub.request();
            ConnectionFaults.pause(Duration.ofMillis(50));
            stub.ok("");
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\na");
            ConnectionFaults.await(
                    "the head arrives", () -> !director.received().isEmpty());
            ConnectionFaults.pause(Duration.ofMillis(100));

            long start = Ticker.system().nanos();
            client.send("b").reply();
            long millis = (Ticker.system().nanos() - start) / 1_000_000;

            assertThat(take(gateway).longestWaitMillis()).isBetween(50L, millis);
        }
    }

    private static TrafficLedger take(TestGateway gateway) {
        gateway.awaitIdle();
        return gateway.dataPlane().takeTrafficLedger(SampleClusters.EU_WEST);
    }

    /// The counts that are not zero.
    private static Map<String, Long> counts(TrafficLedger ledger) {
        var counts = new HashMap<>(Map.of(
                "requests",
                ledger.requestsIn(),
                "streams",
                ledger.streamsIn(),
                "handed over",
                ledger.handedOver(),
                "failed",
                ledger.failed(),
                "retried",
                ledger.retried(),
                "duplicated",
                ledger.possiblyDuplicated()));
        counts.values().removeIf(count -> count == 0);
        return counts;
    }
}
