package dev.usher.membership.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.Heartbeat;
import dev.usher.membership.statemachine.SidecarEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GatewayMessageListenerTest {

    private static final Directive DIRECTIVE = Directive.newBuilder().setId("a").build();

    private final SidecarTaskExecutor loop = new SidecarTaskExecutor();
    private final FakeTicker time = new FakeTicker();
    private final List<SidecarEvent> events = new CopyOnWriteArrayList<>();
    private final GatewayMessageListener listener = new GatewayMessageListener(
            loop,
            time,
            new EnrolledKeyTracker(Path.of("absent"), _ -> {}),
            directive -> directive.getId() + "?",
            events::add);

    @AfterEach
    void close() {
        loop.close();
    }

    @Test
    void directivesCarryTheirTimeOfReceiptAndAnyProblem() throws Exception {
        var receivedNanos = time.nanos();
        var blocked = blockLoop();
        listener.onDirective("g", DIRECTIVE);
        time.advance(Duration.ofSeconds(1));
        blocked.complete(true);

        awaitLoop();
        assertThat(events).containsExactly(new SidecarEvent.DirectiveReceived("g", DIRECTIVE, receivedNanos, "a?"));
    }

    @Test
    void dropsDirectivesWhile64AreWaiting() throws Exception {
        var blocked = blockLoop();
        for (int n = 0; n < 70; n++) {
            listener.onDirective("g", DIRECTIVE);
        }
        blocked.complete(true);

        awaitLoop();
        assertThat(events).hasSize(64);
        listener.onDirective("g", DIRECTIVE);
        awaitLoop();
        assertThat(events).hasSize(65);
    }

    @Test
    void readsInFlightCountsAsUnsigned() throws Exception {
        listener.onHeartbeat(
                "g",
                Heartbeat.newBuilder().setInFlight(-1).setOutOfRotation(true).build());

        awaitLoop();
        assertThat(events).containsExactly(new SidecarEvent.InFlightReported("g", 4_294_967_295L, true, ""));
    }

    /// Blocks the event loop until the future is completed.
    private CompletableFuture<Boolean> blockLoop() {
        var blocked = new CompletableFuture<Boolean>();
        loop.post(() -> blocked.orTimeout(20, TimeUnit.SECONDS).join());
        return blocked;
    }

    private void awaitLoop() throws Exception {
        var reached = new CompletableFuture<Boolean>();
        loop.post(() -> reached.complete(true));
        reached.get(20, TimeUnit.SECONDS);
    }
}
