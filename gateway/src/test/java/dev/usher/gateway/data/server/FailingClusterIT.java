package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.grpc.GrpcFields;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ReceivedResponse;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster that passes its health checks and fails requests. The clock stands still unless a test advances it.
class FailingClusterIT {
    private static final String ONE = "127.0.0.1";
    private static final String OTHER = "127.0.0.2";
    private static final String GRPC = "content-type: application/grpc";

    private final ScaledTicker time = new ScaledTicker(0);
    private final AtomicReference<String> firstAnswer = new AtomicReference<>("502 Bad");
    private final AtomicReference<String> fallbackAnswer = new AtomicReference<>("202 Accepted");
    private final StubDirector first = answering("a", firstAnswer);
    private final StubDirector fallback = answering("b", fallbackAnswer);

    @AfterEach
    void close() {
        first.close();
        fallback.close();
    }

    @ParameterizedTest
    @CsvSource({"502 Bad, 1", "500 Bad, 3", "503 Bad, 2", "504 Bad, 20", "reset, 3"})
    void theFallbackServesWithinFiveSecondsAndTrialsBringTheTrafficBack(String answer, int directors)
            throws IOException {
        firstAnswer.set(answer);
        try (var gateway = start(directors, first.port())) {
            assertThat(postEachSecond(gateway, 6, ONE)).endsWith(202);
            assertThat(gateway.metrics())
                    .containsPattern("usher_fallback_active.* 1.0")
                    .containsPattern("usher_service_failing\\{cluster=\"eu-west\".* 1.0");
            assertThat(gateway.explain("/").stages().toString())
                    .contains("the fallback of eu-west", "eu-west/http fails nearly every request");

            firstAnswer.set("200 OK");

            assertThat(postEachSecond(gateway, 30, ONE)).startsWith(202).endsWith(200, 200, 200, 200, 200);
            assertThat(gateway.metrics())
                    .containsPattern("usher_fallback_active.* 0.0")
                    .containsPattern("usher_fallback_switches_total.* 1.0");
        }
    }

    @ParameterizedTest
    @CsvSource({"500 Bad, status_500", "502 Bad, status_502", "reset, director_reset"})
    void aFailedTrialIsAnsweredWith503AndLosesNothing(String answer, String finding) throws IOException {
        firstAnswer.set("500 Bad");
        try (var gateway = start(1, first.port())) {
            int sent = postEachSecond(gateway, 6, ONE).size();
            gateway.logEntry(sent - 1);
            var lost = lostRequests(gateway);
            firstAnswer.set(answer);

            ReceivedResponse reply;
            do {
                time.skip(Duration.ofSeconds(1));
                try (var client = RawClient.connect(gateway.port())) {
                    reply = client.post("/", "data");
                }
            } while (++sent < 40 && reply.status() == 202);

            assertThat(reply.status()).isEqualTo(503);
            assertThat(reply.field("retry-after")).isNotEmpty();
            assertThat(gateway.logEntry(sent - 1).status()).isEqualTo(503);
            assertThat(lostRequests(gateway)).isNotEmpty().isEqualTo(lost);
            gateway.dataPlane().overview().measureNow();
            assertThat(gateway.dataPlane().overview().findings())
                    .extracting(each -> each.subject().code())
                    .contains(finding)
                    .doesNotContain("status_503");
            assertThat(postEachSecond(gateway, 5, ONE)).containsOnly(202);
        }
    }

