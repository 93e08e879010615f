package dev.usher.gateway.control.api.resource.session;

import static dev.usher.gateway.control.authentication.TestOperators.ADA;
import static dev.usher.gateway.control.authentication.TestOperators.BOB;
import static dev.usher.gateway.control.authentication.TestOperators.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.api.events.EventBroadcaster;
import dev.usher.gateway.control.api.server.TestAdminServer;
import dev.usher.gateway.testkit.ConnectionFaults;
import io.vertx.core.json.JsonObject;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventStreamApiHandlerIT {

    private final TestAdminServer server;
    private final ScheduledExecutorService timerThread = Executors.newSingleThreadScheduledExecutor();
    private final List<HttpResponse<Stream<String>>> streams = new ArrayList<>();

    EventStreamApiHandlerIT() throws Exception {
        server = new TestAdminServer();
        server.events().start(Timers.on(timerThread));
    }

    @AfterEach
    void close() throws Exception {
        streams.forEach(stream -> stream.body().close());
        timerThread.shutdownNow();
        server.close();
    }

    @Test
    void sendsPermittedEventsUntilTheUserLogsOut() throws Exception {
        var ada = login(ADA, PASSWORD);
        var bob = login(BOB, "bob's " + PASSWORD);
        var receivedByAda = new ReceivedLines(open("Cookie", cookie(ada)));
        var receivedByBob = new ReceivedLines(open("Cookie", cookie(bob)));

        var drain = server.request("POST", "/directors/director-1/drain", null).header("Authorization", "Bearer all");
        assertThat(server.send(drain).statusCode()).isEqualTo(202);
        receivedByAda.awaitLine("event: director.changed");
        assertThat(receivedByAda.lines).anyMatch(line -> line.matches("id: \\w+-\\d+"));

        var logout = server.request("DELETE", "/sessions/current", null)
                .header("Cookie", cookie(ada))
                .header("X-CSRF-Token", new JsonObject(ada.body()).getString("csrf"));
        assertThat(server.send(logout).statusCode()).isEqualTo(204);
        ConnectionFaults.await("it ends", () -> receivedByAda.ended);
        server.clusterStates().updateClusters(List.of());
        receivedByBob.awaitLine("event: cluster.changed");
        assertThat(receivedByBob.lines).noneMatch(line -> line.contains("director"));
    }

    @Test
    void openStreamDoesNotRenewTheSession() throws Exception {
        var ada = login(ADA, PASSWORD);
        var received = new ReceivedLines(open("Cookie", cookie(ada)));

        server.time.advance(Duration.ofMinutes(31));

        ConnectionFaults.await("it ends", () -> received.ended);
    }

    @Test
    void resumesAfterTheLastEventId() throws Exception {
        var first = new ReceivedLines(open("Authorization", "Bearer all"));
        first.awaitLine("");
        var id = first.lines.get(1).substring("id: ".length());
        streams.getFirst().body().close();
        server.clusterStates().updateClusters(List.of());

        var second = new ReceivedLines(open("Authorization", "Bearer all", "Last-Event-ID", id));

        second.awaitLine("event: cluster.changed");
    }

    @Test
    void hasTheHeadersOfAnEventStream() throws Exception {
        var stream = open("Authorization", "Bearer none");

        assertThat(stream.statusCode()).isEqualTo(200);
        assertThat(stream.headers().firstValue("Content-Type")).contains("text/event-stream");
        assertThat(stream.headers().firstValue("Cache-Control")).contains("no-store");
        var head = server.request("HEAD", "/events", null).header("Authorization", "Bearer none");
        assertThat(server.send(head).statusCode()).isEqualTo(200);
    }

    @Test
    void rejectsStreamsBeyondTheLimitOfOneUser() throws Exception {
        for (int i = 0; i < EventBroadcaster.USER_STREAMS_MAX; i++) {
            assertThat(open("Authorization", "Bearer all").statusCode()).isEqualTo(200);
        }

        var response = server.send(server.request("GET", "/events", null).header("Authorization", "Bearer all"));

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.headers().firstValue("Retry-After")).contains("5");
        assertThat(new JsonObject(response.body()).getString("code")).isEqualTo("too_many_streams");
        assertThat(open("Authorization", "Bearer only-DEVICE_READ").statusCode())
                .isEqualTo(200);
    }

    private HttpResponse<Stream<String>> open(String... headers) throws Exception {
        var stream = server.open(server.request("GET", "/events", null).headers(headers));
        streams.add(stream);
        return stream;
    }

    private HttpResponse<String> login(String email, String password) throws Exception {
        var form = new JsonObject().put("email", email).put("password", password);
        return server.send(server.request("POST", "/sessions", form.encode()));
    }

    private static String cookie(HttpResponse<String> login) {
        return login.headers().firstValue("Set-Cookie").orElse("").split(";", 2)[0];
    }

    /// Collects the lines of a stream as they arrive.
    private static final class ReceivedLines {

        private final List<String> lines = new CopyOnWriteArrayList<>();
        private volatile boolean ended;

        ReceivedLines(HttpResponse<Stream<String>> stream) {
            Thread.ofVirtual().start(() -> {
                try {
                    stream.body().forEach(lines::add);
                } catch (UncheckedIOException closed) {
                    // Closed by the test.
                }
                ended = true;
            });
        }

        void awaitLine(String line) {
            ConnectionFaults.await(line, () -> lines.contains(line));
        }
    }
}
