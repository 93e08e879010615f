package dev.usher.gateway.control.api.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.api.operation.ProblemException;
import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.DirectorEditor;
import dev.usher.gateway.control.cluster.HoldReason;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation.Sqlite;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.TrafficHistory;
import dev.usher.gateway.testkit.ConnectionFaults;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class EventBroadcasterIT {

    private static final ApiUser ADMIN = new ApiUser("admin", "admin@example.com", Set.of(Permission.values()));

    private static final String LONG_NAME = "x".repeat(900);

    private final Ticker ticker = Ticker.system();
    private final ScheduledExecutorService timerThread = Executors.newSingleThreadScheduledExecutor();
    private final ClusterStateTracker clusterStates =
            new ClusterStateTracker(List.of(ClusterFixtures.cluster(3)), ticker);
    private final SqlStore store;
    private final EventBroadcaster events;
    private int port;
    private final List<EventStreamClient> clients = new ArrayList<>();
    private volatile ApiUser user = ADMIN;
    private volatile Optional<ApiUser> reauthenticatedUser = Optional.of(ADMIN);

    EventBroadcasterIT(@TempDir Path folder) {
        store = SqlStore.open(new Sqlite(folder.resolve("usher.db")), ticker);
        var storeAccess = new EventStreamDependencies.StoreAccess(store, new StoreCopyCache(store, ticker));
        events = new EventBroadcaster(new EventStreamDependencies(
                clusterStates,
                () -> DeclaredClustersAndListeners.NONE,
                new SnapshotHolder(),
                List::of,
                () -> TrafficHistory.empty(0),
                List::of,
                storeAccess,
                ticker));
    }

    @BeforeEach
    void start(Vertx vertx, VertxTestContext started) {
        vertx.createHttpServer(new HttpServerOptions().setSendBufferSize(4096))
                .requestHandler(request -> serve(vertx, request))
                .listen(0, "127.0.0.1")
                .onSuccess(server -> port = server.actualPort())
                .onComplete(started.succeedingThenComplete());
    }

    private void serve(Vertx vertx, HttpServerRequest request) {
        var lastId = request.getHeader("Last-Event-ID");
        var subscriber = new EventBroadcaster.Subscriber(
                user,
                lastId == null ? "" : lastId,
                false,
                () -> CompletableFuture.completedFuture(reauthenticatedUser));
        try {
            events.subscribe(vertx.getOrCreateContext(), request, subscriber);
        } catch (ProblemException refused) {
            var problem = refused.problem();
            request.response().setStatusCode(problem.status()).end(problem.code());
        }
    }

    @AfterEach
    void close() throws Exception {
        for (var client : clients) {
            client.close();
        }
        timerThread.shutdownNow();
        store.close();
    }

    @Test
    void subscribersGetOnlyEventsTheyMaySee() throws Exception {
        var admin = subscribe("");
        user = new ApiUser("limited", "limited@example.com", Set.of(Permission.DEVICE_READ));
        var limited = subscribe("");

        send(ServerSentEvent.ObjectType.CLUSTER, "hidden");
        send(ServerSentEvent.ObjectType.DEVICE, "shown");

        admin.awaitText("device.changed");
        limited.awaitText("device.changed");
        assertThat(admin.received()).contains("event: cluster.changed", "\"object\":\"hidden\"");
        assertThat(limited.received()).doesNotContain("cluster", "hidden");
    }

    @Test
    void aReconnectingClientContinuesAfterItsLastEvent() throws Exception {
        var first = subscribe("");
        send(ServerSentEvent.ObjectType.CLUSTER, "one");
        first.awaitText("\"one\"");
        disconnect(first);
        send(ServerSentEvent.ObjectType.CLUSTER, "two");

        var second = subscribe(first.lastId());

        second.awaitText("\"two\"");
        assertThat(second.received()).doesNotContain("\"one\"", "reset");
    }

    @Test
    void aClientThatMissedEventsGetsAReset() throws Exception {
        var first = subscribe("");
        var id = first.lastId();
        disconnect(first);
        for (int i = 0; i <= EventReplayBuffer.EVENTS_MAX; i++) {
            send(ServerSentEvent.ObjectType.CLUSTER, "c-" + i);
        }

        subscribe(id).awaitText("event: reset");
        subscribe("unknown-id").awaitText("event: reset");
    }

    @Test
    void onlyAClientThatReadsNothingIsDisconnected() throws Exception {
        var reader = subscribe("");
        try (var slow = new Socket()) {
            subscribeWithoutReading(slow);
            sendEvents(reader, EventReplayBuffer.EVENTS_MAX / 2);
            ConnectionFaults.await("one is disconnected", () -> {
                events.sendHeartbeats();
                return events.streams.size() == 1;
            });
            assertThat(readToEnd(slow)).contains("event: cluster.changed").doesNotEndWith("\r\n0\r\n\r\n");
        }
        send(ServerSentEvent.ObjectType.DEVICE, "last");
        reader.awaitText("\"last\"");
        assertThat(reader.received()).doesNotContain("reset");
    }

    @Test
    void aClientThatDoesNotReadTheEndIsDisconnected() throws Exception {
        var reader = subscribe("");
        try (var slow = new Socket()) {
            subscribeWithoutReading(slow);
            sendEvents(reader, 2 * ServerSentEventStream.UNSENT_MAX);
            reauthenticatedUser = Optional.empty();
            events.reauthenticateAll();
            reader.awaitEnd();
            ConnectionFaults.await("one stream has ended", () -> events.streams.size() == 1);
            ConnectionFaults.await("both streams are closed", () -> {
                events.sendHeartbeats();
                return events.streams.size() == 0;
            });
        }
    }

    @Test
    void aSlowClientGetsAReset() throws Exception {
        var reader = subscribe("");
        try (var slow = new Socket()) {
            subscribeWithoutReading(slow);
            sendEvents(reader, 2 * EventReplayBuffer.EVENTS_MAX);

            slow.setSoTimeout(10_000);
            var received = new StringBuilder();
            while (received.indexOf("event: reset") < 0) {
                received.append(read(slow));
            }
            assertThat(events.streams.size()).isEqualTo(2);
        }
    }

    private void send(ServerSentEvent.ObjectType type, String object) {
        events.replayBuffer.addChange(type, object, null);
        events.notifyStreams();
    }

    private void subscribeWithoutReading(Socket slow) throws IOException {
        slow.setReceiveBufferSize(4096);
        slow.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
        slow.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        ConnectionFaults.await("both are subscribed", () -> events.streams.size() == 2);
    }

    /// Sends `count` events no faster than `reader` receives them, and waits until it has them all.
    private void sendEvents(EventStreamClient reader, int count) {
        for (int sent = 1; sent <= count; sent++) {
            send(ServerSentEvent.ObjectType.CLUSTER, LONG_NAME);
            reader.keepUpWith(sent);
        }
        send(ServerSentEvent.ObjectType.CLUSTER, "end of batch");
        reader.awaitText("\"end of batch\"");
    }

    /// Reads what has arrived, at least one byte.
    private static String read(Socket socket) throws IOException {
        var bytes = new byte[16 * 1024];
        int length = socket.getInputStream().read(bytes);
        if (length < 0) {
            throw new AssertionError("the stream ended");
        }
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }

    /// Reads until the connection is closed or reset.
    private static String readToEnd(Socket socket) throws IOException {
        var received = new StringBuilder();
        var bytes = new byte[16 * 1024];
        socket.setSoTimeout(10_000);
        try {
            for (int length = 0; length >= 0; length = socket.getInputStream().read(bytes)) {
                received.append(new String(bytes, 0, length, StandardCharsets.UTF_8));
            }
        } catch (SocketException reset) {
            assertThat(reset).hasMessageContaining("reset");
        }
        return received.toString();
    }

    @Test
    void rejectsSubscribersAboveTheLimit() throws Exception {
        for (int i = 0; i < EventBroadcaster.STREAMS_MAX; i++) {
            user = new ApiUser("user-" + i, ADMIN.email(), ADMIN.permissions());
            subscribe("");
        }

        assertThat(rejection()).endsWith("too_many_streams");

        clients.getFirst().close();
        ConnectionFaults.await("one has disconnected", () -> events.streams.size() < EventBroadcaster.STREAMS_MAX);
        subscribe("");
    }

    @Test
    void permissionsAreCheckedAgainWhileTheStreamIsOpen() throws Exception {
        var client = subscribe("");
        events.reauthenticateAll();
        send(ServerSentEvent.ObjectType.CLUSTER, "one");
        client.awaitText("\"one\"");

        reauthenticatedUser = Optional.of(new ApiUser("less", "less@example.com", Set.of(Permission.DEVICE_READ)));
        events.reauthenticateAll();
        send(ServerSentEvent.ObjectType.CLUSTER, "two");
        send(ServerSentEvent.ObjectType.DEVICE, "three");
        client.awaitText("\"three\"");
        assertThat(client.received()).doesNotContain("\"two\"");

        reauthenticatedUser = Optional.empty();
        events.reauthenticateAll();
        client.awaitEnd();
        ConnectionFaults.await("the stream is closed", () -> events.streams.size() == 0);
    }

    @Test
    void closeEndsStreamsCleanlyAndRejectsNewOnes() throws Exception {
        var client = subscribe("");

        events.close();

        client.awaitEnd();
        assertThat(client.received()).endsWith("\r\n0\r\n\r\n");
        assertThat(rejection()).endsWith("shutting_down");
    }

    @Test
    void sendsChangesOfClustersAndDirectors() throws Exception {
        events.start(Timers.on(timerThread));
        var client = subscribe("");

        clusterStates.hold(ClusterFixtures.director(1), HoldReason.OPERATOR, Duration.ofMinutes(1), true, Set.of());
        client.awaitText("director.changed");
        clusterStates.updateClusters(List.of());
        client.awaitText("cluster.changed");

        assertThat(client.received()).contains("\"object\":\"" + ClusterFixtures.director(1) + "\",\"cluster\":");
    }

    @Test
    void sendsChangesThatOperatorsMake() throws Exception {
        events.start(Timers.on(timerThread));
        awaitFirstRead();
        var client = subscribe("");
        var directors = new DirectorEditor(
                store, () -> DeclaredClustersAndListeners.NONE, _ -> true, ticker, new SecureRandom());
        var author = new ChangeAuthor("ops@example.com", "192.0.2.7");

        var created = directors.create(author, "{\"name\": \"fresh\", \"type\": \"self_managed\"}", false);
        assertThat(created.join()).isInstanceOf(ChangeResult.Done.class);

        client.awaitText("event: activity");
        assertThat(client.received())
                .contains("data: {\"object_type\":\"director\",\"object\":\"fresh\"}")
                .contains("\"object_type\":\"Director\",\"object\":\"fresh\",\"action\":\"CreatedDirector\"")
                .doesNotContain("ops@example.com");
    }

    /// Waits until the activity log was read for the first time: both of the store's reading threads have
    /// then finished everything requested earlier.
    private void awaitFirstRead() {
        var barrier = new CyclicBarrier(2);
        var reads = List.of(store.read(_ -> await(barrier)), store.read(_ -> await(barrier)));
        reads.forEach(CompletableFuture::join);
    }

    private static int await(CyclicBarrier barrier) {
        try {
            return barrier.await(30, TimeUnit.SECONDS);
        } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    private EventStreamClient subscribe(String lastId) throws IOException {
        int before = events.streams.size();
        var client = new EventStreamClient(port, lastId);
        clients.add(client);
        ConnectionFaults.await("it is subscribed", () -> events.streams.size() > before);
        client.awaitText("retry: ");
        return client;
    }

    private void disconnect(EventStreamClient client) throws IOException {
        int before = events.streams.size();
        client.close();
        ConnectionFaults.await("its stream is closed", () -> events.streams.size() < before);
    }

    private String rejection() throws IOException {
        try (var client = new EventStreamClient(port, "")) {
            client.awaitText("503");
            ConnectionFaults.await(
                    "the whole body",
                    () -> client.received().contains("_streams")
                            || client.received().contains("_down"));
            return client.received();
        }
    }

    /// Client of the event stream that records all it receives, undecoded.
    private static final class EventStreamClient implements AutoCloseable {

        private final Socket socket;
        private final StringBuilder received = new StringBuilder();
        private int eventCount;
        private volatile boolean ended;

        EventStreamClient(int port, String lastId) throws IOException {
            socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port);
            var header = lastId.isEmpty() ? "" : "Last-Event-ID: " + lastId + "\r\n";
            socket.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: x\r\n" + header + "\r\n").getBytes(StandardCharsets.US_ASCII));
            var in = socket.getInputStream();
            Thread.ofVirtual().start(() -> read(in));
        }

        private void read(InputStream in) {
            var bytes = new byte[16 * 1024];
            try {
                for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
                    var text = new String(bytes, 0, length, StandardCharsets.UTF_8);
                    append(text);
                }
            } catch (IOException closed) {
                // By the test or by the server.
            }
            ended = true;
        }

        private synchronized void append(String text) {
            received.append(text);
            eventCount += text.split("event: ", -1).length - 1;
        }

        synchronized String received() {
            return received.toString();
        }

        private synchronized boolean hasReceived(String text) {
            return received.indexOf(text) >= 0;
        }

        private synchronized int eventCount() {
            return eventCount;
        }

        void awaitText(String text) {
            ConnectionFaults.await(text, () -> hasReceived(text));
        }

        /// Waits until it is at most 64 events behind event `number`.
        void keepUpWith(int number) {
            if (number % 64 == 0) {
                ConnectionFaults.await("event " + number, () -> eventCount() >= number - 64);
            }
        }

        void awaitEnd() {
            ConnectionFaults.await("the stream ends", () -> ended || hasReceived("\r\n0\r\n\r\n"));
        }

        String lastId() {
            var text = received();
            int start = text.lastIndexOf("id: ") + 4;
            return text.substring(start, text.indexOf('\n', start));
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
