package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.sampling.OverviewRecorder;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.SkippingTicker;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What ends the rest of a silent connection or of the verdict.
class RestIT {

    private static final Duration HOUR = Duration.ofHours(1);

    private final SocketDirector director = new SocketDirector("a");
    private final SkippingTicker time = new SkippingTicker();

    @AfterEach
    void closeDirector() {
        director.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http, timeouts: {header: 100ms}", "tcp, timeouts: {idle: 100ms}"})
    void aConnectionToAQuietGatewayTimesOut(String protocol) throws IOException {

        try (var gateway = options("protocol: " + protocol).start()) {
            gateway.passSilence(HOUR);

            try (var client = RawClient.connect(gateway.port())) {
                assertThat(client.ended()).isTrue();
            }
        }
    }

    @Test
    void aMessageAfterARestIsConfirmedInTime() throws IOException {
        try (var gateway = options("protocol: tcp, framing: lf, messages: {confirm_interval: 100ms}")
                        .start();
                var device = connect(gateway.port())) {
            awaitResting(gateway, 1);

            write(device, "a\n");

            assertThat(director.readNextConnection()).isEqualTo("a\n");
        }
    }

    @Test
    void aMessageAfterARestHasTheWholeQueueTimeout() throws IOException {
        try (var gateway = options("protocol: tcp, framing: lf, timeouts: {idle: 1d}")
                        .start();
                var device = connect(gateway.port())) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            awaitResting(gateway, 1);
            gateway.passSilence(HOUR);

            write(device, "a\n");
            device.shutdownOutput();
            await("the message waits", () -> gateway.ledger().waiting() == 1);
            gateway.awaitPeriodicRun();
            gateway.setHealth("a", DirectorHealth.UP);

            assertThat(director.readNextConnection()).isEqualTo("a\n");
            assertThat(gateway.logEntry(0).cause()).isNull();
        }
    }

    @Test
    void aRestEndsAtTheIdleTimeout() throws IOException {
        try (var gateway = options("protocol: tcp, framing: lf, timeouts: {idle: 3s}")
                        .start();
                var device = connect(gateway.port())) {
            awaitResting(gateway, 1);
            awaitResting(gateway, 0);

            assertThat(device.getInputStream().read()).isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTokenExpiresDuringARest(boolean byStepOfTheClock) throws IOException {
        try (var gateway = options("protocol: tcp, token: first_line, timeouts: {idle: 1d}")
                        .token("brief", "short", time.epochMillis() + HOUR.toMillis())
                        .start();
                var device = connect(gateway.port())) {
            write(device, "Bearer short\n");
            var _ = director.accept();
            awaitResting(gateway, 1);

            if (byStepOfTheClock) {
                time.stepWallClock(HOUR);
            } else {
                time.skip(HOUR);
            }

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.TOKEN_EXPIRED);
        }
    }

    @Test
    void aConnectionOutlivesTheFormerEndOfAnExtendedToken() throws IOException {
        long end = time.epochMillis() + HOUR.toMillis();
        try (var gateway = options("protocol: tcp, token: first_line, timeouts: {idle: 1d}")
                        .token("brief", "short", end)
                        .start();
                var device = connect(gateway.port())) {
            write(device, "Bearer short\n");
            var accepted = director.accept();
            awaitResting(gateway, 1);

            var digest = TestGatewayOptions.digest("short");
            var extended = new Token(new TokenName("brief"), digest, end + HOUR.toMillis(), Set.of(), null);
            gateway.changeAccess(null, TokenDigestIndex.of(List.of(extended)));
            gateway.awaitReauthorised();
            time.skip(HOUR.plusMinutes(1));
            gateway.awaitPeriodicRun();
            write(device, "a");

            assertThat(accepted.getInputStream().read()).isEqualTo('a');
            time.skip(HOUR);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.TOKEN_EXPIRED);
        }
    }

    @Test
    void theEndOfItsListenerReachesARestingConnection() throws IOException {
        try (var gateway = options("protocol: tcp, framing: lf").start();
                var device = connect(gateway.port())) {
            awaitResting(gateway, 1);

            gateway.listener().close(Duration.ofHours(1));

            assertThat(device.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aRefusalEndsTheRestOfTheVerdict() throws IOException {
        try (var gateway = options("protocol: tcp, token: first_line")
                .token("one", "right", Long.MAX_VALUE)
                .start()) {
            var overview = awaitRestingVerdict(gateway);

            try (var device = connect(gateway.port())) {
                write(device, "Bearer wrong\n");
                assertThat(gateway.logEntry(0).cause()).isNotNull();
            }
            overview.measureNow();

            assertThat(overview.isAtRest()).isFalse();
            assertThat(overview.listeners().getFirst().presentFlow().refused().count())
                    .isPositive();
            for (int step = 0; step <= ListenerLastMinute.STEPS; step++) {
                overview.measureNow();
            }
            assertThat(overview.isAtRest()).isTrue();
            assertThat(overview.listeners().getFirst().steps())
                    .hasSize(ListenerLastMinute.STEPS)
                    .allMatch(step -> step.troubles().isEmpty());
        }
    }

    @Test
    void aFailedDirectorEndsTheRestOfTheVerdict() throws IOException {
        try (var gateway = options("protocol: tcp").start()) {
            var overview = awaitRestingVerdict(gateway);

            gateway.setHealth("a", DirectorHealth.DOWN);
            overview.measureNow();
            overview.measureNow();
            assertThat(overview.isAtRest()).isFalse();

            gateway.setHealth("a", DirectorHealth.UP);
            overview.measureNow();
            assertThat(overview.isAtRest()).as("the step that finds it back").isFalse();
            overview.measureNow();
            assertThat(overview.isAtRest()).isTrue();
        }
    }

    @Test
    void aNoteOfTheControlPlaneEndsTheRestOfTheVerdict() throws IOException {
        try (var gateway = options("protocol: tcp").start()) {
            var overview = awaitRestingVerdict(gateway);
            var note = Finding.note(Finding.State.UPKEEP, Finding.Subject.GATEWAY, new Finding.Words("a", "b", "c"));

            overview.include(() -> List.of(note));
            overview.measureNow();

            assertThat(overview.findings()).contains(note);
        }
    }

    @Test
    void theVerdictIsMadeAgainOnceASnapshotHasBeenApplied() throws IOException {
        try (var gateway = options("protocol: tcp").start()) {
            var overview = awaitRestingVerdict(gateway);
            gateway.whilePublishing(overview::measureNow);

            gateway.publish(same -> same);
            overview.measureNow();

            assertThat(overview.isAtRest()).isFalse();
        }
    }

    private static OverviewRecorder awaitRestingVerdict(TestGateway gateway) {
        gateway.reportDirectors();
        var overview = gateway.dataPlane().overview();
        await("the verdict rests", () -> {
            overview.measureNow();
            return overview.isAtRest();
        });
        return overview;
    }

    private TestGatewayOptions options(String listener) {
        return TestGatewayOptions.with().directors(director).ticker(time).listener(listener);
    }

    private void awaitResting(TestGateway gateway, int expected) {
        await(expected + " connections rest", () -> {
            time.skip(Duration.ofMillis(10));
            return gateway.restingConnections() == expected;
        });
    }
}
