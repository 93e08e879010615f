package dev.usher.gateway.data.pipeline.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Balancing with refusals, idle streams and Splunk's channels.
class RealLoadIT {

    private volatile boolean full = true;

    @ParameterizedTest
    @CsvSource({
        "429, X-Any, least_requests",
        "500, X-Any, least_requests",
        "503, Retry-After, least_requests",
        "429, X-Any, round_robin"
    })
    void aDirectorGetsLessWhileItRefusesAndIsCountedButNotEjected(int status, String field, String policy)
            throws IOException {
        var refusing = StubDirector.scripted("a", connection -> {
            while (connection.request() != null) {
                connection.send(
                        "HTTP/1.1 %d X\r\n%s: 1\r\nContent-Length: 1\r\n\r\na".formatted(full ? status : 200, field));
            }
        });
        try (var gateway =
                        besideTwoOthers(refusing).balancing("policy: " + policy).start();
                var client = RawClient.connect(gateway.port())) {
            int refused = answersOfA(client, 300);
            gateway.awaitIdle();

            assertThat(refused).isBetween(1, 60);
            assertThat(gateway.directorState("a").failures()).isEqualTo(refused);
            assertThat(gateway.ejected()).isEmpty();

            full = false;
            ConnectionFaults.await(
                    "it has its share again", () -> assertDoesNotThrow(() -> answersOfA(client, 90)) >= 28);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"least_requests", "consistent_hash"})
    void standbysRelieveADirectorThatRefusesEverything(String policy) throws IOException {
        var refusing = StubDirector.scripted("a", connection -> {
            while (connection.request() != null) {
                connection.send("HTTP/1.1 500 X\r\nContent-Length: 1\r\n\r\na");
            }
        });
        try (var gateway = besideTwoOthers(refusing)
                        .balancing("policy: " + policy)
                        .weights(100, 0, 0)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(answersOfA(client, 200)).isLessThan(80);
        }
    }

    @Test
    void aKeyStaysAtADirectorThatAsksItsSendersToWait() throws IOException {
        var busy = StubDirector.scripted("a", connection -> {
            while (connection.request() != null) {
                connection.send("HTTP/1.1 503 X\r\nRetry-After: 1\r\nContent-Length: 1\r\n\r\na");
            }
        });
        try (var gateway = besideTwoOthers(busy)
                        .balancing("policy: consistent_hash")
                        .weights(100, 0, 0)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(answersOfA(client, 200)).isEqualTo(200);
        }
    }

    @Test
    void anIdleStreamKeepsNoRequestsFromItsDirector() throws IOException {
        var streaming = StubDirector.scripted("a", connection -> {
            for (var request = connection.request(); request != null; request = connection.request()) {
                if (request.line().contains("/events")) {
                    connection.send(
                            "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n");
                } else {
                    connection.ok("a");
                }
            }
        });
        var patient = Duration.ofMinutes(1);
        try (var gateway = besideTwoOthers(streaming)
                        .balancing("policy: least_requests")
                        .timeouts(patient, patient, patient)
                        .weights(100, 0, 0)
                        .start();
                var idle = RawClient.connect(gateway.port());
                var client = RawClient.connect(gateway.port())) {
            idle.send("GET /events HTTP/1.1\r\nHost: x\r\n\r\n").read(12);
            for (var name : List.of("b", "c")) {
                gateway.changeDirector(name, director -> SampleClusters.placed(director, 100, false));
            }

            ConnectionFaults.await("it gets a third", () -> assertDoesNotThrow(() -> answersOfA(client, 90)) >= 28);

            assertThat(gateway.directorState("a").inFlight()).isPositive();
            idle.reset();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"least_requests", "round_robin"})
    void aChannelStaysWithOneDirectorWhetherItIsInHeaderOrQuery(String policy) throws IOException {
        try (var gateway = besideTwoOthers(StubDirector.answering("a"))
                        .balancing("policy: " + policy)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            var used = new HashSet<String>();
            for (int channel = 0; channel < 20; channel++) {
                var first = client.send(
                                "POST /services/collector/event HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\nX-Splunk-Request-Channel: "
                                        + channel + "\r\n\r\n")
                        .reply()
                        .body();
                used.add(first);

                assertThat(client.post("/services/collector/ack?channel=" + channel, "")
                                .body())
                        .isEqualTo(first);
                assertThat(client.post("/services/collector/raw?subchannel=x&channel=" + channel + "&index=y", "")
                                .body())
                        .isEqualTo(first);
            }
            assertThat(used).hasSize(3);
        }
    }

