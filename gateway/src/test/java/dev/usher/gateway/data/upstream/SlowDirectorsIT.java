package dev.usher.gateway.data.upstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.HashSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Real health checks with their defaults, of Directors that are slow or pause.
@Isolated("asserts times, and a gateway ignores the late checks of a process that other tests hold up")
class SlowDirectorsIT {

    private static final Duration LONG = Duration.ofSeconds(30);

    private volatile boolean troubled;

    @Test
    void allServeWhileAllHealthEndpointsAreSlow() throws IOException {
        var options = TestGatewayOptions.with(slowToCheck("a"), slowToCheck("b"), slowToCheck("c"));
        try (var gateway = options.withHealthChecks().start();
                var client = RawClient.connect(gateway.port())) {
            troubled = true;
            var servedWhileSlow = new HashSet<String>();

            ConnectionFaults.await("each has served while none is well", () -> {
                boolean noneWell = Stream.of("a", "b", "c").noneMatch(name -> isWell(gateway, name));
                var response = assertDoesNotThrow(() -> client.post("/", "event"));
                assertThat(response.status()).isEqualTo(200);
                return noneWell && servedWhileSlow.add(response.body()) && servedWhileSlow.size() == 3;
            });

            assertThat(gateway.metrics()).contains("director=\"a\",state=\"slow\"} 1.0");
            troubled = false;
        }
    }

    @Test
    void aPausedDirectorKeepsItsRequestAndGetsNoNewOnes() throws IOException {
        var pausing = StubDirector.scripted("a", connection -> {
            while (connection.request() != null) {
                ConnectionFaults.await("the pause ends", () -> !troubled);
                connection.ok("a");
            }
        });
        var options =
                TestGatewayOptions.with(pausing, StubDirector.answering("b")).weights(100, 0);
        try (var gateway = options.timeouts(LONG, LONG, LONG).withHealthChecks().start();
                var waiting = RawClient.connect(gateway.port());
                var later = RawClient.connect(gateway.port())) {
            ConnectionFaults.await("a is well", () -> isWell(gateway, "a"));
            troubled = true;
            waiting.send("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\n\r\n1");
            ConnectionFaults.await("the pause is noticed", () -> !isWell(gateway, "a"));

            assertThat(later.post("/", "2").body()).isEqualTo("b");
            troubled = false;

            assertThat(waiting.reply().body()).isEqualTo("a");
            assertThat(gateway.directorState("a").failures()).isZero();
        }
    }

    @Test
    void theLastDirectorStillServesAfterItsBacklogWasFull() throws IOException {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var _ = RawClient.connect(listener.getLocalPort());
                var _ = RawClient.connect(listener.getLocalPort());
                var gateway = inFrontOf(listener);
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.get("/").code()).isEqualTo("director_connect_failed");
            listener.accept().close();
            listener.accept().close();

            client.send("GET / HTTP/1.1\r\nHost: x\r\n\r\n");

            try (var director = RawClient.connect(listener.accept())) {
                director.read(3);
                director.send("HTTP/1.1 204 No Content\r\n\r\n");
                assertThat(client.reply().status()).isEqualTo(204);
            }
        }
    }

    @Test
    void aGrpcDirectorThatPausesIsNotTakenForOneWithoutHttp2() throws IOException {
        try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var gateway = inFrontOf(listener);
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, "content-type: application/grpc");
            try (var director = RawHttp2Connection.accept(listener)) {
                director.nextRequest();
            }
            client.response(1);

            client.request(3, "POST", "/", true, "content-type: application/grpc");
            client.response(3);

            assertThat(gateway.logEntry(1).cause()).isEqualTo(RejectionCause.DIRECTOR_CONNECT_FAILED);
        }
    }

    private static TestGateway inFrontOf(ServerSocket listener) throws IOException {
        listener.setSoTimeout(10_000);
        return TestGatewayOptions.with()
                .director("a", listener.getLocalPort())
                .connectTimeout(Duration.ofSeconds(2))
                .start();
    }

    private static boolean isWell(TestGateway gateway, String name) {
        return gateway.directorState(name).healthCheckStatus().health() == DirectorHealth.UP;
    }

    private StubDirector slowToCheck(String name) {
        return StubDirector.scripted(name, connection -> {
            for (var request = connection.request(); request != null; request = connection.request()) {
                if (troubled && request.line().contains("/health")) {
                    ConnectionFaults.pause(Duration.ofMillis(600));
                }
                connection.ok(name);
            }
        });
    }
}