    private static List<String> lostRequests(TestGateway gateway) {
        return gateway.metrics()
                .lines()
                .filter(line -> line.contains("eu-west") && line.contains("outcome=\"lost\""))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailedGrpcTrialIsAnsweredWithUnavailable(boolean onlyHead) throws IOException {
        try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var standby = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var gateway = RoutingIT.start(
                        TestGatewayOptions.with().ticker(time).listener(RoutingIT.FALLBACK),
                        listener.getLocalPort(),
                        standby.getLocalPort(),
                        Map.of());
                var client = RawHttp2Connection.connect(gateway.port())) {
            answerCalls(listener, onlyHead, "grpc-status: 13", "grpc-message: broken");
            answerCalls(standby, onlyHead, "grpc-status: 0");

            var ends = new ArrayList<Map<String, String>>();
            for (int id = 1; id < 60; id += 2) {
                time.skip(Duration.ofSeconds(1));
                var response = client.request(id, "POST", "/", false, GRPC)
                        .data(id, "\0\0\0\0\0", true)
                        .response(id);
                var fields = new HashMap<>(response.headers());
                fields.putAll(response.trailers());
                ends.add(fields);
            }

            assertThat(ends.getFirst()).containsEntry("grpc-status", "13");
            assertThat(ends.subList(6, 30))
                    .filteredOn(fields -> !"0".equals(fields.get("grpc-status")))
                    .isNotEmpty()
                    .allSatisfy(fields -> assertThat(fields)
                            .containsEntry("grpc-status", "14")
                            .containsEntry("grpc-message", "broken")
                            .containsKey("grpc-status-details-bin"));
        }
    }

    /// Ends each call of one connection with the fields `end`, until the gateway closes that connection.
    private static void answerCalls(ServerSocket listener, boolean onlyHead, String... end) {
        Thread.ofVirtual().start(new FutureTask<Void>(() -> {
            try (var director = RawHttp2Connection.accept(listener)) {
                while (true) {
                    int stream = director.nextRequest().streamId();
                    director.awaitFrame(Http2FrameTypes.DATA);
                    if (onlyHead) {
                        director.respond(stream, 200, true, end);
                    } else {
                        director.respond(stream, 200, false, GRPC).headers(stream, true, end);
                    }
                }
            }
        }));
    }

    @ParameterizedTest
    @ValueSource(strings = {"503 Busy\r\nRetry-After: 1", "429 Busy", "400 Bad", "501 Unknown"})
    void throttlingAndAnswersToBadRequestsAreNoFailure(String answer) throws IOException {
        firstAnswer.set(answer);
        try (var gateway = start(1, first.port())) {
            assertThat(postEachSecond(gateway, 8, ONE)).doesNotContain(202);
        }
    }

    @Test
    void aSenderThatFailsAloneTurnsNobodyElse() throws IOException {
        try (var gateway = start(1, first.port())) {
            assertThat(postEachSecond(gateway, 6, OTHER)).endsWith(202);
            assertThat(gateway.explain("/").stages().toString())
                    .contains("fails nearly every request of 127.0.0.2")
                    .doesNotContain("the fallback of");

            firstAnswer.set("200 OK");
            assertThat(post(gateway, ONE)).isEqualTo(200);

            firstAnswer.set("502 Bad");
            assertThat(postEachSecond(gateway, 8, OTHER)).containsOnly(502);
        }
    }

    @Test
    void aSecondSenderThatFailsTurnsEverybody() throws IOException {
        try (var gateway = start(1, first.port())) {
            postEachSecond(gateway, 6, ONE);

            assertThat(post(gateway, OTHER)).isEqualTo(502);
            assertThat(post(gateway, "127.0.0.3")).isEqualTo(202);
        }
    }

    @Test
    void theTrafficStaysWhileTheFallbackIsDown() throws IOException {
        try (var gateway = start(1, first.port())) {
            gateway.markDown("b", RejectionCause.DIRECTOR_RESET);

            assertThat(postEachSecond(gateway, 8, ONE)).containsOnly(502);
        }
    }

    @Test
    void aFallbackThatFailsTooIsLeftUntilItsOwnTrialsSucceed() throws IOException {
        fallbackAnswer.set("500 Bad");
        try (var gateway = start(1, first.port())) {
            assertThat(postEachSecond(gateway, 15, ONE)).contains(500).endsWith(502, 502, 502);

            fallbackAnswer.set("202 Accepted");

            assertThat(postEachSecond(gateway, 30, ONE)).endsWith(202, 202, 202, 202, 202);
        }
    }