    @Test
    void eachMoveOfAChannelIsCountedAndShownAsAPossibleLoss() throws IOException {
        try (var gateway = besideTwoOthers(StubDirector.answering("a")).start();
                var client = RawClient.connect(gateway.port())) {
            var path = "/services/collector/raw?channel=7";
            var home = client.post(path, "event").body();
            client.post(path, "event");
            gateway.logEntry(1);
            assertThat(gateway.metrics()).doesNotContainPattern("usher_hec_channel_moves_total\\{.*} [1-9]");

            for (var health : List.of(DirectorHealth.DOWN, DirectorHealth.UP)) {
                gateway.setHealth(home, health);
                client.post(path, "event");
                client.post(path, "event");
                client.post("/services/collector/raw", "event without a channel");
            }

            gateway.logEntry(7);
            assertThat(gateway.metrics()).containsPattern("usher_hec_channel_moves_total\\{.*eu-west.*} 2.0");
            gateway.dataPlane().overview().measureNow();
            assertThat(gateway.dataPlane().overview().findings())
                    .filteredOn(
                            finding -> "channel_moved".equals(finding.subject().code()))
                    .singleElement()
                    .satisfies(finding -> assertThat(finding.text()).contains("HEC channels", "ossibly los"));
        }
    }

    @Test
    void anIdleGrpcClientStreamIsNoLoadUntilItWaitsForItsAnswer() throws IOException {
        var patient = Duration.ofMinutes(1);
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var gateway = TestGatewayOptions.with()
                        .director("a", server.getLocalPort())
                        .connectTimeout(patient)
                        .timeouts(patient, patient, patient)
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/Logs/Stream", false, "content-type: application/grpc")
                    .data(1, "\0\0\0\0\0", false);
            try (var director = RawHttp2Connection.accept(server)) {
                int stream = director.nextRequest().streamId();
                var state = gateway.directorState("a");
                var endpoint = state.endpoint(
                        new EndpointHealth.Address(SampleClusters.HTTP, "127.0.0.1", server.getLocalPort()));

                ConnectionFaults.await("the open stream is no load", () -> endpoint.load() == 0);
                assertThat(state.inFlight()).isEqualTo(1);

                client.data(1, "", true);
                ConnectionFaults.await("the waiting call is load", () -> endpoint.load() == 1);
                director.respond(stream, 200, true, "grpc-status: 0");
                client.response(1);
            }
        }
    }

    @Test
    void aParameterNamedChannelMeansNothingOnOtherPaths() throws IOException {
        try (var gateway = besideTwoOthers(StubDirector.answering("a"))
                        .balancing("policy: round_robin")
                        .start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.get("/logs?channel=1").body())
                    .isNotEqualTo(client.get("/logs?channel=1").body());
        }
    }

    private static TestGatewayOptions besideTwoOthers(StubDirector first) {
        return TestGatewayOptions.with(first, StubDirector.answering("b"), StubDirector.answering("c"));
    }

    private static int answersOfA(RawClient client, int requests) throws IOException {
        int answers = 0;
        for (int i = 0; i < requests; i++) {
            answers += client.post("/", "event").body().equals("a") ? 1 : 0;
        }
        return answers;
    }
}