    @Test
    void aSenderThatGivesUpWaitingCountsAsAFailure() throws IOException {
        firstAnswer.set("hang");
        try (var gateway = start(1, first.port())) {
            for (int i = 1; i <= 5; i++) {
                try (var client = RawClient.connect(gateway.port())) {
                    client.send("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 1\r\n\r\nx");
                    int sent = i;
                    ConnectionFaults.await(
                            "the request arrives", () -> first.received().size() == sent);
                    time.skip(Duration.ofSeconds(1));
                }
                gateway.awaitPeriodicRun();
            }

            assertThat(post(gateway, ONE)).isEqualTo(202);
            gateway.markDown("a", RejectionCause.DIRECTOR_RESET);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Content-Length: 50, '', true",
        "Content-Length: 50, ab, true",
        "Transfer-Encoding: chunked, '', true",
        "Transfer-Encoding: chunked, '1\r\na\r\n', false",
        "'Transfer-Encoding: chunked\r\nContent-Type: text/event-stream', '', false"
    })
    void aSenderThatGivesUpOnTheRestOfAnAnswerCountsUnlessItEndsAStream(String fields, String body, boolean fails)
            throws IOException {
        try (var stalling = StubDirector.scripted("a", connection -> {
                    connection.request();
                    connection.send("HTTP/1.1 200 OK\r\n" + fields + "\r\n\r\n" + body);
                    connection.awaitEnd();
                });
                var gateway = start(1, stalling.port())) {
            for (int i = 0; i < 5; i++) {
                try (var client = RawClient.connect(gateway.port())) {
                    client.send("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 1\r\n\r\nx")
                            .reply(true);
                    if (fails) {
                        client.read(body.length());
                    }
                    time.skip(Duration.ofSeconds(1));
                    if (!fails) {
                        client.reset();
                    }
                }
                gateway.logEntry(i);
            }

            assertFailed(gateway, fails);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "grpc-timeout: 1S, 0, true",
        "grpc-timeout: 1S, 1, false",
        "grpc-timeout: 1H, 0, false",
        "a: b, 0, false"
    })
    void aGrpcCallThatGetsOnlyHeadersUntilItsDeadlineCounts(String field, int messages, boolean fails)
            throws IOException {
        var message = "\0\0\0\0\1x";
        try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var gateway = start(1, listener.getLocalPort());
                var client = RawHttp2Connection.connect(gateway.port()).request(1, "POST", "/", false, GRPC, field);
                var director = RawHttp2Connection.accept(listener)) {
            for (int id = 1; id < 10; id += 2) {
                if (id > 1) {
                    client.request(id, "POST", "/", false, GRPC, field);
                }
                client.data(id, message, true);
                int stream = director.nextRequest().streamId();
                director.awaitFrame(Http2FrameTypes.DATA);
                director.respond(stream, 200, false, GRPC);
                client.awaitFrame(Http2FrameTypes.HEADERS);
                if (messages > 0) {
                    director.data(stream, message, false);
                    client.awaitFrame(Http2FrameTypes.DATA);
                }
                time.skip(Duration.ofSeconds(1));
                client.reset(id, (int) Http2Error.CANCEL.code());
                gateway.logEntry(id / 2);
            }

            assertFailed(gateway, fails);
        }
    }

    /// The close of such a sender waits behind its body, so the gateway never sees it.
    @Test
    @Tag("soak")
    void anUploadThatTheDirectorDoesNotReadCountsLongBeforeItsTimeout() throws IOException {
        var clients = new ArrayList<RawClient>();
        try (var paused = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var gateway = start(1, paused.getLocalPort())) {
            for (int i = 0; i < 6; i++) {
                clients.add(uploadWithoutEnd(gateway));
                advanceOneSecond(gateway);
            }
            for (int i = 0; i < 15 && !hasTurned(gateway); i++) {
                advanceOneSecond(gateway);
            }

            assertThat(hasTurned(gateway)).isTrue();
            assertThat(gateway.explain("/").stages().toString()).contains("stopped reading");
            gateway.markDown("a", RejectionCause.DIRECTOR_RESET);
            clients.forEach(RawClient::reset);
        }
    }

    @Test
    void aProbeThatSucceedsNeitherHidesFailingUploadsNorBringsThemBack() throws IOException {
        try (var gateway = start(1, first.port())) {
            var statuses = new ArrayList<Integer>();
            for (int i = 0; i < 30; i++) {
                firstAnswer.set("200 OK");
                try (var monitor = RawClient.connectFrom("127.0.0.9", gateway.port())) {
                    monitor.get("/ready");
                }
                firstAnswer.set("500 Bad");
                statuses.addAll(postEachSecond(gateway, 1, i % 2 == 0 ? ONE : OTHER));
            }

            assertThat(statuses.subList(5, 30))
                    .startsWith(202)
                    .containsOnly(202, 503)
                    .filteredOn(status -> status == 503)
                    .hasSizeBetween(1, 2);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "14, x-other: 1, true",
        "13, x-other: 1, true",
        "14, grpc-status-details-bin: CA4, true",
        "14, RetryInfo, false",
        "14, grpc-retry-pushback-ms: 500, false",
        "8, x-other: 1, false",
        "3, x-other: 1, false"
    })
    void theStatusInAGrpcTrailerDecides(int status, String field, boolean turns) throws IOException {
        var withRetryInfo = new String(GrpcFields.trailer(RejectionCause.OVERLOADED, "", 0), StandardCharsets.UTF_8);
        var second = field.equals("RetryInfo") ? withRetryInfo.lines().toList().getLast() : field;
        try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var gateway = start(1, listener.getLocalPort());
                var client = RawHttp2Connection.connect(gateway.port()).request(1, "POST", "/", true, GRPC);
                var director = RawHttp2Connection.accept(listener)) {
            for (int id = 1; id < 10; id += 2) {
                if (id > 1) {
                    time.skip(Duration.ofSeconds(1));
                    client.request(id, "POST", "/", true, GRPC);
                }
                int stream = director.nextRequest().streamId();
                director.respond(stream, 200, false, GRPC).headers(stream, true, "grpc-status: " + status, second);
                client.response(id);
            }

            assertThat(hasTurned(gateway)).isEqualTo(turns);
        }
    }

    private static void assertFailed(TestGateway gateway, boolean fails) {
        gateway.awaitIdle();
        assertThat(hasTurned(gateway)).isEqualTo(fails);
        assertThat(gateway.directorState("a").failures()).isEqualTo(fails ? 5 : 0);
    }

    private static boolean hasTurned(TestGateway gateway) {
        return gateway.explain("/").stages().toString().contains("the fallback of");
    }

    private void advanceOneSecond(TestGateway gateway) {
        time.skip(Duration.ofSeconds(1));
        gateway.awaitPeriodicRun();
    }

    private static RawClient uploadWithoutEnd(TestGateway gateway) throws IOException {
        var client = RawClient.connect(gateway.port());
        client.send("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 30000000\r\n\r\n");
        Thread.ofVirtual().start(new FutureTask<>(() -> client.send("x".repeat(20_000_000))));
        return client;
    }

    private TestGateway start(int directors, int port) {
        var options = TestGatewayOptions.with().ticker(time).listener(RoutingIT.FALLBACK);
        for (int i = 1; i < directors; i++) {
            options.director("a" + i, port);
        }
        return RoutingIT.start(options, port, fallback.port(), Map.of());
    }

    private List<Integer> postEachSecond(TestGateway gateway, int count, String source) throws IOException {
        var statuses = new ArrayList<Integer>();
        for (int i = 0; i < count; i++) {
            time.skip(Duration.ofSeconds(1));
            statuses.add(post(gateway, source));
        }
        return statuses;
    }

    private static int post(TestGateway gateway, String source) throws IOException {
        try (var client = RawClient.connectFrom(source, gateway.port())) {
            return client.post("/", "data").status();
        }
    }

    /// @param answer a status line with further fields, `reset` or `hang`
    private static StubDirector answering(String name, AtomicReference<String> answer) {
        return StubDirector.scripted(name, connection -> {
            if (connection.request() != null) {
                switch (answer.get()) {
                    case "reset" -> connection.reset();
                    case "hang" -> connection.awaitEnd();
                    case String text ->
                        connection.send("HTTP/1.1 " + text + "\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
                }
            }
        });
    }
}
